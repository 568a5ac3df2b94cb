import Foundation
import GatewayHTTP
import ListCRDT
import Testing

/// Ada's two shopping lists.
private struct Household {
    let gateway: GatewayHarness
    let token: String
    var lists: [String] = []

    static func run(_ body: @escaping @Sendable (Household) async throws -> Void) async throws {
        try await GatewayHarness.run { gateway in
            var household = Household(
                gateway: gateway, token: try await gateway.register("ada").token)
            for name in ["Home", "Party"] {
                let made = try await gateway.send(
                    "POST", "/v1/lists", jsonText(["name": name, "kind": "shopping"]),
                    token: household.token)
                household.lists.append(made.text("id"))
            }
            try await body(household)
        }
    }

    @discardableResult
    func send(
        _ method: String, _ list: Int, _ path: String, _ body: [String: Any]? = nil,
        key: String? = nil
    )
        async throws -> GatewayHarness.Answer
    {
        try await gateway.send(
            method, "/v1/lists/\(lists[list])\(path)", body.map(jsonText), token: token,
            headers: key.map { ["Idempotency-Key": $0] } ?? [:])
    }

    func add(_ text: String, to list: Int) async throws -> String {
        try await send("POST", list, "/items", ["text": text]).text("id")
    }

    func items(_ list: Int) throws -> [ItemView] {
        gateway.ring.document(try #require(DocumentID(hex: lists[list])))?.list.items ?? []
    }

    var names: [[String]] { get throws { try [0, 1].map { try items($0).map(\.name) } } }
}

@Suite("Putting a list back, with moves, guesses and lost answers")
struct RevertAcrossListsTests {
    @Test("A moved item stays on exactly one list, and the preview says which")
    func moved() async throws {
        try await Household.run { home in
            let eggs = try await home.add("6 eggs", to: 0)
            let since = home.gateway.ring.nextTime
            try await home.send("POST", 0, "/transfer", ["to": home.lists[1], "items": [eggs]])
            _ = try await home.add("junk", to: 1)

            let target = try await home.send("GET", 1, "/revert?since=\(since)").json
            #expect(target["movedHere"] as? [String] == ["6 eggs"])
            #expect(target["removed"] as? [String] == ["junk"])
            let source = try await home.send("GET", 0, "/revert?since=\(since)").json
            #expect(
                source["movedAway"] as? [[String: String]] == [["item": "6 eggs", "list": "Party"]])
            for list in [1, 0] {
                try await home.send("POST", list, "/revert", ["since": since])
                #expect(try home.names == [[], ["eggs"]])
            }

            // Its removal is for the other list to take back, unless that is in the trash.
            try await home.send("DELETE", 1, "/items/\(home.items(1)[0].id.hex)")
            try await home.send("POST", 0, "/revert", ["since": since])
            #expect(try home.names == [[], []])
            try await home.send("DELETE", 1, "")
            try await home.send("POST", 0, "/revert", ["since": since])
            #expect(try home.names == [["eggs"], []])
        }
    }

    @Test("What was moved here comes back if it was removed, and stays if it has come back")
    func arrived() async throws {
        try await Household.run { home in
            let jam = try await home.add("jam", to: 0)
            try await home.send("POST", 0, "/transfer", ["to": home.lists[1], "items": [jam]])
            let (since, moved) = (home.gateway.ring.nextTime, try home.items(1)[0].id.hex)
            try await home.send("DELETE", 1, "/items/\(moved)")
            try await home.send("POST", 1, "/revert", ["since": since])
            #expect(try home.names == [[], ["jam"]])

            try await home.send("POST", 1, "/transfer", ["to": home.lists[0], "items": [moved]])
            for list in [0, 1] {
                try await home.send("POST", list, "/revert", ["since": since])
                #expect(try home.names == [["jam"], []])
            }
        }
    }

    @Test("A recipe that was taken off comes back with its shares, and an undo takes it off again")
    func recipe() async throws {
        try await Household.run { home in
            let text = ["text": "Cake\nServes 8\n3 eggs\n2 lemons"]
            let eggs = try await home.send("POST", 0, "/items", text)
            try await home.send("PATCH", 0, "/items/\(eggs.text("id"))", ["target": 10])
            let since = home.gateway.ring.nextTime
            try await home.send("DELETE", 0, "/ingredients/\(eggs.text("recipeId"))")

            let undo = try await home.send("POST", 0, "/revert", ["since": since]).text("undo")
            #expect(try home.items(0).map(\.quantity?.target) == [10, 2])
            #expect(try home.items(0).map(\.recipe) == ["Cake", "Cake"])
            try await home.send("POST", 0, "/revert", ["undo": undo])
            #expect(try home.items(0).map(\.quantity?.target) == [7])
        }
    }

    @Test("An item that was added since goes, also if it was away meanwhile")
    func thereAndBack() async throws {
        try await Household.run { home in
            let since = home.gateway.ring.nextTime
            _ = try await home.add("jam", to: 0)
            for list in [0, 1] {
                let body: [String: Any] = [
                    "to": home.lists[1 - list], "items": [try home.items(list)[0].id.hex],
                ]
                try await home.send("POST", list, "/transfer", body)
            }
            try await home.send("POST", 0, "/revert", ["since": since])
            #expect(try home.names == [[], []])
        }
    }

