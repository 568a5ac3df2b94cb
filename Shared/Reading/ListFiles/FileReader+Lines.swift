internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import TextReading

/// Reads text and Markdown with an item on each line.
extension FileReader {
    mutating func read(lines text: Text, named name: Text) throws(Unreadable) {
        try Self.check(linesOf: text, areItems: true)
        let plain = text.replacing("\u{2028}", with: "\n").replacing("\u{B}", with: "\n")
        source = SourceLines(plain.lines, corrections: options.corrections)
        var lines = source.texts
        var settings = TextSettings.take(from: &lines, of: &source)[...]
        Self.dropFrontMatter(of: &lines)
        var builder = ListBuilder(source)
        var isMostlyText = false
        if TodoText.fits(lines, named: name) {
            readTodoText(into: &builder)
        } else {
            let outline = Outline(
                lines, of: source, isOrg: Outline.isOrg(text, named: name),
                guesses: options.layout != .lines)
            isMostlyText = outline.isMostlyText && options.corrections.isEmpty
            try read(outline, into: &builder)
        }
        source = builder.source
        // Within an archive no layout can be chosen.
        if isMostlyText, !isArchive, layout != nil { throw Remark(.mostlyText) }
        let hasItems = builder.lists.contains { !$0.items.isEmpty }
        for found in builder.lists where !found.items.isEmpty || found.name != nil && hasItems {
            var list = FileList(name: found.name?.string)
            if settings.first?.name == found.name, let own = settings.popFirst() {
                list.settings = own.settings
            }
            for item in found.items {
                list.add(try wish(item.draft, row: item.lineNumber), lineNumber: item.lineNumber)
            }
            lists.append(list)
        }
    }

    /// Empties the properties at the top of a Markdown file.
    private static func dropFrontMatter(of lines: inout [Text]) {
        guard lines.count > 2, lines[0] == "---", lines[1].contains(":"),
            let end = lines[1...].firstIndex(of: "---")
        else { return }
        for index in 0...end { lines[index] = "" }
    }

    /// It has no marks of Markdown, so only the person makes a line anything but an item.
    private func readTodoText(into builder: inout ListBuilder) {
        for var line in Outline(marksOf: source).lines {
            if source.chosenLabel(of: line.row) == nil { line.role = .item }
            builder.take(line, name: line.text)
            if line.role == .item { builder.add(TodoText.draft(line.raw), lineNumber: line.row) }
        }
    }

    private mutating func read(_ outline: Outline, into builder: inout ListBuilder)
        throws(Unreadable)
    {
        var grid = Grid()
        // So many rows of tables may be left out before most are.
        var spareRows = outline.lines.count { $0.role == .item || $0.role == .table } / 2
        for (index, line) in outline.lines.enumerated() {
            let name = outline.isExport ? line.text : (line.text.before(":") ?? line.text).trimmed
            builder.take(line, name: name)
            if line.isHeading, let aside = line.notes.first { notice(.partLeftOut, aside) }
            if line.role == .item { read(line, of: outline, into: &builder) }
            guard line.role == .table else { continue }
            if !MarkdownTable.isRule(line.raw) {
                grid.add(Grid.Line(number: line.row, cells: MarkdownTable.cells(line.raw)))
            }
            if outline.beginsBlock(index + 1) || outline[index + 1]?.role != .table {
                try read(grid, into: &builder, spareRows: &spareRows)
                grid = Grid()
            }
        }
    }

    private mutating func read(
        _ line: TextLine, of outline: Outline, into builder: inout ListBuilder
    ) {
        let run = options.layout == .lines ? nil : line.run
        for words in run?.names ?? [line.text] {
            var (draft, assignee) =
                line.isBoxed
                ? ItemLine.read(words, isOurs: outline.isTitled, mayBeOurs: outline.isExport)
                : (ItemDraft(line: words), nil)
            if !outline.isExport, words.first != "\\" { draft.preferFactor(in: words) }
            draft.checked = line.isChecked
            draft.category = run?.category?.string ?? draft.category
            draft.due = line.due ?? draft.due
            for note in line.notes { draft.add(note: note) }
            if let assignee { notice(.assigneeLeftOut, row: line.row, assignee) }
            builder.add(draft, lineNumber: line.row)
        }
    }

    private mutating func read(_ grid: Grid, into builder: inout ListBuilder, spareRows: inout Int)
        throws(Unreadable)
    {
        let first = lists.count
        // The reader of tables claims their rows in `source`.
        swap(&source, &builder.source)
        do throws(Unreadable) {
            try read(grid)
        } catch {
            // Beside the items a text may have a table about something else.
            guard error.code == .noNameColumn, grid.lines.count <= spareRows else { throw error }
            spareRows -= grid.lines.count
            table = nil
            var chosen = FileList(name: nil)
            for line in grid.lines where source.chosenLabel(of: line.number) == .item {
                chosen.add(Wish(ItemDraft(line: line.filled.phrase)), lineNumber: line.number)
            }
            lists.append(chosen)
        }
        swap(&source, &builder.source)
        for list in lists[first...] {
            if let name = list.name { builder.beginList(named: Text(name)) }
            for (draft, number) in zip(list.drafts, list.lineNumbers) {
                builder.add(draft, lineNumber: number)
            }
        }
        lists.removeSubrange(first...)
    }
}
