/// A recurrence rule in the words of RFC 5545, such as `FREQ=MONTHLY;BYDAY=3FR`. README.md lists its parts.
package struct Recurrence: Hashable, Sendable {
    /// One value of `BYDAY`.
    package struct Weekday: Hashable, Sendable {
        /// From 0, which is Monday.
        package let day: Int
        /// 3 for the third of its month or year, -1 for the last, and 0 for each.
        package let ordinal: Int

        package init(_ day: Int, ordinal: Int = 0) {
            self.day = day
            self.ordinal = ordinal
        }
    }

    /// The most values in one part, and the most excluded dates.
    package static let valuesMax = 100

    package var unit: Repetition.Unit
    package var interval: Int
    package var weekdays: [Weekday] = []
    /// Negative ones count from the end, as do those of `positions`.
    package var monthDays: [Int] = []
    package var months: [Int] = []
    package var positions: [Int] = []
    package var weekStart = 0
    /// The last day on which it may occur.
    package var until: CivilDate?
    package var count: Int?
    package var excluded: [CivilDate] = []
    /// Whether the interval is counted from the day on which it was last done.
    package var followsCompletion = false

    package init(every interval: Int, _ unit: Repetition.Unit) {
        self.interval = interval
        self.unit = unit
    }

    package var hasEnd: Bool { until != nil || count != nil }

    /// False if it takes its days from its first date.
    package var namesDays: Bool { !weekdays.isEmpty || !monthDays.isEmpty || !months.isEmpty }

    /// False for what RFC 5545 forbids, and for what is beyond our limits.
    var isValid: Bool {
        let isWithinWeek = unit == .day || unit == .week
        let ordinalMax = isWithinWeek ? 0 : unit == .year && months.isEmpty ? 53 : 5
        let lengths = [
            weekdays.count, monthDays.count, months.count, positions.count, excluded.count,
        ]
        let isInRange =
            Repetition.counts ~= interval && Repetition.counts ~= count ?? 1
            && lengths.allSatisfy { $0 <= Self.valuesMax }
            && weekdays.allSatisfy { abs($0.ordinal) <= ordinalMax }
            && monthDays.allSatisfy { 1...31 ~= abs($0) }
            && months.allSatisfy { 1...12 ~= $0 }
            && positions.allSatisfy { 1...366 ~= abs($0) }
        let isForbidden =
            until != nil && count != nil || unit == .week && !monthDays.isEmpty
            || !positions.isEmpty && !namesDays
        let needsCalendar = namesDays || count != nil || !excluded.isEmpty
        return isInRange && !isForbidden && !(followsCompletion && needsCalendar)
    }
}
