import ItemRules
import ListCRDT
import ListCommands
import PlainText
import Testing

@Suite("Adding never takes away")
struct WishTests {
    private var anna = Phone(1, now: 9_000)
    private var ben = Phone(2)

    @Test(
        "What two people add is one row, whether they were online or not", arguments: [false, true])
    mutating func eggs(online: Bool) {
        anna.run(.add(NewItems(text: "12 eggs")))
        if online { ben.hear(anna) }
        ben.add("egg x2", category: "Fridge")
        meet(&anna, &ben)
        #expect(anna.shown == ["14 eggs"] && ben.shown == anna.shown)
        #expect(anna.rows[0].wishes.map(\.draft.target) == [12, 2])
    }

    @Test(
        "Amounts add up where their units convert",
        arguments: [
            ("1 kg sugar\n2 tbsp sugar\n500 g Sugar\n1 EL sugar", ["1.5 kg + 3 tbsp sugar"]),
            ("1 banana\n2 bananas\nbanana", ["3 bananas", "banana"]),
            ("milk\nMilk\nmilk", ["milk"]),
            ("½ cucumber\n½ cucumber", ["1 cucumber"]),
            ("⅓ cup oil\n1 cup oil\n⅛ cup oil", ["1 11⁄24 cups oil"]),
            ("2-3 carrots\n1 carrot", ["3–4 carrots"]), ("1 dozen eggs\n2 eggs", ["14 eggs"]),
            ("2 onions, chopped\n1 onion, sliced", ["3 onions"]),
            ("milk\n2 tbsp milk", ["milk", "2 tbsp milk"]),
            ("peppers\npepper", ["peppers", "pepper"]),
            ("gift for Luca\ngift for Lucas", ["gift for Luca", "gift for Lucas"]),
            ("bin bags 30 l\nbin bags 60 l", ["bin bags 30 l", "bin bags 60 l"]),
            ("read chapter 7\nread chapter 8", ["read chapter 7", "read chapter 8"]),
            ("call mum tomorrow\ncall mum on friday", ["call mum", "call mum"]),
        ])
    mutating func sums(text: String, wanted: [String]) {
        anna.add(text)
        for line in text.split(separator: "\n") { ben.add(String(line)) }
        #expect(anna.shown == wanted && ben.shown == wanted)
        #expect(
            ItemRow.all(anna.rows.flatMap(\.summed), today: monday).map(\.words.string) == wanted)
    }

    @Test("Two who add a ticked thing again want the larger of their amounts")
    mutating func twinsThatDiffer() {
        anna.add("6 eggs")
        anna.tick()
        ben.hear(anna)
        anna.add("eggs")
        ben.add("eggs")
        ben.act(.step(up: true))
        meet(&anna, &ben)
        #expect(anna.shown == ["7 eggs"] && ben.shown == anna.shown)
    }

    @Test("A tick settles only what the ticker had seen")
    mutating func unseen() {
        anna.add("milk")
        ben.hear(anna)
        ben.add("3 milk")
        anna.tick()
        meet(&anna, &ben)
        #expect(anna.shown == ["✓ milk", "3 milk"])
    }

    @Test("What two people bring back has its old amount once")
    mutating func again() {
        anna.add("2 l milk")
        anna.tick()
        ben.hear(anna)
        #expect(anna.add("Milk") == [.reopened] && ben.add("milk") == [.reopened])
        meet(&anna, &ben)
        #expect(anna.shown == ["2 l milk"])
    }

    @Test("A thing under two chosen categories is two items")
    func categories() {
        let drafts = ["Ana", "Ben", "Ana"].map { ItemDraft(name: "socks", category: $0) }
        let adding = Adding(drafts, to: [], by: anna.hand)
        #expect(adding.results.map(\.outcome) == [.added, .added, .there])
        #expect(ItemRow.all(adding.newEntries.map { Wish($0.draft) }, today: monday).count == 2)
    }

    @Test("A row is taken wish by wish, and a new amount changes the last by the difference")
    mutating func edits() {
        anna.add("2 eggs\n3 eggs")
        anna.act(.take(4))
        #expect(anna.wishes.map(\.draft.acquired) == [2, 2] && anna.rows[0].counted?.acquired == 4)
        anna.retype("5 brown eggs")
        #expect(anna.wishes.map(\.draft.name) == ["brown eggs", "brown eggs"])
        anna.retype("6 eggs")
        #expect(anna.shown == ["6 eggs"] && anna.wishes.map(\.draft.target) == [2, 4])
        #expect(anna.rows[0].counted?.acquired == 4)
        anna.retype("eggs")
        #expect(anna.shown == ["eggs"])
    }

    @Test("Numbers of other devices may be any")
    func extremes() {
        var draft = ItemDraft(name: "sand", target: .max, unit: "kg")
        draft.acquired = .min
        let wishes = [draft, draft, ItemDraft(name: "sand", target: 1, unit: "mg")].map { Wish($0) }
        let row = ItemRow.all(wishes, today: monday)[0]
        #expect(
            row.amounts.count == 1 && row.summed.count == 1
                && row.edits(.take(.min), by: anna.hand).count == 1)
        for action: RowAction in [
            .take(.max), .step(up: false), row.reading("3 g"),
            .change(amount: .stored(target: .max, unit: "g")),
        ] {
            #expect(row.edits(action, by: anna.hand).count <= 2 * wishes.count)
        }
    }

    @Test("What repeats looks done after a tick, and no second tick skips a week")
    mutating func weekly() {
        anna.add("2 bags bins every monday")
        anna.act(.take(2))
        ben.hear(anna)
        ben.today = monday.adding(days: 2)
        anna.tick()
        ben.tick()
        meet(&anna, &ben)
        ben.tick()
        #expect(ben.shown == ["✓ 2 bags bins"] && ben.rows[0].details.due?.text == "2026-03-09")
        #expect(ben.rows[0].counted?.acquired == 0)
        #expect(ben.add("bins") == [.reopened] && ben.rows[0].details.due == ben.today)
        ben.tick()
        #expect(ben.rows[0].details.due?.text == "2026-03-09", "it is still on Mondays")
        anna.act(.untick)
        #expect(anna.shown == ["2 bags bins"] && anna.rows[0].details.due == monday)
    }

    @Test("The 31st comes back after February, unless somebody has chosen another date")
    mutating func monthly() throws {
        anna.today = try #require(CivilDate("2027-01-31"))
        anna.add("rent every month")
        func next() throws -> String {
            anna.today = try #require(anna.rows[0].details.due)
            anna.tick()
            return anna.rows[0].details.due?.text ?? ""
        }
        #expect(
            try [next(), next(), next(), next()] == [
                "2027-02-28", "2027-03-31", "2027-04-30", "2027-05-31",
            ])
        anna.edit(anna.rows[0].id, [.set(.due, .string("2027-06-15"))])
        #expect(try next() == "2027-07-15")
    }

    @Test(
        "A tick settles its amount in any unit, whichever clock is ahead",
        arguments: [
            ("2 eggs", "12", "12 eggs", 2), ("2 kg flour", "2.5 kg", "2.5 kg flour", 2_000),
            ("1 can beans", "3 cans", "3 cans beans", 1), ("1500 g rice", "1 kg", "✓ 1 kg rice", 0),
            ("½ cucumber", "1½", "1½ cucumber", 0), ("1 l milk", "2 bottles", "2 bottles milk", 0),
        ] as [(String, String, String, Int64)], [false, true])
    mutating func outgrown(
        story: (added: String, typed: String, shown: String, taken: Int64), isSwapped: Bool
    ) {
        anna.add(story.added)
        ben.hear(anna)
        if isSwapped { (anna, ben) = (ben, anna) }
        ben.tick()
        anna.retype(Text(story.typed))
        meet(&anna, &ben)
        #expect(anna.shown == [story.shown] && ben.shown == anna.shown)
        #expect(anna.wishes[0].draft.acquired == story.taken)
    }

    @Test(
        "A number keeps its unit when two people type amounts",
        arguments: [("500 g", "3"), ("3", "500 g"), ("1½", "3"), ("3", "1½")])
    mutating func typedAtOnce(one: String, other: String) {
        anna.add("2 leeks")
        ben.hear(anna)
        anna.retype(Text(one))
        ben.retype(Text(other))
        meet(&anna, &ben)
        #expect([[one + " leeks"], [other + " leeks"]].contains(anna.shown))
    }

    @Test("A sum of several units is raised and lowered exactly")
    mutating func units() {
        anna.add("1 kg flour\n500 g flour")
        for amount in ["2 kg", "1.2 kg", "300 g", "2 packs"] {
            anna.retype(Text(amount))
            #expect(anna.shown == [amount + " flour"] && anna.wishes.count == 2)
        }
    }

    @Test(
        "Each amount of a rewritten line changes its own wishes, and stays out of the name",
        arguments: [
            ("2 kg + 2 tbsp flour", "2 kg + 2 tbsp", "flour"),
            ("1 kg + 3 tbsp rye", "1 kg + 3 tbsp", "rye"),
            ("2 tbsp + 300 g flour", "300 g + 2 tbsp", "flour"),
            ("2 packs + 3 kg flour", "3 kg + 2 packs", "flour"),
            ("2 kg + 1 kg flour", "3 kg", "flour"),
            ("0 kg + 2 tbsp flour", "2 tbsp", "flour"),
            ("2 kg rye + spelt", "2 kg", "rye + spelt"),
        ] as [(Text, Text, Text)])
    mutating func severalAmounts(typed: Text, amounts: Text, name: Text) {
        anna.add("400 g flour\n2 tbsp flour\n600 g flour")
        anna.retype(typed)
        #expect(anna.shown == [(amounts + " " + name).string])
        #expect(anna.wishes.map(\.draft.said.name) == [name, name, name])
    }

    @Test(
        "A program that adds the same every hour piles nothing up",
        arguments: ["milk", "2 l milk", "milk every monday"])
    mutating func hourly(first: String) {
        anna.add(first)
        anna.tick()
        for _ in 1...50 { anna.add("milk") }
        let products = anna.document.entries.count { $0.key.collection == .products }
        #expect(anna.rows.map(\.state) == [.open] && products <= 1)
        #expect(anna.document.entries.count - products <= 3)
    }
}
