internal import ItemRules
internal import ListCRDT
internal import PlainText

/// The words of a task as the scanner reads them: in English, and with one part of a schedule in each.
struct ScheduleWords {
    private(set) var english: [Text] = []
    /// As many. A word that has become several stands at the first of them, and the others are empty.
    private(set) var typed: [Text] = []

    init(_ line: [Text]) {
        let translation = TypingWords.translateTask(line)
        for (word, source) in zip(translation.english, translation.typed) {
            if let tens = english.last, let number = Self.number(tens, word) {
                english[english.count - 1] = number
                typed[typed.count - 1] = [typed[typed.count - 1], source].phrase
                continue
            }
            let parts = Self.parts(of: word)
            english += parts
            typed += [source] + parts.dropFirst().map { _ in "" }
        }
    }

    /// “twenty first” is the 21st.
    private static func number(_ tens: Text, _ ones: Text) -> Text? {
        guard tens.first?.isLetter == true, ones.first?.isLetter == true else { return nil }
        let first = ScheduleScanner.plain(tens.folded)
        let second = ScheduleScanner.plain((ones.before(",") ?? ones).folded)
        var suffix = second
        let isDigit = suffix.pop { $0.digit != nil }.count == 1
        guard isDigit, let value = first.integer, value >= 20, value % 10 == 0 else { return nil }
        return first.dropLast() + second
    }

    /// “mon/wed”, “Mon-Fri”, “1-2pm”, “twenty-fifth”, “2027-03-15T09:00”
    private static func parts(of word: Text) -> [Text] {
        let days = word.split("/")
        if days.count > 1, days.allSatisfy(isWeekday) { return days }
        if let (date, time) = word.cut(at: "T"), CivilDate(date.string) != nil {
            return [date, "at", time]
        }
        guard let (first, last) = word.cut(at: "-") ?? word.cut(at: "–") else { return [word] }
        if let number = number(first, last) { return [number] }
        let isTime = { (text: Text) in TimeOfDay(typed: text.string) != nil }
        let isSpanOfTimes =
            isTime(first) && isTime(last) && last.integer == nil && !last.contains(".")
        return isSpanOfTimes || isWeekday(first) && isWeekday(last) ? [first, "to", last] : [word]
    }

    private static func isWeekday(_ word: Text) -> Bool {
        CalendarWords.weekday(ScheduleScanner.plain(word.folded)) != nil
    }
}
