/// How often an item comes back. Its text is an ISO 8601 duration of one unit, such as `P2W`, as in
/// `Field.repetition`. Its `weekdays` are a field of their own, as in the API.
/// A rule that these two cannot express is `exact`, and they are then the nearest to it.
package struct Repetition: Hashable, Sendable {
    /// The numbers are the letters that stand for the units.
    package enum Unit: UInt8, Sendable {
        case day = 0x44
        case week = 0x57
        case month = 0x4D
        case year = 0x59
    }

    package static let counts = 1...999

    package let count: Int
    package let unit: Unit
    /// A bit for each day on which it comes back, from Monday. 0 unless it is weekly and names days.
    package private(set) var days: UInt8 = 0
    private var boxedRule: Boxed<Recurrence>?

    /// As in `Field.rule`.
    package internal(set) var exact: Recurrence? {
        @inline(never) get { boxedRule?.value }
        set { boxedRule = newValue.map { Boxed($0) } }
    }

    /// As in iCalendar.
    package static let dayCodes = ["MO", "TU", "WE", "TH", "FR", "SA", "SU"]

    /// Nil without a day.
    package init?(days: UInt8) {
        guard 1..<128 ~= days else { return nil }
        (count, unit, self.days) = (1, .week, days)
    }

    /// Nil unless each is one of `dayCodes`.
    package init?(dayCodes codes: [String]) {
        var days: UInt8 = 0
        for code in codes {
            guard let day = Self.dayCodes.place(of: code) else { return nil }
            days |= 1 << UInt8(day)
        }
        self.init(days: days)
    }

    /// Days count only beside “P1W”, and a rule only beside its nearest repetition, since an API
    /// client or a stored edit may change the text and leave them.
    package init?(_ text: String, _ weekdays: String?, rule: String? = nil) {
        self.init(text)
        if count == 1, unit == .week, let weekdays {
            self = Repetition(dayCodes: weekdays.fields(between: ",")) ?? self
        }
        guard let whole = rule.flatMap({ Recurrence($0) }).flatMap({ Repetition($0) }) else {
            return
        }
        if (whole.count, whole.unit, whole.days) == (count, unit, days) { self = whole }
    }

    /// Reads `rule`, and any rule of RFC 5545 that is supported.
    package init?(rule: String) {
        if let recurrence = Recurrence(rule) {
            self.init(recurrence)
            return
        }
        let parts = rule.fields(between: ":")
        self.init(parts[0], parts.last)
        guard self.rule.utf8.count == rule.utf8.count else { return nil }
    }

    package func has(weekday: Int) -> Bool { days >> UInt8(weekday) & 1 == 1 }

    package var dayCodes: [String] { (0..<7).filter(has).map { Self.dayCodes[$0] } }

    /// As in `Field.weekdays`.
    package var weekdays: String? {
        days == 0 ? nil : dayCodes.joined(by: ",")
    }

    /// All of it in one word: “P2W”, “P1W:MO,TH”, “FREQ=MONTHLY;BYDAY=3FR”.
    package var rule: String { exact?.text ?? text + (weekdays.map { ":" + $0 } ?? "") }

    package init?(every count: Int, _ unit: Unit) {
        guard Self.counts ~= count else { return nil }
        (self.count, self.unit) = (count, unit)
    }

    /// Nil if the text is anything else, also if it is another duration.
    package init?(_ text: String) {
        let characters = Array(text.utf8)
        guard 3...5 ~= characters.count, characters[0] == 0x50, characters[1] != 0x30,
            let unit = characters.last.flatMap(Unit.init(rawValue:))
        else { return nil }
        var count = 0
        for digit in characters.dropFirst().dropLast() {
            guard 0x30...0x39 ~= digit else { return nil }
            count = 10 * count + Int(digit - 0x30)
        }
        self.init(every: count, unit)
    }

    package var text: String {
        "P" + String(count) + String(decoding: [unit.rawValue], as: UTF8.self)
    }

    /// The first date after `today` that is one or more whole steps after `due`. Without `due` the
    /// steps are counted from today. It ignores `exact`.
    ///
    /// People who tick the same occurrence on different days agree, unless one is so late that the
    /// next occurrence is over as well.
    package func next(after today: CivilDate, from due: CivilDate?) -> CivilDate {
        let start = due ?? today
        for day in days == 0 ? [] : (1...7).map(max(start, today).adding(days:))
        where has(weekday: day.weekday) {
            return day
        }
        switch unit {
        case .day, .week:
            let step = unit == .week ? 7 * count : count
            let passed = max(0, today.daysSince1970 - start.daysSince1970)
            return CivilDate(daysSince1970: start.daysSince1970 + (passed / step + 1) * step)
        case .month, .year:
            let step = unit == .year ? 12 * count : count
            let steps = max(1, (today.monthsSinceYear0 - start.monthsSinceYear0) / step)
            let next = start.adding(months: steps * step)
            return next > today ? next : start.adding(months: (steps + 1) * step)
        }
    }

    /// How many occurrences follow `start`, up to and with `date`. Negative if that is earlier.
    func occurrences(after start: CivilDate, through date: CivilDate) -> Int {
        let passed = date.daysSince1970 - start.daysSince1970
        if passed < 0 { return -occurrences(after: date, through: start) }
        if days != 0 {
            return passed / 7 * days.nonzeroBitCount
                + (0..<passed % 7).count { has(weekday: (start.weekday + $0 + 1) % 7) }
        }
        let months = date.monthsSinceYear0 - start.monthsSinceYear0
        return switch unit {
        case .day: passed / count
        case .week: passed / (7 * count)
        case .month: months / count
        case .year: months / (12 * count)
        }
    }
}

extension CivilDate {
    /// From 0, which is Monday. 1 January 1970 was a Thursday.
    package var weekday: Int { (daysSince1970 % 7 + 10) % 7 }

    package func adding(days: Int) -> CivilDate { CivilDate(daysSince1970: daysSince1970 + days) }
}
