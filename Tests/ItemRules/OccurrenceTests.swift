import ItemRules
import ListCRDT
import ListCommands
import PlainText
import Testing

/// Days are counted from a Monday.
@Suite("Each occurrence of a chore is done, skipped or put off by itself")
struct OccurrenceTests {
    private static let members = (1...3).map { UserID(high: 0, low: $0) }

    private func chore(_ line: Text, inTurns: Bool = false) -> Phone {
        var phone = Phone(1)
        var items = NewItems(text: line)
        items.details.turns = inTurns ? Turns(Self.members) : nil
        phone.run(.changeSettings([.text(.kind, "tasks")]))
        phone.run(.add(items))
        return phone
    }

    @Test("What is put off and ticked comes back on its own day, at its own time")
    func postponed() {
        var phone = chore("bins every Tuesday at 7pm")
        phone.putOff(to: 2, at: "08:00")
        #expect(phone.chore == "2 08:00")
        phone.tick(on: 2)
        #expect(phone.chore == "✓ 8 19:00")
        phone.act(.untick)
        #expect(phone.chore == "2 08:00")
    }

    @Test("A new date, as the API sets it, moves the following ones too")
    func restarted() {
        var phone = chore("bins every Tuesday")
        phone.putOff(to: 2)
        phone.act(.change(details: [.text(.due, monday.adding(days: 2).text)]))
        phone.tick(on: 2)
        #expect(phone.chore == "✓ 9")
    }

    @Test(
        "Another end or interval does not make a postponed date the usual one",
        arguments: [("FREQ=WEEKLY;UNTIL=20991231", 8), ("P2W", 15)])
    func ruleOfPostponed(rule: String, next: Int) {
        var phone = chore("bins every Tuesday")
        phone.putOff(to: 2)
        phone.act(.change(details: Repetition.changes(to: Repetition(rule: rule))))
        #expect(phone.chore == "2")
        phone.tick(on: 2)
        #expect(phone.chore == "✓ \(next)")
    }

    @Test(
        "A late tick leaves tonight's, also if it is sent twice or was put off to the morning",
        arguments: [false, true])
    func late(isPostponed: Bool) {
        var phone = chore("tablets daily at 9pm")
        var shown = ShownRow(phone.rows[0])
        shown.occurrence = ShownRow.Occurrence(due: monday)
        if isPostponed { phone.putOff(to: 1, at: "08:00") }
        phone.today = monday.adding(days: 1)
        for _ in 1...2 { phone.run(.tick([shown])) }
        #expect(phone.chore == "1 21:00")
    }

    @Test(
        "A chore looks done on the day of its tick, and can then be done early; groceries rest until they are due"
    )
    func early() {
        var phone = chore("bins every Monday")
        var shopper = Phone(2)
        shopper.add("milk every Monday")
        for day in [0, 0, 6] {
            phone.tick(on: day)
            shopper.tick(on: day)
        }
        #expect([phone.chore, shopper.chore] == ["✓ 14", "✓ 7"])
        phone.today = monday.adding(days: 7)
        phone.act(.untick)
        #expect(phone.chore == "14")
    }

    @Test("An interval from completion follows the tick, and a skip keeps its rhythm")
    func fromCompletion() {
        var phone = chore("plants 4 days after it was done")
        phone.tick(on: 2)
        #expect(phone.chore == "✓ 6")
        phone.today = monday.adding(days: 3)
        phone.act(.skip)
        #expect(phone.chore == "✓ 10")
    }

    @Test("After its last occurrence it is ticked for good")
    func ended() {
        var phone = chore("physio every Monday 2 times")
        for day in [0, 7] { phone.tick(on: day) }
        #expect(phone.rows[0].state == .checked)
        phone.act(.untick)
        #expect(phone.chore == "7")
    }

    @Test(
        "The turn follows the occurrence",
        arguments: [
            "daily", "every Tuesday", "every third Friday", "every other week on Mon and Thu",
            "3 days after it was done",
        ])
    func turns(rule: String) throws {
        var phone = chore("bins " + Text(rule), inTurns: true)
        for number in 0..<7 {
            let due = try #require(phone.rows[0].details.due).daysSince1970 - monday.daysSince1970
            phone.putOff(to: due + 9)
            #expect(phone.rows[0].details.responsible == [Self.members[number % 3]])
            phone.tick(on: due)
        }
    }

