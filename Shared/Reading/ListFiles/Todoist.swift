internal import ItemRules
internal import ListCRDT
internal import PlainText

/// A project as Todoist exports it. A row is a section, a task in it, or a note on the task above.
struct Todoist {
    let lines: [Grid.Line]
    private let headings: [Text]

    init?(_ table: ItemTable) {
        (lines, headings) = (table.lines, table.headings?.cells.map({ $0.folded }) ?? [])
        let kinds: [Text] = ["task", "section", "note", "meta"]
        guard headings.contains("content"),
            lines.contains(where: { kinds.contains(self[$0, "type"].folded) })
        else { return nil }
    }

    subscript(line: Grid.Line, heading: Text) -> Text { line[headings.firstIndex(of: heading)] }
}

extension FileReader {
    mutating func read(_ project: Todoist, named name: Text?) throws(Unreadable) {
        var drafts: [(draft: ItemDraft, row: Int)] = []
        var section: String?
        let order =
            options.dates ?? project.lines.compactMap { CellDate(project[$0, "date"])?.order }.first
        for line in project.lines {
            let text = withoutFiles(project[line, "content"], row: line.number)
            switch project[line, "type"].folded {
            case "meta": break
            case "section": section = text.nonEmpty?.string
            case "task" where !text.isEmpty:
                var draft = try task(text, line, of: project, order)
                draft.category = section
                drafts.append((draft, line.number))
            case "note" where !drafts.isEmpty:
                if !text.isEmpty { drafts[drafts.count - 1].draft.add(note: text) }
            default: notice(.rowLeftOut, row: line.number, line.filled.phrase)
            }
        }
        var list = FileList(name: name?.string)
        for (draft, row) in drafts { list.wishes.append(try wish(draft, row: row)) }
        if !drafts.isEmpty { lists.append(list) }
    }

    private mutating func task(
        _ text: Text, _ line: Grid.Line, of project: Todoist, _ order: FileOptions.DateOrder?
    ) throws(Unreadable) -> ItemDraft {
        // An asterisk marks a task without a checkbox.
        var draft = ItemDraft(line: text.after("* ") ?? text)
        draft.note = project[line, "description"].nonEmpty?.string
        for heading in ["date", "deadline"] as [Text] {
            guard let words = project[line, heading].nonEmpty else { continue }
            if order == nil, CellDate(words)?.isAmbiguous == true {
                throw Remark(.ambiguousDate, row: line.number, words)
            }
            let said = words.caseless.replacing("every!", with: "every")
            let time = Self.timeWords.compactMap { said.cut(at: $0) }.first
            let day = time?.head ?? said
            if draft.due != nil || !(plan(&draft, day, order) || recurring(&draft, day, order)) {
                keep(
                    words, under: heading == "date" ? "" : "Deadline", in: &draft, row: line.number)
                continue
            }
            if let time, !Self.read(time.tail, into: &draft) {
                keep(words, under: "", in: &draft, row: line.number)
            }
            // “every!” counts from the day on which it was done.
            if words.contains("!"), var rule = draft.repetition?.recurrence {
                rule.followsCompletion = true
                draft.repetition = Repetition(rule) ?? draft.repetition
            }
        }
        if let person = project[line, "responsible"].nonEmpty {
            notice(.assigneeLeftOut, row: line.number, person)
        }
        for (heading, usual) in [("priority", "4"), ("indent", "1"), ("duration", "")]
            as [(Text, Text)]
        {
            let cell = project[line, heading]
            if !cell.isEmpty, cell != usual { notice(.columnLeftOut, heading) }
        }
        return draft
    }

    private static func read(_ time: Text, into draft: inout ItemDraft) -> Bool {
        draft.time = TimeOfDay(clock: time)
        return draft.time != nil
    }

    private static let timeWords: [Text] = [" at ", " um ", " as ", " a\u{300}s ", " @ "]

    /// “every 15th”, “every Jan 14”, “every year starting 2027-05-01”, “in 3 days”, “friday”
    private func recurring(_ draft: inout ItemDraft, _ words: Text, _ order: FileOptions.DateOrder?)
        -> Bool
    {
        let today = options.today
        if let (rule, start) = words.cut(at: " starting ") ?? words.cut(at: " from ") {
            guard let repetition = Plan(rule, today: today)?.repetition, plan(&draft, start, order)
            else { return false }
            draft.repetition = repetition
        } else if let span = words.after("in ").flatMap({ Repetition(typed: $0.string) }) {
            draft.due = span.next(after: today, from: nil)
        } else if let rest = words.after(any: [
            "every month on the ", "every ", "todo dia ", "jeden ",
        ]) {
            var ending = rest
            let day = ending.pop { $0.digit != nil }.integer
            if let day, ["", ".", "st", "nd", "rd", "th"].contains(ending) {
                draft.due = (0...62).map { today.adding(days: $0) }.first { $0.day == day }
                draft.repetition = draft.due == nil ? nil : Repetition(every: 1, .month)
            } else if case .yearless = CellDate(rest), plan(&draft, rest, order) {
                draft.repetition = Repetition(every: 1, .year)
            } else if let described = Repetition(written: rest) {
                draft.due = described.first(from: today)
                draft.repetition = described.simplified(from: described.first(from: today))
            }
        } else {
            draft.due = CivilDate(near: words.string, today: today)
        }
        return draft.due != nil
    }

    /// A note names each attached file as `[[file …]]`.
    private mutating func withoutFiles(_ text: Text, row: Int) -> Text {
        let parts = text.split("[[file ")
        var rest = parts[0]
        for part in parts.dropFirst() {
            let (file, after) = part.cut(at: "]]") ?? (part, "")
            notice(
                .partLeftOut, row: row,
                file.cut(at: "\"file_name\":")?.tail.split("\"").dropFirst().first ?? file)
            rest += after
        }
        return rest.trimmed
    }
}
