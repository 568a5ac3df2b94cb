internal import ItemRules
internal import PlainText
internal import TextReading

/// Tells whether plain text is a table, a list on each line, or an item on each line.
extension FileReader {
    /// Tab, semicolon, comma, bar: the one that is least likely to be part of the words is first.
    private static let separators: [UInt8] = [9, 0x3B, 0x2C, 0x7C]
    private static let sampleRows = 200

    /// - Parameter isTable: whether the file's name says so.
    mutating func read(plain whole: Text, named name: Text, isTable: Bool) throws(Unreadable) {
        try Self.check(linesOf: whole, areItems: false)
        var rest = whole
        let first = (rest.popLine() ?? "").replacing("\"", with: "").folded
        let declared = first.after("sep=")?.bytes.first
        var text = declared == nil ? whole : "\n" + rest
        // Arabic has signs of its own. They divide columns if they divide the headings.
        for sign in ["؛", "،"] as [Text]
        where Headings.columns(first.split(sign)).count(where: { $0 != nil }) > 1 {
            text = text.replacing(sign, with: "\t")
        }
        let candidates = declared.map { [$0] } ?? Self.separators
        let samples = candidates.map { (separator: $0, grid: Self.sample(text, $0)) }
        let dividing = samples.filter { Self.isDivided($0.grid, $0.separator, isSure: isTable) }
        // Of separators that give as many known headings, one that divides the rows too.
        let headed = (dividing + samples)
            .map { ($0.separator, Headings.find(in: $0.grid)?.known ?? 0) }
            .reversed().max { $0.1 <= $1.1 }
        let divided = dividing.first { isTable && $0.grid.isEven } ?? dividing.first
        let isMarked = Self.isMarked(text, isTable: isTable)
        var separator = declared ?? divided?.separator
        var found: FileOptions.Layout = .lines
        if let across = samples.first(where: { $0.grid.categoriesAcross != nil }), !isMarked {
            (found, separator) = (.table, across.separator)
        } else if let (best, known) = headed, known > 0,
            known > 1 || isTable || divided != nil || samples[0].grid.hasNameFirst,
            !isMarked || known > 1 && best != 0x7C
        {
            let grid = Self.sample(text, best)
            let width = Headings.find(in: grid).map { grid.lines[$0.index].cells.count }
            (found, separator) = (.table, width == 1 ? nil : best)
        } else if let divided, !isMarked {
            // The commas of a few lines are punctuation.
            let rows = divided.grid.lines
            let isProse = 4 * rows.count { $0.filled.count > 1 } < rows.count
            found =
                !Self.hasListsInLines(divided.grid, divided.separator)
                ? .table : isProse ? .lines : .lists
        } else if isTable, !isMarked,
            text.contains("\"") || text.contains("\t") || text.contains(";")
        {
            found = .table
        }
        // The columns of a Markdown table are chosen where it stands.
        let hasChosenColumns = options.columns != nil || options.headings != nil
        let isMarkdown = hasChosenColumns && text.lines.contains(where: MarkdownTable.isRule)
        layout = options.layout ?? (hasChosenColumns && !isMarkdown ? .table : found)
        switch layout {
        case .table:
            if separator == nil { try Self.check(linesOf: text, areItems: true) }
            try read(corrected(Grid(text, separator: separator), separator: separator))
        case .lists:
            let divider = separator ?? 0x2C
            try read(listsInLines: corrected(Grid(text, separator: divider), separator: divider))
        default: try read(lines: text, named: name)
        }
    }

    /// Makes the rows the lines of the preview, and returns them with the person's edits.
    private mutating func corrected(_ grid: Grid, separator: UInt8?) throws(Unreadable) -> Grid {
        source = SourceLines(grid.writtenRows, corrections: options.corrections)
        return source.isEdited ? try Grid(source.text, separator: separator) : grid
    }

    /// The same for a sheet, whose rows are shown with semicolons between their cells.
    mutating func corrected(sheet grid: Grid) throws(Unreadable) -> Grid {
        guard let last = grid.lines.last?.number, last <= Self.rowsMax else { return grid }
        var rows = [Text](repeating: "", count: last)
        for line in grid.lines where rows.indices.contains(line.number - 1) {
            rows[line.number - 1] = line.cells.map(FileWriter.quoted).joined("; ")
        }
        source = SourceLines(rows, corrections: options.corrections)
        return source.isEdited ? try Grid(source.text, separator: 0x3B) : grid
    }

