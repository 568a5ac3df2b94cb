internal import ItemRules
internal import PlainText
internal import TextReading

extension Grid {
    /// The row of headings, if each column is a category with its items below: people group by
    /// such words, or the columns end at different rows.
    var categoriesAcross: Int? {
        guard let top = lines.prefix(3).firstIndex(where: { $0.filled.count > 1 }),
            lines[top].cells.count <= 100
        else { return nil }
        let (headings, below) = (lines[top], Array(lines[(top + 1)...].prefix(200)))
        guard let last = below.last,
            below.allSatisfy({ line in
                line.cells.indices.allSatisfy { line[$0].isEmpty || !headings[$0].isEmpty }
            })
        else { return nil }
        let known = headings.filled.count(where: ListWords.isGroup)
        let isStacked = zip(below, below.dropFirst()).allSatisfy { upper, lower in
            lower.cells.count == headings.cells.count
                && lower.cells.indices.allSatisfy { lower[$0].isEmpty || !upper[$0].isEmpty }
        }
        let isRagged =
            isStacked && last.filled.count < headings.filled.count
            && below[0].filled.count == headings.filled.count
            && Headings.columns(headings.cells).allSatisfy { $0 == nil }
            && (last[0].isEmpty || headings.filled.allSatisfy(ListWords.isCapitalised))
        guard known > 1 && 2 * known >= headings.filled.count || isRagged else { return nil }
        return Headings.hasValues(below) || Headings.find(in: self)?.known ?? 0 > 1 ? nil : top
    }

    /// With the tables below one another, if the same headings stand side by side.
    var stackingTables: Grid? {
        guard let top = Headings.find(in: self)?.index, lines[top].cells.count <= 100 else {
            return nil
        }
        let headings = lines[top]
        var bounds: [Int] = []
        for column in headings.cells.indices where headings[column] == headings.filled[0] {
            bounds.append(column)
        }
        guard bounds.count > 1 else { return nil }
        let margin = bounds[0]
        func part(_ index: Int, of line: Line) -> Line {
            var part = Line(number: line.number)
            let end = index + 1 < bounds.count ? bounds[index + 1] - margin : .max
            for column in line.cells.indices where column >= bounds[index] - margin && column < end
            { part.cells.append(line[column]) }
            return part
        }
        var stacked = Grid()
        for line in lines[..<top] { stacked.add(line) }
        stacked.add(part(0, of: headings))
        for index in bounds.indices {
            guard
                part(index, of: headings).cells.joined("|").trimming({ $0 == "|" })
                    == part(0, of: headings).cells.joined("|").trimming({ $0 == "|" })
            else { return nil }
            for line in lines[(top + 1)...] { stacked.add(part(index, of: line)) }
        }
        return stacked
    }

    /// With one column for each heading, if each stands above a column of amounts and one of names.
    var joiningPairs: Grid? {
        let kinds = Headings.kinds(Array(lines.dropFirst().prefix(200)))
        guard kinds.count > 2, 2 * lines[0].filled.count == kinds.count else { return nil }
        for (column, kind) in kinds.enumerated() {
            let fits = kind == .number ? kinds[column ^ 1] == .words : kinds[column ^ 1] == .number
            let heading = lines[0][column & ~1]
            guard fits, !heading.isEmpty, !Headings.isValue(heading) else { return nil }
        }
        var joined = Grid()
        for line in lines {
            var pairs = Line(number: line.number)
            for column in line.cells.indices where column % 2 == 0 {
                let amount = column < kinds.count && kinds[column] == .number ? column : column + 1
                pairs.cells.append(line[amount] + " " + line[amount ^ 1])
            }
            joined.add(pairs)
        }
        return joined
    }
}

/// Reads the categories of tables that do not name one in each row.
extension FileReader {
    /// Returns a table with a row for each cell below the headings.
    mutating func unstacked(_ grid: Grid, below top: Int) -> ItemTable {
        let headings = grid.lines[top]
        var table = ItemTable(lines: [], columns: [.name, .category], isHandMade: true)
        for line in grid.lines[(top + 1)...]
        where line.cells.dropFirst(headings.cells.count).contains(where: { !$0.isEmpty }) {
            notice(
                .partLeftOut, row: line.number,
                Array(line.cells.dropFirst(headings.cells.count)).phrase)
        }
        // The person may say that the first row names no categories.
        let hasHeadings = source.chosenLabel(of: headings.number) ?? .heading == .heading
        if hasHeadings { source.claim(headings.number, as: .heading) }
        for column in headings.cells.indices {
            let category = hasHeadings ? headings[column] : ""
            let before = table.lines.count
            for line in grid.lines[(hasHeadings ? top + 1 : top)...] where !line[column].isEmpty {
                table.lines.append(Grid.Line(number: line.number, cells: [line[column], category]))
            }
            if table.lines.count == before, !category.isEmpty {
                notice(.partLeftOut, row: headings.number, category)
            }
        }
        notice(.columnsGuessed)
        return table
    }

    /// Returns the category that begins in this row: one that stands alone, or before the first of its names.
    func section(at index: Int, of table: ItemTable) -> Text? {
        let line = table.lines[index]
        guard table.isHandMade, options.columns == nil, index + 1 < table.lines.count,
            let words = line.filled.first
        else { return nil }
        let next = table.lines[index + 1]
        if table.columns.contains(.category) {
            guard table.columns.first == .category, !line[0].isEmpty, !table.lines[0][0].isEmpty
            else { return nil }
            return words
        }
        guard line.filled.count == 1, words == line[0] || words == table[line, .name],
            !table[next, .name].isEmpty,
            !ListWords.isTotal(words)
        else { return nil }
        let standsOut =
            ListWords.isShouted(words) && !ListWords.isShouted(table[next, .name])
            || ListWords.isGroup(words)
        let isBeside = table[line, .name].isEmpty && Headings.Cell(of: words) == .words
        let isApart =
            index > 0 && table.lines[index - 1].number + 1 < line.number && next.filled.count > 2
        guard words.last == ":" || isBeside || isApart || standsOut && next.filled.count > 1 else {
            return nil
        }
        return words.before(":") ?? words
    }
}
