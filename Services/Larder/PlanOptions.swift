import ArgumentParser
import ItemRules
import ListCRDT
import PlainText
import ReplicaStore
import TextReading

/// The options that say who does an item, when, and how often.
struct PlanOptions: ParsableArguments {
    @Option(help: "The member who is to do it. Empty: nobody.") var assign: String?
    @Option(
        help: "When it is due: today, tomorrow, friday, 2025-02-28. Empty: no date.",
        completion: .list(["today", "tomorrow"]))
    var due: String?
    @Option(
        help: """
            How often it comes back: week, "3 days", weekday, "Monday and Thursday", "third Friday", \
            "4 days after it was done", or an RRULE. Empty: never.
            """,
        completion: .list(["day", "weekday", "week", "month", "year"]))
    var every: String?

    @Option(help: "The time of day: 16:30, 4pm. Empty: none.") var time: String?
    @Option(help: "The members who do it in turns, from now on: anna,bert. Empty: nobody.")
    var turns: String?

    var isEmpty: Bool { [assign, due, every, time, turns].allSatisfy { $0 == nil } }
    var timeOfDay: TimeOfDay? { time.flatMap(TimeOfDay.init(typed:)) }

    func validate() throws {
        if let time, !time.isEmpty, timeOfDay == nil {
            throw ValidationError("--time is a time such as 16:30 or 4pm.")
        }
        if let due, !due.isEmpty, date == nil {
            throw ValidationError(
                "--due is a date such as 2025-02-28, today, tomorrow or a weekday.")
        }
        if let every, !every.isEmpty, repetition == nil {
            throw ValidationError(
                """
                --every is day, week, month or year, or up to 999 of them: "2 weeks". Or it names days: weekday, \
                "Monday and Thursday", "last day of the month". It may end: "week until 3 May".
                """)
        }
        let first = date ?? .today
        if repetition?.occurs(from: first) == false {
            throw ValidationError("--every has no date from \(first.text) on.")
        }
    }

    var date: CivilDate? { due.flatMap { CivilDate(typed: $0, today: .today) } }
    var repetition: Repetition? { every.flatMap(Repetition.init(typed:)) ?? named?.repetition }

    /// “weekend” and “other Tuesday”, which say a date too.
    private var named: Plan? {
        guard let every, Repetition(typed: every) == nil else { return nil }
        return Plan(repeating: Text(every), today: date ?? .today)
    }

    var dateOfNamedDays: CivilDate? { due == nil ? named?.due : nil }

    /// The date that the days of --every ask for, if the item needs another and --due gives none.
    private func date(for item: ItemDraft) -> CivilDate? {
        guard due == nil else { return nil }
        let old = item.due
        // An interval that names no day, as in “week until 3 May”, begins on whichever day it is read.
        let tomorrow = CivilDate.today.adding(days: 1)
        let namesDay =
            named?.due != .today
            || Plan(repeating: Text(every ?? ""), today: tomorrow)?.due != tomorrow
        let ticked = repetition == item.repetition ? nil : item.series?.tickedDate
        if let named, namesDay || old == nil { return named.due }
        return repetition?.date(inPlaceOf: old, ticked: ticked, today: .today)
    }

    func assignee(in list: DocumentID, _ writer: ReplicaWriter) throws -> UserID? {
        guard let assign, !assign.isEmpty else { return nil }
        return try writer.member(named: assign, in: list)
    }

    func turns(in list: DocumentID, _ writer: ReplicaWriter) throws -> Turns? {
        guard let turns, !turns.isEmpty else { return nil }
        let members = try Text(turns).split(",").map {
            try writer.member(named: $0.trimmed.string, in: list)
        }
        guard Set(members).count == members.count, let found = Turns(members) else {
            throw DeviceError(
                .usage, "invalid_turns",
                "--turns names 2 to \(Turns.counts.upperBound) members, each once.")
        }
        return found
    }

    /// What the options change in an item that is there already.
    func changes(of row: ItemRow, in list: DocumentID, _ writer: ReplicaWriter) throws
        -> [FieldChange]
    {
        var changes: [FieldChange] = []
        if assign != nil {
            let user = try assignee(in: list, writer)
            changes.append(.set(.assignee, user.map { .bytes($0.bytes) } ?? .null))
        }
        if due != nil { changes.append(.set(.due, date.map { .string($0.text) } ?? .null)) }
        if let day = date(for: row.details) {
            changes.append(.set(.due, .string(day.text)))
        }
        if time != nil { changes.append(.text(.time, timeOfDay?.text)) }
        if turns != nil {
            changes.append(.text(.turns, try turns(in: list, writer)?.text(on: nil)))
        }
        if every != nil { changes += Repetition.changes(to: repetition) }
        return changes
    }
}
