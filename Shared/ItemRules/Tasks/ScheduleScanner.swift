package import ListCRDT
internal import PlainText

/// Reads the phrases of a line one by one. A method that returns nil may have moved `index`.
final class ScheduleScanner {
    private static let synonyms = TypingWords.synonyms(WordList.values(of: "dates.synonyms")) {
        $0.folded
    }
    private static let prepositions = WordList("tasks.prepositions")
    private static let partsOfDay: Vocabulary = "morning afternoon evening night"

    let reader: LineReader
    private let typed, words: [Text]
    var index = 0

    init(_ typed: [Text], _ reader: LineReader) {
        (self.typed, self.reader) = (typed, reader)
        words = typed.map { given in
            let word = given.folded.latinDigits.trimming {
                [",", ".", ";", ":", "!", "?"].contains($0)
            }
            // “Tom” is a name.
            return word.hasPrefix("to") && given.first == "T"
                ? word : Self.plain(word).nonEmpty ?? given
        }
    }

    /// Nil unless `read` takes all of the text.
    static func whole<Found>(_ text: Text, today: CivilDate, _ read: (ScheduleScanner) -> Found?)
        -> Found?
    {
        let scanner = ScheduleScanner(text.words, LineReader(.tasks, today: today))
        return read(scanner).flatMap { scanner.word.isEmpty ? $0 : nil }
    }

    // MARK: Words

    @inline(never) static func plain(_ word: Text) -> Text { synonyms[word] ?? word }

    /// Empty at the end.
    var word: Text { next(1) }
    var typedWord: Text { index < typed.count ? typed[index] : "" }

    @inline(never) func next(_ count: Int) -> Text {
        index + count > words.count ? "" : Array(words[index..<index + count]).phrase
    }

    @discardableResult @inline(never) func take(_ phrase: Text) -> Bool {
        let count = phrase.words.count
        guard next(count) == phrase else { return false }
        index += count
        return true
    }

    /// Takes the word if it has a meaning.
    @inline(never) func take(meaning: Int?) -> Int? {
        if meaning != nil { index += 1 }
        return meaning
    }

    /// The word's first digits, and what follows them.
    @inline(never) var number: (value: Int?, suffix: Text) {
        var rest = word.after(any: ["+", "@"]) ?? word
        let digits = rest.pop { $0.digit != nil }
        return (digits.count > 4 ? nil : digits.integer.map { Int($0) }, rest)
    }

    @inline(never) func attempt(_ read: () -> Schedule?) -> Schedule? {
        let start = index
        let found = read()
        if found == nil { index = start }
        return found
    }

    // MARK: Phrases

    func phrase() -> Schedule? {
        word.isEmpty
            ? nil
            : attempt(repetition)
                ?? attempt {
                    let first = index
                    var last: Text = ""
                    while Self.prepositions.has(word), index < first + 2 {
                        (last, index) = (word, index + 1)
                    }
                    let isRange = take("from") && last != "starting"
                    let isLed = index > first
                    guard
                        let found = (isRange ? nil : attempt(day)) ?? attempt({
                            start(ofTimesAfter: last)
                        }) ?? attempt({ partOfDay(isLed: isLed) })
                    else { return nil }
                    if isLed, last != "for", found.date != nil { found.isCertain = true }
                    return found
                }
    }

    private func repetition() -> Schedule? {
        let today = reader.today
        let named = attempt {
            guard take("every week on") || take("weekly on") || word == "weekdays" else {
                return nil
            }
            for count in (1...Plan.dayWordsMax).reversed() {
                guard let days = CalendarWords.days(next(count)), days.days.nonzeroBitCount > 1
                else { continue }
                index += count
                return Schedule(repetition: days, start: today)
            }
            return nil
        }
        if let named { return named }
        if Repetition.adverbs.has(word), let span = Repetition(typed: word.string) {
            index += 1
            return Schedule(repetition: span, start: today, isCertain: false)
        }
        take("repeat")
        for count in (1...Plan.dayWordsMax).reversed() where count == 1 || Plan.mayBegin(word) {
            guard let plan = Plan(next(count), today: today), plan.repetition != nil else {
                continue
            }
            index += count
            // Only a weekly repetition can have several days.
            guard CalendarWords.weekday(next(2).after("and ") ?? word) == nil else { return nil }
            let found = Schedule(repetition: plan.repetition, start: plan.due)
            found.partOfDay = takePartOfDay()
            return found
        }
        guard take("every") else { return nil }
        if let hour = takePartOfDay() {
            return Schedule(repetition: Repetition(every: 1, .day), start: today, partOfDay: hour)
        }
        if take("fortnight") {
            return Schedule(repetition: Repetition(every: 2, .week), start: today)
        }
        if take("quarter") {
            return Schedule(repetition: Repetition(every: 3, .month), start: today)
        }
        if Self.ordinals.has(number.suffix), let count = number.value,
            let unit = CalendarWords.span(next(2).words.last ?? ""), unit != .day
        {
            index += 2
            return Schedule(repetition: Repetition(every: count, unit), start: today)
        }
        let yearly = attempt(dayAndMonth)
        guard let found = yearly ?? dayOfMonth() else { return nil }
        (found.repetition, found.isCertain) = (
            Repetition(every: 1, yearly == nil ? .month : .year), true
        )
        return found
    }

