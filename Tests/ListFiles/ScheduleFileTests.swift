import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing
import TextReading
import TimeZones

@Suite("Times and schedules in files, read in Berlin in winter")
struct ScheduleFileTests {
    private func imported(_ text: String, _ name: String) throws -> String {
        let berlin = try #require(SystemTimeZone(named: "Europe/Berlin"))
        let said = told(text, name) {
            $0.localClock = { berlin.wallClock(whenZone: $1.string, shows: $0) }
        }
        return String(said.trimmingPrefix(/(\w+: )?a/))
    }

    @Test(
        "A task of iCalendar has its time and its rule, or a notice",
        arguments: [
            ("DUE:20270710T070000Z", ", due 2027-07-10 09:00"),
            ("DUE:20270110T233000Z", ", due 2027-01-11 00:30"),
            ("DUE:20270710T070000", ", due 2027-07-10 07:00"),
            ("DUE;TZID=America/New_York:20270320T090000", ", due 2027-03-20 14:00"),
            (
                "DUE;TZID=Our Time:20270320T090000",
                ", due 2027-03-20 09:00 – DUE;TZID=Our Time: 20270320T090000 !kept_in_note"
            ),
            (
                "DUE:20270102\nRRULE:freq=monthly;byday=1sa",
                ", due 2027-01-02, every month on the 1st Saturday"
            ),
            (
                "DUE:20270105\nRRULE:FREQ=WEEKLY;BYDAY=TU;COUNT=3",
                ", due 2027-01-05, every week for 3 times"
            ),
            (
                "DUE:20270105T090000\nRRULE:FREQ=DAILY;UNTIL=20270110T075959Z",
                ", due 2027-01-05 09:00, every day until 2027-01-09"
            ),
            (
                "DUE:20270105\nRRULE:FREQ=DAILY\nEXDATE:20270105,20270107",
                ", due 2027-01-06, every FREQ=DAILY;EXDATE=20270105,20270107"
            ),
            ("DUE:20270105\nRRULE:FREQ=DAILY;COUNT=0", ", due 2027-01-05, every day"),
            (
                "DUE;TZID=America/New_York:20270104T200000\nRRULE:FREQ=WEEKLY;BYDAY=MO,TH",
                ", due 2027-01-05 02:00, every Tuesday and Friday"
            ),
            (
                "DUE:20270104T233000Z\nRRULE:FREQ=WEEKLY;BYDAY=TU,FR",
                ", due 2027-01-05 00:30, every Tuesday and Friday"
            ),
            (
                "DUE;TZID=America/New_York:20270115T200000\nRRULE:FREQ=MONTHLY;BYMONTHDAY=15",
                ", due 2027-01-16 02:00, every month"
            ),
            (
                "DUE;TZID=America/New_York:20270102T200000\nRRULE:FREQ=MONTHLY;BYDAY=1SA",
                ", due 2027-01-03 02:00 – RRULE: FREQ=MONTHLY;BYDAY=1SA (Larder does not repeat this) !rule_not_repeated"
            ),
            (
                "DUE:20270105\nRRULE:FREQ=YEARLY;BYWEEKNO=2",
                ", due 2027-01-05 – RRULE: FREQ=YEARLY;BYWEEKNO=2 (Larder does not repeat this) !rule_not_repeated"
            ),
        ])
    func calendar(properties: String, wanted: String) throws {
        let file =
            "BEGIN:VCALENDAR\nX-WR-CALNAME:Home\nBEGIN:VTODO\nSUMMARY:a\n\(properties)\nEND:VTODO\nEND:VCALENDAR\n"
        #expect(try imported(file, "home.ics") == wanted)
    }

    @Test(
        "So has a cell",
        arguments: [
            ("2028-01-09T23:00:00+0000", "2028-01-10"), ("2028-01-09T00:00:00.000Z", "2028-01-09"),
            ("2027-07-10T07:00:00Z", "2027-07-10 09:00"),
            ("2027-07-10 07:00-04:00", "2027-07-10 13:00"),
            ("7/13/2027 2:30:00 PM", "2027-07-13 14:30"), ("13.07.2027 9:05", "2027-07-13 09:05"),
            ("46391.75", "2027-01-04 18:00"),
            ("2027-07-10 07:00 XYZ", "2027-07-10 – due: 2027-07-10 07:00 XYZ !kept_in_note"),
        ])
    func cell(text: String, wanted: String) throws {
        #expect(try imported("name,due\na,\(text)\n", "home.csv") == ", due " + wanted)
    }

    @Test(
        "So has a task of Todoist",
        arguments: [
            ("every 3rd friday at 8pm", "2027-01-15 20:00, every month on the 3rd Friday"),
            ("every last day", "2026-12-31, every month on the last day"),
            ("every! 3 days", "2026-12-26, every 3 days after it was done"),
        ])
    func todoist(date: String, wanted: String) throws {
        #expect(
            try imported("TYPE,CONTENT,DATE\ntask,a,\(date)\n", "home.csv") == ", due " + wanted)
    }

    @Test(
        "Every format keeps an occurrence that was put off to another time",
        arguments: FileFormat.allCases)
    func postponed(format: FileFormat) throws {
        var draft = LineReader(.tasks, today: today).item("bins every Tuesday at 7pm")
        var series = Series(start: try #require(draft.due))
        series.open.due = series.start.adding(days: 1)
        series.open.time = TimeOfDay("08:00")
        series.usualTime = draft.time
        draft.due = series.open.due
        draft.time = series.open.time
        draft.series = series
        let file = FileWriter(.app, today: today).write(
            [FileList(name: "Home", wishes: [Wish(draft)])], as: format)
        #expect(read(Array(file.bytes), "").lists.flatMap(\.drafts) == [draft])
    }
}