    @Test("Today's occurrence is on the agenda of its own member, while an earlier one is open")
    func agenda() {
        let details = chore("bins every 3 days at 7pm", inTurns: true).rows[0].details
        let due = (0...6).map {
            Agenda.occurrences(of: details, on: monday.adding(days: $0)).flatMap(\.responsible)
        }
        #expect(due == [[Self.members[0]], [], [], [Self.members[1]], [], [], [Self.members[2]]])
    }

    @Test(
        "A postponement that arrives after a tick reopens nothing, and a tick leaves a new schedule"
    )
    func concurrent() {
        var anna = chore("bins every Tuesday")
        var bert = Phone(2, now: 9_000)
        bert.hear(anna)
        anna.tick(on: 1)
        bert.putOff(to: 2)
        meet(&anna, &bert)
        #expect(bert.rows[0].details.due == monday.adding(days: 8))

        anna.act(.change(details: [.text(.due, monday.adding(days: 10).text)]))
        bert.tick(on: 8)
        meet(&anna, &bert)
        #expect(bert.chore == "10")
    }

    @Test("A missed occurrence also concerns the member whose turn has come since")
    func missed() {
        let details = chore("bins every 2 days", inTurns: true).rows[0].details
        let concerned = (0...6).map { details.responsible(on: monday.adding(days: $0)).map(\.low) }
        #expect(concerned == [[1], [1], [1, 2], [1, 2], [1, 3], [1, 3], [1]])
    }

    @Test("The 30th is not skipped if its first month is February")
    func beginsInFebruary() {
        var phone = chore("rent every month on the 30th starting 1 February 2099")
        #expect(phone.rows[0].details.due?.text == "2099-02-28")
        phone.tick()
        #expect(phone.rows[0].details.due?.text == "2099-03-30")
    }

    @Test("A course that is moved goes on with what is left of it")
    func movedCourse() {
        var phone = chore("meds daily 5 times")
        for day in 0...2 { phone.tick(on: day) }
        phone.act(.change(details: [.text(.due, monday.adding(days: 6).text)]))
        phone.tick(on: 6)
        #expect(phone.chore == "✓ 7")
        phone.tick(on: 7)
        #expect(phone.rows[0].state == .checked)
    }

    @Test("A tick counts beside a later change of the interval")
    func tickBesideNewInterval() {
        var anna = chore("bins every Monday")
        var bert = Phone(2, now: 9_000)
        bert.hear(anna)
        anna.tick(on: 0)
        bert.act(.change(details: Repetition.changes(to: Repetition(rule: "P2W"))))
        meet(&anna, &bert)
        #expect(bert.chore == "✓ 14")
    }

    @Test("An early tick completes one occurrence of a schedule that its author did not know")
    func earlyTickBesideNewSchedule() {
        var anna = chore("bins every last Sunday")
        var bert = Phone(2, now: 9_000)
        bert.hear(anna)
        let daily = Repetition.changes(to: Repetition(rule: "P1D"))
        anna.act(.change(details: daily + [.text(.due, monday.adding(days: 1).text)]))
        bert.tick(on: 0)
        meet(&anna, &bert)
        #expect(anna.rows[0].details.due == monday.adding(days: 2))
    }

    @Test("A template's chore keeps its day, and a course begins again")
    func template() {
        for (line, days) in [
            ("bins every Tuesday", [36, 43]), ("physio every Friday 2 times", [32, 39]),
            ("drops daily for 7 days", [30, 31]),
        ] {
            var phone = chore(Text(line))
            phone.putOff(to: 5)
            let fresh = Transfer.duplicates(
                of: phone.wishes, keepingProgress: false, today: monday.adding(days: 30),
                kind: .tasks)
            phone.act(.remove)
            phone.run(.add(NewItems(literal: fresh)))
            #expect(phone.chore == "\(days[0])")
            phone.tick(on: days[0])
            #expect(phone.chore == "✓ \(days[1])")
        }
    }
}

extension Phone {
    /// Whether it looks done, its day, and its time.
    fileprivate var chore: String {
        let details = rows[0].details
        let day = details.due.map { "\($0.daysSince1970 - monday.daysSince1970)" }
        return [rows[0].state == .open ? nil : "✓", day, details.time?.text].compactMap(\.self)
            .joined(separator: " ")
    }

    fileprivate mutating func tick(on day: Int) {
        today = monday.adding(days: day)
        tick()
    }

    fileprivate mutating func putOff(to day: Int, at time: String = "") {
        run(
            .edit(
                [ShownRow(rows[0])],
                RowEdit(postponingTo: monday.adding(days: day), at: TimeOfDay(time))))
    }
}
