import Foundation
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("The memory of Redis")
    struct FullRedisTests {
        @Test(
            "What was done with leaves the streams: after 600 edits they hold little, and finished jobs nothing"
        )
        func littleStays() async throws {
            try await Stack.run { stack in
                let ana = try await Person.registered("ana", at: stack)
                // For each edit the gateway reads the item's list, so the shards' answers add up to
                // 30 MB.
                let note = String(repeating: "a long note ", count: 300)
                try await withThrowingTaskGroup(of: Void.self) { group in
                    for _ in 0..<24 {
                        group.addTask {
                            let list = try await ana.newList("list")
                            for number in 0..<25 {
                                let added = try await ana.send(
                                    "POST", "/v1/lists/\(list)/items",
                                    ["name": "item \(number)", "note": note])
                                #expect(added.status == 201)
                            }
                        }
                    }
                    try await group.waitForAll()
                }
                let names = try await stack.askRedis("KEYS", "larder:*").split(separator: "\n").map(
                    String.init)
                for name in names
                where ["ring", "shard:", "reply:"].contains(where: {
                    name.hasPrefix("larder:\($0)")
                }) {
                    let bytes =
                        Int(try await stack.askRedis("MEMORY", "USAGE", name, "SAMPLES", "0")) ?? 0
                    #expect(bytes < 1_000_000, "\(name) holds \(bytes) bytes")
                }
                try await eventually(within: .seconds(10), "no job is left") {
                    try await stack.askRedis("KEYS", "bull:sync:[0-9]*").isEmpty
                }
            }
        }

        @Test(
            "Full, it says that it is busy: nothing acknowledged is lost, and when there is room all goes on by itself"
        )
        func full() async throws {
            var layout = Stack.Layout()
            layout.redis.memoryMegabytes = 24
            try await Stack.run(layout) { stack in
                try await stack.register("bob")
                try await stack.larder("new", "Errands", as: "bob")
                let ana = try await Person.registered("ana", at: stack)
                let list = try await ana.newList("Groceries")
                #expect(try await ana.add("before", to: list).status == 201)
                try await fill(stack)

                try await eventually(within: .seconds(20), "a write is told that there is no room")
                {
                    let answer = try await ana.add("meanwhile", to: list)
                    return answer.status == 503 && answer.errorCode == "busy"
                        && answer.headers["retry-after"] != nil
                }
                #expect(try await ana.send("GET", "/v1/lists/\(list)").errorCode == "busy")
                let login = ["username": "ana", "password": "a password of ana"]
                let refused = try await HTTP.send(
                    "POST", "\(stack.address)/v1/sessions", json: login)
                #expect(
                    refused.status == 503 && refused.errorCode == "busy",
                    "\(refused.status) \(refused.json)")
                let kept = try await stack.larder("add", "Errands", "kept", as: "bob")
                #expect(
                    kept.status == 0 && kept.output.contains("waiting"),
                    "\(kept.output)\(kept.errors)")

                try await expectRenewals(stack)
                for name in stack.layout.services { #expect(stack.isRunning(name)) }

                _ = try await stack.askRedis("DEL", "filling")
                try await eventually(within: .seconds(20), "a write is acknowledged again") {
                    try await ana.add("after", to: list).status == 201
                }
                let items = try await ana.items(of: list)
                #expect(items.contains("before") && items.contains("after"))
                try await stack.settle("bob")
                #expect(
                    try await stack.larder("status", as: "bob").output.contains("nothing waits"))
                for name in stack.layout.services { try await stack.awaitReady(name) }
            }
        }

        /// Fills Redis until it refuses writes, and then adds another megabyte, because the memory
        /// that connections use varies.
        private func fill(_ stack: Stack) async throws {
            let push = "return redis.call('RPUSH', KEYS[1], string.rep('x', 1000000))"
            while try await !stack.askRedis("EVAL", push, "1", "filling").contains("OOM") {}
            _ = try await stack.askRedis("EVAL", "#!lua flags=allow-oom\n" + push, "1", "filling")
        }

        /// Leases of shards and heartbeats of services must be renewed although Redis is full.
        /// Otherwise shards would lose their owners.
        private func expectRenewals(_ stack: Stack) async throws {
            let leases = try await stack.askRedis("KEYS", "larder:lease:*").split(separator: "\n")
                .map(String.init)
            let signs = try await stack.askRedis("KEYS", "larder:alive:*").split(separator: "\n")
                .map(String.init).filter { !$0.hasSuffix(":facts") }
            // The bridge has a second key, for its door.
            #expect(leases.count == 6 && signs.count == stack.layout.services.count + 1)
            for key in leases + signs { _ = try await stack.askRedis("PEXPIRE", key, "3000") }
            for key in leases + signs {
                try await eventually(within: .seconds(10), "\(key) is renewed") {
                    Int(try await stack.askRedis("PTTL", key)) ?? 0 > 3_000
                }
            }
        }
    }
}