    /// The first rows, up to an open quote, which is reported if the text proves to be a table.
    private static func sample(_ text: Text, _ separator: UInt8) -> Grid {
        do throws(Unreadable) {
            return try Grid(text, separator: separator, most: sampleRows)
        } catch {
            let unquoted = Text(bytes: text.bytes.prefix(1 << 16)).replacing("\"", with: "")
            return (try? Grid(unquoted, separator: separator, most: sampleRows)) ?? Grid()
        }
    }

    /// Whether it has the bullets, boxes or tables of Markdown.
    private static func isMarked(_ text: Text, isTable: Bool) -> Bool {
        let lines = Text(bytes: text.bytes.prefix(1 << 14)).lines.filter { !$0.trimmed.isEmpty }
        let marks = lines.map { words in
            var line = TextLine(words, row: 0)
            if !isTable, !words.contains("\t") { line.readMarks() }
            return line
        }
        let marked = marks.count { $0.isMarked || $0.run != nil }
        guard !isTable else { return 2 * marked > lines.count }
        return marks.contains(where: { $0.isBoxed }) || 3 * marked > lines.count
            || lines.contains(where: MarkdownTable.isRule)
            || lines.first?.after(any: ["# ", "## "]) != nil
    }

    /// Whether the separator divides the lines, and is not a part of “1,5 l milk” or “1 onion, diced”.
    private static func isDivided(_ grid: Grid, _ separator: UInt8, isSure: Bool) -> Bool {
        let divided = grid.lines.count { line in
            let cells = line.cells
            guard isSure ? cells.count > 1 : line.filled.count > 1 else { return false }
            guard separator == 0x2C else { return true }
            let isDecimal =
                cells.count == 2 && cells[0].last?.digit != nil && cells[1].first?.digit != nil
            let isStep =
                !isSure && cells.count <= 3 && ItemDraft(line: cells[0]).said.amount != nil
                && ItemDraft(line: cells[1]).said.amount == nil
            return !isDecimal && !isStep
        }
        return isSure && separator == 0x2C ? divided > 0 : 2 * divided > grid.lines.count
    }

    /// Names alone. With another separator than commas, columns of equal length are a table.
    private static func hasListsInLines(_ grid: Grid, _ separator: UInt8) -> Bool {
        guard !Headings.hasValues(grid.lines), !ColumnGuess.hasGroups(grid.lines) else {
            return false
        }
        let counts = grid.lines.map({ $0.filled.count })
        return counts.contains { $0 > 1 }
            && (separator == 0x2C || (counts.max() ?? 0) > (counts.min() ?? 0) + 1)
    }

    private mutating func read(listsInLines grid: Grid) throws(Unreadable) {
        if options.layout == nil { notice(.listALine) }
        for line in grid.lines where source.chosenLabel(of: line.number) ?? .item == .item {
            source.claim(line.number, as: .item)
            var (list, seen): (FileList, Set<Text>) = (FileList(name: nil), [])
            list.line = (line.number, line.filled.map({ $0.string }))
            for text in line.filled {
                let draft = ItemDraft(line: text)
                let isNew = seen.insert(Text(draft.name).caseless).inserted
                if isNew || draft.said.amount != nil {
                    list.add(try wish(draft, row: line.number), lineNumber: line.number)
                }
            }
            lists.append(list)
        }
    }
}

extension Grid {
    /// Whether it has more cells than decimal commas would make, and as many in every row.
    fileprivate var isEven: Bool {
        lines.count > 2 && lines.allSatisfy { $0.cells.count == max(4, lines[0].cells.count) }
    }

    /// Whether it begins with a heading such as “Item”, and nothing else.
    fileprivate var hasNameFirst: Bool {
        guard let cells = lines.first?.cells, Headings.columns(cells) == [.name] else {
            return false
        }
        return !ListWords.isTitle(cells[0]) && !ListWords.isGroup(cells[0]) && cells[0].last != ":"
    }
}
