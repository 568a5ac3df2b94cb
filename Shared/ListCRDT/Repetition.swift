/// How often an item comes back. Its text is an ISO 8601 duration of one unit, such as `P2W`, as in
/// `Field.repetition`.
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
    /// steps are counted from today.
    ///
    /// People who tick the same occurrence on different days agree, unless one is so late that the
    /// next occurrence is over as well.
    package func next(after today: CivilDate, from due: CivilDate?) -> CivilDate {
        let start = due ?? today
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
}
