internal import ListCRDT

extension Recurrence {
    /// The days that every month has, from its start and from its end.
    private static let certainDays = 1...28

    /// The rule for a reader on whose clock its first date is another day. Nil if no rule says that, as for the
    /// day after the first Saturday.
    func moved(from written: CivilDate?, to local: CivilDate?) -> Recurrence? {
        // A writer that gives the time in UTC may still name its own days.
        guard let written, let local, written != local, namesDays,
            Repetition(self)?.first(from: written) == written
        else { return self }
        let shift = local.daysSince1970 - written.daysSince1970
        var rule = self
        rule.weekdays = weekdays.map { Weekday(($0.day + shift + 7) % 7) }
        rule.monthDays = monthDays.map { $0 + shift }
        if unit == .week, interval > 1 { rule.weekStart = (weekStart + shift + 7) % 7 }

        let isWeekly = (unit == .day || unit == .week) && months.isEmpty && monthDays.isEmpty
        let staysInMonth =
            weekdays.isEmpty && !monthDays.isEmpty
            && (monthDays + rule.monthDays).allSatisfy { Self.certainDays ~= abs($0) }
        return positions.isEmpty && (isWeekly || staysInMonth) ? rule : nil
    }
}
