import Foundation
import Testing

@Suite("Items as text, and rows, over HTTP")
struct ItemTextTests {
    private struct List {
        let gateway: GatewayHarness
        let path, token: String

        @discardableResult
        func add(_ body: String, status: Int = 201) async throws -> [String: Any] {
            let answer = try await gateway.send("POST", "\(path)/items", body, token: token)
            #expect(answer.status == status, "\(body.prefix(80))")
            return answer.json
        }

        func change(_ row: [String: Any], _ fields: String, status: Int = 200) async throws {
            let body = #"{"wishes":\#(row["wishes"] as? [String] ?? []),\#(fields)}"#
            let answer = try await gateway.send(
                "PATCH", "\(path)/items/\(row["id"] ?? "")", body, token: token)
            #expect(answer.status == status)
        }

        func rows(today: String = "2027-01-31") async throws -> [[String: Any]] {
            try await gateway.send("GET", "\(path)?today=\(today)", token: token).array("rows")
        }

        func shown(today: String = "2027-01-31") async throws -> [String] {
            try await rows(today: today).map { row in
                let isDone = row["checked"] as? Bool == true || row["resting"] as? Bool == true
                return (isDone ? "✓ " : "") + (row["text"] as? String ?? "")
            }
        }
    }

    private func run(_ body: @escaping @Sendable (List) async throws -> Void) async throws {
        try await GatewayHarness.run { gateway in
            let (token, _) = try await gateway.register("ada")
            let made = try await gateway.send(
                "POST", "/v1/lists", #"{"name":"Food"}"#, token: token)
            try await body(
                List(gateway: gateway, path: "/v1/lists/\(made.text("id"))", token: token))
        }
    }

    @Test("A recipe is taken off without what is ticked, or was added to its amounts")
    func takeOffRecipe() async throws {
        try await run { list in
            _ = try await list.gateway.send(
                "PATCH", list.path, #"{"kind":"shopping"}"#, token: list.token)
            try await list.add(#"{"text":"1 l milk"}"#)
            let first = try await list.add(
                #"{"text":"Cake\nServes 8\n3 eggs\n200 ml milk\n2 lemons\n100 g sugar"}"#)
            try await list.add(#"{"text":"Cake\nServes 4\n50 g sugar"}"#)
            let rows = try await list.rows()
            let eggs = try #require(rows.first { $0["name"] as? String == "eggs" })
            let lemons = try #require(rows.first { $0["name"] as? String == "lemons" })
            try await list.change(eggs, #""target":10"#)
            try await list.change(lemons, #""checked":true"#)

            let path = "\(list.path)/ingredients/\(try #require(first["recipeId"] as? String))"
            let (stranger, _) = try await list.gateway.register("ben")
            let before = try await list.shown()
            #expect(try await list.gateway.send("DELETE", path, token: stranger).status == 403)
            #expect(try await list.shown() == before)
            #expect(try await list.gateway.send("DELETE", path, token: list.token).status == 204)
            #expect(
                try await list.shown().sorted() == [
                    "1 l milk", "50 g sugar", "7 eggs", "✓ 2 lemons",
                ])
            #expect(try await list.gateway.send("DELETE", path, token: list.token).status == 404)
        }
    }

    @Test("A text is added as the add box adds it, and a name stays literal")
    func text() async throws {
        try await run { list in
            let oil = try await list.add(#"{"text":"1 l avocado oil"}"#)
            #expect(oil["name"] as? String == "avocado oil" && oil["unit"] as? String == "l")
            let recipe = try await list.add(
                #"{"text":"Sauce:\n- 2 tbsp avocado oil\n- salt\n- Salt"}"#)
            let rows = (recipe["rows"] as? [[String: Any]])?.map { $0["text"] as? String }
            #expect(rows == ["1 l + 2 tbsp avocado oil", "salt"])
            #expect(try await list.add(#"{"name":"7 eggs"}"#)["quantity"] == nil)
            try await list.add(
                #"{"name":"jam","checked":true,"quantity":{"target":3,"acquired":1}}"#)
            try await list.add(#"{"name":"tea","quantity":2}"#)
            #expect(try await list.shown().dropFirst() == ["salt", "7 eggs", "✓ 3 jam", "2 tea"])
        }
    }

    @Test("Starting again resets what is partly taken, and one request removes a whole row")
    func startAgainAndRemove() async throws {
        try await run { list in
            try await list.add(#"{"text":"3 shirts"}"#)
            try await list.add(#"{"text":"2 shirts\nsocks"}"#)
            let shirts = try await list.rows()[0]
            try await list.change(shirts, #""acquire":3"#)
            #expect(try await list.rows()[0]["remaining"] is [String: Any])
            try await list.change(shirts, #""startAgain":true"#)
            #expect(try await list.rows()[0]["remaining"] is NSNull)
            #expect(try await list.shown() == ["5 shirts", "socks"])

            let wishes = try #require(shirts["wishes"] as? [String])
            for (query, status) in [("nonsense", 422), (wishes.joined(separator: ","), 204)] {
                let path = "\(list.path)/items/\(wishes[0])?wishes=\(query)"
                #expect(
                    try await list.gateway.send("DELETE", path, token: list.token).status == status)
            }
            #expect(try await list.shown() == ["socks"])
        }
    }

    @Test("Acquiring the last ticks a row, and unticking it asks for all again")
    func lastPiece() async throws {
        try await run { list in
            try await list.add(#"{"text":"6 lemons"}"#)
            let row = try await list.rows()[0]
            try await list.change(row, #""acquire":9"#)
            #expect(try await list.shown() == ["✓ 6 lemons"])
            for change in [#""checked":false"#, #""acquire":5"#] {
                try await list.change(row, change)
            }
            let remaining = try await list.rows()[0]["remaining"] as? [String: Any]
            #expect(remaining?["number"] as? String == "1")
        }
    }

    @Test("With a date of its own a text keeps its date words, and a link is a recipe's source")
    func asInTheApp() async throws {
        try await run { list in
            let paper = try await list.add(#"{"text":"USA today","due":"2030-01-07"}"#)
            let rows = paper["rows"] as? [[String: Any]]
            #expect(rows?.map { $0["text"] as? String } == ["USA today"])

            _ = try await list.gateway.send(
                "PATCH", list.path, #"{"kind":"recipe"}"#, token: list.token)
            let recipe = try await list.add(#"{"text":"https://soup.example/leek"}"#, status: 200)
            #expect(recipe["note"] as? String == "https://soup.example/leek")
            #expect(try await list.shown() == ["USA today"])
        }
    }

    @Test("A text without items, or beyond the limit, adds nothing")
    func refused() async throws {
        try await run { list in
            for text in [
                " ", #"A:\nB:"#, String(repeating: #"a\n"#, count: 301),
                #"a\n"# + String(repeating: "b", count: 501),
            ] {
                try await list.add(#"{"text":"\#(text)"}"#, status: 422)
            }
            try await list.add(#"{"name":"a","target":1,"quantity":-1}"#, status: 422)
            #expect(try await list.rows().isEmpty)
        }
    }

    @Test("A change of a row reaches the wishes that it names")
    func rows() async throws {
        try await run { list in
            try await list.add(#"{"text":"12 eggs\ntea\n2 eggs"}"#)
            let seen = try await list.rows()
            try await list.change(seen[0], #""after":"\#(seen[1]["id"] ?? "")""#)
            #expect(try await list.shown() == ["tea", "14 eggs"])
            try await list.add(#"{"text":"3 eggs"}"#)
            try await list.change(seen[0], #""checked":true"#)
            #expect(try await list.shown() == ["tea", "✓ 14 eggs", "3 eggs"])
            try await list.change(seen[0], #""checked":false,"text":"6 duck eggs""#)
            #expect(try await list.shown() == ["tea", "6 duck eggs", "3 eggs"])
        }
    }

    @Test("Text gets its aisle, hides no other wish, and is counted in rows too")
    func counted() async throws {
        try await run { list in
            #expect(
                try await list.add(#"{"text":"milk"}"#)["category"] as? String == "Dairy & eggs")
            try await list.add(#"{"text":"1 milk","note":"lactose-free"}"#)
            try await list.add(#"{"text":"2 milk\n1 milk\nmilk"}"#)
            #expect(try await list.shown() == ["milk", "1 milk", "3 milk"])
            let summary = try await list.gateway.send("GET", "/v1/lists", token: list.token).array(
                "lists")[0]
            #expect(
                ["openCount", "openRowCount", "rowCount"].map { summary[$0] as? Int } == [4, 3, 3])
        }
    }

    @Test("Requests that take from one row at once all count, whichever wish they name")
    func acquired() async throws {
        try await run { list in
            try await list.add(#"{"text":"30 eggs\n20 eggs"}"#)
            let wishes = try #require(try await list.rows()[0]["wishes"] as? [String])
            try await withThrowingDiscardingTaskGroup { group in
                for index in 0..<40 {
                    group.addTask {
                        try await list.change(
                            ["id": wishes[index % 2], "wishes": wishes], #""acquire":1"#)
                    }
                }
            }
            let remaining = try await list.rows()[0]["remaining"] as? [String: Any]
            #expect(remaining?["number"] as? String == "10")
        }
    }

    @Test(
        "A tick settles what was seen, whether it arrives before or after a new amount",
        arguments: [
            ("2 eggs", "12 eggs", "12 eggs", "10"),
            ("500 g rice", "1.5 kg rice", "1.5 kg rice", "1"),
            ("1 l milk", "1500 ml milk", "1.5 l milk", "500"),
            ("500 g beef", "1 kg beef", "1 kg beef", "500"),
            ("12 eggs", "2 eggs", "✓ 2 eggs", nil), ("eggs", "6 eggs", "6 eggs", nil),
            ("2 leeks", "2½ leeks", "2½ leeks", nil), ("2 rice", "1 kg rice", "1 kg rice", nil),
            ("2 eggs", "2 large eggs", "✓ 2 large eggs", nil),
        ] as [(String, String, String, String?)], [true, false])
    func late(
        story: (first: String, new: String, shown: String, remaining: String?), isTickFirst: Bool
    ) async throws {
        try await run { list in
            try await list.add(#"{"text":"\#(story.first)"}"#)
            let row = try await list.rows()[0]
            let seen = try Self.seen(row)
            let changes = [#""checked":true"#, #""text":"\#(story.new)""#]
            for change in isTickFirst ? changes : changes.reversed() {
                for _ in 0..<2 { try await list.change(row, "\(seen),\(change)") }
            }
            #expect(try await list.shown() == [story.shown])
            let remaining = try await list.rows()[0]["remaining"] as? [String: Any]
            #expect(remaining?["number"] as? String == story.remaining)
        }
    }

    @Test("A tick settles the amount that is sent with it, and all if nothing was said to be seen")
    func notLate() async throws {
        try await run { list in
            try await list.add(#"{"text":"2 eggs\n2 leeks"}"#)
            let rows = try await list.rows()
            try await list.change(
                rows[0], #"\#(try Self.seen(rows[0])),"target":12,"checked":true"#)
            for change in [#""target":12"#, #""checked":true"#] {
                try await list.change(rows[1], change)
            }
            #expect(try await list.shown() == ["✓ 12 eggs", "✓ 12 leeks"])
        }
    }

    @Test(
        "That is so also if another has just given the same amount",
        arguments: [#""target":12"#, #""text":"12 eggs""#])
    func sameRaise(raise: String) async throws {
        try await run { list in
            try await list.add(#"{"text":"2 eggs"}"#)
            let row = try await list.rows()[0]
            try await list.change(row, raise)
            try await list.change(row, #"\#(try Self.seen(row)),\#(raise),"checked":true"#)
            #expect(try await list.shown() == ["✓ 12 eggs"])
        }
    }

    @Test(
        "What no row has ever shown is refused as seen",
        arguments: [
            #"{"checked":false,"amounts":[{"number":"some"}]}"#, #"{"checked":false}"#, "2",
        ])
    func unseen(seen: String) async throws {
        try await run { list in
            let id = try await list.add(#"{"text":"2 eggs"}"#)["id"] ?? ""
            let answer = try await list.gateway.send(
                "PATCH", "\(list.path)/items/\(id)", #"{"checked":true,"seen":\#(seen)}"#,
                token: list.token)
            #expect(answer.status == 422)
            #expect(try await list.shown() == ["2 eggs"])
        }
    }

    @Test(
        "A number does not count in a unit that came after the row was seen",
        arguments: [#""target":3"#, #""acquire":1"#, #""acquire":1,"unit":"kg""#, #""unit":"lb""#],
        [2_500, 2_000])
    func otherUnit(change: String, grams: Int) async throws {
        try await run { list in
            try await list.add(#"{"text":"2 kg rice"}"#)
            let old = try await list.rows()[0]
            try await list.change(old, #""target":\#(grams),"unit":"g""#)
            try await list.change(old, "\(try Self.seen(old)),\(change)", status: 422)
            let new = try await list.rows()[0]
            try await list.change(new, #"\#(try Self.seen(new)),"acquire":\#(grams - 1_000)"#)
            #expect(
                try await list.rows()[0]["remaining"] as? [String: String] == [
                    "number": "1", "unit": "kg",
                ])
            try await list.change(old, #"\#(try Self.seen(old)),"target":3,"unit":"kg""#)
            #expect(try await list.shown() == ["3 kg rice"])
        }
    }

    @Test("The plural of the unit that was seen is no other unit")
    func plural() async throws {
        try await run { list in
            try await list.add(#"{"text":"1 can beans"}"#)
            let old = try await list.rows()[0]
            try await list.change(old, #""text":"3 cans beans""#)
            try await list.change(old, #"\#(try Self.seen(old)),"acquire":1"#)
            #expect(
                try await list.rows()[0]["remaining"] as? [String: String] == [
                    "number": "2", "unit": "cans",
                ])
        }
    }

    @Test("Who changes the unit has not taken what is counted in the new one")
    func convertedHistory() async throws {
        try await run { list in
            try await list.add(#"{"text":"2 kg flour"}"#)
            let row = try await list.rows()[0]
            try await list.change(row, #""acquire":1"#)
            try await list.change(row, #""text":"2.5 kg flour""#)
            let history = try await list.gateway.send(
                "GET", "\(list.path)/history", token: list.token)
            let taken = history.array("changes").filter { $0["field"] as? String == "acquired" }
            #expect(taken.map { $0["to"] as? Int } == [1])
        }
    }

    private static func seen(_ row: [String: Any]) throws -> String {
        #""seen":"#
            + String(decoding: try JSONSerialization.data(withJSONObject: row), as: UTF8.self)
    }

    @Test("What repeats rests until it is due, and comes back to the 31st")
    func resting() async throws {
        try await run { list in
            try await list.add(#"{"text":"rent every month","today":"2027-01-31"}"#)
            let rent = try await list.rows()[0]
            for _ in 0..<2 { try await list.change(rent, #""checked":true,"today":"2027-01-31""#) }
            #expect(try await list.shown() == ["✓ rent"])
            #expect(try await list.shown(today: "2027-02-28") == ["rent"])
            try await list.change(rent, #""checked":true,"today":"2027-02-28""#)
            #expect(try await list.rows()[0]["due"] as? String == "2027-03-31")
        }
    }
}
