internal import ListCRDT
internal import PlainText
internal import TextReading

/// The sheets of an Excel workbook (ECMA-376), with cells as text. A formula is the value that was
/// saved with it.
struct Workbook {
    static let index: Text = "xl/workbook.xml"

    static func needs(_ name: Text) -> Bool {
        let parts: [Text] = [
            "xl/workbook.", "xl/_rels/", "xl/shared", "xl/styles.", "xl/worksheets/",
        ]
        return name.after(any: parts) != nil && !name.hasPrefix("xl/worksheets/_rels")
    }

    /// A hidden sheet has no grid.
    private(set) var sheets: [(name: Text, grid: Grid?)] = []
    private var strings: [Text] = []
    /// For each style, whether it shows a number as a date.
    private var isDate: [Bool] = []
    /// The days from 1970 to the date that 0 stands for.
    private var epoch = -25_569
    /// Shared strings and far cells take more room than the file does.
    private var (cellsLeft, bytesLeft) = (FileReader.partsMax, FileReader.bytesMax)

    init(_ files: [Archive.File]) throws(Unreadable) {
        var parts: [Text: Text] = [:]
        for file in files { parts[file.name.folded] = Text(bytes: file.bytes) }
        var targets: [Text: Text] = [:]
        for tag in XMLTags(parts["xl/_rels/workbook.xml.rels"]?.bytes ?? Bytes()) {
            guard let id = tag["Id"], let target = tag["Target"]?.folded else { continue }
            targets[id] = target.after("/") ?? "xl/" + target
        }
        try readStrings(parts["xl/sharedstrings.xml"]?.bytes ?? Bytes())
        readStyles(parts["xl/styles.xml"]?.bytes ?? Bytes())
        for tag in XMLTags(parts[Self.index]?.bytes ?? Bytes()) {
            if tag.name == "workbookPr", tag["date1904"] == "1" || tag["date1904"] == "true" {
                epoch = -24_107
            }
            guard tag.name == "sheet" else { continue }
            let part = targets[tag["id"] ?? ""].flatMap { parts.removeValue(forKey: $0)?.bytes }
            let isShown = (tag["state"] ?? "visible") == "visible"
            sheets.append(
                (tag["name"] ?? "", isShown && part != nil ? try grid(part ?? Bytes()) : nil))
        }
        guard !sheets.isEmpty else { throw Remark(.damaged) }
    }

    private mutating func readStrings(_ part: Bytes) throws(Unreadable) {
        var isPhonetic = false
        for tag in XMLTags(part) {
            switch tag.name {
            case "si": strings.append("")
            case "rPh", "/rPh": isPhonetic = tag.name == "rPh" && !tag.isEmpty
            case "t" where !isPhonetic && !strings.isEmpty: strings[strings.count - 1] += tag.text
            default: break
            }
            guard strings.count <= FileReader.partsMax else { throw Remark(.tooComplex) }
        }
    }

    private mutating func readStyles(_ part: Bytes) {
        var (own, isOfCells): ([Int64: Bool], Bool) = ([:], false)
        for tag in XMLTags(part) {
            let format = tag["numFmtId"]?.integer ?? 0
            switch tag.name {
            case "numFmt": own[format] = Self.showsDate(tag["formatCode"] ?? "")
            case "cellXfs", "/cellXfs": isOfCells = tag.name == "cellXfs"
            case "xf" where isOfCells:
                isDate.append(own[format] ?? (14...17 ~= format || format == 22))
            default: break
            }
        }
    }

    /// Letters in quotes and brackets, and after a backslash, are no part of the pattern.
    private static func showsDate(_ format: Text) -> Bool {
        var rest = format
        while let scalar = rest.popFirst() {
            switch scalar {
            case "d", "D", "y", "Y": return true
            case "\"": rest = rest.cut(at: "\"")?.tail ?? ""
            case "[": rest = rest.cut(at: "]")?.tail ?? ""
            case "\\": _ = rest.popFirst()
            default: break
            }
        }
        return false
    }

    private mutating func grid(_ part: Bytes) throws(Unreadable) -> Grid {
        var (grid, row) = (Grid(), Grid.Line(number: 0))
        var (cell, column): (XMLTags.Tag?, Int) = (nil, -1)
        for tag in XMLTags(part) {
            switch tag.name {
            case "row":
                grid.add(row)
                row = Grid.Line(number: Int(clamping: tag["r"]?.integer ?? Int64(row.number) + 1))
                column = -1
            case "c":
                let letters = (tag["r"] ?? "").bytes.prefix(3).prefix { 0x41...0x5A ~= $0 }
                column =
                    letters.isEmpty
                    ? column + 1 : letters.reduce(0) { 26 * $0 + Int($1 - 0x40) } - 1
                cell = tag
            case "rPh", "/c": cell = nil
            case "v", "t":
                guard let cell, let value = value(tag.text, of: cell).nonEmpty else { continue }
                cellsLeft -= max(1, column + 1 - row.cells.count)
                bytesLeft -= value.count
                guard cellsLeft >= 0, bytesLeft >= 0 else { throw Remark(.tooComplex) }
                while row.cells.count <= column { row.cells.append("") }
                row.cells[column] += value
            default: break
            }
        }
        grid.add(row)
        return grid
    }

    private func value(_ text: Text, of cell: XMLTags.Tag) -> Text {
        switch cell["t"] ?? "n" {
        case "s":
            let index = Int(clamping: text.integer ?? -1)
            return strings.indices.contains(index)
                ? strings[index].replacing("_x000D_", with: "") : ""
        case "b": return text == "1" ? "true" : "false"
        case "n":
            let (number, style) = (CellNumber.plain(text), Int(clamping: cell["s"]?.integer ?? 0))
            guard isDate.indices.contains(style), isDate[style],
                let days = number.split(".")[0].integer, 1..<3_000_000 ~= days
            else { return number }
            return Text(CivilDate(daysSince1970: epoch + Int(days)).text)
        default: return text.replacing("_x000D_", with: "")
        }
    }
}

extension FileReader {
    /// Each sheet with items is a list, or several.
    mutating func read(sheets: [(name: Text, grid: Grid?)]) throws(Unreadable) {
        // Beside sheets with headings, one with a single cell is a remark.
        let hasTables = sheets.contains { $0.grid.flatMap(Headings.find) != nil }
        var filled: [(name: Text, grid: Grid?)] = []
        for sheet in sheets where sheet.grid?.lines.isEmpty != true {
            let lines = sheet.grid?.lines ?? []
            if lines.isEmpty || hasTables && lines.count == 1 && lines[0].filled.count == 1 {
                notice(.partLeftOut, sheet.name)
            } else {
                filled.append(sheet)
            }
        }
        guard filled.count > 1 else {
            return try read(corrected(sheet: filled.first?.grid ?? Grid()))
        }
        for (name, grid) in filled {
            let first = lists.count
            do throws(Unreadable) {
                try read(grid ?? Grid(), named: name)
            } catch {
                guard error.code == .noNameColumn else { throw error }
            }
            if lists.count == first { notice(.partLeftOut, name) }
        }
        if !lists.isEmpty { table = nil }
        if lists.isEmpty { throw Remark(.noNameColumn) }
    }
}
