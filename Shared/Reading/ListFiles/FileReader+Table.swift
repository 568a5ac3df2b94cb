internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import TextReading

/// A table whose columns are known.
struct ItemTable {
    var headings: Grid.Line?
    var lines: [Grid.Line]
    var columns: [FileColumn?]
    /// False for our exports and for JSON, whose rows are taken as they are.
    var isHandMade = false
    var dates: FileOptions.DateOrder?
    var decimal: DecimalMark?

    subscript(line: Grid.Line, column: FileColumn) -> Text { line[columns.firstIndex(of: column)] }

    /// Our exports end with these columns if a list has a kind, or an item a time.
    static let extras: [Text] = ["time", "kind", "servings"]

    /// Where each of them is.
    var extraColumns: [Int?] {
        let cells = (headings?.cells ?? []).map { $0.folded }
        return Self.extras.map { cells.contains("acquired") ? cells.firstIndex(of: $0) : nil }
    }

    func heading(_ column: FileColumn) -> Text { headings?[columns.firstIndex(of: column)] ?? "" }

    /// Whether most rows have their words elsewhere than in the column of names.
    var lacksNames: Bool {
        let nameless = lines.count { line in
            self[line, .name].isEmpty
                && line.filled.contains {
                    $0 != self[line, .category] && Headings.Cell(of: $0) == .words
                        && !ListWords.isTotal($0)
                }
        }
        return 2 * nameless > lines.count
    }
}

/// Reads tables, whatever file they come from.
extension FileReader {
    /// With the number of the row that names it.
    private typealias Category = (name: Text, row: Int)

    /// Where these are headings, people write the month first or may.
    private static let english: Vocabulary = "due duedate dueon deadline date when"

    /// - Parameter name: for the items that are on no other list.
    mutating func read(_ grid: Grid, named given: Text? = nil) throws(Unreadable) {
        guard !grid.lines.isEmpty else { return }
        let name =
            grid.lines.first { source.chosenLabel(of: $0.number) == .name }?.filled.phrase ?? given
        if options.columns == nil, options.headings != false, let stacked = grid.stackingTables {
            try read(stacked, named: name)
            // Its columns are not those of the file, so nobody can choose among them.
            return self.table = nil
        }
        if options.columns == nil, options.headings != false, let top = grid.categoriesAcross {
            return try read(
                unstacked(grid, below: top), named: title(Array(grid.lines[..<top]), or: name))
        }
        if options.columns == nil, options.headings != false, let joined = grid.joiningPairs {
            return try read(unstacked(joined, below: 0), named: name)
        }
        var (table, above) = arranged(grid)
        if options.columns == nil, let tasks = Todoist(table) {
            source = SourceLines()
            return try read(tasks, named: name)
        }
        let shown = ((table.headings.map { [$0] } ?? []) + table.lines.prefix(5))
            .map { $0.cells.prefix(100).map({ $0.string }) }
        while table.columns.count < shown.map({ $0.count }).max() ?? 0 { table.columns.append(nil) }
        self.table = (shown, table.columns, table.headings != nil)
        guard table.columns.contains(.name), options.columns != nil || !table.lacksNames else {
            throw Remark(.noNameColumn)
        }
        if grid.isSeparated, options.columns == nil, let width = table.headings?.cells.count,
            let long = table.lines.first(where: {
                $0.cells.dropFirst(width).contains { !$0.isEmpty }
            })
        {
            throw Remark(.extraCells, row: long.number)
        }
        let opening = above + [table.headings].compactMap { $0 }
        table.lines = opening.filter { source.chosenLabel(of: $0.number) != nil } + table.lines
        if let headings = table.headings, source.chosenLabel(of: headings.number) == nil {
            // Unknown headings may be an item whose amount is a word.
            let areKnown = options.headings == true || Headings.find(in: grid) != nil
            if areKnown { source.claim(headings.number, as: .heading) } else { leaveOut(headings) }
            for cell in headings.cells.prefix(100) where Headings.isValue(cell) {
                notice(.partLeftOut, row: headings.number, cell)
            }
        }
        try read(table, named: title(above, or: name))
    }