    @Test("An item that stays is carried over to the kind that its list gets back")
    func kind() async throws {
        try await Household.run { home in
            try await home.send("PATCH", 1, "", ["kind": "packing"])
            let apples = try await home.add("Mia:\napples", to: 1)
            let since = home.gateway.ring.nextTime
            try await home.send("PATCH", 0, "", ["kind": "packing"])
            try await home.send("POST", 1, "/transfer", ["to": home.lists[0], "items": [apples]])

            let preview = try await home.send("GET", 0, "/revert?since=\(since)").json
            #expect(preview["listFields"] as? [String] == ["kind"])
            #expect(preview["changed"] as? [String] == ["Home", "apples"])
            let undo = try await home.send("POST", 0, "/revert", ["since": since]).text("undo")
            #expect(try home.items(0).map(\.category) == ["Fruit & vegetables"])
            try await home.send("POST", 0, "/revert", ["undo": undo])
            #expect(try home.items(0).map(\.category) == ["Mia"])
        }
    }

    @Test(
        "An item gets back its aisle, and whether that was a guess",
        arguments: [["name": "soap"], ["category": "Market"], ["kind": "packing"]])
    func aisle(change: [String: String]) async throws {
        try await Household.run { home in
            let milk = try await home.add("milk", to: 0)
            let since = home.gateway.ring.nextTime
            try await home.send("PATCH", 0, change["kind"] == nil ? "/items/\(milk)" : "", change)
            let changed = try home.items(0)[0]
            let undo = try await home.send("POST", 0, "/revert", ["since": since]).text("undo")
            let reverted = try home.items(0)[0]
            #expect(reverted.category == "Dairy & eggs" && reverted.isCategoryGuessed)

            try await home.send("POST", 0, "/revert", ["undo": undo])
            let redone = try home.items(0)[0]
            #expect(redone.category == changed.category)
            #expect(redone.isCategoryGuessed == changed.isCategoryGuessed)
        }
    }

    @Test("A section that comes back after a change to shopping is no aisle")
    func formerSection() async throws {
        try await Household.run { home in
            try await home.send("PATCH", 0, "", ["kind": "packing"])
            let apples = try await home.add("Mia:\napples", to: 0)
            let since = home.gateway.ring.nextTime
            try await home.send("PATCH", 0, "/items/\(apples)", ["category": "Ben"])
            let version = try await home.send("GET", 0, "").text("version")
            try await home.send("PATCH", 0, "", ["kind": "shopping"])
            try await home.send("POST", 0, "/revert", ["since": since, "version": version])
            let item = try home.items(0)[0]
            #expect(item.category == "Fruit & vegetables" && item.section == "Mia")
        }
    }

    @Test(
        "After a change of kind and back, an item has the category of its row, and takes any other")
    func shownCategory() async throws {
        try await Household.run { home in
            try await home.send("PATCH", 0, "", ["kind": "packing"])
            let apples = try await home.add("Mia:\napples", to: 0)
            for kind in ["shopping", "packing"] {
                try await home.send("PATCH", 0, "", ["kind": kind])
            }
            for category in ["Mia", "Fruit & vegetables"] {
                try await home.send("PATCH", 0, "/items/\(apples)", ["category": category])
                let list = try await home.send("GET", 0, "").json
                for part in ["items", "rows"] {
                    #expect(
                        (list[part] as? [[String: Any]])?.first?["category"] as? String == category)
                }
            }
        }
    }

    @Test("A repeat gets the token that undoes all of the revert", arguments: [1, 800])
    func lostAnswer(count: Int) async throws {
        try await Household.run { home in
            let since = home.gateway.ring.nextTime
            for start in stride(from: 0, to: count, by: 200) {
                let lines = (start..<min(count, start + 200)).map { "thing no\($0)" }
                _ = try await home.add(lines.joined(separator: "\n"), to: 0)
            }
            let first = try await home.send("POST", 0, "/revert", ["since": since], key: "a")
            let repeated = try await home.send("POST", 0, "/revert", ["since": since], key: "a")
            #expect(try home.items(0).isEmpty && repeated.text("undo") == first.text("undo"))
            try await home.send("POST", 0, "/revert", ["undo": repeated.text("undo")])
            #expect(try home.items(0).count == count)
        }
    }

    @Test("After a revert has failed half way, the repeat's token covers both attempts")
    func partial() async throws {
        try await Household.run { home in
            let since = home.gateway.ring.nextTime
            for start in [0, 200, 400, 600] {
                _ = try await home.add(
                    (start..<start + 200).map { "thing no\($0)" }.joined(separator: "\n"), to: 0)
            }
            let list = try #require(DocumentID(hex: home.lists[0]))
            home.gateway.ring.failWrites(of: list, after: 1)
            let failed = try await home.send("POST", 0, "/revert", ["since": since], key: "a")
            #expect(try failed.code == "not_confirmed" && 1..<800 ~= home.items(0).count)

            home.gateway.ring.isWritable(list, true)
            let undo = try await home.send("POST", 0, "/revert", ["since": since], key: "a").text(
                "undo")
            #expect(try home.items(0).isEmpty)
            try await home.send("POST", 0, "/revert", ["undo": undo])
            #expect(try home.items(0).count == 800)
        }
    }

    @Test("A change of kind reaches every item of a list that one write does not hold")
    func longList() async throws {
        try await Household.run { home in
            try await home.send("PATCH", 0, "", ["kind": "packing"])
            for start in stride(from: 0, to: 1_200, by: 200) {
                let lines = (start..<start + 200).map { "thing no\($0)" }.joined(separator: "\n")
                try await home.send("POST", 0, "/items", ["text": lines, "category": "Mia"])
            }
            #expect(try await home.send("PATCH", 0, "", ["kind": "shopping"]).status == 200)
            #expect(try home.items(0).count { $0.category == nil && $0.section == "Mia" } == 1_200)

            let changes =
                try await home.send("GET", 0, "/history").json["changes"] as? [[String: Any]]
            #expect(changes?.contains { $0["field"] as? String == "kind" } == true)
        }
    }
}
