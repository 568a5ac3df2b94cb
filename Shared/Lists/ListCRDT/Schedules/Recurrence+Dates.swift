/// Expands a rule as RFC 5545 does: each period of its frequency has the days that all its parts allow.
extension Recurrence {
    /// A rule may never match, so a search ends after looking at this many days.
    private static let searchDaysMax = 36_600

    /// Nil if the rule has ended.
    package func date(after day: CivilDate, start: CivilDate) -> CivilDate? {
        var found: CivilDate?
        visitDates(after: day, start: start) { date in
            found = date
            return false
        }
        return found
    }

    /// How many dates follow `day`, up to and with `last`.
    func dateCount(after day: CivilDate, through last: CivilDate, start: CivilDate) -> Int {
        var total = 0
        guard day < last else { return 0 }
        visitDates(after: day, start: start) { date in
            if date <= last { total += 1 }
            return date < last
        }
        return total
    }

    /// - Parameter visit: returns whether it wants the next date too.
    private func visitDates(after day: CivilDate, start: CivilDate, _ visit: (CivilDate) -> Bool) {
        // `COUNT` needs all dates since the start.
        var number =
            count == nil ? periodNumber(of: max(day, start), start: start) / interval * interval : 0
        var remaining = count ?? .max
        var searched = 0
        while searched < Self.searchDaysMax, let days = period(number, start: start) {
            if let until, until.daysSince1970 < days.lowerBound { return }
            for date in dates(among: days, start: start) where date >= start {
                if remaining == 0 || date > until ?? date { return }
                remaining -= 1
                if date > day, !excluded.contains(date), !visit(date) { return }
            }
            if remaining == 0 { return }
            searched += days.count
            number += interval
        }
    }

    private func weekBegin(of date: CivilDate) -> Int {
        date.daysSince1970 - (date.weekday - weekStart + 7) % 7
    }

    private func periodNumber(of date: CivilDate, start: CivilDate) -> Int {
        switch unit {
        case .day: date.daysSince1970 - start.daysSince1970
        case .week: (weekBegin(of: date) - weekBegin(of: start)) / 7
        case .month: date.monthsSinceYear0 - start.monthsSinceYear0
        case .year: date.year - start.year
        }
    }

    /// Its days since 1970. Nil after the year 9999.
    private func period(_ number: Int, start: CivilDate) -> Range<Int>? {
        let first: Int?
        var length = 1
        switch unit {
        case .day: first = start.daysSince1970 + number
        case .week:
            first = weekBegin(of: start) + 7 * number
            length = 7
        case .month:
            let month = start.monthsSinceYear0 + number
            let date = CivilDate(checkingYear: month / 12, month: month % 12 + 1, day: 1)
            first = date?.daysSince1970
            length = date?.monthLength ?? 0
        case .year:
            let date = CivilDate(checkingYear: start.year + number, month: 1, day: 1)
            first = date?.daysSince1970
            length = date?.yearLength ?? 0
        }
        guard let first, CivilDate(daysSince1970: first).daysSince1970 >= first else { return nil }
        return first..<first + length
    }

    private func dates(among days: Range<Int>, start: CivilDate) -> [CivilDate] {
        let allowed = days.map { CivilDate(daysSince1970: $0) }.filter { allows($0, start: start) }
        guard !positions.isEmpty else { return allowed }
        return allowed.indices.filter {
            positions.contains($0 + 1) || positions.contains($0 - allowed.count)
        }
        .map { allowed[$0] }
    }

    private func allows(_ date: CivilDate, start: CivilDate) -> Bool {
        guard months.isEmpty || months.contains(date.month) else { return false }
        if weekdays.isEmpty, monthDays.isEmpty { return isLike(start, date) }
        let isMonthDay =
            monthDays.contains(date.day) || monthDays.contains(date.day - date.monthLength - 1)
        let isWeekday = weekdays.contains {
            $0.day == date.weekday && has(date, ordinal: $0.ordinal)
        }
        return (monthDays.isEmpty || isMonthDay) && (weekdays.isEmpty || isWeekday)
    }

    /// RFC 5545 skips a month that lacks the start's day. People who name no days mean its last one.
    private func isLike(_ start: CivilDate, _ date: CivilDate) -> Bool {
        let day = namesDays ? start.day : min(start.day, date.monthLength)
        return switch unit {
        case .day: true
        case .week: date.weekday == start.weekday
        case .month: date.day == day
        case .year: date.day == day && (!months.isEmpty || date.month == start.month)
        }
    }

    private func has(_ date: CivilDate, ordinal: Int) -> Bool {
        guard ordinal != 0 else { return true }
        let countsInYear = unit == .year && months.isEmpty
        let day = countsInYear ? date.dayOfYear : date.day
        let length = countsInYear ? date.yearLength : date.monthLength
        return ordinal == (day + 6) / 7 || -ordinal == (length - day) / 7 + 1
    }
}
