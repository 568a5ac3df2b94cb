import ItemRules
import ListCRDT
import ListCommands
import ListFiles
import PlainText
import TestSupport
import Testing

/// Changing a recipe's amounts on a shopping list, and then taking the recipe off.
extension RecipeTests {
    @Test(
        "What was added to a recipe's amount stays when the recipe is taken off",
        arguments: [
            ("2 eggs", ["6"], ["4 eggs"]), ("2 eggs", ["3", "2"], []), ("3 eggs", ["1", "2"], []),
            ("3 eggs", ["1", "6"], ["3 eggs"]), ("½ onion", ["2"], ["1 onion"]),
            ("2-3 eggs", ["5"], ["2 eggs"]), ("300 g flour", ["1 kg"], ["700 g flour"]),
            ("2 tbsp oil", ["1 l"], ["1 l oil"]), ("salt", ["500 g"], ["500 g salt"]),
        ] as [(String, [String], [String])])
    func raised(line: String, typed: [String], left: [String]) throws {
        var list = phone()
        var other = Phone(2)
        shop(for: recipe("Serves 4\n" + line), servings: 4, on: &list)
        for text in typed {
            let amount = try #require(Amount(field: Text(text)))
            list.run(.edit([ShownRow(list.rows[0])], RowEdit(amount: .typed(amount))))
        }
        other.hear(list)
        takeOff(Identifier(high: 9, low: 1), on: &list)
        takeOff(Identifier(high: 9, low: 1), on: &other)
        #expect(list.shown == left)
        meet(&list, &other)
        #expect(other.shown == left, "two who take it off at once")
        #expect(other.rows.flatMap(\.recipes).isEmpty)
    }

    @Test(
        "A raise stays one in a duplicate, a template and an export",
        arguments: [
            ("2 eggs", "6", 5, "6 eggs", "4 eggs"), ("½ onion", "2", 0, "2 onion", "1 onion"),
            ("300 g flour", "2 kg", 1, "2 kg flour", "1.7 kg flour"),
            ("2 tbsp oil", "1 l", 0, "1 l oil", "1 l oil"),
            ("salt", "500 g", 100, "500 g salt", "500 g salt"),
            ("250 g flour", "1 kg", 0, "1 kg flour", "750 g flour"),
            ("3 apples", "5-6", 0, "5–6 apples", "2–3 apples"),
            // Two shares add up in the finer of their units.
            ("500 g flour", "1-2 kg", 0, "1000–2000 g flour", "500–1500 g flour"),
            ("8 oz mince", "2 lb", 0, "32 oz mince", "24 oz mince"),
        ] as [(String, String, Int64, String, String)])
    func copied(line: String, typed: String, taken: Int64, copied: String, left: String) throws {
        var list = phone()
        shop(for: recipe("Serves 4\n" + line), servings: 4, on: &list)
        let amount = try #require(Amount(field: Text(typed)))
        list.run(.edit([ShownRow(list.rows[0])], RowEdit(amount: .typed(amount))))
        list.run(.take([ShownRow(list.rows[0])], count: taken))
        let side = Transfer.Side(.zero, shops: [], members: [], kind: .shopping)
        let template = Transfer(from: side, to: side).lines(
            ofTemplate: list.wishes, today: list.today)
        let duplicate = Transfer.duplicates(
            of: list.wishes, keepingProgress: true, today: list.today, kind: .shopping)
        let summed = try #require(ItemRow(seen: duplicate.map { Wish($0) }))
        #expect(summed.counted?.fine.acquired == list.rows[0].counted?.fine.acquired)
        let file = FileWriter(.app, today: list.today).write(
            [FileList(name: "a", wishes: list.wishes)], as: .json)
        let reader = FileReader(
            Array(file.string.utf8), named: "a.json", options: FileOptions(today: list.today))
        for drafts in [template, duplicate, reader.lists.flatMap(\.drafts)] {
            var copy = phone(2)
            copy.run(.add(NewItems(.drafts(drafts))))
            #expect(copy.shown == [copied])
            takeOff(Identifier(high: 9, low: 1), on: &copy)
            #expect(copy.shown == [left])
        }
    }

    @Test("A template with a raise can be used twice, and the recipe taken off")
    func templateTwice() throws {
        var list = phone()
        shop(for: recipe("Serves 4\n2 onions"), servings: 4, on: &list)
        let amount = try #require(Amount(field: "5"))
        list.run(.edit([ShownRow(list.rows[0])], RowEdit(amount: .typed(amount))))
        let side = Transfer.Side(.zero, shops: [], members: [], kind: .shopping)
        let lines = Transfer(from: side, to: side).lines(ofTemplate: list.wishes, today: list.today)
        var other = phone(2)
        for _ in 1...2 { other.run(.add(NewItems(.drafts(lines)))) }
        #expect(other.shown == ["5 onions"])
        takeOff(Identifier(high: 9, low: 1), on: &other)
        #expect(other.shown == ["3 onions"])
    }

    @Test(
        "An amount that is typed into a name stays when the recipe is taken off",
        arguments: [
            ("salt", "1 kg salt", "1 kg salt"), ("2 eggs", "1 dozen eggs", "10 eggs"),
            ("leeks", "3 leeks", "3 leeks"), ("500 g flour", "1-2 kg flour", "500–1500 g flour"),
        ])
    func raisedByName(line: String, name: String, left: String) {
        var list = phone()
        shop(for: recipe("Serves 4\n" + line), servings: 4, on: &list)
        list.run(.edit([ShownRow(list.rows[0])], RowEdit(name: Text(name))))
        takeOff(Identifier(high: 9, low: 1), on: &list)
        #expect(list.shown == [left])
    }

