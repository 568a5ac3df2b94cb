package import ListCRDT
package import PlainText

/// When something is due and how often, as people type it: “tomorrow”, “every 2 weeks”.
package struct Plan: Sendable {
    package var due: CivilDate
    package var repetition: Repetition?

    package static let near = WordList("dates.nearDays")
    private static let by = WordList("dates.by")
    package static let on = WordList("dates.on")
    package static let every = WordList("dates.every")
    /// The first words of a plan that is longer than `wordsMax`, besides days.
    private static let begins = WordList("dates.repetitionStarts")
    /// A line that breaks off so says something else: “a paper for every day”, “jeden morgen”.
    private static let dangling = WordList("dates.notAfter")
    private static let wordsMax = 4
    /// Of a list of days.
    package static let dayWordsMax = 9

    package init(due: CivilDate, repetition: Repetition?) {
        self.due = due
        self.repetition = repetition
    }

    /// Nil if the words mean anything else, or may.
    package init?(_ text: Text, today: CivilDate) {
        let words = text.words
        guard let first = words.first, let last = words.last, words.count <= Self.dayWordsMax else {
            return nil
        }
        let day = Self.by.has(first) ? Array(words.dropFirst()).phrase : words.phrase
        let lead = Array(words.dropLast()).phrase
        // With a capital it is a name: “USA Today”.
        if let away = Self.near.index(of: day),
            !(0x41...0x5A ~= day.bytes.first ?? 0)
        {
            due = today.adding(days: away)
        } else if let weekday = CalendarWords.weekday(last), Self.on.has(lead) {
            due = today.adding(days: 1).next(weekday: weekday)
        } else if let days = CalendarWords.habit(words) {
            let isOneDay = days.days.nonzeroBitCount == 1
            (due, repetition) = (
                days.first(from: today), isOneDay ? Repetition(every: 1, .week) : days
            )
        } else {
            let plans = (1..<min(3, words.count))
                .filter { Self.every.has(Array(words[..<$0]).phrase) }
                .compactMap { Plan(every: Array(words[$0...]), today: today) }
            guard let plan = plans.first else { return nil }
            self = plan
        }
    }

    /// Reads “Tuesday”, “other weekend”, “2 weeks” and “2 weeks on Tuesday”.
    private init?(every words: [Text], today: CivilDate) {
        let isOther = Repetition.other.has(words[0])
        if let weekday = CalendarWords.weekly(Array(words.dropFirst(isOther ? 1 : 0)).phrase) {
            due = today.next(weekday: weekday)
            repetition = Repetition(every: isOther ? 2 : 1, .week)
        } else if let span = Repetition(span: words.phrase) {
            (due, repetition) = (span.first(from: today), span)
        } else if words.count > 2, Self.on.has(words[words.count - 2]),
            let weekday = CalendarWords.weekday(words[words.count - 1]),
            let span = Repetition(span: Array(words.dropLast(2)).phrase),
            span.unit == .week, span.days == 0
        {
            (due, repetition) = (today.next(weekday: weekday), span)
        } else {
            return nil
        }
    }

    package static func mayBegin(_ word: Text) -> Bool {
        begins.has(word) || CalendarWords.plural(word) != nil
    }

    /// Takes the plan off the end of a line.
    package static func ending(_ line: Text, today: CivilDate) -> (plan: Plan, rest: Text)? {
        let (words, typed) = TypingWords.translateDates(in: line.words)
        for start in words.indices.suffix(dayWordsMax) where start > 0 && !typed[start].isEmpty {
            guard words.count - start <= wordsMax || mayBegin(words[start]),
                !dangling.has(words[start - 1]),
                let plan = Plan(Array(words[start...]).phrase, today: today)
            else { continue }
            return (plan, Array(typed[..<start]).phrase)
        }
        return nil
    }
}

extension Repetition {
    static let units: [Unit] = [.day, .week, .month, .year]
    /// Arabic has a form of its own for two.
    package static let pairs = WordList("dates.twoSpans")
    package static let adverbs = WordList("dates.everySpan")

    package static func unit(_ index: Int) -> Unit { units[index % units.count] }

    package static let other = WordList("dates.everyOther")

    /// What an item is given to repeat so, or not at all.
    package static func changes(to repetition: Repetition?) -> [FieldChange] {
        [
            .text(.repetition, repetition?.text), .text(.weekdays, repetition?.weekdays),
            .text(.rule, repetition?.exact?.text),
        ]
    }

    /// Reads “week”, “2 weeks” and “Monday and Thursday”.
    init?(span text: Text) {
        if let named = CalendarWords.days(text) {
            self = named
            return
        }
        if let index = Self.pairs.index(of: text) {
            self.init(every: 2, Self.unit(index))
            return
        }
        let (count, word) = text.cut(at: " ") ?? ("1", text)
        guard let count = Self.other.has(count) ? 2 : count.latinDigits.integer,
            let unit = CalendarWords.span(word)
        else { return nil }
        self.init(every: Int(clamping: count), unit)
    }

    /// Also reads “weekly” and “P2W”.
    package init?(typed text: String) {
        let words = TypingWords.translateDates(in: Text(text).squeezed)
        let adverb = Self.adverbs.index(of: words).flatMap { Repetition(every: 1, Self.unit($0)) }
        guard let found = Repetition(rule: text) ?? adverb ?? Repetition(span: words) else {
            return nil
        }
        self = found
    }
}

extension CivilDate {
    /// Reads “2025-02-28”, “today”, “tomorrow”, and weekdays, which are those after today.
    package init?(near text: String, today: CivilDate) {
        let word = TypingWords.translateDates(in: Text(text).caseless)
        let weekday = CalendarWords.weekday(word).map { today.adding(days: 1).next(weekday: $0) }
        let plan = Plan(word, today: today).flatMap { $0.repetition == nil ? $0.due : nil }
        guard let date = CivilDate(text) ?? weekday ?? plan else { return nil }
        self = date
    }
}
