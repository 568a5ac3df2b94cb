internal import ListCRDT

/// When clocks change in every year, as POSIX writes it: `CET-1CEST,M3.5.0,M10.5.0/3`.
struct ZoneRule: Sendable {
    private static let hourSeconds = 3_600
    private static let daySeconds = 86_400

    /// “M3.5.0/2” is the last Sunday of March at 2:00. “J60” counts days without 29 February, and “59” with it.
    private struct Change {
        enum Day {
            case weekday(month: Int, week: Int, fromSunday: Int)
            case julian(Int)
            case fromZero(Int)
        }

        let day: Day
        let seconds: Int

        init?(_ text: Substring) {
            let parts = text.split(separator: "/", maxSplits: 1)
            guard let date = parts.first,
                let time = parts.count == 2 ? duration(parts[1]) : 2 * hourSeconds
            else { return nil }
            seconds = time
            let numbers = date.drop(while: \.isLetter).split(separator: ".").compactMap {
                Int16($0).map(Int.init)
            }
            switch (date.first, numbers.count) {
            case ("M", 3):
                day = .weekday(month: numbers[0], week: numbers[1], fromSunday: numbers[2])
            case ("J", 1): day = .julian(numbers[0])
            case (_, 1): day = .fromZero(numbers[0])
            default: return nil
            }
        }

        func wallClock(in year: Int) -> Int? {
            date(in: year).map { $0.daysSince1970 * daySeconds + seconds }
        }

        private func date(in year: Int) -> CivilDate? {
            let first = { CivilDate(checkingYear: year, month: $0, day: 1) }
            switch day {
            case .fromZero(let days): return first(1)?.adding(days: days)
            case .julian(let number):
                return number < 60
                    ? first(1)?.adding(days: number - 1) : first(3)?.adding(days: number - 60)
            case .weekday(let month, let week, let fromSunday):
                guard let start = first(month) else { return nil }
                let days = (fromSunday + 6 - start.weekday) % 7 + 7 * (week - 1)
                return start.adding(days: days < start.monthLength ? days : days - 7)
            }
        }
    }

    private let standard: Int
    private var summer: (offset: Int, begin: Change, end: Change)?

    init(offset: Int) { standard = offset }

    init?(_ text: String) {
        let form =
            /(?:[A-Za-z]{3,}|<[^>]+>)([-+\d:]+)(?:(?:[A-Za-z]{3,}|<[^>]+>)([-+\d:]+)?,([^,]+),([^,]+))?/
        // POSIX counts westwards.
        guard let parts = text.wholeMatch(of: form), let behind = Self.duration(parts.1) else {
            return nil
        }
        standard = -behind
        guard let first = parts.3, let last = parts.4 else { return }
        guard let begin = Change(first), let end = Change(last) else { return nil }
        let offset = parts.2.flatMap(Self.duration).map { -$0 } ?? standard + Self.hourSeconds
        summer = (offset, begin, end)
    }

    /// Reads “-1”, “5:30” and “26”.
    private static func duration(_ text: Substring) -> Int? {
        let parts = text.drop { $0 == "-" || $0 == "+" }.split(separator: ":")
        let numbers = parts.compactMap { UInt8($0).map(Int.init) }
        guard 1...3 ~= parts.count, numbers.count == parts.count else { return nil }
        let seconds = zip(numbers, [hourSeconds, 60, 1]).reduce(0) { $0 + $1.0 * $1.1 }
        return text.first == "-" ? -seconds : seconds
    }

    func offset(at instant: Int) -> Int {
        guard let summer else { return standard }
        let year = CivilDate(daysSince1970: instant / Self.daySeconds).year
        var latest = (instant: Int.min, offset: standard)
        for year in year - 1...year + 1 {
            guard let begin = summer.begin.wallClock(in: year),
                let end = summer.end.wallClock(in: year)
            else { continue }
            for change in [(begin - standard, summer.offset), (end - summer.offset, standard)]
            where change.0 <= instant && change.0 >= latest.instant {
                latest = change
            }
        }
        return latest.offset
    }
}
