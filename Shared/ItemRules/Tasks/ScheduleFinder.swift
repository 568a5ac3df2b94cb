internal import ListCRDT
internal import PlainText

/// Separates the words of a task that are its schedule from the others.
///
/// A wrong date is worse than none. So it finds nothing in a line with two dates, or with a part of a
/// schedule that is not understood, as in “every 3rd Friday”.
struct ScheduleFinder {
    /// Phrases of a schedule that follow one another, such as “on Friday” and “at 4pm”.
    private struct Run {
        let start: Int
        let schedule = Schedule(isCertain: false)
        var phraseCount = 0
        var isConsistent = true
    }

    /// What follows these names a thing: “sit in the sun”, “photos from Monday”.
    private static let naming = WordList("tasks.notAfter")
    private static let continuing = WordList("tasks.continuing")
    private static let unsupported = WordList("tasks.unsupported")

    /// The words as they were typed, and with those of the calendar in English.
    private let typedWords, words: [Text]
    private let scanner: ScheduleScanner
    private let schedule = Schedule()
    private var otherWords: [Text] = []
    private var hasUnreadCalendarWords = false
    private var hasUnsupportedPart = false

    static func find(in line: [Text], _ reader: LineReader)
        -> (schedule: Schedule, otherWords: [Text])?
    {
        var finder = ScheduleFinder(line, reader)
        guard finder.scan(), !finder.isDoubtful else { return nil }
        return (finder.schedule, finder.otherWords)
    }

    private init(_ line: [Text], _ reader: LineReader) {
        let translation = TypingWords.translateDates(in: line)
        words = translation.0
        typedWords = translation.1
        scanner = ScheduleScanner(words, reader)
    }

    /// Returns false if the line has two schedules.
    private mutating func scan() -> Bool {
        while scanner.index < words.count {
            let run = readRun()
            if isSchedule(run) {
                guard run.isConsistent, schedule.merge(run.schedule) else { return false }
                // “Tomorrow to call mum”
                if run.start == 0 { scanner.take("to") }
            } else if isAlternative(run) {
                return false
            } else {
                scanner.index = run.start
                keepWord()
            }
        }
        return true
    }

    private func readRun() -> Run {
        var run = Run(start: scanner.index)
        while let phrase = scanner.phrase() {
            if !run.schedule.merge(phrase) { run.isConsistent = false }
            run.phraseCount += 1
        }
        return run
    }

    /// A single word such as “Monday” may be part of the name. It counts at either end of the line.
    private func isSchedule(_ run: Run) -> Bool {
        guard run.phraseCount > 0 else { return false }
        let namesThing = run.start > 0 && Self.naming.has(words[run.start - 1])
        if namesThing { return false }
        let endsPhrase = scanner.word.isEmpty || Self.continuing.has(scanner.word)
        return run.schedule.isCertain || run.phraseCount > 1 || endsPhrase || leadsLine(run)
    }

    /// “Monday: bins” or “monday bins”, but not “Monday Club” or “sun cream”.
    private func leadsLine(_ run: Run) -> Bool {
        guard run.start == 0 else { return false }
        if words[scanner.index - 1].hasSuffix(":") { return true }
        let isTypedWithCapital = 0x41...0x5A ~= typedWords[0].bytes.first ?? 0
        let isLowercase = words[0] == words[0].caseless && !isTypedWithCapital
        let isAbbreviation = words[0].count <= 3
        return isLowercase && !isAbbreviation && run.schedule.repetition == nil
    }

    /// The second half of “on Monday or Tuesday morning at the latest”.
    private func isAlternative(_ run: Run) -> Bool {
        let hasDateOrTime = schedule.date != nil || schedule.time != nil
        return run.phraseCount > 0 && hasDateOrTime && ["and", "or"].contains(words[run.start - 1])
    }

    private mutating func keepWord() {
        if Self.unsupported.has(scanner.word) || scanner.isAtNthWeekday || isAtEndOfRepetition {
            hasUnsupportedPart = true
        }
        if scanner.isAtCalendarWord { hasUnreadCalendarWords = true }
        otherWords.append(typedWords[scanner.index])
        scanner.index += 1
    }

    /// “daily for 3 weeks”
    private var isAtEndOfRepetition: Bool {
        schedule.repetition != nil && scanner.word == "for"
            && CalendarWords.span(scanner.next(3).words.last ?? "") != nil
    }

    private var isDoubtful: Bool {
        let hasDate = schedule.date != nil || schedule.repetition != nil
        let leavesName = otherWords.phrase.contains { $0.isLetter }
        return hasUnsupportedPart || hasUnreadCalendarWords && !hasDate || !leavesName
    }
}
