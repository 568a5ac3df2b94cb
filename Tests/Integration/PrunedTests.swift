import Foundation
import TestStack
import TestSupport
import Testing

extension Stack {
    /// Asks the one Postgres that has all shards.
    fileprivate func query(_ sql: String) async throws -> String {
        let done = try await CommandResult.of(
            "/usr/bin/psql", ["-qtAc", sql, postgres.url], environment: [:])
        #expect(done.status == 0, "\(done.errors)")
        return done.output.trimmingCharacters(in: .whitespacesAndNewlines)
    }
}

extension Integration {
    @Suite("Old edits, which the servers no longer know one by one")
    struct PrunedTests {
        @Test(
            "A device that returns after 100 days loses nothing of its own, revives nothing, and has the same as all others"
        )
        func away() async throws {
            var layout = Stack.Layout()
            (layout.shards, layout.workers) = (3, 1)
            try await Stack.run(layout) { stack in
                try await stack.sharedList("Party")
                try await stack.larder("add", "Party", "cake", "candles", "salt", as: "ana")
                try await stack.settle("ana", "bob")
                try await stack.larder("check", "Party", "cake", as: "ana")
                try await stack.larder("rm", "Party", "salt", as: "ana")
                try await stack.larder("add", "Party", "tea", as: "ana")
                try await stack.settle("ana")

                try await stack.end("gateway", SIGTERM)
                try await stack.larder("rename", "Party", "candles", "lights", as: "bob")
                try await stack.larder("add", "Party", "juice", as: "bob")
                try await stack.end("storage-replica-1", SIGTERM)
                let logs = (1...3).map { "shard_s\($0).operation" }
                let hundredDays = 100 * 24 * 3_600 * 1_000
                for log in logs {
                    _ = try await stack.query("UPDATE \(log) SET at = at - \(hundredDays)")
                }
                try stack.start("storage-replica-1")
                try await stack.awaitReady("storage-replica-1")
                try stack.start("gateway")
                try await stack.awaitReady("gateway")
                _ = try await stack.runUpkeep("history")
                let rest = logs.map { "(SELECT count(*) FROM \($0) WHERE at > 0)" }.joined(
                    separator: " + ")
                #expect(try await stack.query("SELECT \(rest)") == "0")

                try await stack.settle("bob", "ana")
                try await stack.larder(
                    "login", "ana", as: "new", environment: ["LARDER_PASSWORD": "a password of ana"]
                )
                try await stack.settle("new")
                for device in ["bob", "ana", "new"] {
                    #expect(
                        try await stack.items(of: "Party", as: device) == [
                            "✓ cake #Bread & pastries", "○ lights",
                            "○ tea #Coffee & tea", "○ juice #Drinks",
                        ], "\(device)")
                    let status = try await stack.larder("status", as: device).output
                    #expect(status.contains("nothing waits"), "\(status)")
                }
                let history = try await stack.larder("history", "Party", as: "ana").output
                #expect(history.contains("juice") && !history.contains("cake"), "\(history)")
                #expect(history.contains("are no longer known."), "\(history)")
                try await stack.larder("rm", "Party", "cake", as: "ana")
                let yesterday = (Date() - 86_400).ISO8601Format()
                let back = try await stack.patiently(
                    "revert", "Party", "--since", yesterday, "--by", "ana", as: "ana")
                #expect(back.status == 0 && back.output.contains("1 item restored"), "\(back)")
                #expect(
                    try await stack.items(of: "Party", as: "ana").contains(
                        "✓ cake #Bread & pastries"))
                let early = try await stack.patiently(
                    "revert", "Party", "--since", "2020-01-01", as: "ana")
                #expect(early.status == 1 && early.errors.contains("history begins"), "\(early)")
                let verified = try await stack.larder("shards", "verify")
                #expect(verified.status == 0, "\(verified.output)\(verified.errors)")
            }
        }
    }
}
