internal import Foundation
package import TimeZones

/// When something happens again and again by the clocks of a time zone: `0 3 * * MON-FRI`.
///
/// The five fields are minute, hour, day of the month, month and day of the week; a sixth one in
/// front has the seconds. Each is `*` or a list of numbers, ranges (`8-18`), steps (`*/15`, `5/10`)
/// and English names. `L` is the last day of the month. If both fields for days say something, one
/// of them is enough.
package struct CronPattern: Sendable, Hashable {
    /// The numbers that a field may have. A range may go past the end: `22-2`, `FRI-MON`.
    private struct Form {
        let first, count: Int
        var names: [String] = []

        static let seconds = Form(first: 0, count: 60)
        static let hours = Form(first: 0, count: 24)
        static let days = Form(first: 1, count: 31)
        static let months = Form(
            first: 1, count: 12,
            names: [
                "JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC",
            ])
        static let weekdays = Form(
            first: 0, count: 7, names: ["SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"])
    }

    /// The 29th of February may be eight years away.
    private static let searchSeconds = 9 * 366 * daySeconds
    private static let daySeconds = 86_400

    private let seconds, minutes, hours, days, months, weekdays: Set<Int>
    private let hasLastDay: Bool

    /// Nil if the text is no pattern.
    package init?(_ text: String) {
        var fields = text.uppercased().split(whereSeparator: \.isWhitespace).map {
            $0.split(separator: ",", omittingEmptySubsequences: false)
        }
        if fields.count == 5 { fields.insert(["0"], at: 0) }
        guard fields.count == 6, let seconds = Self.numbers(fields[0], .seconds),
            let minutes = Self.numbers(fields[1], .seconds),
            let hours = Self.numbers(fields[2], .hours),
            let days = Self.numbers(fields[3].filter { $0 != "L" }, .days),
            let months = Self.numbers(fields[4], .months),
            let weekdays = Self.numbers(fields[5], .weekdays)
        else { return nil }
        (self.seconds, self.minutes, self.hours) = (seconds, minutes, hours)
        (self.days, self.months, self.weekdays) = (days, months, weekdays)
        hasLastDay = fields[3].contains("L")
    }

    private static func numbers(_ parts: [Substring], _ form: Form) -> Set<Int>? {
        var numbers: Set<Int> = []
        for part in parts {
            let halves = part.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
            guard let range = range(halves[0], form, isOpen: halves.count == 2),
                let step = halves.count == 2 ? Int(halves[1]) : 1, step > 0
            else { return nil }
            for number in stride(from: range.lowerBound, through: range.upperBound, by: step) {
                numbers.insert((number - form.first) % form.count + form.first)
            }
        }
        return numbers
    }

    /// - Parameter isOpen: whether a single number means all from there on.
    private static func range(_ text: Substring, _ form: Form, isOpen: Bool) -> ClosedRange<Int>? {
        let last = form.first + form.count - 1
        if text == "*" || text == "?" { return form.first...last }
        let ends = text.split(separator: "-", omittingEmptySubsequences: false).map { end in
            form.names.firstIndex { $0 == end }.map { $0 + form.first } ?? Int(end)
        }
        // Sunday is 0 and 7.
        let valid = form.first...(form.first == 0 && !form.names.isEmpty ? last + 1 : last)
        guard ends.count <= 2, let low = ends[0], let high = ends.last ?? nil,
            valid.contains(low), valid.contains(high)
        else { return nil }
        if ends.count == 1, isOpen { return low...max(low, last) }
        return low...(high < low ? high + form.count : high)
    }

    /// The next time after this one, both in milliseconds since 1970. Nil if there is none.
    ///
    /// Each time that clocks show counts once. When they are put forward, what they skip happens
    /// right after the gap; when they are put back, what they show twice happens the first time.
    package func next(after milliseconds: UInt64, in zone: SystemTimeZone) -> UInt64? {
        let after = Int(clamping: milliseconds / 1_000)
        // What clocks show, as seconds since they showed the beginning of 1970.
        var shown = zone.wallClock(at: after) + 1
        let end = shown + Self.searchSeconds
        while shown < end {
            let (day, second) = shown.quotientAndRemainder(dividingBy: Self.daySeconds)
            if includes(day: day), let next = time(from: second) {
                shown = day * Self.daySeconds + next
                let found = Self.moment(showing: shown, in: zone)
                if found > after { return UInt64(clamping: found) * 1_000 }
                shown += 1
            } else {
                shown = (day + 1) * Self.daySeconds
            }
        }
        return nil
    }

    private func includes(day: Int) -> Bool {
        let date = Self.date(ofDay: day)
        guard months.contains(date.month ?? 0) else { return false }
        let isDay =
            days.contains(date.day ?? 0) || hasLastDay && Self.date(ofDay: day + 1).day == 1
        let isWeekday = weekdays.contains((date.weekday ?? 0) - 1)
        let isEither = days.count < Form.days.count && weekdays.count < Form.weekdays.count
        return isEither ? isDay || isWeekday : isDay && isWeekday
    }

    /// The first second of a day from `start` on that the pattern has.
    private func time(from start: Int) -> Int? {
        for hour in start / 3_600..<24 where hours.contains(hour) {
            for minute in 0..<60 where minutes.contains(minute) {
                let second = hour * 3_600 + minute * 60
                guard second + 59 >= start else { continue }
                if let next = seconds.filter({ second + $0 >= start }).min() {
                    return second + next
                }
            }
        }
        return nil
    }
}

// Clocks and calendars.
extension CronPattern {
    private static let calendar = {
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = .gmt
        return calendar
    }()

    private static func date(ofDay day: Int) -> DateComponents {
        calendar.dateComponents(
            [.month, .day, .weekday],
            from: Date(timeIntervalSince1970: Double(day * daySeconds)))
    }

    /// When clocks show this for the first time, or when they are put forward past it.
    private static func moment(showing shown: Int, in zone: SystemTimeZone) -> Int {
        let before = zone.offset(at: shown - daySeconds)
        let after = zone.offset(at: shown + daySeconds)
        var (low, high) = (shown - after, shown - before)
        if zone.offset(at: high) == before { return high }
        if zone.offset(at: low) == after { return low }
        while high - low > 1 {
            let middle = (low + high) / 2
            if zone.offset(at: middle) == after { high = middle } else { low = middle }
        }
        return high
    }
}
