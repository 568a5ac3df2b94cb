internal import ListCRDT
internal import PlainText

/// Takes the date, time, repetition and people out of a typed task: “vet on 9 June at 4pm @anna”.
///
/// A wrong date is worse than none. So the words stay as they are if they have two dates, or a part of a
/// schedule that is not understood, as in “every 3rd Friday”.
enum TaskLine {
    private static let wordsMax = 60
    /// What follows these names a thing: “sit in the sun”, “photos from Monday”.
    private static let naming = WordList("tasks.notAfter")
    private static let continuing = WordList("tasks.continuing")
    private static let unsupported = WordList("tasks.unsupported")
    private static let inTurns = WordList("tasks.inTurns")

    static func read(_ line: Text, _ reader: LineReader) -> ItemDraft {
        var (draft, words, people) = (ItemDraft(name: line.squeezed.string), [Text](), [UserID]())
        for word in line.words {
            let name = word.after("@").map { ($0.before(",") ?? $0).folded }
            guard let user = reader.members.first(where: { $0.name.folded == name })?.user else {
                words.append(word)
                continue
            }
            if !people.isEmpty,
                CalendarWords.and.has(TypingWords.translateDates(in: words.last ?? ""))
            {
                words.removeLast()
            }
            if !people.contains(user) { people.append(user) }
        }
        for count in 2...4 where people.count > 1 && inTurns.has(Array(words.suffix(count)).phrase)
        {
            words.removeLast(min(count, words.count))
        }
        guard !words.isEmpty, words.count <= wordsMax else { return draft }
        if let (schedule, rest) = schedule(in: words, reader) {
            schedule.apply(to: &draft, reader)
            words = rest
        }
        draft.name = words.phrase.trimming { $0 == "," || $0 == " " }.string
        (draft.assignee, draft.turns) = (people.count == 1 ? people[0] : nil, Turns(people))
        return draft
    }

    private static func schedule(in line: [Text], _ reader: LineReader) -> (
        Schedule, rest: [Text]
    )? {
        let (words, typed) = TypingWords.translateDates(in: line)
        let scanner = ScheduleScanner(words, reader)
        let found = Schedule()
        var (rest, hasCalendarWords, hasUnsupported) = ([Text](), false, false)
        while scanner.index < words.count {
            let start = scanner.index
            let run = Schedule(isCertain: false)
            var (count, isConsistent) = (0, true)
            while let part = scanner.phrase() {
                (isConsistent, count) = (run.merge(part) && isConsistent, count + 1)
            }
            let isHeading =
                start == 0 && count > 0
                && (words[0] == words[0].caseless && !(0x41...0x5A ~= typed[0].bytes.first ?? 0)
                    && words[0].count > 3 && run.repetition == nil
                    || words[scanner.index - 1].hasSuffix(":"))
            let stands =
                run.isCertain || isHeading || count > 1 || scanner.word.isEmpty
                || continuing.has(scanner.word)
            if count > 0, stands, start == 0 || !naming.has(words[start - 1]) {
                guard isConsistent, found.merge(run) else { return nil }
                if start == 0 { scanner.take("to") }
                continue
            }
            if count > 0, found.date != nil || found.time != nil,
                ["and", "or"].contains(words[start - 1])
            {
                return nil
            }
            scanner.index = start
            hasUnsupported =
                hasUnsupported || unsupported.has(scanner.word) || scanner.isAtNthWeekday
                || found.repetition != nil && scanner.word == "for"
                    && CalendarWords.span(scanner.next(3).words.last ?? "") != nil
            hasCalendarWords = hasCalendarWords || scanner.isAtCalendarWord
            rest.append(typed[start])
            scanner.index += 1
        }
        let isDoubtful =
            hasUnsupported || hasCalendarWords && found.date == nil && found.repetition == nil
        return isDoubtful || !rest.phrase.contains(where: { $0.isLetter }) ? nil : (found, rest)
    }
}
