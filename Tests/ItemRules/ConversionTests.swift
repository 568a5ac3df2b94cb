import ItemRules
import PlainText
import Testing

/// What is taken is a quantity of the thing, in whichever unit the row is written.
@Suite("Taking while the unit changes")
struct ConversionTests {
    private static func phones(_ line: String, isAhead: Bool) -> (Phone, Phone) {
        var (anna, ben) = (Phone(1, now: isAhead ? 9_000 : 1_000), Phone(2, now: 5_000))
        anna.add(line)
        ben.hear(anna)
        return (anna, ben)
    }

    @Test(
        "What each has taken before and meanwhile counts once in the finer unit",
        arguments: [
            ("6 kg flour", "6.5 kg", 1_000), ("6 l milk", "7250 ml", 1_000),
            ("6 dozen eggs", "80 pieces", 12), ("6 lb beef", "100 oz", 16),
        ] as [(String, String, Int64)], [false, true])
    func finer(story: (added: String, typed: String, scale: Int64), isAhead: Bool) {
        var (anna, ben) = Self.phones(story.added, isAhead: isAhead)
        ben.act(.take(1))
        anna.hear(ben)
        var cleo = Phone(3)
        cleo.hear(anna)
        anna.act(.take(1))
        anna.retype(Text(story.typed))
        anna.act(.take(3))
        ben.act(.take(1))
        cleo.act(.take(1))
        meet(&anna, &ben)
        #expect(ben.rows[0].counted?.acquired == 3 * story.scale + 3)
        // One version is left, which the next late one meets.
        ben.act(.take(2))
        meet(&ben, &cleo)
        #expect(cleo.rows[0].counted?.acquired == 4 * story.scale + 5)
    }

    @Test("Two who convert it at once lose nothing", arguments: [false, true])
    func both(isAhead: Bool) {
        var (anna, ben) = Self.phones("3 kg flour", isAhead: isAhead)
        anna.act(.take(1))
        ben.act(.take(1))
        anna.act(.step(up: true))
        ben.act(.step(up: true))
        meet(&anna, &ben)
        #expect(anna.shown == ["3.5 kg flour"] && anna.rows[0].counted?.acquired == 2_000)
    }

    @Test(
        "A round amount that is typed keeps what another takes or ticks meanwhile",
        arguments: [(RowAction.take(500), 500), (.tick, 1_500)] as [(RowAction, Int64)],
        [false, true])
    func round(story: (action: RowAction, taken: Int64), isAhead: Bool) {
        var (anna, ben) = Self.phones("1.5 l milk", isAhead: isAhead)
        ben.act(story.action)
        anna.act(.change(amount: .typed(Amount(2, "l"))))
        meet(&anna, &ben)
        #expect(anna.shown == ["2 l milk"] && anna.rows[0].counted?.acquired == story.taken)
    }

    @Test("A rewritten line is stored in the unit that it has")
    func written() {
        var (anna, _) = Self.phones("1.5 l juice", isAhead: false)
        anna.retype("2 l juice")
        #expect(anna.wishes[0].draft.target == 2 && anna.wishes[0].draft.unit == "l")
    }

    @Test(
        "A take or a tick is undone after another has pressed plus",
        arguments: [RowAction.take(1), .tick], [false, true])
    func undone(action: RowAction, isAhead: Bool) {
        var (anna, ben) = Self.phones("2 kg rice", isAhead: isAhead)
        let before = anna.wishes[0]
        anna.act(action)
        let after = anna.wishes[0]
        ben.act(.step(up: true))
        meet(&anna, &ben)
        #expect(anna.rows[0].counted?.acquired != 0)
        anna.apply(
            Undo.edits([.init(before: before, after: after, now: anna.wishes[0])], isRedo: false))
        #expect(anna.shown == ["2.5 kg rice"] && anna.rows[0].counted?.acquired == 0)
    }

    @Test("Undoing a minus keeps what another ticks meanwhile", arguments: [false, true])
    func undoneMinus(isAhead: Bool) {
        var (anna, ben) = Self.phones("1 kg sugar", isAhead: isAhead)
        let before = anna.wishes[0]
        anna.act(.step(up: false))
        ben.hear(anna)
        let after = anna.wishes[0]
        anna.apply(Undo.edits([.init(before: before, after: after, now: after)], isRedo: false))
        ben.tick()
        meet(&anna, &ben)
        #expect(anna.shown == ["1 kg sugar"] && anna.rows[0].counted?.acquired == 900)
    }

    @Test(
        "A coarser unit is used only if it can hold what is taken",
        arguments: [(8, "48 oz beef", 8), (16, "3 lb beef", 1)] as [(Int64, String, Int64)])
    func coarser(story: (taken: Int64, shown: String, acquired: Int64)) {
        var (anna, _) = Self.phones("40 oz beef", isAhead: false)
        anna.act(.take(story.taken))
        anna.retype("3 lb")
        #expect(anna.shown == [story.shown] && anna.rows[0].counted?.acquired == story.acquired)
    }
}
