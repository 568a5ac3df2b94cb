internal import ItemRules
internal import ListCRDT
internal import PlainText

/// The lists of a text, as far as it has been read.
private struct TextLists {
    var lists: [(name: Text?, items: [(draft: ItemDraft, row: Int)])] = [(nil, [])]
    var category: Text?
    /// The lines below which the present one is indented.
    var parents: [(name: Text, margin: Int)] = []
    /// How many more rows of tables may be left out before most are.
    var spareRows = 0

    mutating func add(note: Text) {
        let list = lists.count - 1
        guard let item = lists[list].items.indices.last else { return }
        lists[list].items[item].draft.add(note: note)
    }

    mutating func add(_ item: ItemDraft, row: Int) {
        var draft = item
        draft.category = draft.category ?? (parents.last?.name ?? category)?.string
        lists[lists.count - 1].items.append((draft, row))
    }
}

/// Reads text and Markdown with an item on each line.
extension FileReader {
    mutating func read(lines text: Text, named name: Text) throws(Unreadable) {
        try Self.check(linesOf: text, areItems: true)
        var lines = text.replacing("\u{2028}", with: "\n").replacing("\u{B}", with: "\n").lines
        var (found, settings) = (TextLists(), TextSettings.take(from: &lines)[...])
        let body = lines[frontMatter(lines)...]
        if TodoText.fits(lines, named: name) {
            for index in body.indices where !body[index].trimmed.isEmpty {
                found.add(TodoText.draft(body[index]), row: index + 1)
            }
        } else {
            let outline = Outline(
                body, isOrg: Outline.isOrg(text, named: name), guesses: options.layout != .lines)
            // Within an archive no layout can be chosen.
            if outline.isMostlyText, !isArchive, layout != nil { throw Remark(.mostlyText) }
            try read(outline, of: lines, into: &found)
        }
        let hasItems = found.lists.contains { !$0.items.isEmpty }
        for (name, items) in found.lists where !items.isEmpty || name != nil && hasItems {
            var list = FileList(name: name?.string)
            if settings.first?.name == name, let own = settings.popFirst() {
                list.settings = own.settings
            }
            for (draft, row) in items { list.wishes.append(try wish(draft, row: row)) }
            lists.append(list)
        }
    }

    /// Returns the index of the first line after the properties of a Markdown file.
    private mutating func frontMatter(_ lines: [Text]) -> Int {
        guard lines.count > 2, lines[0] == "---", lines[1].contains(":"),
            let end = lines[1...].firstIndex(of: "---")
        else { return 0 }
        notice(.rowLeftOut, row: 2, lines[1])
        return end + 1
    }

    private mutating func read(_ outline: Outline, of source: [Text], into found: inout TextLists)
        throws(Unreadable)
    {
        var (grid, followsItem) = (Grid(), false)
        found.spareRows = outline.lines.count { $0.role == .item || $0.role == .table } / 2
        for (index, line) in outline.lines.enumerated() {
            while let parent = found.parents.last, line.margin <= parent.margin {
                found.parents.removeLast()
            }
            let role = line.role == .note && !followsItem ? .leftOut : line.role
            followsItem = role == .item || role == .note
            if let code = role == .leftOut ? .rowLeftOut : line.notice {
                notice(code, row: line.row, source[line.row - 1])
            }
            let name = outline.isExport ? line.text : (line.text.before(":") ?? line.text).trimmed
            if line.isHeading, let aside = line.notes.first {
                notice(.rowLeftOut, row: line.row, aside)
            }
            switch role {
            case .rule, .leftOut: break
            case .title:
                found.lists.append((name, []))
                found.category = nil
            case .heading: (found.category, found.parents) = (name.nonEmpty, [])
            case .parent: found.parents.append((name, line.margin))
            case .note:
                found.add(
                    note: line.isMarked
                        ? line.text : line.raw.trimmed.after("\\") ?? line.raw.trimmed)
            case .item: read(line, of: outline, into: &found)
            case .table:
                if !MarkdownTable.isRule(line.raw) {
                    grid.add(Grid.Line(number: line.row, cells: MarkdownTable.cells(line.raw)))
                }
                guard outline.beginsBlock(index + 1) || outline[index + 1]?.role != .table else {
                    break
                }
                try read(grid, into: &found)
                grid = Grid()
            }
        }
    }

    private mutating func read(_ line: TextLine, of outline: Outline, into found: inout TextLists) {
        let run = options.layout == .lines ? nil : line.run
        if let run {
            notice(
                run.category == nil ? .markGuessed : .headingGuessed, row: line.row,
                run.category ?? line.raw)
        }
        for words in run?.names ?? [line.text] {
            var (draft, assignee) =
                line.isBoxed
                ? ItemLine.read(words, isOurs: outline.isTitled, mayBeOurs: outline.isExport)
                : (ItemDraft(line: words), nil)
            if !outline.isExport, let tag = draft.category {
                notice(.headingGuessed, row: line.row, Text(tag))
            }
            let isFactor = !outline.isExport && words.first != "\\" && draft.preferFactor(in: words)
            if isFactor || outline.mayBeHandMade && draft.isInDoubt, line.notice != .itemInDoubt {
                notice(.itemInDoubt, row: line.row, line.raw)
            }
            (draft.checked, draft.category) = (
                line.isChecked, run?.category?.string ?? draft.category
            )
            draft.due = line.due ?? draft.due
            for note in line.notes { draft.add(note: note) }
            if let assignee { notice(.assigneeLeftOut, row: line.row, assignee) }
            found.add(draft, row: line.row)
        }
    }

    private mutating func read(_ grid: Grid, into found: inout TextLists) throws(Unreadable) {
        let first = lists.count
        do throws(Unreadable) {
            try read(grid)
        } catch {
            // Beside the items a text may have a table about something else.
            guard error.code == .noNameColumn, grid.lines.count <= found.spareRows else {
                throw error
            }
            found.spareRows -= grid.lines.count
            table = nil
            for line in grid.lines { notice(.rowLeftOut, row: line.number, line.filled.phrase) }
        }
        for list in lists[first...] {
            if let name = list.name { found.lists.append((Text(name), [])) }
            for draft in list.drafts { found.add(draft, row: grid.lines[0].number) }
        }
        lists.removeSubrange(first...)
    }
}
