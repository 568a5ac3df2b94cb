import Bus
import Foundation
import GatewayHTTP
import ListCRDT
import Testing

extension LinkedList {
    /// The newest first.
    fileprivate func told(since count: Int = 0, query: String = "", as token: String? = nil)
        async throws -> [String]
    {
        let answer = try await gateway.send(
            "GET", path + "/history" + query, token: token ?? ada.token)
        return answer.array("changes").dropLast(count).map { change in
            let named = ["item", "list"].map { (change[$0] as? [String: String])?["name"] }
            let words = ["field", "action", "recipe"].map { change[$0] as? String }
            return ([named[0]] + words + [named[1]]).compactMap { $0 }.joined(separator: " ")
        }
    }

    fileprivate func add(text: String) async throws -> EntryKey {
        let id = try await owner("POST", "/items", jsonText(["text": text])).text("id")
        return EntryKey(.items, try #require(EntryID(hex: id)))
    }

    fileprivate func move(_ item: EntryKey, to other: String) async throws {
        try await owner("POST", "/transfer", jsonText(["to": other, "items": [item.id.hex]]))
    }
}

@Suite("The history of items that leave")
struct LeavingHistoryTests {
    private let tick = FieldChange.set(.checked, .bool(true))

    @Test("Shopping offline makes one change for each row")
    func shopping() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            var milk: [EntryKey] = []
            for text in ["1 l milk", "2 l milk", "500 ml milk"] {
                milk.append(try await list.add(text: text))
            }
            let (apples, count) = (try await list.add(text: "apples"), try await list.told().count)
            let (gum, typo) = (
                EntryKey(.items, EntryID(high: 7, low: 1)),
                EntryKey(.items, EntryID(high: 7, low: 2))
            )
            try await list.offline { device in
                let now = wallClockMilliseconds()
                device.edit(list.id, gum, [.set(.name, .string("gum"))], now: now)
                device.edit(list.id, typo, [.set(.name, .string("gmu"))], now: now)
                for key in milk + [gum] { device.edit(list.id, key, [tick], now: now) }
                device.edit(list.id, apples, [.set(.note, .string("none left"))], now: now)
                for key in milk + [gum, typo, apples] {
                    device.edit(list.id, key, [.removal], now: now)
                }
            }
            #expect(
                try await list.told(since: count).sorted() == [
                    "apples removed", "gum removed bought", "milk removed bought",
                ])
            let changes = try await list.owner("GET", "/history").array("changes")
            let row = changes.first { $0["from"] as? String == "milk" }?["wishes"] as? [String]
            #expect(row?.sorted() == milk.map(\.id.hex).sorted())
            #expect(
                try await list.told(query: "?limit=2&item=\(apples.id.hex)") == [
                    "apples removed", "apples note",
                ])
        }
    }

    @Test("A task is not bought")
    func task() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            try await list.owner("PATCH", "", #"{"kind":"tasks"}"#)
            try await list.owner("POST", "/items", #"{"name":"sweep","checked":true}"#)
            try await list.owner("POST", "/clear", "{}")
            #expect(try await list.told().first == "sweep removed completed")
        }
    }

    @Test("An item whose place another takes is not removed, and its tick is still told")
    func replaced() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            for _ in 0..<2 { _ = try await list.add(text: "cheddar") }
            try await list.owner("POST", "/items", #"{"name":"tea","checked":true}"#)
            let tea = try await list.add(text: "tea")
            try await list.offline { device in
                for change in [tick, .replacement] {
                    device.edit(list.id, tea, [change], now: wallClockMilliseconds())
                }
            }
            #expect(list.stored.hidden.count == 3)
            let told = try await list.told()
            #expect(told.first == "tea checked" && !told.contains { $0.contains("removed") })
        }
    }

    @Test("A move is one change, which names the other list only to those who may read it")
    func moved() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let party = try await gateway.send(
                "POST", "/v1/lists", #"{"name":"Party"}"#, token: list.ada.token
            ).text("id")
            let guest = try await list.enter("Gil").token
            let bob = try await gateway.register("bob").token
            let joining = try jsonText(["token": list.link.text("token")])
            _ = try await gateway.send("POST", "/v1/links/join", joining, token: bob)
            let scoped = try await gateway.send(
                "POST", "/v1/tokens", jsonText(["name": "one", "lists": [list.id.hex]]),
                token: list.ada.token)
            let (milk, count) = (try await list.add(text: "milk"), try await list.told().count)
            try await list.move(milk, to: party)
            #expect(try await list.told(since: count) == ["milk removed moved Party"])
            for token in [guest, bob, scoped.text("token")] {
                #expect(try await list.told(as: token).first == "milk removed moved")
            }
        }
    }

    @Test("Carrying a late edit is no change of either list")
    func carried() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let party = try await gateway.groceries(of: list.ada.token)
            let (milk, count) = (try await list.add(text: "milk"), try await list.told().count)
            let before = list.stored
            func move() async throws {
                _ = try await gateway.send(
                    "POST", list.path + "/transfer",
                    jsonText(["to": party, "items": [milk.id.hex]]),
                    token: list.ada.token, headers: ["Idempotency-Key": "a"])
            }
            func there(_ below: String) async throws -> GatewayHarness.Answer {
                try await gateway.send("GET", "/v1/lists/\(party)\(below)", token: list.ada.token)
            }
            try await move()
            let arrived = try await there("/history").array("changes").count
            try await list.offline(seeing: before) {
                $0.edit(list.id, milk, [.set(.note, .string("oat"))], now: wallClockMilliseconds())
            }
            try await move()
            #expect(try await there("").array("items").first?["note"] as? String == "oat")
            #expect(try await there("/history").array("changes").count == arrived)
            #expect(
                try await list.told(since: count) == ["milk note", "milk removed moved Groceries"])
        }
    }

    @Test("Taking a recipe off names it, for what leaves and for what stays")
    func recipe() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let eggs = try await list.add(text: "Cake\nServes 8\n3 eggs\n2 lemons")
            let recipe = try await list.owner("PATCH", "/items/\(eggs.id.hex)", #"{"target":10}"#)
            let count = try await list.told().count
            try await list.owner("DELETE", "/ingredients/\(recipe.text("recipeId"))")
            #expect(
                try await list.told(since: count).sorted() == [
                    "eggs recipe takenOff Cake", "eggs target", "lemons removed takenOff Cake",
                ])
        }
    }

    @Test("An undone removal is one change, and none if nobody has seen the removal")
    func restored() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let (milk, count) = (try await list.add(text: "2 l milk"), try await list.told().count)
            let pushes: [[FieldChange]] = [[.removal, .restoration], [.removal], [.restoration]]
            for push in pushes {
                try await list.offline { device in
                    for change in push {
                        device.edit(list.id, milk, [change], now: wallClockMilliseconds())
                    }
                }
            }
            #expect(try await list.told(since: count) == ["milk name restored", "milk removed"])
        }
    }

    @Test("A deletion by an earlier release is a removal of each item, and its record is no change")
    func deleted() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let milk = [try await list.add(text: "1 l milk"), try await list.add(text: "2 l milk")]
            let count = try await list.told().count
            try await list.offline { device in
                for key in milk {
                    device.edit(list.id, EntryKey(.retired, key.id), [tick], now: 1)
                    device.remove(list.id, key)
                }
            }
            #expect(try await list.told(since: count) == ["milk removed", "milk removed"])
        }
    }
}
