internal import ItemRules
package import ListCRDT
internal import PlainText

/// Reads the phrases of a line one by one. A method that returns nil may have moved `index`.
final class ScheduleScanner {
    private static let synonyms = TypingWords.synonyms(WordList.values(of: "dates.synonyms")) {
        $0.folded
    }
    private static let prepositions = WordList("tasks.prepositions")
    private static let partsOfDay: Vocabulary = "morning afternoon evening night"

    /// Those of Todoist, for `partsOfDay`.
    static let hoursOfDay = [9, 12, 19, 22]

    let reader: LineReader
    private let typed, words: [Text]
    var index = 0
    /// Set if the line has a repetition, beside which “until Friday” and “for 3 weeks” are its end.
    var repeats = false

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
            : attempt(repetition) ?? (repeats ? attempt(limit) ?? attempt(range) : nil)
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

    /// Of “2pm to 4pm” and “2 to 4pm”, an item has the first.
    private func start(ofTimesAfter preposition: Text) -> Schedule? {
        let known = attempt(minutesBesideHour) ?? attempt { time(after: preposition) }
        guard let found = known ?? time(after: "at") else { return nil }
        let end = attempt { take("to") || take("-") || take("until") ? time(after: "") : nil }
        guard let start = found.time?.minutes, let last = end?.time?.minutes, end?.bareHour == nil,
            found.bareHour != nil
        else { return known }
        return Schedule(time: TimeOfDay(minutes: start + 720 <= last ? start + 720 : start))
    }

    /// “half past 3”, “quarter to 5”
    private func minutesBesideHour() -> Schedule? {
        take("a")
        guard
            let away = take("half past")
                ? 30 : take("quarter past") ? 15 : take("quarter to") ? -15 : nil,
            let found = time(after: "at"), let hour = found.time
        else { return nil }
        found.time = TimeOfDay(minutes: hour.minutes + away)
        found.isCertain = true
        return found
    }

    /// “4pm”, “16:30”, “16h30”, “noon”, and after “at” a bare hour.
    func time(after preposition: Text) -> Schedule? {
        if take("noon") || take("12 noon") { return Schedule(time: TimeOfDay(minutes: 720)) }
        if take("midnight") { return Schedule(time: TimeOfDay(minutes: -1)) }
        guard case (var hour?, var suffix) = number else { return nil }
        // “às 8 da noite”
        let isPortugueseAt =
            preposition == "as" && next(3).hasSuffix(" in the")
        let (isLed, hasZero) = (
            ["at", "um", "by", "around"].contains(preposition) || isPortugueseAt, word.first == "0"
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
        // “at 7 30 pm”, “at seven thirty”
        if isLed, mark == nil, suffix.isEmpty, minute == 0, word.count == 2,
            ["", "am", "pm"].contains(next(2).words.last ?? "")
        {
            minute = take(meaning: bareNumber) ?? minute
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
        let found = Schedule(
            time: time, bareHour: isBare ? hour : nil,
            isCertain: suffix == "o'clock" || !preposition.isEmpty && mark != nil)
        found.hasMinutes = mark == ":" || mark == "." || minute > 0
        return found
    }

    private func partOfDay(isLed: Bool) -> Schedule? {
        if take("eod") {
            let found = Schedule()
            found.isToday = true
            return found
        }
        if take("tonight") { return Schedule(date: reader.today, partOfDay: 19) }
        let isToday = take("this")
        guard isToday || take("in the") || isLed, let hour = takePartOfDay() else { return nil }
        return Schedule(date: isToday ? reader.today : nil, partOfDay: hour, isCertain: !isLed)
    }

    func takePartOfDay() -> Int? {
        take(meaning: Self.partsOfDay.rank(word)).map { Self.hoursOfDay[$0] }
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
