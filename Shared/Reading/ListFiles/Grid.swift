internal import PlainText

/// The rows of a table that have anything in them.
struct Grid {
    struct Line {
        /// As a spreadsheet numbers it.
        let number: Int
        var cells: [Text] = []

        subscript(column: Int?) -> Text {
            column.flatMap { $0 < cells.count ? cells[$0] : nil } ?? ""
        }
        var filled: [Text] { cells.filter { !$0.isEmpty } }
    }

    private(set) var lines: [Line] = []
    /// Whether a row cannot be longer than the headings, unless a separator was misread.
    private(set) var isSeparated = false
    /// Of separated values: each row as it is written, also an empty one. None if they are too many for a preview.
    private(set) var writtenRows: [Text] = []

    init() {}

    mutating func add(_ line: Line) {
        let cells = line.cells.map({ $0.trimmed })
        if cells.contains(where: { !$0.isEmpty }) {
            lines.append(Line(number: line.number, cells: cells))
        }
    }

    /// Reads separated values (RFC 4180). Without a separator, each line is one cell.
    ///
    /// - Parameter most: how many rows to read.
    init(_ text: Text, separator: UInt8?, most: Int = .max) throws(Unreadable) {
        isSeparated = true
        var (rest, line, count) = (text.bytes, Line(number: 1), 0)
        var fromRow = text
        while lines.count < most {
            line.cells.append(
                FormulaGuard.unguarded(try Self.cell(&rest, separator, row: line.number)))
            count += 1
            guard count <= FileReader.partsMax else { throw Remark(.tooComplex) }
            let end = rest.popFirst()
            if end != nil, end == separator { continue }
            add(line)
            if line.number <= FileReader.rowsMax {
                writtenRows.append(fromRow.dropLast(rest.count + (end == nil ? 0 : 1)))
            } else if !writtenRows.isEmpty {
                writtenRows = []
            }
            guard end != nil else { return }
            if end == 13, rest.first == 10 { rest = rest.dropFirst() }
            line = Line(number: line.number + 1)
            fromRow = Text(bytes: rest)
        }
    }

    private static func cell(_ rest: inout Bytes, _ separator: UInt8?, row: Int)
        throws(Unreadable) -> Text
    {
        let isEnd = { (byte: UInt8?) in byte == nil || byte == separator || byte == 10 || byte == 13
        }
        var quoted = rest.drop { $0 == 32 && $0 != separator }
        if quoted.popFirst() == 0x22 {
            var cell = Text()
            while true {
                let part = quoted.prefix { $0 != 0x22 }
                guard part.count < quoted.count else { throw Remark(.openQuote, row: row) }
                cell.bytes.append(part)
                quoted = quoted.dropFirst(part.count + 1)
                guard quoted.first == 0x22 else { break }
                cell.append("\"")
                quoted = quoted.dropFirst()
            }
            quoted = quoted.drop { $0 == 32 }
            let hasLines = cell.bytes.contains { $0 == 10 || $0 == 13 }
            if isEnd(quoted.first) {
                rest = quoted
                return hasLines ? cell.lines.joined("\n") : cell
            }
            // Otherwise the quotes are part of the words: "Dune" for Ana.
            if hasLines { throw Remark(.openQuote, row: row) }
        }
        let cell = rest.prefix { !isEnd($0) }
        rest = rest.dropFirst(cell.count)
        return Text(bytes: cell)
    }
}

/// A spreadsheet runs a cell that begins with `=`, `+`, `-`, `@`, a tab or a line end as a formula,
/// which may read other cells and send them away. An apostrophe before it marks it as text.
enum FormulaGuard {
    static func guarded(_ cell: Text) -> Text { isFormula(cell) ? "'" + cell : cell }

    static func unguarded(_ cell: Text) -> Text {
        cell.first == "'" && isFormula(cell) ? cell.dropFirst() : cell
    }

    /// A cell with an apostrophe of its own gets a second one, and keeps its own when it is read.
    private static func isFormula(_ cell: Text) -> Bool {
        cell.bytes.first { $0 != 0x27 }.map(Text("=+-@\t\r").bytes.contains) ?? false
    }
}
