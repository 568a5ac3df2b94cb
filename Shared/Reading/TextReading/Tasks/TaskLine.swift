internal import ItemRules
internal import ListCRDT
internal import PlainText

/// Takes the date, time, repetition and people out of a typed task: “vet on 9 June at 4pm @anna”.
enum TaskLine {
    static let wordsMax = 60
    private static let nameWordsMax = 8
    private static let inTurns = WordList("tasks.inTurns")

    static func read(_ line: Text, _ reader: LineReader) -> ItemDraft {
        var draft = ItemDraft(name: line.squeezed.string)
        var words = line.words
        let people = removePeople(from: &words, members: reader.members)
        guard !words.isEmpty, words.count <= wordsMax else { return draft }

        if let found = ScheduleFinder.find(in: words, reader),
            found.schedule.apply(to: &draft, reader)
        {
            words = found.otherWords
        }
        draft.name = words.phrase.trimming { $0 == "," || $0 == " " }.string
        draft.assignee = people.count == 1 ? people[0] : nil
        draft.turns = Turns(people)
        return draft
    }

    /// Removes “@anna and @bert in turns”, and returns those members, each once.
    private static func removePeople(from line: inout [Text], members: [(user: UserID, name: Text)])
        -> [UserID]
    {
        var people: [UserID] = []
        var words: [Text] = []
        var rest = line[...]
        while let word = rest.first {
            guard let member = member(at: rest, among: members) else {
                words.append(word)
                rest = rest.dropFirst()
                continue
            }
            rest = rest.dropFirst(member.wordCount)
            let followsAnd = CalendarWords.and.has(TypingWords.translateDates(in: words.last ?? ""))
            if !people.isEmpty, followsAnd { words.removeLast() }
            if !people.contains(member.user) { people.append(member.user) }
        }
        if people.count > 1 {
            for count in 2...4 where inTurns.has(Array(words.suffix(count)).phrase) {
                words.removeLast(min(count, words.count))
            }
        }
        line = words
        return people
    }

    /// A guest's name may have several words, and needs no “(guest)” unless another has the same.
    private static func member(
        at words: ArraySlice<Text>, among members: [(user: UserID, name: Text)]
    )
        -> (user: UserID, wordCount: Int)?
    {
        guard words.first?.first == "@" else { return nil }
        for count in (1...min(nameWordsMax, words.count)).reversed() {
            let typed = Array(words.prefix(count)).phrase.dropFirst()
            let name = (typed.before(",") ?? typed).folded
            let guests = members.filter { $0.name.cut(atLast: " (")?.head.folded == name }
            if let found = members.first(where: { $0.name.folded == name })
                ?? (guests.count == 1 ? guests[0] : nil)
            {
                return (found.user, count)
            }
        }
        return nil
    }
}
