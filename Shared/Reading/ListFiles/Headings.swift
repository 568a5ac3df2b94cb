internal import ItemRules
internal import PlainText
internal import TextReading

/// Finds out what the columns of a table hold by their headings, and what their cells are.
enum Headings {
    private static let rowsAboveMax = 12

    /// Each kind goes to the heading that fits it best.
    static func columns(_ headings: [Text]) -> [FileColumn?] {
        var columns = [FileColumn?](repeating: nil, count: headings.count)
        for column in FileColumn.allCases {
            let ranks = headings.indices.prefix(100).compactMap { index in
                columns[index] == nil
                    ? column.rank(headings[index]).map { (rank: $0, index: index) } : nil
            }
            if let best = ranks.min(by: { $0.rank < $1.rank }) { columns[best.index] = column }
        }
        return columns
    }

    /// The row of headings, and how many of them are known.
    static func find(in grid: Grid) -> (index: Int, known: Int)? {
        let top = grid.lines.prefix(rowsAboveMax)
        let known = top.map { line -> [FileColumn] in
            let found = columns(line.cells)
            // A sum or a date may stand to the right of the headings.
            if let value = line.cells.prefix(100).firstIndex(where: isValue) {
                let left = found[..<value].compactMap { $0 }
                guard left.count > 1, left.contains(.name) else { return [] }
            }
            return found.compactMap { $0 }
        }
        if let index = known.firstIndex(where: { $0.count > 1 }) {
            return (index, known[index].count)
        }
        // One word may also be an item. It is a heading if only titles stand above it.
        for index in top.indices {
            let (line, below) = (top[index], grid.lines[(index + 1)...].prefix(200))
            let isWidest = below.allSatisfy {
                $0.filled.count <= line.cells.count || line.cells.count == 1
            }
            if !known[index].isEmpty, isWidest,
                known[index] == [.name] && (index < 3 || line.filled.count > 1)
                    || line.filled.count > 1 && hasValues(Array(below))
            {
                return (index, 1)
            }
            // Nobody buys “notes”.
            if line.filled.count > 1 {
                return known[index] == [.note] && line.filled.count > 2 ? (index, 1) : nil
            }
        }
        return nil
    }

    static func isValue(_ cell: Text) -> Bool { [.number, .date, .price].contains(Cell(of: cell)) }

    enum Cell {
        case number, date, truth, unit, price, words

        init(of text: Text) {
            if text.count > 40 {
                self = .words
            } else if CellNumber.isPrice(text) {
                self = .price
            } else if CellNumber.isAmount(text) {
                self = .number
            } else if CellDate(text) != nil {
                self = .date
            } else {
                self = CellTruth.isWord(text) ? .truth : Amount.isUnit(text) ? .unit : .words
            }
        }
    }

    /// What most cells of each column are. Nil for one that is empty.
    static func kinds(_ lines: [Grid.Line]) -> [Cell?] {
        let sample = lines.prefix(200)
        return (0..<min(100, sample.reduce(0) { max($0, $1.cells.count) })).map { column in
            let cells = sample.map { $0[column] }.filter { !$0.isEmpty }.map(Cell.init)
            let kind = [Cell.number, .date, .truth, .unit, .price].first { kind in
                2 * cells.count { $0 == kind } >= cells.count
            }
            return cells.isEmpty ? nil : kind ?? .words
        }
    }

    /// Whether a column has amounts, units, dates or ticks, and not only in a few rows.
    static func hasValues(_ lines: [Grid.Line]) -> Bool {
        let sample = lines.prefix(200)
        return kinds(lines).enumerated().contains { column, kind in
            // “rolls” may be an item.
            if kind == .unit {
                return sample.count > 1 && sample.allSatisfy { Amount.isUnit($0[column]) }
            }
            return kind != nil && kind != .words
                && 4 * sample.count { !$0[column].isEmpty } >= sample.count
        }
    }
}