    /// A single cell above a table names its list. Other rows there are left out.
    private mutating func title(_ rows: [Grid.Line], or name: Text?) -> Text? {
        let above = rows.filter { source.chosenLabel(of: $0.number) == nil }
        if name == nil, above.count == 1, above[0].filled.count == 1 {
            source.claim(above[0].number, as: .name)
            return above[0].filled[0]
        }
        for line in above { leaveOut(line) }
        return name
    }

    /// A row of the source is told of by its label.
    private mutating func leaveOut(_ line: Grid.Line) {
        if source.texts.isEmpty { notice(.rowLeftOut, row: line.number, line.filled.phrase) }
    }

    private func rowOfHeadings(_ grid: Grid) -> Int? {
        var index = options.headings == false ? nil : Headings.find(in: grid)?.index
        if index == nil, options.headings != false {
            // Unknown headings are words above a column of amounts or dates.
            let first = grid.lines.prefix(12).firstIndex { $0.filled.count > 1 } ?? 0
            let below = Array(grid.lines.dropFirst(first + 1))
            let isWords = !grid.lines[first].filled.contains(where: Headings.isValue)
            let isAbove = Headings.kinds(below).enumerated().contains { column, kind in
                (kind == .number || kind == .date || kind == .price)
                    && !grid.lines[first][column].isEmpty
            }
            let line = grid.lines[first]
            let recurs =
                !line[0].isEmpty
                && below.prefix(200).contains { $0[0] == line[0] && $0.cells != line.cells }
            if options.headings == true || isWords && isAbove && !recurs { index = first }
        }
        return index
    }

    /// Returns the table, and the rows above its headings.
    private mutating func arranged(_ grid: Grid) -> (ItemTable, above: [Grid.Line]) {
        let index = rowOfHeadings(grid)
        let first = grid.lines[0].filled
        let hasTitle =
            index == nil && options.headings == nil && grid.lines.count > 1 && first.count == 1
            && ListWords.isTitle(first[0])
        let top = index ?? (hasTitle ? 1 : 0)
        let headings = index.map { grid.lines[$0] }
        let lines = Array(grid.lines[(index == nil ? top : top + 1)...])
        var columns = options.columns ?? Headings.columns(headings?.cells ?? [])
        let kinds = Headings.kinds(lines)
        // A column of checkboxes often has no heading.
        if options.columns == nil, columns.contains(.name), !columns.contains(.checked),
            let boxes = columns.indices.first(where: {
                $0 < kinds.count && kinds[$0] == .truth && headings?[$0] == ""
            })
        {
            columns[boxes] = .checked
        }
        var table = ItemTable(headings: headings, lines: lines, columns: columns)
        table.isHandMade = headings?.cells.contains("acquired") != true
        if options.columns == nil, table.isHandMade {
            if kinds.count(where: { $0 != nil }) == 1, columns.allSatisfy({ $0 == nil }) {
                table.columns = kinds.map { $0 == nil ? nil : .name }
            } else if Todoist(table) == nil {
                table.columns = ColumnGuess(table).columns
                let isNew =
                    table.columns.compactMap { $0 } != columns.compactMap { $0 }
                    || !table.columns.starts(with: columns)
                if isNew, table.columns.contains(.name) { notice(.columnsGuessed) }
            }
        }
        return (table, Array(grid.lines[..<top]))
    }

    mutating func read(_ given: ItemTable, named name: Text?) throws(Unreadable) {
        let hasLists = given.columns.contains(.list)
        guard hasLists || given.lines.count <= Self.rowsMax else { throw Self.tooMany }
        var table = given
        try settle(&table)
        var places: [Text: Int] = [:]
        var isLeftOut: [Bool] = []
        var category: Category?
        let extra = table.extraColumns
        for (index, line) in table.lines.enumerated() {
            switch label(ofRowAt: index, in: table, category: &category) {
            case .item: source.claim(line.number, as: .item)
            case .note:
                addToLastNote(line)
                continue
            // A heading is claimed when an item gets it.
            case .leftOut, .servings, .heading: continue
            case .name:
                source.claim(line.number, as: .name)
                continue
            }
            for index in line.cells.indices {
                if index == isLeftOut.count { isLeftOut.append(false) }
                if !line[index].isEmpty, index >= table.columns.count || table.columns[index] == nil
                {
                    isLeftOut[index] = true
                }
            }
            let list = table[line, .list].nonEmpty ?? name ?? ""
            let place = places[list] ?? lists.count
            if place == lists.count { lists.append(FileList(name: list.nonEmpty?.string)) }
            places[list] = place
            var draft = draft(line, of: table, time: TimeOfDay(line[extra[0]].string))
            if table[line, .name].isEmpty { draft = ItemDraft(line: line.filled.phrase) }
            if draft.category.isNil, let category {
                draft.category = category.name.string
                source.claim(category.row, as: .heading)
            }
            if extra != [nil, nil, nil] {
                if draft.time == nil, !line[extra[0]].isEmpty {
                    keep(line[extra[0]], under: "time", in: &draft, row: line.number)
                }
                if let kind = line[extra[1]].nonEmpty {
                    lists[place].settings = ListSettings(
                        kind: ListKind(named: kind.string), servings: line[extra[2]].integer)
                }
            }
            let item = try wish(draft, row: line.number)
            lists[place].add(item, lineNumber: line.number)
        }
        for index in isLeftOut.indices
        where isLeftOut[index] && !extra.contains(index) && index >= options.columns?.count ?? 0 {
            notice(
                .columnLeftOut, table.headings?[index].nonEmpty ?? Text(number: Int64(index + 1)))
        }
    }

