import Foundation
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("A server that stays dead")
    struct DeadServerTests {
        private func run(_ body: (Stack, Person, [String]) async throws -> Void) async throws {
            var layout = Stack.Layout()
            (layout.shards, layout.zones, layout.furtherServers, layout.workers) = (3, 3, 3, 1)
            try await Stack.run(layout) { stack in
                let ana = try await Person.registered("ana", at: stack)
                var lists: [String] = []
                for number in 0..<20 {
                    lists.append(try await ana.newList("list \(number)"))
                    #expect(try await ana.add("milk", to: lists[number]).status == 201)
                }
                try await body(stack, ana, lists)
                for list in lists { #expect(try await ana.items(of: list) == ["milk"]) }
                let verified = try await stack.larder("shards", "verify")
                #expect(
                    verified.status == 0 && !verified.output.contains("elsewhere"), "\(verified)")
            }
        }

        @Test("It is drained together with others, and the command says what it waits for")
        func drain() async throws {
            try await run { stack, _, _ in
                let grown = try await stack.larder("ring", "grow", "--shards", "3", "--wait", "90")
                #expect(grown.status == 0, "\(grown)")
                try await stack.zones[5].kill()
                let drained = try await stack.larder(
                    "ring", "drain", "z1/b", "z2/b", "z3/b", "--wait", "90")
                #expect(drained.status == 0, "\(drained)")
                #expect(drained.errors.contains("The change waits for s6 on z3/b."), "\(drained)")
            }
        }

        @Test("A grow onto it is cancelled, and a backup from then is restored without its servers")
        func cancel() async throws {
            try await run { stack, ana, lists in
                #expect(try await stack.larder("ring", "grow", "--shards", "3").status == 0)
                try await eventually(within: .seconds(120), "every new shard has something") {
                    let servers = try await stack.larder("ring", "servers").output
                    return servers.contains(/z3\/b +[1-9]/)
                }
                #expect(try await stack.larder("ring", "pause").status == 0)
                let backups = try TemporaryDirectory("backups")
                let made = try await stack.larder("backup", backups.url.path)
                try #require(made.status == 0, "\(made)")
                try await stack.zones[5].kill()
                #expect(try await stack.larder("ring", "resume").status == 0)
                let cancelled = try await stack.larder("ring", "cancel", "--wait", "90")
                #expect(cancelled.output == "The change was taken back.\n", "\(cancelled)")
                for list in lists { #expect(try await ana.items(of: list) == ["milk"]) }
                try await restore(backups, onThreeServersOf: stack)
            }
        }

        private func restore(_ backups: TemporaryDirectory, onThreeServersOf stack: Stack)
            async throws
        {
            let names = try FileManager.default.contentsOfDirectory(atPath: backups.url.path)
            let backup = backups.file(try #require(names.first { $0.hasSuffix("Z") })).path
            for name in stack.layout.services { try await stack.end(name, SIGKILL) }
            _ = try await stack.askRedis("FLUSHALL")
            for server in stack.zones {
                try await server.kill()
                try await server.forgetData()
            }
            for server in stack.zones.prefix(3) { try await server.start() }
            let urls = stack.zones.prefix(3).map(\.url).joined(separator: ",")
            let restored = try await stack.larder(
                "backup", "restore", backup, environment: ["LARDER_POSTGRES_URLS": urls])
            #expect(restored.output.contains("the shards of z3/b are now on z3"), "\(restored)")
            for name in stack.layout.services { try stack.start(name) }
            for name in stack.layout.services { try await stack.awaitReady(name) }
            #expect(try await stack.larder("shards", "repair").status == 0)
            #expect(try await stack.larder("ring", "resume", "--wait", "90").status == 0)
        }
    }
}