    @Test(
        "A range that is typed for a row leaves the recipe its share",
        arguments: [("5-6", "3–4"), ("4-6", "2–4"), ("3-4", "2–3")])
    func typedRange(typed: String, left: String) throws {
        var list = phone()
        list.add("2 carrots")
        shop(for: recipe("Serves 4\n2 carrots"), servings: 4, on: &list)
        let amount = try #require(Amount(field: Text(typed)))
        list.run(.edit([ShownRow(list.rows[0])], RowEdit(amount: .typed(amount))))
        #expect(list.shown == [amount.words.string + " carrots"])
        takeOff(Identifier(high: 9, low: 1), on: &list)
        #expect(list.shown == [left + " carrots"])
    }

    @Test(
        "An amount in a new name replaces the row's, unless both make sense together",
        arguments: [
            ("½ onion", "3 onions", "3 onions"), ("½ onion", "shallot", "1 shallot"),
            ("250 g flour", "1 kg flour", "1 kg flour"), ("2 onions", "3 onions", "3 onions"),
            ("1 tbsp sugar", "500 g sugar", "500 g sugar"),
            ("2 lemonade", "7 Up", "2 7 Up"), ("2 sugar", "500 g sugar", "2 500 g sugar"),
            ("1 kg flour", "flour 405", "1 kg flour 405"),
        ])
    func renamed(line: String, name: String, shown: String) {
        var list = phone()
        shop(for: recipe("Serves 4\n" + line), servings: 4, on: &list)
        list.run(.edit([ShownRow(list.rows[0])], RowEdit(name: Text(name))))
        #expect(list.shown == [shown])
    }

    @Test("A raise of a row with two recipes belongs to neither", arguments: [1, 2])
    func raisedBesideTwo(first: UInt64) {
        var list = phone()
        shop(for: recipe("Serves 4\n1 eggs", id: 1), servings: 4, on: &list)
        shop(for: recipe("Serves 4\n2 eggs", id: 2), servings: 4, on: &list)
        for _ in 1...9 { list.act(.step(up: true)) }
        list.run(.take([ShownRow(list.rows[0])], count: 6))
        takeOff(Identifier(high: 9, low: first), on: &list)
        #expect(list.shown == ["\(12 - first) eggs"])
        takeOff(Identifier(high: 9, low: 3 - first), on: &list)
        #expect(list.shown == ["9 eggs"])
        #expect(list.rows.map { $0.counted?.acquired } == [6])
    }

    @Test("Minus and then plus changes nobody's share", arguments: SeededRandom.some(100))
    func downAndUp(seeded: SeededRandom) {
        var random = seeded
        var list = phone()
        let own = Int.random(in: 0...6, using: &random)
        if own > 0 { list.add("\(own) eggs") }
        var needs = (1...3).map { _ in Int.random(in: 1...4, using: &random) }
        for (id, need) in needs.enumerated() {
            shop(for: recipe("Serves 4\n\(need) eggs", id: UInt64(id)), servings: 4, on: &list)
        }
        let total = needs.reduce(0, +)
        let presses = Int.random(in: 1..<total, using: &random)
        let extra = Int.random(in: 0...2, using: &random)
        for _ in 0..<presses { list.act(.step(up: false)) }
        for _ in 0..<presses + extra { list.act(.step(up: true)) }
        for id in needs.indices.shuffled(using: &random) {
            takeOff(Identifier(high: 9, low: UInt64(id)), on: &list)
            needs[id] = 0
            let left = Int64(needs.reduce(own + extra, +))
            #expect(list.rows.map { $0.counted?.target } == (left > 0 ? [left] : []))
        }
    }

    @Test(
        "A recipe's range keeps its share when the row gets one number",
        arguments: [(4, 2), (5, 2), (8, 5)] as [(Int64, Int64)])
    func range(typed: Int64, left: Int64) {
        var list = phone()
        list.add("2 carrots")
        shop(for: recipe("Serves 4\n2-3 carrots"), servings: 4, on: &list)
        list.run(.edit([ShownRow(list.rows[0])], RowEdit(amount: .typed(Amount(typed, nil)))))
        #expect(list.shown == ["\(typed) carrots"])
        takeOff(Identifier(high: 9, low: 1), on: &list)
        #expect(list.shown == ["\(left) carrots"])
    }

    @Test("A step to a round number adds only what exceeds the recipes")
    func roundNumber() {
        var list = phone()
        list.add("1 l milk")
        list.tick()
        list.run(.clearTicked(nil))
        shop(for: recipe("Serves 4\n500 ml milk", id: 1), servings: 4, on: &list)
        shop(for: recipe("Serves 4\n100 ml milk", id: 2), servings: 4, on: &list)
        list.act(.step(up: false))
        list.act(.step(up: true))
        #expect(list.shown == ["750 ml milk"])
        takeOff(Identifier(high: 9, low: 2), on: &list)
        #expect(list.shown == ["650 ml milk"])
        takeOff(Identifier(high: 9, low: 1), on: &list)
        #expect(list.shown == ["150 ml milk"])
        list.tick()
        list.run(.clearTicked(nil))
        list.add("milk")
        #expect(list.shown == ["1 l milk"], "what was left over changes no usual amount")
    }
}
