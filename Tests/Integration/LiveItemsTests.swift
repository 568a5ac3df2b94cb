import Foundation
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("A subscriber that reads only JSON")
    struct LiveItemsTests {
        private static let names = (1...12).map { "thing\($0)x" }

        @Test(
            "After random edits, lost connections and killed services, the example's items are those of GET",
            .enabled(if: SocketClient.python != nil), arguments: SeededRandom.some(1))
        func exactCopy(seeded: SeededRandom) async throws {
            var dice = seeded
            try await Stack.run { stack in
                try await stack.sharedList("Party")
                let ana = try await Person.loggedIn("ana", at: stack)
                let lists = try await ana.send("GET", "/v1/lists").json["lists"] as? [[String: Any]]
                let list = try #require(lists?.first?["id"] as? String)
                // More than one message holds.
                for part in 0..<3 {
                    let text = (0..<200).map { "filler \(part)x\($0)" }.joined(separator: "\n")
                    let added = try await ana.send(
                        "POST", "/v1/lists/\(list)/items", ["text": text])
                    #expect(added.status == 201)
                }
                #expect(
                    try await stack.larder(["add", "Party"] + Self.names, as: "ana").status == 0)
                try await stack.settle("ana", "bob")
                let clients = try ["websocket", "socketio"].map {
                    try SocketClient(
                        "Services/Bridge/Examples/subscriber.py", $0, stack.address, ana.token, list
                    )
                }
                try await Self.expectCopies(clients, ana, list)
                for kind in ["shopping", "packing", "none"] {
                    try await stack.larder("edit", "Party", "--kind", kind, as: "ana")
                    if kind == "shopping" {
                        try await stack.larder("add", "Party", "milk", as: "ana")
                    }
                    try await stack.settle("ana")
                    try await Self.expectCopies(clients, ana, list)
                }
                for victims in [
                    ["bridge"], ["sync-batcher"], ["gateway"], ["bridge", "sync-batcher"],
                ] {
                    for step in 0..<18 {
                        for name in victims where step == 6 { try await stack.end(name, SIGKILL) }
                        if step == (victims == ["gateway"] ? 6 : 12) {
                            for name in victims { try stack.start(name) }
                            for name in victims { try await stack.awaitReady(name) }
                        }
                        try await Self.edit(&dice, stack, ana, list)
                    }
                    try await stack.settle("ana", "bob")
                    try await Self.expectCopies(clients, ana, list)
                }
            }
        }

        /// Two devices edit the same few items without seeing each other, and so does the API.
        private static func edit(
            _ dice: inout SeededRandom, _ stack: Stack, _ ana: Person, _ list: String
        ) async throws {
            let person = Bool.random(using: &dice) ? "ana" : "bob"
            let name = names[Int.random(in: names.indices, using: &dice)]
            let deeds = [
                ["add", "Party", "2 \(name)"], ["check", "Party", name], ["rm", "Party", name],
            ]
            switch Int.random(in: 0..<6, using: &dice) {
            case let deed where deed < deeds.count:
                // The item may be gone.
                let done = try await stack.larder(deeds[deed] + ["--offline"], as: person)
                #expect(done.status <= 1, "\(done)")
            case 3: try await stack.larder("sync", as: person)
            default:
                let items = try await items(ana, list)
                let ids = items.suffix(14).compactMap { $0["id"] as? String }.shuffled(using: &dice)
                let changed = try await ana.send(
                    "PATCH", "/v1/lists/\(list)/items/\(ids[0])",
                    [
                        "note": "note \(dice.next())", "checked": Bool.random(using: &dice),
                        "after": ids[1],
                    ])
                #expect(changed.status == 200, "\(changed.json)")
            }
        }

        private static func items(_ ana: Person, _ list: String) async throws -> [[String: Any]] {
            try #require(
                try await ana.send("GET", "/v1/lists/\(list)").json["items"] as? [[String: Any]])
        }

        /// A change that was lost is made up for at the second digest at the latest.
        private static func expectCopies(_ clients: [SocketClient], _ ana: Person, _ list: String)
            async throws
        {
            func text(_ json: Any) throws -> Data {
                try JSONSerialization.data(withJSONObject: json, options: .sortedKeys)
            }
            let wanted = try text(try await items(ana, list))
            for client in clients {
                try await eventually(
                    within: .seconds(90), every: .milliseconds(300),
                    "the copy is exact: \(client.lines.filter { !$0.hasPrefix("[") })"
                ) {
                    let last = client.lines.last { $0.hasPrefix("[") } ?? ""
                    let copy = try? JSONSerialization.jsonObject(with: Data(last.utf8))
                    return try copy.map(text) == wanted
                }
            }
        }
    }
}
