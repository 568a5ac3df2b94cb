import Foundation
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("Resizing the ring")
    struct ResizeTests {
        private var layout: Stack.Layout {
            var layout = Stack.Layout()
            (layout.shards, layout.furtherServers) = (3, 1)
            layout.postgres = ["max_connections": "60"]
            return layout
        }

        private func json(_ result: CommandResult) throws -> [String: Any] {
            let object = try JSONSerialization.jsonObject(with: Data(result.output.utf8))
            return try #require(object as? [String: Any], "\(result.errors)")
        }

        @Test(
            "It is refused with the reason, or grows, pauses, turns back and drains with all it had"
        )
        func story() async throws {
            try await Stack.run(layout) { stack in
                let ana = try await Person.registered("ana", at: stack)
                var lists: [String] = []
                for number in 0..<30 {
                    lists.append(try await ana.newList("list \(number)"))
                    #expect(try await ana.add("milk", to: lists[number]).status == 201)
                }
                let photos = try await givePhotos(to: lists.prefix(8), by: ana)
                try await refusals(stack)
                try await cancelling(stack)

                #expect(try await stack.larder("ring", "grow", "--shards", "1").status == 0)
                // The change goes on without the router that began it.
                try await stack.end("ring-router", SIGKILL)
                try stack.start("ring-router")
                let backups = try TemporaryDirectory("backups")
                let backup = try await stack.larder("backup", backups.url.path, "--json")
                #expect(backup.status == 0, "\(backup.errors)")
                try await eventually(within: .seconds(120), every: .milliseconds(300), "it ends") {
                    try json(try await stack.larder("ring", "status", "--json"))["change"] == nil
                }
                let drained = try await stack.larder("ring", "drain", "z1", "--wait", "120")
                #expect(drained.status == 0 && drained.output == "The change has ended.\n")
                let servers = try json(try await stack.larder("ring", "servers", "--json"))
                let rows = try #require(servers["servers"] as? [[String: Any]])
                #expect(rows.map { $0["shards"] as? [String] } == [[], ["s5"], ["s2"], ["s3"]])
                let census = try json(try await stack.larder("shards", "verify", "--json"))
                #expect(census["strays"] as? Int == 0)
                #expect(census["identical"] as? Int == census["documents"] as? Int)
                let held = try json(try await stack.larder("shards", "list", "--json"))["shards"]
                let logs = try #require(held as? [[String: Any]]).map { $0["operations"] as? Int }
                #expect(Set(logs).count == 1 && logs[0] ?? 0 > 60, "the history has moved: \(logs)")
                for list in lists { #expect(try await ana.items(of: list) == ["milk"]) }
                try await expect(photos, of: ana)
                try await restore(backups, of: stack, ana, lists)
                try await expect(photos, of: ana)
            }
        }

        /// The segments of a JPEG, nearly as large as one may be.
        private static let jpeg: [UInt8] =
            [0xFF, 0xD8, 0xFF, 0xC0, 0, 11, 8, 0, 1, 0, 1, 1, 1, 0x11, 0, 0xFF, 0xDA, 0, 2]
            + (0..<250_000).map { UInt8($0 % 251) } + [0xFF, 0xD9]

        /// Returns their paths.
        private func givePhotos(to lists: ArraySlice<String>, by ana: Person) async throws
            -> [String]
        {
            var paths: [String] = []
            for list in lists {
                let items = try await ana.send("GET", "/v1/lists/\(list)").json["items"]
                let item = try #require((items as? [[String: Any]])?.first?["id"] as? String)
                let path = "/v1/lists/\(list)/items/\(item)/photo"
                let answer = try await HTTP.send(
                    "PUT", ana.address + path, token: ana.token, bytes: Self.jpeg,
                    headers: ["Content-Type": "image/jpeg"])
                #expect(answer.status == 200)
                paths.append(path)
            }
            return paths
        }

        private func expect(_ photos: [String], of ana: Person) async throws {
            for path in photos {
                let isWhole = try await ana.send("GET", path).body.elementsEqual(Self.jpeg)
                #expect(isWhole, "\(path)")
            }
        }

        private func refusals(_ stack: Stack) async throws {
            for (arguments, reason) in [
                (["drain", "z2"], "no shard would be left in z2"),
                (["drain", "z1/b"], "no shard on a server named z1/b"),
                (["grow", "--shards", "30"], "allows 57 connections"),
                (["pause"], "No change of the ring is under way"),
            ] {
                let result = try await stack.larder(["ring"] + arguments)
                #expect(result.status == 1 && result.errors.contains(reason), "\(result.errors)")
            }
            let plan = try json(
                try await stack.larder("ring", "grow", "--shards", "1", "--dry-run", "--json"))
            #expect(plan["moves"] as? Int == 128 && plan["minimumMoves"] as? Int == 128)
            #expect(
                try json(try await stack.larder("ring", "status", "--json"))["epoch"] as? Int == 1)
        }

        /// The new server stands still, so the change cannot end before it is cancelled.
        private func cancelling(_ stack: Stack) async throws {
            try await stack.pause("ring-router")
            async let begun = stack.larder("ring", "grow", "--shards", "1")
            try await eventually(within: .seconds(30), "the request is there") {
                try await stack.askRedis("EXISTS", "larder:change:request") == "1"
            }
            try await stack.zones[1].pause()
            stack.signal("ring-router", SIGCONT)
            #expect(try await begun.status == 0)
            #expect(try await stack.larder("ring", "pause").output.contains("is paused"))
            let again = try await stack.larder("ring", "grow", "--shards", "1")
            #expect(again.errors.contains("another change is under way"))
            let waited = try await stack.larder("ring", "resume", "--wait", "1")
            #expect(waited.status == 75, "\(waited.output)\(waited.errors)")
            #expect(try await stack.larder("ring", "cancel", "--wait", "60").status == 0)
            stack.zones[1].resume()
            for name in layout.replicas { try await stack.awaitReady(name) }
            try await eventually(within: .seconds(30), every: .milliseconds(300), "it could grow") {
                try await stack.larder("ring", "grow", "--shards", "1", "--dry-run").status == 0
            }
        }

        /// The backup was made while the ring grew.
        private func restore(
            _ backups: TemporaryDirectory, of stack: Stack, _ ana: Person, _ lists: [String]
        )
            async throws
        {
            let names = try FileManager.default.contentsOfDirectory(atPath: backups.url.path)
            let backup = backups.file(try #require(names.first { $0.hasSuffix("Z") })).path
            for name in layout.services { try await stack.end(name, SIGKILL) }
            _ = try await stack.askRedis("FLUSHALL")
            let refused = try await stack.larder("backup", "restore", backup)
            #expect(refused.errors.contains("resized since"), "\(refused.output)\(refused.errors)")
            for server in stack.zones {
                try await server.kill()
                try await server.forgetData()
                try await server.start()
            }
            let restored = try await stack.larder("backup", "restore", backup)
            #expect(restored.status == 0, "\(restored.errors)")
            for name in layout.services { try stack.start(name) }
            for list in lists {
                try await eventually(within: .seconds(120), every: .milliseconds(300), "it is read")
                {
                    (try? await ana.items(of: list)) == ["milk"]
                }
            }
        }
    }
}
