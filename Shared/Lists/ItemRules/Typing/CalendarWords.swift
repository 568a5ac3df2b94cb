package import ListCRDT
package import PlainText

/// Months, weekdays and spans of time in the languages of the app.
package enum CalendarWords {
    /// From 1 to 12.
    package static func month(_ word: Text) -> Int? {
        months.index(of: TypingWords.translateDates(in: word)).map { $0 + 1 }
    }

    /// From 0, which is Monday.
    package static func weekday(_ word: Text) -> Int? {
        weekdays.index(of: TypingWords.translateDates(in: word))
    }

    package static let workdays = WordList("dates.workdays")
    private static let shortDays: Vocabulary = "mon tue wed thu fri sat sun"
    package static let and = WordList("dates.and")
    private static let until = WordList("dates.through")

    package static let weekend = WordList("dates.weekend")
    private static let usuallyOn = WordList("dates.usuallyOn")
    private static let adverbs = WordList("dates.weekdayAdverbs")

    /// The day that comes once a week. Of a weekend that is Saturday.
    package static func weekly(_ text: Text) -> Int? { weekend.has(text) ? 5 : weekday(text) }

    /// Reads “Mondays”, also before a comma.
    package static func plural(_ word: Text) -> Int? {
        let day = word.before(",") ?? word
        return day.before("s").flatMap { weekday($0) ?? weekday(day) }
    }

    /// Reads “on weekdays”, “montags” and “Mondays and Thursdays”. One day without “on” may be a name.
    package static func habit(_ words: [Text]) -> Repetition? {
        if words.count > 1, usuallyOn.has(words[0]) {
            let text = Array(words.dropFirst()).phrase
            if weekend.has(text) { return words[1].hasSuffix("s") ? Repetition(days: 1 << 5) : nil }
            return plural(words[1]) != nil || workdays.has(text) ? days(text) : nil
        }
        let isHabit = words.count == 1 ? adverbs.has(words[0]) : plural(words[0]) != nil
        return isHabit ? days(words.phrase) : nil
    }

    /// Reads “weekday”, “Monday, Wednesday and Friday” and “Monday to Thursday”.
    package static func days(_ text: Text) -> Repetition? {
        if workdays.has(text) { return Repetition(days: 0b11111) }
        let words = text.replacing(",", with: " ").replacing("،", with: " ").words
        var (days, last, isRange, isOpen): (UInt8, Int?, Bool, Bool) = (0, nil, false, true)
        for word in words {
            let short = words.count > 1 ? shortDays.rank(word) : nil
            if let day = weekday(word) ?? plural(word) ?? word.after("و").flatMap(weekday) ?? short
            {
                let first = isRange ? last ?? day : day
                for step in 0...(day - first + 7) % 7 { days |= 1 << UInt8((first + step) % 7) }
                (last, isRange, isOpen) = (day, false, false)
            } else if !isOpen, and.has(word) || until.has(word) {
                (isRange, isOpen) = (until.has(word), true)
            } else {
                return nil
            }
        }
        return isOpen ? nil : Repetition(days: days)
    }

    package static func span(_ word: Text) -> Repetition.Unit? {
        spans.index(of: word).map(Repetition.unit)
    }

    private static let months = WordList("dates.months")
    private static let weekdays = WordList("dates.weekdays")
    private static let spans = WordList("dates.spans")
}

extension CivilDate {
    /// This day or one of the next six.
    package func next(weekday: Int) -> CivilDate { adding(days: (weekday - self.weekday + 7) % 7) }
}
