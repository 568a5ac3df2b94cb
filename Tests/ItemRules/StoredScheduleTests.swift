import ItemRules
import ListCRDT
import ListCommands
import PlainText
import Testing

/// Days are counted from a Monday.
@Suite("Edits of a chore that earlier releases have stored")
struct StoredScheduleTests {
    private func chore(_ line: Text) -> Phone {
        var phone = Phone(1)
        phone.run(.changeSettings([.text(.kind, "tasks")]))
        phone.run(.add(NewItems(text: line)))
        return phone
    }

    @Test("A tick stores no summary, and the schedule goes on from its start")
    func storedOnce() {
        var phone = chore("bins every Monday")
        for day in [0, 7] {
            phone.today = date(day)
            phone.tick()
        }
        #expect(phone.stored?[.series] == nil)
        #expect(phone.details.series?.start == monday && phone.details.due == date(14))
    }

    @Test("A chore whose first tick was taken back differs from a new one")
    func reopened() {
        var phone = chore("bins every Monday")
        #expect(phone.details.series == nil)
        phone.tick()
        phone.act(.untick)
        #expect(phone.details.series == Series(start: monday))
    }

    @Test("A tick of 0.5.0 is a completion, and the next tick ends its summary")
    func afterSummary() {
        var phone = chore("bins every Monday")
        phone.writeOldTick("P1W", start: 0, from: 0, to: 7)
        #expect(phone.details.series?.tickedDate == monday)
        phone.today = date(7)
        phone.tick()
        #expect(phone.stored?[.series] == .null)
        #expect(phone.details.series?.start == monday && phone.details.due == date(14))
    }

    @Test("An unsent tick of 0.6.0, which writes both forms, keeps its summary")
    func bothForms() {
        var phone = chore("bins every Monday")
        let summary = "P1W \(days(0, 0, 7))"
        let progress = "P1W \(days(0)) - \(days(7, 7)) - \(days(0, 0)) - \(days(0, 0)) skipped"
        phone.write([.text(.due, days(7)), .text(.series, summary), .text(.progress, progress)])
        #expect(phone.stored?[.series] == .string(summary))
        #expect(phone.details.series?.last?.isSkipped == true)
    }

    @Test("An untick of 0.5.0, which writes only the date, reopens a tick without a summary")
    func oldUntick() {
        var phone = chore("bins every Monday")
        for day in [0, 7] {
            phone.today = date(day)
            phone.tick()
        }
        phone.write([.text(.due, days(7))])
        #expect(phone.details.series == Series(start: monday, open: date(7)))
    }

    @Test("Merged ticks stay taken back when 0.5.0 has ticked and unticked once more")
    func unticksTwice() {
        var anna = chore("plants 4 days after it was done")
        var bert = Phone(2, now: 9_000)
        bert.hear(anna)
        anna.tick()
        bert.writeOldTick("P4D", start: 0, from: 0, to: 4)
        anna.hear(bert)
        anna.write([.text(.note, "merged")])
        bert.hear(anna)

        bert.write([.text(.due, days(0))])
        bert.writeOldTick("P4D", start: 0, from: 0, to: 8)
        bert.write([.text(.due, days(0))])
        anna.write([.text(.note, "meanwhile")])
        meet(&anna, &bert)
        #expect(anna.details.due == monday)
    }
}

private func date(_ day: Int) -> CivilDate { monday.adding(days: day) }

private func days(_ numbers: Int...) -> String {
    numbers.map { date($0).text }.joined(separator: " ")
}

extension Phone {
    fileprivate var details: ItemDraft { wishes[0].draft }
    fileprivate var stored: Fields? { document.entries[EntryKey(.items, wishes[0].id)]?.shown }

    fileprivate mutating func write(_ changes: [FieldChange]) { edit(wishes[0].id, changes) }

    /// Writes what 0.5.0 wrote for a tick.
    fileprivate mutating func writeOldTick(_ repetition: String, start: Int, from: Int, to: Int) {
        write([.text(.due, days(to)), .text(.series, "\(repetition) \(days(start, from, to))")])
    }
}