    /// Of “2pm to 4pm”, an item has the first.
    private func start(ofTimesAfter preposition: Text) -> Schedule? {
        guard let found = time(after: preposition) else { return nil }
        _ = attempt { take("to") || take("-") || take("until") ? time(after: "") : nil }
        return found
    }

    /// “4pm”, “16:30”, “16h30”, “noon”, and after “at” a bare hour.
    func time(after preposition: Text) -> Schedule? {
        if take("noon") || take("12 noon") { return Schedule(time: TimeOfDay(minutes: 720)) }
        if take("midnight") { return Schedule(time: TimeOfDay(minutes: -1)) }
        guard case (var hour?, var suffix) = number else { return nil }
        let (isLed, hasZero) = (
            ["at", "um", "by", "around"].contains(preposition), word.first == "0"
        )
        // “à 18h” and “om 7 uur” are times, but “at 2 hours” is none.
        let saysHours = preposition == "at" && Language.typingWords != nil
        var (minute, mark) = (0, suffix.first)
        if var rest = suffix.after(any: [":", ".", "h"]) {
            let digits = rest.pop { $0.digit != nil }
            guard digits.count == 2 || mark == "h" && (preposition == "as" || saysHours) else {
                return nil
            }
            (minute, suffix) = (Int(clamping: digits.integer ?? 0), rest)
        } else if hour >= 100 {
            (hour, minute, mark) = (hour / 100, hour % 100, nil)
        }
        index += 1
        suffix = Self.plain(suffix)
        if saysHours, suffix.isEmpty, take("hour") {
            if word.count == 2 { minute = take(meaning: number.value) ?? minute }
            if word != "am", word != "pm" { suffix = "o'clock" }
        }
        for marker in ["am", "pm", "o'clock"] as [Text] where suffix.isEmpty && take(marker) {
            suffix = marker
        }
        if suffix == "am" || suffix == "pm" || isLed && (suffix == "a" || suffix == "p") {
            guard 1...12 ~= hour else { return nil }
            return TimeOfDay(hour: hour % 12 + (suffix.first == "p" ? 12 : 0), minute: minute).map {
                Schedule(time: $0)
            }
        }
        guard suffix == "o'clock" || suffix.isEmpty && (isLed || mark == ":" || mark == "h"),
            let time = TimeOfDay(hour: hour, minute: minute)
        else { return nil }
        let isBare = hour < 12 && !hasZero && mark != "h" && preposition != "um"
        return Schedule(
            time: time, bareHour: isBare ? hour : nil,
            isCertain: suffix == "o'clock" || !preposition.isEmpty && mark != nil)
    }

    private func partOfDay(isLed: Bool) -> Schedule? {
        if take("eod") { return Schedule(start: reader.today) }
        if take("tonight") { return Schedule(date: reader.today, partOfDay: 19) }
        let isToday = take("this")
        guard isToday || take("in the") || isLed, let hour = takePartOfDay() else { return nil }
        return Schedule(date: isToday ? reader.today : nil, partOfDay: hour, isCertain: !isLed)
    }

    /// The hours are Todoist's.
    func takePartOfDay() -> Int? {
        take(meaning: Self.partsOfDay.rank(word)).map { [9, 12, 19, 22][$0] }
    }
}

extension TimeOfDay {
    /// Reads “16:30”, “4pm” and “noon”. An hour without “pm” is on the 24-hour clock.
    package init?(typed text: String) {
        let found = ScheduleScanner.whole(Text(text), today: CivilDate(daysSince1970: 0)) {
            $0.time(after: "at")?.time
        }
        guard let found else { return nil }
        self = found
    }
}
