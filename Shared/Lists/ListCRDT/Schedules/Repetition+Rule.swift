extension Repetition {
    /// Nil unless the rule is valid.
    package init?(_ rule: Recurrence) {
        guard rule.isValid, let span = Repetition(every: rule.interval, rule.unit) else {
            return nil
        }
        let days = rule.weekdays.reduce(0 as UInt8) { $0 | 1 << UInt8($1.day) }
        let isWeekly = rule.unit == .week && (rule.interval == 1 || days.nonzeroBitCount > 1)
        let isDaily = rule.unit == .day && rule.interval == 1
        self = (isWeekly || isDaily ? Repetition(days: days) : nil) ?? span

        var plain = Recurrence(every: rule.interval, rule.unit)
        plain.weekdays = rule.interval == 1 && self.days != 0 ? rule.weekdays : []
        // The start of the week only matters if weeks are left out.
        plain.weekStart = rule.weekStart
        guard rule != plain else { return }
        exact = rule
    }

    /// All of it as a rule.
    package var recurrence: Recurrence {
        if let exact { return exact }
        var rule = Recurrence(every: count, unit)
        rule.weekdays = (0..<7).filter(has).map { Recurrence.Weekday($0) }
        return rule
    }

    package var followsCompletion: Bool { exact?.followsCompletion ?? false }

    /// The same without the parts that its first date implies, so that `repeat` and `weekdays` can say it.
    package func simplified(from start: CivilDate) -> Repetition {
        var rule = recurrence
        guard rule.positions.isEmpty else { return self }
        let isInEveryMonth = start.day <= 28
        let hasOnlyStartDay =
            rule.weekdays.isEmpty && isInEveryMonth && rule.monthDays.allSatisfy { $0 == start.day }
        if rule.unit == .week, rule.weekdays == [Recurrence.Weekday(start.weekday)] {
            rule.weekdays = []
        } else if hasOnlyStartDay,
            rule.unit == .month && rule.months.isEmpty
                || rule.unit == .year && rule.months == [start.month]
        {
            rule.monthDays = []
            rule.months = []
        }
        return Repetition(rule) ?? self
    }

    /// The first date after `day` of a schedule that began on `start`. Nil if it has ended.
    package func date(after day: CivilDate, start: CivilDate) -> CivilDate? {
        if let exact { return exact.date(after: day, start: start) }
        return start > day ? start : next(after: day, from: start)
    }

    /// The day itself, or the first after it that is one of its days. A schedule can begin then.
    package func first(from day: CivilDate) -> CivilDate {
        var rule = recurrence
        guard rule.namesDays else { return day }
        rule.interval = 1
        return rule.date(after: day.adding(days: -1), start: day) ?? day
    }

    /// False if it has ended before that day, or if no day matches it.
    package func occurs(from day: CivilDate) -> Bool {
        let start = first(from: day)
        return date(after: start.adding(days: -1), start: start) != nil
    }

    /// The date that an item needs if it is to repeat on certain days, and `due` is none of them. Or if `due` has followed
    /// from a tick, and this repetition comes back sooner.
    ///
    /// - Parameter ticked: the date that was ticked last.
    package func date(inPlaceOf due: CivilDate?, ticked: CivilDate? = nil, today: CivilDate)
        -> CivilDate?
    {
        if let due, let ticked,
            let next = date(after: max(ticked, today.adding(days: -1)), start: ticked), next < due
        {
            return next
        }
        let fits = due.map { first(from: $0) == $0 } ?? false
        return recurrence.namesDays && !fits ? first(from: today) : nil
    }

    /// How many occurrences follow `day`, up to and with `last`. Negative if that is earlier.
    package func dateCount(after day: CivilDate, through last: CivilDate, start: CivilDate) -> Int {
        guard let exact, !exact.followsCompletion else {
            return occurrences(after: start, through: last)
                - occurrences(after: start, through: day)
        }
        let total = exact.dateCount(after: min(day, last), through: max(day, last), start: start)
        return day < last ? total : -total
    }

    /// The reverse of `next(after:from:)`.
    func date(before due: CivilDate, start: CivilDate) -> CivilDate {
        for back in 1...7 where has(weekday: due.adding(days: -back).weekday) {
            return due.adding(days: -back)
        }
        switch unit {
        case .day, .week: return due.adding(days: unit == .week ? -7 * count : -count)
        case .month, .year:
            let step = unit == .year ? 12 * count : count
            return start.adding(
                months: max(0, due.monthsSinceYear0 - start.monthsSinceYear0 - step))
        }
    }
}
