import Foundation
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("A Postgres that is tuned for speed")
    struct DurabilityTests {
        @Test("With synchronous_commit=off a crash loses nothing confirmed; fsync=off is reported")
        func crash() async throws {
            var layout = Stack.Layout()
            layout.workers = 1
            layout.postgres["synchronous_commit"] = "off"
            layout.postgres["fsync"] = "off"
            try await Stack.run(layout) { stack in
                let ana = try await Person.registered("ana", at: stack)
                let list = try await ana.newList("Groceries")
                // The crash comes before the background process has written anything.
                let query = "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'"
                let writer = try await CommandResult.of(
                    "/usr/bin/psql", [stack.postgres.url, "-qtAXc", query], environment: [:])
                kill(try #require(Int32(writer.output.dropLast())), SIGSTOP)
                let items = ["milk", "bread", "eggs", "tea", "rice"]
                for item in items { try #require(try await ana.add(item, to: list).status == 201) }
                try await stack.postgres.kill()
                #expect(stack.log(of: "storage-replica-1").ranges(of: "fsync=off").count == 1)
                // A worker that runs on would answer from its memory.
                try await stack.end("storage-replica-1", SIGKILL)
                try await stack.postgres.start()
                try stack.start("storage-replica-1")
                try await eventually(within: .seconds(60), "the list can be read") {
                    try await ana.send("GET", "/v1/lists/\(list)").status != 503
                }
                #expect(try await ana.items(of: list) == items)
            }
        }
    }
}
