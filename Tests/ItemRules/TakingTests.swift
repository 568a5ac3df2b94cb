import ItemRules
import ListCRDT
import ListCommands
import PlainText
import Testing

@Suite("Taking pieces, and clearing what is ticked")
struct TakingTests {
    private static func state(_ phone: Phone) -> [String] {
        zip(phone.shown, phone.rows).map { "\($0), \($1.counted?.acquired ?? 0) taken" }
    }

    @Test(
        "A form with a count and a tick ends as both say",
        arguments: [
            (0, 9, nil, "✓ 6 lemons, 6 taken"), (2, -5, nil, "6 lemons, 0 taken"),
            (6, -1, nil, "6 lemons, 5 taken"), (0, 2, .ticked, "✓ 6 lemons, 2 taken"),
            (6, 0, .unticked, "6 lemons, 0 taken"), (6, -1, .unticked, "6 lemons, 5 taken"),
            (6, 2, .unticked, "6 lemons, 2 taken"), (4, 2, .unticked, "✓ 6 lemons, 6 taken"),
        ] as [(Int64, Int64, RowEdit.Tick?, String)])
    func form(story: (before: Int64, taken: Int64, tick: RowEdit.Tick?, shown: String)) {
        var anna = Phone(1)
        anna.add("6 lemons")
        anna.act(.take(story.before))
        var edit = RowEdit()
        edit.taken = story.taken
        edit.tick = story.tick
        anna.run(.edit([ShownRow(anna.rows[0])], edit))
        #expect(Self.state(anna) == [story.shown])
    }

    @Test(
        "Of several amounts, the last piece of the first ticks only that, and unticking brings all back",
        arguments: [RowAction.take(6), .tick])
    func severalAmounts(finishing: RowAction) {
        var anna = Phone(1)
        anna.add("2 kg pears\n6 pears")
        anna.act(.take(3))
        #expect(Self.state(anna) == ["✓ 2 kg pears, 2 taken", "6 pears, 0 taken"])
        anna.act(finishing, on: 1)
        #expect(anna.shown == ["✓ 2 kg + 6 pears"])
        anna.act(.untick)
        #expect(anna.shown == ["2 kg + 6 pears"] && anna.wishes.map(\.draft.acquired) == [0, 0])
    }

    @Test(
        "Putting back opens a ticked row, with only that piece left to buy", arguments: [0, 2])
    func puttingBack(taken: Int64) {
        var anna = Phone(1)
        anna.add("6 limes")
        anna.act(.take(taken))
        anna.tick()
        anna.act(.take(-1))
        #expect(Self.state(anna) == ["6 limes, 5 taken"])
    }

    @Test(
        "Two people who each put back one piece of a ticked row leave two to buy",
        arguments: ["4 yoghurts", "4 yoghurts every week"])
    func twoPutBack(line: String) {
        var (anna, ben) = (Phone(1), Phone(2))
        anna.add(line)
        anna.tick()
        meet(&anna, &ben)
        anna.act(.take(-1))
        ben.act(.take(-1))
        meet(&anna, &ben)
        #expect(Self.state(anna) == ["4 yoghurts, 2 taken"])
    }

    @Test("What is taken of an occurrence that another completes does not count for the next")
    func lateTake() {
        var (anna, ben) = (Phone(1), Phone(2, now: 9_000))
        anna.add("6 pears every week")
        meet(&anna, &ben)
        anna.act(.take(6))
        ben.act(.take(2))
        meet(&anna, &ben)
        #expect(Self.state(ben) == ["✓ 6 pears, 0 taken"])
    }

    @Test("Taking the last with a tick, or twice, completes one occurrence of a late chore")
    func oneOccurrence() {
        var anna = Phone(1)
        anna.add("2 pills every day")
        anna.run(.changeSettings([.text(.kind, "tasks")]))
        anna.today = monday.adding(days: 2)
        var shown = ShownRow(anna.rows[0])
        shown.occurrence = ShownRow.Occurrence(due: monday)
        var edit = RowEdit()
        edit.taken = 2
        edit.tick = .ticked
        anna.run(.edit([shown], edit))
        edit.tick = nil
        anna.run(.edit([shown], edit))
        anna.run(.take([shown], count: 2))
        #expect(Self.state(anna) == ["2 pills, 0 taken"] && anna.rows[0].details.due == anna.today)
    }

    @Test("Nothing is taken of an occurrence that is done, and no second tick is reported")
    func finishedOccurrence() {
        var anna = Phone(1)
        anna.add("2 pills every day")
        let shown = [ShownRow(anna.rows[0])]
        #expect(anna.run(.take(shown, count: 2))?.hasTicked == true)
        #expect(anna.run(.take(shown, count: 2))?.hasTicked == false)
        var edit = RowEdit()
        edit.taken = 2
        edit.tick = .ticked
        anna.run(.edit(shown, edit))
        #expect(Self.state(anna) == ["✓ 2 pills, 0 taken"])
    }

    @Test("One command clears thousands of ticked rows, and a row of hundreds of wishes")
    func clearing() {
        var anna = Phone(1)
        var drafts = (1...2_100).map { ItemDraft(name: "thing \($0)") }
        drafts += (1...300).map { _ in ItemDraft(name: "eggs", target: 1) }
        for index in drafts.indices { drafts[index].checked = true }
        anna.run(.add(NewItems(literal: drafts + [ItemDraft(name: "tea")])))
        anna.run(.clearTicked(nil))
        #expect(anna.shown == ["tea"] && anna.products.all.count == Products.countMax)
    }
}
