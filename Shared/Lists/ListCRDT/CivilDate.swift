/// A day of the calendar, without a time zone. Its text is `2025-02-28`, as in `Field.due`. Years
/// go from 1 to 9999.
package struct CivilDate: Hashable, Comparable, Sendable {
    package let year, month, day: Int

    /// The days from 1 January 1970 to the first and to the last date that there is.
    private static let days = -719_162...2_932_896
    /// A calendar that begins with March has its leap day at the end of a year, which makes the
    /// sums below simple. The first of these years begins so many days before 1 January 1970.
    private static let daysToMarch = 719_468
    private static let daysIn400Years = 146_097

    /// Nil if the text is not a date of this form, or there is no such day.
    package init?(_ text: String) {
        let characters = Array(text.utf8)
        guard characters.count == 10, characters[4] == 0x2D, characters[7] == 0x2D,
            let year = Self.number(characters[..<4]), let month = Self.number(characters[5..<7]),
            let day = Self.number(characters[8...])
        else { return nil }
        self.init(checkingYear: year, month: month, day: day)
    }

    /// Nil if there is no such day.
    package init?(checkingYear year: Int, month: Int, day: Int) {
        guard 1...9_999 ~= year, 1...12 ~= month, day >= 1, day <= Self.length(ofMonth: month, year)
        else { return nil }
        self.init(year: year, month: month, day: day)
    }

    private init(year: Int, month: Int, day: Int) {
        (self.year, self.month, self.day) = (year, month, day)
    }

    /// The date that is so many days after 1 January 1970, or the nearest that there is.
    package init(daysSince1970 days: Int) {
        let days = min(max(days, Self.days.lowerBound), Self.days.upperBound) + Self.daysToMarch
        let (era, dayOfEra) = days.quotientAndRemainder(dividingBy: Self.daysIn400Years)
        let leapDays = dayOfEra / 1_460 - dayOfEra / 36_524 + dayOfEra / (Self.daysIn400Years - 1)
        let year = (dayOfEra - leapDays) / 365
        let dayOfYear = dayOfEra - (365 * year + year / 4 - year / 100)
        let month = (5 * dayOfYear + 2) / 153
        let isNextYear = month >= 10
        self.init(
            year: era * 400 + year + (isNextYear ? 1 : 0),
            month: isNextYear ? month - 9 : month + 3,
            day: dayOfYear - (153 * month + 2) / 5 + 1)
    }

    /// The date at a time in milliseconds since 1970, where clocks are so many seconds ahead of UTC.
    package init(milliseconds: UInt64, clocksAheadSeconds ahead: Int = 0) {
        let seconds = Int64(clamping: milliseconds / 1_000) + Int64(ahead)
        self.init(daysSince1970: Int(clamping: seconds / 86_400))
    }

    package var daysSince1970: Int {
        let isNextYear = month <= 2
        let (era, year) = (isNextYear ? year - 1 : year).quotientAndRemainder(dividingBy: 400)
        let dayOfYear = (153 * (isNextYear ? month + 9 : month - 3) + 2) / 5 + day - 1
        return era * Self.daysIn400Years + 365 * year + year / 4 - year / 100 + dayOfYear
            - Self.daysToMarch
    }

    package var text: String {
        var characters: [UInt8] = []
        for number in [year / 100, year % 100, month, day] {
            if characters.count >= 4 { characters.append(0x2D) }
            characters.append(0x30 + UInt8(number / 10))
            characters.append(0x30 + UInt8(number % 10))
        }
        return String(decoding: characters, as: UTF8.self)
    }

    /// The same day of a later month, or that month's last day if it is shorter.
    package func adding(months: Int) -> CivilDate {
        let (year, month) = (monthsSinceYear0 + months).quotientAndRemainder(dividingBy: 12)
        guard year <= 9_999 else { return CivilDate(daysSince1970: Self.days.upperBound) }
        return CivilDate(
            year: year, month: month + 1, day: min(day, Self.length(ofMonth: month + 1, year)))
    }

    /// Reads “20250228”, as iCalendar writes it.
    package static func compact(_ text: String) -> CivilDate? {
        let digits = Array(text.utf8)
        guard digits.count == 8, let number = Self.number(digits[...]) else { return nil }
        return CivilDate(
            checkingYear: number / 10_000, month: number / 100 % 100, day: number % 100)
    }

    package var compact: String { text.fields(between: "-").joined(by: "") }

    package var monthLength: Int { Self.length(ofMonth: month, year) }
    var yearLength: Int { 337 + Self.length(ofMonth: 2, year) }
    /// From 1.
    var dayOfYear: Int { daysSince1970 - CivilDate(year: year, month: 1, day: 1).daysSince1970 + 1 }

    package var monthsSinceYear0: Int { 12 * year + month - 1 }

    package static func < (left: CivilDate, right: CivilDate) -> Bool {
        left.daysSince1970 < right.daysSince1970
    }

    private static func length(ofMonth month: Int, _ year: Int) -> Int {
        switch month {
        case 2: year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) ? 29 : 28
        case 4, 6, 9, 11: 30
        default: 31
        }
    }

    static func number(_ digits: ArraySlice<UInt8>) -> Int? {
        var number = 0
        for digit in digits {
            guard 0x30...0x39 ~= digit else { return nil }
            number = 10 * number + Int(digit - 0x30)
        }
        return number
    }
}
