package import ItemRules
internal import ListCRDT
package import PlainText

/// An item in one line, as exports have it behind the box:
///
///     pears (0 of 2 kg) #Fruit @ana, due 2027-03-19, every week – firm ones
///
/// A line that begins with a backslash is literal: no amount is looked for in its name, and each
/// further backslash keeps the sign behind it from meaning anything.
package enum ItemLine {
    package static func words(_ draft: ItemDraft, assignee: String?) -> Text {
        words(shown(draft), assignee: assignee) { $0 }
    }

    /// A counter cannot be removed, so an amount that was cleared is stored as a target of 0.
    private static func shown(_ item: ItemDraft) -> ItemDraft {
        var draft = item
        if draft.target == 0 { (draft.target, draft.unit, draft.acquired) = (nil, nil, 0) }
        return draft
    }

    private static func words(_ draft: ItemDraft, assignee: String?, _ escaped: (Text) -> Text)
        -> Text
    {
        let part = { (text: String?) in Text(text ?? "").nonEmpty }
        let count = draft.target.map { Text(number: draft.acquired) + " of " + Text(number: $0) }
        var line = escaped(Text(draft.name))
        if let amount = [count ?? "", escaped(Text(draft.unit ?? ""))].phrase.nonEmpty {
            line += " (" + amount + ")"
        }
        if let category = part(draft.category) { line += " #" + escaped(category) }
        if let assignee = part(assignee) { line += " @" + escaped(assignee) }
        if let due = draft.due {
            line += ", due " + [Text(due.text), Text(draft.time?.text ?? "")].phrase
        }
        if let repetition = draft.repetition {
            line += ", " + Text(repetition.words) + SchedulePosition.words(of: draft)
        }
        if let note = part(draft.note) { line += " – " + escaped(note) }
        return line
    }

    /// The plainest line that is read as the same item again.
    ///
    /// - Parameter asTyped: tries “2 kg pears” first.
    package static func written(_ item: ItemDraft, assignee: String?, asTyped: Bool) -> Text {
        let draft = shown(item)
        var typed = draft
        if let amount = draft.said.amount, draft.target ?? 0 > 0 {
            (typed.name, typed.target, typed.unit) = (
                [amount.words, Text(draft.name)].phrase.string, nil, nil
            )
        }
        var meant = draft
        if meant.target == nil, meant.unit?.isEmpty == false { meant.target = 0 }
        let lines = [
            words(typed, assignee: assignee), words(draft, assignee: assignee),
            words(meant, assignee: assignee),
        ]
        let plain = lines.dropFirst(asTyped ? 0 : 1).first { line in
            line.lines.count == 1 && line == line.trimmed && !hasMarkdown(line)
                && isSame(read(line, isOurs: true, mayBeOurs: true).draft, draft)
        }
        return plain ?? "\\" + words(meant, assignee: assignee, escaped)
    }

    private static func isSame(_ read: ItemDraft, _ draft: ItemDraft) -> Bool {
        let texts = { (draft: ItemDraft) -> [Text] in
            let amount = Counted(draft.target ?? 0, draft.unit, acquired: draft.acquired).fine
            return [
                draft.name, amount.unit, draft.note, draft.category, draft.due?.text,
                draft.repetition?.rule,
                Text(number: amount.target).string, Text(number: amount.acquired).string,
            ].map { Text($0 ?? "") }
        }
        return texts(read) == texts(draft)
    }

    private static func escaped(_ text: Text) -> Text {
        var result = text.lines.phrase
        for sign in ["\\", "#", "@", "(", "–"] as [Text] {
            result = result.replacing(sign, with: "\\" + sign)
        }
        return result.replacing(", ", with: ",\\ ")
    }

    /// Whether it has links, emphasis or a long dash before its note.
    static func hasMarkdown(_ line: Text) -> Bool {
        let head = line.cut(at: " – ")?.head ?? line
        return head.cut(at: " ")?.tail.contains("://") == true || head.contains(" — ")
            || InlineMarkdown.hasSigns(head) && InlineMarkdown(line).text != line
    }

    /// Whether a name needs no “#” to be told from an item, or from the beginning of another format.
    package static func canBeTitle(_ name: Text) -> Bool {
        let line = MarkedLine(name)
        return line.mark == .none && !line.text.isEmpty
            && ItemDraft(exported: name).said.amount == nil
            && name.folded.after(any: ["{", "[", "<", "sep=", "\"sep=", "begin:", "```"]) == nil
    }

    /// Whether nobody would write it by hand.
    static func isSurelyOurs(_ line: Text) -> Bool {
        line.first == "\\" || line.contains(" (0 of ")
    }

    /// - Parameters:
    ///   - isOurs: whether the file is known to be an export. In another, “call @mum” is a name.
    ///   - mayBeOurs: whether it has the form of one.
    package static func read(_ line: Text, isOurs: Bool, mayBeOurs: Bool) -> (
        draft: ItemDraft, assignee: Text?
    ) {
        let literal = line.after("\\")
        let plain = { (text: Text) in
            literal == nil
                ? text : text.split("\\\\").map { $0.replacing("\\", with: "") }.joined("\\")
        }
        var (rest, details) = (literal ?? line, ItemDraft(name: ""))
        // Not “butter – 250 g”.
        if let (head, note) = rest.cut(at: " – "), literal != nil || !CellNumber.isAmount(note) {
            (rest, details.note) = (head, plain(note).string)
        }
        let (scheduled, position) = SchedulePosition.cut(from: rest)
        if let (head, span) = scheduled.cut(atLast: ", every "),
            let found = Repetition(written: span)
        {
            (rest, details.repetition) = (head, found)
        }
        if let (head, when) = rest.cut(atLast: ", due "),
            case let (date, time) = when.cut(at: " ") ?? (when, ""),
            let found = CivilDate(date.string), time.isEmpty || TimeOfDay(time.string) != nil
        {
            (rest, details.due, details.time) = (head, found, TimeOfDay(time.string))
        }
        // Obsidian's tasks
        if let (head, date) = rest.cut(atLast: " 📅 "), literal == nil,
            let found = CivilDate(date.string)
        {
            (rest, details.due) = (head, found)
        }
        var assignee: Text?
        if let (head, name) = rest.cut(atLast: " @"),
            name.words.count == 1 || name.hasSuffix("(guest)"),
            isOurs || literal != nil || head.cut(atLast: " #")?.tail.first?.isLetter == true
                || counted(head) != nil
        {
            (rest, assignee) = (head, name)
        }
        // Not “bug #12”.
        if let (head, category) = rest.cut(atLast: " #"),
            literal != nil || category.first?.isLetter == true
        {
            (rest, details.category) = (head, plain(category).string)
        }
        var draft =
            literal != nil
            ? ItemDraft(name: plain(rest).string)
            : mayBeOurs ? ItemDraft(exported: rest) : ItemDraft(line: rest)
        if let (name, acquired, target, unit) = counted(rest) {
            draft = ItemDraft(
                name: plain(name).string, target: target > 0 ? target : nil,
                unit: plain(unit).nonEmpty?.string)
            draft.acquired = target > 0 ? max(0, acquired) : 0
        }
        if Text(draft.name).trimmed.isEmpty { return (ItemDraft(name: line.string), nil) }
        (draft.note, draft.category) = (details.note, details.category)
        (draft.due, draft.time, draft.repetition) = (details.due, details.time, details.repetition)
        position.apply(to: &draft)
        return (draft, assignee)
    }

    private static func counted(_ text: Text) -> (
        name: Text, acquired: Int64, target: Int64, unit: Text
    )? {
        guard let (name, inside) = text.before(")")?.cut(atLast: " ("),
            let (taken, wanted) = inside.cut(at: " of ")
        else { return nil }
        let (count, unit) = wanted.cut(at: " ") ?? (wanted, "")
        guard let acquired = taken.integer, let target = count.integer else { return nil }
        return (name, acquired, target, unit)
    }
}
