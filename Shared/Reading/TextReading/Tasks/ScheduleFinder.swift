internal import ItemRules
internal import ListCRDT
internal import PlainText

/// Separates the words of a task that are its schedule from the others.
///
/// A wrong date is worse than none. So it finds nothing in a line with two dates, or with a part of a
/// schedule that is not understood, as in “every Monday in June”.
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
    private static let connecting = WordList("tasks.connecting")
    private static let offsets = WordList("tasks.offsets")
    private static let holidays = WordList("tasks.holidays")
    private static let mornings = WordList("tasks.mornings")
    private static let eveningMeals = WordList("tasks.eveningMeals")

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
        let schedule = finder.schedule
        if schedule.hasMinutes, schedule.partOfDay == nil, Language.hasTwentyFourHours(in: line) {
            schedule.bareHour = nil
        }
        if finder.isAtEveningMeal, schedule.partOfDay == nil, 7...10 ~= schedule.bareHour ?? 0 {
            schedule.partOfDay = 19
        }
        let isAtMorning = finder.otherWords.first.map { mornings.has($0) } == true
        if isAtMorning, schedule.partOfDay == nil, 4...6 ~= schedule.bareHour ?? 0 {
            schedule.partOfDay = 9
        }
        return (schedule, finder.otherWords)
    }

    /// Nil unless all words are a schedule.
    static func whole(_ line: [Text], _ reader: LineReader) -> Schedule? {
        guard line.count <= TaskLine.wordsMax else { return nil }
        let finder = ScheduleFinder(line, reader)
        let run = finder.readRun()
        return run.isConsistent && finder.scanner.word.isEmpty ? run.schedule : nil
    }

    private init(_ line: [Text], _ reader: LineReader) {
        let separated = ScheduleWords(line)
        words = separated.english
        typedWords = separated.typed
        scanner = ScheduleScanner(words, reader)
        for start in words.indices where !scanner.repeats {
            scanner.index = start
            scanner.repeats = scanner.repetition() != nil
        }
        scanner.index = 0
    }

    /// Returns false if the line has two schedules.
    private mutating func scan() -> Bool {
        while scanner.index < words.count {
            let run = readRun()
            if isSchedule(run) {
                guard run.isConsistent, !isQualified(run), schedule.merge(run.schedule) else {
                    return false
                }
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

    /// Whether the words beside it change its meaning: “Easter Sunday”, “every Monday in June”, “the Friday after next”.
    private func isQualified(_ run: Run) -> Bool {
        let end = scanner.index
        defer { scanner.index = end }
        let isHoliday = { (place: Int) in
            words.indices.contains(place) && Self.holidays.has(words[place].folded)
        }
        let endsWithWeekday = isWeekday(at: end - 1)
        if isWeekday(at: run.start) && isHoliday(run.start - 1) || endsWithWeekday && isHoliday(end)
        {
            return true
        }

        if isEndOfRange(run) || followsWeekday(run) || followsOffset(run) { return true }

        guard scanner.take(any: Self.connecting) else { return false }
        // “Freitag in einer Woche”
        let isOffset = CalendarWords.span(scanner.next(2).words.last ?? "") != nil
        if endsWithWeekday, isHoliday(scanner.index) || scanner.word == "next" || isOffset {
            return true
        }
        scanner.take("the")
        // “every year on 31 April”
        let isAtDate =
            scanner.bareNumber != nil
            && CalendarWords.month(scanner.next(2).words.last ?? "") != nil
        return run.schedule.rule != nil && (scanner.isAtCalendarWord || isAtDate)
            || scanner.takePartOfDay() != nil
    }

    @inline(never) private func isWeekday(at place: Int) -> Bool {
        place >= 0 && CalendarWords.weekday(ScheduleScanner.plain(words[place].folded)) != nil
    }

    /// The date of “Friday the 13th” if that is no Friday.
    private func followsWeekday(_ run: Run) -> Bool {
        guard run.start > 0, run.schedule.date != nil else { return false }
        return isWeekday(at: run.start - 1) && !Plan.near.has(words[run.start].folded)
    }

    /// The date of “after 15 March”, “the day before Friday” and “3 Tage vor dem 20. Januar”.
    private func followsOffset(_ run: Run) -> Bool {
        guard run.start > 0, run.schedule.date != nil else { return false }
        if words[run.start - 1] == "after" { return true }
        return (max(1, run.start - 2)...run.start).contains { place in
            let follows = CalendarWords.span(words[place - 1].folded) != nil
            return follows && Self.offsets.has(typedWords[place].words.first?.folded ?? "")
        }
    }

    /// The second half of “from 5 August to 12 August”, whose first is not read.
    private func isEndOfRange(_ run: Run) -> Bool {
        guard run.start >= 2, run.schedule.date != nil, ["to", "-"].contains(words[run.start - 1])
        else { return false }
        let end = scanner.index
        defer { scanner.index = end }
        scanner.index = run.start - 2
        return scanner.isAtCalendarWord || scanner.bareNumber != nil
    }

    /// “Monday: bins” or “monday bins”, but not “Monday Club” or “sun cream”.
    private func leadsLine(_ run: Run) -> Bool {
        guard run.start == 0 else { return false }
        if words[scanner.index - 1].hasSuffix(":") { return true }
        let isTypedWithCapital = 0x41...0x5A ~= typedWords[0].bytes.first ?? 0
        let isLowercase = words[0] == words[0].caseless && !isTypedWithCapital
        let isAbbreviation = words[0].count <= 3
        return isLowercase && !isAbbreviation && run.schedule.rule == nil
    }

    /// The second half of “on Monday or Tuesday morning at the latest”.
    private func isAlternative(_ run: Run) -> Bool {
        let hasDateOrTime = schedule.date != nil || schedule.time != nil
        return run.phraseCount > 0 && hasDateOrTime && ["and", "or"].contains(words[run.start - 1])
    }

    private mutating func keepWord() {
        // In small letters, that zone is a word of French.
        if Self.unsupported.has(scanner.word) || scanner.typedWord == "EST"
            || scanner.isAtNthWeekday || scanner.isAtTimesPerPeriod || isAtUnreadRepetition
        {
            hasUnsupportedPart = true
        }
        if scanner.isAtCalendarWord { hasUnreadCalendarWords = true }
        otherWords.append(typedWords[scanner.index])
        scanner.index += 1
    }

    /// “jeden dritten Freitag”, but not “alle Fenster”.
    private var isAtUnreadRepetition: Bool {
        let start = scanner.index
        defer { scanner.index = start }
        return scanner.take(any: Plan.every)
            && (scanner.isAtCalendarWord || scanner.ordinal ?? scanner.bareNumber != nil)
    }

    /// “dinner with Sam” and “team dinner”, but not “thaw fish for dinner”.
    private var isAtEveningMeal: Bool {
        guard let place = otherWords.firstIndex(where: { Self.eveningMeals.has($0) }) else {
            return false
        }
        let next = otherWords.dropFirst(place + 1).first ?? "with"
        return place < 2 && (next == "with" || next == "at")
    }

    private var isDoubtful: Bool {
        let hasDate = schedule.date != nil || schedule.rule != nil
        // “daily report until Friday”
        if schedule.rule == nil, schedule.limitsRepetition { return true }
        if schedule.mayCountPerDay, schedule.rule == Recurrence(every: 1, .day) { return true }
        let leavesName = otherWords.phrase.contains { $0.isLetter }
        return hasUnsupportedPart || hasUnreadCalendarWords && !hasDate || !leavesName
    }
}
