import ItemRules
import ListCRDT
import Testing

@Suite("Chores in turns")
struct TurnTests {
    private let members = (1...3).map { UserID(high: 0, low: $0) }

    @Test(
        "Each occurrence is the next member's",
        arguments: ["P1D", "P2W", "P1W:MO,TH,SU", "P1M", "P1Y"])
    func rotation(rule: String) throws {
        let (start, repetition) = (
            try #require(CivilDate("2027-01-31")), try #require(Repetition(rule: rule))
        )
        let text = try #require(Turns(members)).text(on: start)
        var due = start
        for number in 0..<40 {
            let turns = try #require(Turns(text, on: due, repetition))
            #expect(turns.members[0] == members[number % 3])
            #expect(Turns(turns.text(on: due), on: start, repetition)?.members == members)
            due = repetition.next(after: due, from: start)
        }
    }

    @Test("A chore that is put off stays the same member's")
    func postponed() throws {
        let day = try #require(CivilDate("2027-01-31"))
        var draft = ItemDraft(name: "dishes")
        (draft.due, draft.repetition, draft.turns) = (day, Repetition("P1D"), Turns(members))
        #expect(
            draft.completing([.text(.due, "2027-02-01")], today: day).last
                == .text(.turns, draft.turns?.text(on: day.adding(days: 1))))
    }
}