    /// The label that the person has chosen, or else the guess. A row may also begin a category.
    private mutating func label(ofRowAt index: Int, in table: ItemTable, category: inout Category?)
        -> LineLabel
    {
        let line = table.lines[index]
        if let chosen = source.chosenLabel(of: line.number) {
            let words = line.filled.phrase
            if chosen == .heading { category = (words.before(":") ?? words, line.number) }
            return chosen
        }
        if line.filled == table.headings?.filled {
            source.claim(line.number, as: .heading)
            return .heading
        }
        if let section = section(at: index, of: table) {
            category = (section, line.number)
            if line.filled.count == 1 { return .heading }
        }
        let words = table[line, .name]
        let isTotal =
            table.isHandMade
            && (ListWords.isTotal(words) || Headings.isValue(words) && ListWords.isTotal(line[0]))
        if !words.isEmpty, !isTotal { return .item }
        let isEmptyBox =
            line.filled.count == 1
            && CellTruth.value(table[line, .checked].nonEmpty ?? "x") == false
        if isEmptyBox { source.erase(line.number) } else { leaveOut(line) }
        return .leftOut
    }

    private mutating func addToLastNote(_ line: Grid.Line) {
        guard let list = lists.indices.last, let item = lists[list].wishes.indices.last else {
            return
        }
        lists[list].wishes[item].draft.add(note: line.filled.phrase)
        source.claim(line.number, as: .note)
    }

    /// Finds out how the table writes numbers and dates, from those cells that show it.
    private mutating func settle(_ table: inout ItemTable) throws(Unreadable) {
        let amounts = table.lines.map { (row: $0.number, cell: table[$0, .target]) }
        table.decimal =
            options.decimal ?? Self.only(amounts.compactMap { CellNumber.mark($0.cell) })
        if table.decimal == nil,
            let doubt = amounts.first(where: { CellNumber.isAmbiguous($0.cell) })
        {
            throw Remark(.ambiguousNumber, row: doubt.row, doubt.cell)
        }
        let dates = table.lines.map { CellDate(table[$0, .due]) }
        let orders = dates.compactMap { $0?.order }
        // The dates of other columns count too, as those of Outlook's.
        let others = table.lines.prefix(dates.contains { $0?.isAmbiguous == true } ? 200 : 0)
            .flatMap { $0.cells.prefix(100).compactMap { CellDate($0)?.order } }
        table.dates = options.dates ?? Self.only(orders.isEmpty ? others : orders)
        guard table.dates == nil, let index = dates.firstIndex(where: { $0?.isAmbiguous == true })
        else {
            return
        }
        let (line, heading) = (table.lines[index], table.heading(.due))
        guard orders.isEmpty, FileColumn.due.rank(heading) != nil,
            !Self.english.has(heading.mapped { $0.isLetter ? $0 : nil })
        else { throw Remark(.ambiguousDate, row: line.number, table[line, .due]) }
        table.dates = .dmy
        notice(.dayFirst, row: line.number, table[line, .due])
    }

    private static func only<Element: Equatable>(_ all: [Element]) -> Element? {
        all.allSatisfy { $0 == all.first } ? all.first : nil
    }
}
