package import ItemRules
internal import ListCRDT
package import PlainText

/// The format todo.txt: `x (A) completed created words +project @context key:value`. Projects and
/// contexts stay in the name, and a priority goes into the note.
package enum TodoText {
    package static func fits(_ lines: [Text], named name: Text) -> Bool {
        let sample = lines.prefix(200).filter { !$0.trimmed.isEmpty }
        guard !sample.contains(where: { MarkedLine($0).isBoxed || MarkedLine($0).mark == .bullet })
        else {
            return false
        }
        let isNamed = name.hasSuffix("todo.txt") || name == "done.txt"
        return sample.contains { line in
            let words = line.words
            return words[0] == "x" && (isNamed || words.count > 2 && isDate(words[1]))
                || priority(words[0]) ?? "X" != "X" || isNamed && isDate(words[0])
                || words.contains { $0.after("due:").map(isDate) ?? false }
        }
    }

    package static func draft(_ line: Text) -> ItemDraft {
        var words = line.words[...]
        let isDone = words.count > 1 && words.first == "x"
        if isDone { words = words.dropFirst() }
        var rank = words.count > 1 ? words.first.flatMap(priority) : nil
        if rank != nil { words = words.dropFirst() }
        for _ in 0..<(isDone ? 2 : 1) where words.count > 1 && words.first.map(isDate) == true {
            words = words.dropFirst()
        }
        var (name, due, repetition): ([Text], CivilDate?, Repetition?) = ([], nil, nil)
        for word in words {
            if let date = word.after("due:").flatMap({ CivilDate($0.string) }) {
                due = date
            } else if let span = word.after(any: ["rec:+", "rec:"]).flatMap(Self.repetition) {
                // Without the plus, todo.txt counts from the day on which it was done.
                var rule = span.recurrence
                rule.followsCompletion = !word.hasPrefix("rec:+")
                repetition = Repetition(rule)
            } else if let letter = word.after("pri:") {
                rank = letter
            } else {
                name.append(word)
            }
        }
        var draft = ItemDraft(line: name.isEmpty ? line : name.phrase)
        (draft.checked, draft.due, draft.repetition) = (isDone, due, repetition)
        draft.note = rank.map { ("(" + $0 + ")").string }
        return draft
    }

    private static func isDate(_ word: Text) -> Bool { CivilDate(word.string) != nil }

    private static func priority(_ word: Text) -> Text? {
        word.after("(")?.before(")").flatMap {
            $0.count == 1 && 0x41...0x5A ~= $0.bytes.first ?? 0 ? $0 : nil
        }
    }

    /// “2w”
    private static func repetition(_ text: Text) -> Repetition? {
        guard let unit = text.bytes.last.flatMap({ Repetition.Unit(rawValue: $0 & ~0x20) }),
            let count = text.count == 1 ? 1 : text.dropLast().integer
        else { return nil }
        return Repetition(every: Int(clamping: count), unit)
    }
}
