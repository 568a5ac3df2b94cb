import ListCRDT
import TestSupport
import Testing

@Suite("Rules of RFC 5545")
struct RecurrenceTests {
    @Test(
        "10,000 rules give the same next 30 dates as python-dateutil, also after they were stored")
    func likeDateutil() throws {
        let cases: [[String]] = try PythonScript.json("Tests/ListCRDT/recurrences.py")
        #expect(cases.count == 10_000)
        for each in cases {
            let given = try #require(Repetition(rule: each[0]), "\(each[0])")
            let stored = try #require(
                Repetition(given.text, given.weekdays, rule: given.exact?.text))
            let start = try #require(CivilDate(each[1]))
            let dates = sequence(first: start) { stored.date(after: $0, start: start) }
            #expect(dates.prefix(31).map(\.text) == Array(each.dropFirst()), "\(each[0])")
        }
    }

    @Test(
        "A rule is refused if any part of it cannot be followed",
        arguments: [
            "", "FREQ=HOURLY", "INTERVAL=2", "FREQ=DAILY;FREQ=DAILY", "FREQ=DAILY;INTERVAL=0",
            "FREQ=DAILY;COUNT=1000",
            "FREQ=DAILY;COUNT=2;UNTIL=20270101", "FREQ=WEEKLY;BYDAY=1MO",
            "FREQ=WEEKLY;BYMONTHDAY=1", "FREQ=MONTHLY;BYDAY=6MO",
            "FREQ=MONTHLY;BYMONTHDAY=0", "FREQ=MONTHLY;BYMONTHDAY=", "FREQ=MONTHLY;BYSETPOS=1",
            "FREQ=YEARLY;BYWEEKNO=2",
            "FREQ=YEARLY;BYMONTH=13", "FREQ=DAILY;BYHOUR=9", "FREQ=DAILY;UNTIL=20270231",
            "FREQ=WEEKLY;BYDAY=MO;FROM=COMPLETION",
        ])
    func refused(text: String) { #expect(Repetition(rule: text) == nil) }

    @Test("A search ends if the rule never matches, and with the calendar")
    func bounded() throws {
        let start = try #require(CivilDate("2027-01-04"))
        let last = try #require(CivilDate("9999-12-31"))
        for frequency in ["DAILY", "MONTHLY", "YEARLY"] {
            let never = try #require(Recurrence("FREQ=\(frequency);BYMONTH=2;BYMONTHDAY=30"))
            #expect(never.date(after: start, start: start) == nil)
        }
        for frequency in ["DAILY", "WEEKLY", "MONTHLY", "YEARLY"] {
            #expect(
                try #require(Recurrence("FREQ=\(frequency);INTERVAL=999")).date(
                    after: last, start: start) == nil)
        }
    }

    @Test(
        "`repeat` and `weekdays` are the nearest repetition to a rule",
        arguments: [
            ("FREQ=MONTHLY;BYDAY=3FR", "P1M"), ("FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,TH", "P1W MO,TH"),
            ("FREQ=WEEKLY;INTERVAL=2;BYDAY=MO", "P2W"),
            ("FREQ=DAILY;INTERVAL=4;FROM=COMPLETION", "P4D"),
        ])
    func nearest(rule: String, stored: String) throws {
        let repetition = try #require(Repetition(rule: rule))
        #expect(
            [repetition.text, repetition.weekdays].compactMap(\.self).joined(separator: " ")
                == stored)
        #expect(
            Repetition("P9Y", nil, rule: rule) == Repetition("P9Y"),
            "their change replaces the rule")
    }
}
