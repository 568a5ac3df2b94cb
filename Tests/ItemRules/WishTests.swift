import ItemRules
import ListCRDT
import PlainText
import TestSupport
import Testing

@Suite("Adding never takes away")
struct WishTests {
    private var anna = Phone(1, now: 9_000)
    private var ben = Phone(2)

    @Test(
        "What two people add is one row, whether they were online or not", arguments: [false, true])
    mutating func eggs(online: Bool) {
        anna.add("12 eggs", category: "Dairy")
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
            ("1 banana\n2 bananas\nbanana", ["3 bananas"]), ("milk\nMilk\nmilk", ["milk"]),
            ("½ cucumber\n½ cucumber", ["1 cucumber"]),
            ("⅓ cup oil\n1 cup oil\n⅛ cup oil", ["1 11⁄24 cups oil"]),
            ("2-3 carrots\n1 carrot", ["3–4 carrots"]), ("1 dozen eggs\n2 eggs", ["14 eggs"]),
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

    @Test("One device that has a thing under two categories means two items")
    func categories() {
        let drafts = ["Ana", "Ben", "Ana"].map { ItemDraft(name: "socks", category: $0) }
        let adding = Adding(drafts, to: [], today: monday)
        #expect(adding.results.map(\.outcome) == [.added, .added, .there])
        #expect(ItemRow.all(adding.fresh.map { Wish($0.draft) }, today: monday).count == 2)
    }

    @Test("A row is taken wish by wish, and a new amount makes one wish of it")
    mutating func edits() {
        anna.add("2 eggs\n3 eggs")
        anna.apply(anna.rows[0].taking(4))
        #expect(anna.wishes.map(\.draft.acquired) == [2, 2] && anna.rows[0].counted?.acquired == 4)
        anna.apply(anna.rows[0].retyping("5 brown eggs"))
        #expect(anna.wishes.map(\.draft.name) == ["brown eggs", "brown eggs"])
        anna.apply(anna.rows[0].retyping("6 eggs"))
        #expect(anna.shown == ["6 eggs"] && anna.wishes.map(\.draft.acquired) == [4])
        anna.apply(anna.rows[0].retyping("eggs"))
        #expect(anna.shown == ["eggs"])
    }

    @Test("Numbers of other devices may be any")
    func extremes() {
        var draft = ItemDraft(name: "sand", target: .max, unit: "kg")
        draft.acquired = .min
        let wishes = [draft, draft, ItemDraft(name: "sand", target: 1, unit: "mg")].map { Wish($0) }
        let row = ItemRow.all(wishes, today: monday)[0]
        #expect(row.amounts.count == 1 && row.summed.count == 1 && row.taking(.min).count == 1)
    }

    @Test("What repeats looks done after a tick, and no second tick skips a week")
    mutating func weekly() {
        anna.add("2 bags bins every monday")
        anna.apply(anna.rows[0].taking(2))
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
        anna.apply(anna.rows[0].each { $0.unticking(on: monday, anew: true) })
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
        "No order of adds, ticks and syncs on three devices loses a wish that no ticker saw",
        arguments: SeededRandom.some(100))
    func property(seed: SeededRandom) {
        var random = seed
        var phones = (1...3).map { Phone($0, now: .random(in: 1...9_999, using: &random)) }
        // Each wish for eggs is another power of two, so a sum tells which are in it.
        var (known, added, settled): ([Int64], Int64, Int64) = ([0, 0, 0], 0, 0)
        while added < 1 << 15 {
            let (one, other) = (
                Int.random(in: 0..<3, using: &random), Int.random(in: 0..<3, using: &random)
            )
            switch Int.random(in: 0..<4, using: &random) {
            case 0:
                phones[one].add("\(added + 1) x \(Bool.random(using: &random) ? "eggs" : "Egg")")
                known[one] |= added + 1
                added = 2 * added + 1
            case 1:
                guard let open = phones[one].rows.firstIndex(where: { $0.state == .open }) else {
                    continue
                }
                phones[one].tick(open)
                settled |= known[one]
            default:
                let heard = phones[other]
                phones[one].hear(heard)
                known[one] |= known[other]
            }
        }
        for other in phones { for index in phones.indices { phones[index].hear(other) } }
        for phone in phones {
            let open = phone.rows.filter { $0.state == .open }.map { $0.counted?.target }
            #expect(open == (added == settled ? [] : [added & ~settled]), "\(seed)")
        }
    }
}
