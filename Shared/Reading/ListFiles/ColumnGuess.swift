internal import ItemRules
internal import PlainText
internal import TextReading

/// Finds the columns that no known heading names, by their cells and by single words of headings.
struct ColumnGuess {
    private(set) var columns: [FileColumn?]
    private var kinds: [Headings.Cell?]
    private let headings: Grid.Line?
    private let lines: ArraySlice<Grid.Line>

    /// A heading with one of these is about something else than what is wanted, or how much.
    private static let others = WordList(imports: "columns.unrelated")
    /// They name categories if their cells recur.
    private static let types = WordList(imports: "columns.type")
    private static let measures = WordList(imports: "columns.measure")
    private static let numbering = WordList(imports: "columns.rowNumber")

    init(_ table: ItemTable) {
        (columns, headings, lines) = (table.columns, table.headings, table.lines.prefix(200))
        kinds = Headings.kinds(table.lines)
        while columns.count < kinds.count { columns.append(nil) }
        // “Item” above the numbers of the rows
        if let name = columns.firstIndex(of: .name), numbersRows(name), kinds.contains(.words) {
            columns = columns.map { $0 == .name || $0 == .note ? nil : $0 }
            if name < kinds.count { kinds[name] = nil }
        }
        let isUnknown = columns.allSatisfy { $0 == nil }
        for index in kinds.indices where columns[index] == nil { readHeading(index) }
        // In “qty, weight, unit” the unit is that of the weight. Only right behind the count is it surely not.
        if let unit = columns.firstIndex(of: .unit), unit == 0 || columns[unit - 1] != .target,
            columns.indices.contains(where: {
                columns[$0] == nil
                    && ListWords.words(headings?[$0] ?? "").contains(where: Self.measures.has)
            })
        {
            columns[unit] = nil
        }
        // “Units” above numbers
        for index in kinds.indices where kinds[index] == .number && columns[index] == .unit {
            if !columns.contains(.target) { columns[index] = .target }
        }
        guard !columns.contains(.name),
            !isUnknown || headings != nil || Headings.hasValues(table.lines)
                || Self.hasGroups(table.lines)
        else { return }
        findName()
        if isUnknown { findValues() }
    }

    /// Whether each row is a name with a shop or a category: “Market,leeks”.
    static func hasGroups(_ lines: [Grid.Line]) -> Bool {
        let sample = lines.prefix(200)
        guard sample.count > 1, sample.allSatisfy({ $0.filled.count == 2 }) else { return false }
        let (groups, names) = (Set(sample.map { $0[0] }).count, Set(sample.map { $0[1] }).count)
        return 2 * sample.count { ListWords.isGroup($0[0]) || ListWords.isGroup($0[1]) }
            > sample.count
            || groups > 1 && 2 * groups <= names
    }

    private func cells(_ index: Int) -> [Text] { lines.compactMap { $0[index].nonEmpty } }

    private func numbersRows(_ index: Int) -> Bool {
        let numbers = cells(index).compactMap { CellNumber.plain($0.before(".") ?? $0).integer }
        let isPlaced = index == 0 || Self.numbering.has(headings?[index] ?? "")
        return isPlaced && numbers.count > (headings == nil ? 2 : 1)
            && 2 * numbers.count > lines.count
            && zip(numbers, numbers.dropFirst()).allSatisfy {
                numbers.count > 4 ? $0 < $1 : $0 + 1 == $1
            }
    }

    /// “Qty to buy” counts if amounts stand below it.
    private mutating func readHeading(_ index: Int) {
        let words = ListWords.words(headings?[index] ?? "")
        let isOnlyWords =
            kinds[index] == .words && kinds.count { $0 == .words } == 1 && !columns.contains(.name)
        guard !isOnlyWords else { return }
        if words.contains(where: Self.others.has) { kinds[index] = nil }
        if Self.types.has(words.phrase), !columns.contains(.category),
            2 * Set(cells(index)).count <= cells(index).count,
            cells(index).first?.first?.isLetter == true
        {
            columns[index] = .category
        }
        guard let kind = kinds[index], 2...4 ~= words.count else { return }
        let fitting: [FileColumn?] =
            kind == .words ? [.category, .note, .name] : kind == .date ? [] : [kind.column]
        for case let column? in fitting where columns[index] == nil && !columns.contains(column) {
            if words.contains(where: { column.rank($0) != nil }) { columns[index] = column }
        }
    }

    /// Names differ from row to row, while shops and categories recur.
    private mutating func findName() {
        let free = kinds.indices.filter { columns[$0] == nil && kinds[$0] == .words }
        let variety = free.map {
            Set(cells($0).filter { !ListWords.isGroup($0) && !$0.contains("://") }).count
        }
        let most = variety.max() ?? 0
        guard let place = variety.firstIndex(where: { 4 * $0 > 3 * most || most == 0 }) else {
            return
        }
        columns[free[place]] = .name
        for index in free where columns[index] == nil && !columns.contains(.category) {
            if 2 * cells(index).count(where: ListWords.isCategory) > cells(index).count {
                columns[index] = .category
            }
        }
    }

    /// A kind is taken only if one column alone has it. Prices, codes and the numbers of rows are no
    /// amounts.
    private mutating func findValues() {
        // Some amounts are words: “a few”.
        for index in kinds.indices
        where kinds[index] == .words && columns[index] == nil && !kinds.contains(.number) {
            if 4 * cells(index).count(where: CellNumber.isAmount) >= cells(index).count {
                kinds[index] = .number
            }
        }
        for index in kinds.indices where kinds[index] == .number {
            let cents = cells(index).count(where: CellNumber.hasCents)
            let isMeasured = kinds.dropFirst(index + 1).first == .unit
            let isCode = cells(index).allSatisfy { $0.integer ?? 0 > 9_999 }
            if !isMeasured, numbersRows(index) || isCode || 2 * cents >= cells(index).count {
                kinds[index] = nil
            }
        }
        // An id before the name, and the amount behind it
        if kinds.first == .number, kinds.dropFirst().contains(.number),
            cells(0).allSatisfy({ $0.integer ?? 0 > 99 })
        {
            kinds[0] = nil
        }
        for index in kinds.indices
        where columns[index] == nil && kinds.count(where: { $0 == kinds[index] }) == 1 {
            columns[index] = kinds[index]?.column
        }
    }
}

extension Headings.Cell {
    fileprivate var column: FileColumn? {
        switch self {
        case .number: .target
        case .date: .due
        case .truth: .checked
        case .unit: .unit
        case .price, .words: nil
        }
    }
}
