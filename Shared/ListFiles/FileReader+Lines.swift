internal import ItemRules
internal import ListCRDT
internal import PlainText

/// A table between bars, whose second line is a rule.
enum MarkdownTable {
    static func isRule(_ line: Text) -> Bool {
        line.contains("|") && line.contains("-")
            && !line.contains { !["|", "-", ":", " "].contains($0) }
    }

    static func cells(_ line: Text) -> [Text] {
        let inner = (line.trimmed.after("|") ?? line.trimmed).replacing("\\|", with: "\u{1}")
        return (inner.before("|") ?? inner).split("|").map { cell in
            let plain = cell.replacing("\u{1}", with: "|").trimmed
            return plain.after("**")?.before("**") ?? plain
        }
    }
}

/// The lists of a text, as far as it has been read.
private struct Outline {
    var lists: [(name: Text?, items: [(draft: ItemDraft, row: Int)])] = [(nil, [])]
    var category: String?
    /// Of the item in the line before, to which an indented line is a note.
    var margin: Int?

    var hasNote: Bool { lists[lists.count - 1].items.last?.draft.note != nil }

    mutating func add(note: Text) {
        let list = lists.count - 1
        guard let item = lists[list].items.indices.last else { return }
        lists[list].items[item].draft.add(note: note)
    }

    mutating func add(_ item: ItemDraft, row: Int) {
        var draft = item
        draft.category = draft.category ?? category
        lists[lists.count - 1].items.append((draft, row))
    }
}

/// Reads text and Markdown with an item on each line.
extension FileReader {
    mutating func read(lines text: Text, named name: Text) throws(Unreadable) {
        let lines = text.replacing("\u{2028}", with: "\n").replacing("\u{B}", with: "\n").lines
        let isTodo = TodoText.fits(lines, named: name)
        var (outline, index) = (Outline(), frontMatter(lines))
        let isTitled = Self.isTitled(lines[index...])
        // Mealie's Markdown has its labels as headings of the first level, with the items right below.
        let isMealie =
            lines.count > 1 && lines[0].hasPrefix("# ") && lines[1].hasPrefix("- [ ] ")
            && lines.count { $0.hasPrefix("# ") } > 1 && !lines.contains { $0.hasPrefix("## ") }
        while index < lines.count {
            let (raw, row) = (lines[index], index + 1)
            index += 1
            if index < lines.count, MarkdownTable.isRule(lines[index]), raw.contains("|") {
                try readTable(lines, from: &index, into: &outline)
            } else if raw.trimmed.isEmpty || raw.hasPrefix("```") {
                continue
            } else if raw.hasPrefix("<!--") {
                notice(.rowLeftOut, row: row, raw)
            } else if isTodo {
                outline.add(TodoText.draft(raw), row: row)
            } else if isTitled && outline.lists.count == 1
                || index < lines.count && Self.underlines(lines[index])
            {
                outline.lists.append((raw.trimmed, []))
                (outline.category, outline.margin) = (nil, nil)
            } else if !isTitled,
                let category = Self.category(
                    raw, above: index < lines.count ? lines[index] : "", isMealie)
            {
                (outline.category, outline.margin) = (
                    category == "No Label" ? nil : category.string, nil
                )
            } else {
                read(raw, row: row, isTitled: isTitled, into: &outline)
            }
        }
        let hasItems = outline.lists.contains { !$0.items.isEmpty }
        for (name, items) in outline.lists where !items.isEmpty || name != nil && hasItems {
            var list = FileList(name: name?.string)
            for (draft, row) in items { list.wishes.append(try wish(draft, row: row)) }
            lists.append(list)
        }
    }

    /// The command line's text has the list's name, and right below it only items with boxes and
    /// the further lines of their notes.
    private static func isTitled(_ lines: ArraySlice<Text>) -> Bool {
        let filled = lines.drop { $0.trimmed.isEmpty }.prefix(200).filter { !$0.trimmed.isEmpty }
        guard filled.count > 1, FileWriter.canBeTitle(filled[0]), MarkedLine(filled[1]).isBoxed
        else { return false }
        var hasNote = false
        return filled.dropFirst().allSatisfy { line in
            guard MarkedLine(line).isBoxed else { return hasNote || line.first?.isSpace == true }
            hasNote = line.contains(" – ")
            return true
        }
    }

    /// A plain line is a category if indented lines follow it. Notes stand below bullets and boxes.
    private static func category(_ line: Text, above next: Text, _ isMealie: Bool) -> Text? {
        if isMealie { return line.after("# ")?.trimmed }
        if line == "[No Label]" { return "No Label" }
        let isAbove = next.after(any: ["  ", "\t"])?.trimmed.isEmpty == false
        guard isAbove, line.first?.isSpace == false, MarkedLine(line).mark == .none,
            !line.contains(where: { $0.digit != nil })
        else { return nil }
        return line.trimmed
    }

    private static func underlines(_ line: Text) -> Bool {
        line.hasPrefix("===") && !line.trimmed.contains { $0 != "=" }
    }

    /// Returns the index of the first line after the properties of a Markdown file.
    private mutating func frontMatter(_ lines: [Text]) -> Int {
        guard lines.count > 2, lines[0] == "---", lines[1].contains(":"),
            let end = lines[1...].firstIndex(of: "---")
        else { return 0 }
        notice(.rowLeftOut, row: 2, lines[1])
        return end + 1
    }

    private mutating func read(_ raw: Text, row: Int, isTitled: Bool, into outline: inout Outline) {
        let line = MarkedLine(raw)
        let margin = raw.bytes.prefix { $0 == 32 || $0 == 9 }.reduce(0) { $0 + ($1 == 9 ? 4 : 1) }
        let isIndented = outline.margin.map { margin >= $0 + 2 } ?? false
        let goesOn = isTitled && outline.margin != nil && outline.hasNote
        if !line.isBoxed, line.mark != .bullet && isIndented || line.mark == .none && goesOn {
            let words = raw.trimmed
            outline.add(note: words.after("\\") ?? words)
        } else if case .heading(let level) = line.mark {
            if level == 1 { outline.lists.append((line.text, [])) }
            (outline.category, outline.margin) = (
                level == 1 ? nil : line.text.nonEmpty?.string, nil
            )
        } else if !line.text.isEmpty {
            var (draft, assignee) =
                line.isBoxed
                ? ItemLine.read(line.text, isOurs: isTitled) : (ItemDraft(line: line.text), nil)
            draft.checked = line.isChecked
            if let assignee { notice(.assigneeLeftOut, row: row, assignee) }
            outline.add(draft, row: row)
            outline.margin = margin
        }
    }

    /// - Parameter index: that of the rule, and afterwards that of the line after the table.
    private mutating func readTable(
        _ lines: [Text], from index: inout Int, into outline: inout Outline
    )
        throws(Unreadable)
    {
        var grid = Grid()
        let (start, first) = (index, lists.count)
        grid.add(Grid.Line(number: start, cells: MarkdownTable.cells(lines[start - 1])))
        index += 1
        while index < lines.count, lines[index].contains("|") {
            grid.add(Grid.Line(number: index + 1, cells: MarkdownTable.cells(lines[index])))
            index += 1
        }
        try read(grid)
        for list in lists[first...] {
            if let name = list.name { outline.lists.append((Text(name), [])) }
            for draft in list.drafts { outline.add(draft, row: start) }
        }
        lists.removeSubrange(first...)
        outline.margin = nil
    }
}
