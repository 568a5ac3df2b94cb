internal import ItemRules
internal import ListCRDT
internal import PlainText

/// A table whose columns are known.
struct ItemTable {
    var headings: Grid.Line?
    var lines: [Grid.Line]
    var columns: [FileColumn?]
    /// False for our exports and for JSON, whose rows are taken as they are.
    var isHandMade = false
    var dates: FileOptions.DateOrder?
    var decimal: FileOptions.DecimalMark?

    subscript(line: Grid.Line, column: FileColumn) -> Text { line[columns.firstIndex(of: column)] }

    /// Our exports end with these columns if a list has a kind, or an item a time.
    static let extras: [Text] = ["time", "kind", "servings"]

    /// Where each of them is.
    var extraColumns: [Int?] {
        let cells = (headings?.cells ?? []).map { $0.folded }
        return Self.extras.map { cells.contains("acquired") ? cells.firstIndex(of: $0) : nil }
    }

    func heading(_ column: FileColumn) -> Text { headings?[columns.firstIndex(of: column)] ?? "" }

    /// Whether an amount may be left in the name, or a remark has become a unit: “1 beaten”.
    func hasDoubtfulAmount(_ draft: ItemDraft) -> Bool {
        guard isHandMade else { return false }
        if draft.isInDoubt { return true }
        if draft.said.amount == nil, ListWords.mayHaveAmount(Text(draft.name)) { return true }
        return columns.contains(.target) && !columns.contains(.unit)
            && draft.unit.map { Amount.isUnit(Text($0)) } == false
    }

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
    /// Where these are headings, people write the month first or may.
    private static let english: Vocabulary = "due duedate dueon deadline date when"

    /// - Parameter name: for the items that are on no other list.
    mutating func read(_ grid: Grid, named name: Text? = nil) throws(Unreadable) {
        guard !grid.lines.isEmpty else { return }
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
        for cell in table.headings?.cells.prefix(100) ?? [] where Headings.isValue(cell) {
            notice(.rowLeftOut, row: table.headings?.number, cell)
        }
        try read(table, named: title(above, or: name))
    }

    /// A single cell above a table names its list. Other rows there are left out.
    private mutating func title(_ above: [Grid.Line], or name: Text?) -> Text? {
        if name == nil, above.count == 1, above[0].filled.count == 1 { return above[0].filled[0] }
        for line in above { notice(.rowLeftOut, row: line.number, line.filled.phrase) }
        return name
    }

    private mutating func rowOfHeadings(_ grid: Grid) -> Int? {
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
            // It may be an item whose amount is a word.
            if index != nil, options.headings == nil {
                notice(.rowLeftOut, row: line.number, line.filled.phrase)
            }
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
        if hasTitle { notice(.headingGuessed, row: grid.lines[0].number, first[0]) }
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
        var category: Text?
        let extra = table.extraColumns
        for (index, line) in table.lines.enumerated() where line.filled != table.headings?.filled {
            if let section = section(at: index, of: table) {
                category = section
                if line.filled.count == 1 { continue }
            }
            let words = table[line, .name]
            let isTotal =
                table.isHandMade
                && (ListWords.isTotal(words)
                    || Headings.isValue(words) && ListWords.isTotal(line[0]))
            guard !words.isEmpty, !isTotal else {
                let isEmptyBox =
                    line.filled.count == 1
                    && CellTruth.value(table[line, .checked].nonEmpty ?? "x") == false
                if !isEmptyBox { notice(.rowLeftOut, row: line.number, line.filled.phrase) }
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
            draft.category = draft.category ?? category?.string
            if extra != [nil, nil, nil] {
                if draft.time == nil, !line[extra[0]].isEmpty {
                    keep(line[extra[0]], under: "time", in: &draft, row: line.number)
                }
                if let kind = line[extra[1]].nonEmpty {
                    lists[place].settings = ListSettings(
                        kind: ListKind(named: kind.string), servings: line[extra[2]].integer)
                }
            }
            if table.hasDoubtfulAmount(draft) {
                notice(.itemInDoubt, row: line.number, line.filled.phrase)
            }
            let item = try wish(draft, row: line.number)
            lists[place].wishes.append(item)
        }
        for index in isLeftOut.indices
        where isLeftOut[index] && !extra.contains(index) && index >= options.columns?.count ?? 0 {
            notice(
                .columnLeftOut, table.headings?[index].nonEmpty ?? Text(number: Int64(index + 1)))
        }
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
