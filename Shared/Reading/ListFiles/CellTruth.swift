internal import ItemRules
internal import PlainText
internal import TextReading

/// Ticks as people and programs write them.
enum CellTruth {
    private static let yes = WordList(imports: "cells.yes")
    private static let no = WordList(imports: "cells.no")

    static func isWord(_ cell: Text) -> Bool { yes.has(cell) || no.has(cell) }

    /// A date says when it was done, and a share how far. Nil if it is not understood.
    static func value(_ cell: Text) -> Bool? {
        if cell.isEmpty || no.has(cell.replacing("_", with: "")) { return false }
        if yes.has(cell) || CellDate(cell) != nil { return true }
        if let percent = cell.before("%")?.trimmed.integer { return percent == 100 }
        let number = CellNumber.plain(cell.latinDigits.replacing(",", with: "."))
        return number == "1" ? true : number == "0" || number.hasPrefix("0.") ? false : nil
    }
}
