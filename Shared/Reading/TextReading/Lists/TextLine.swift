package import ListCRDT
internal import ItemRules
package import PlainText

/// A line of a text that is not blank, and what it is to the list.
package struct TextLine {
    package enum Role {
        case item, note, table, rule, leftOut
        /// It begins a list, or a category.
        case title, heading
        /// The category of the lines that are indented below it.
        case parent
    }

    package let raw: Text
    package let row: Int
    var margin: Int
    package var role = Role.item
    /// Without its marks.
    package var text: Text
    package var (isMarked, isBoxed, isChecked) = (false, false, false)
    package var notes: [Text] = []
    package var due: CivilDate?
    /// Whether it is taken for a heading without the sign of one.
    var isGuessed = false
    /// The lines below it that only give its dates.
    var detailRows: [Int] = []

    var isPlain: Bool { role == .item && !isMarked }
    var isAddress: Bool { text.after(any: ["http://", "https://"])?.contains(" ") == false }
    package var isHeading: Bool { role == .title || role == .heading || role == .parent }

    package init(_ raw: Text, row: Int) {
        let line = MarkedLine(raw)
        (self.raw, self.row, text) = (raw, row, line.text)
        margin = raw.bytes.prefix { $0 == 32 || $0 == 9 }.reduce(0) { $0 + ($1 == 9 ? 4 : 1) }
        (isBoxed, isChecked) = (line.isBoxed, line.isChecked)
        isMarked = isBoxed || line.mark == .bullet
        if case .heading(let level) = line.mark {
            role = level == 1 ? .title : .heading
        } else if text.isEmpty || raw.hasPrefix("```") {
            role = .rule
        }
    }

    /// The cell of a name, which may have a box or a link.
    package init(name: Text, isHandMade: Bool) {
        (raw, row, margin, text) = (name, 0, 0, name)
        guard isHandMade else { return }
        let line = MarkedLine(name)
        if line.isBoxed, !line.text.isEmpty { (text, isChecked) = (line.text, line.isChecked) }
        readLastTick()
        readAsides()
    }

    func isIndented(below other: TextLine) -> Bool { margin >= other.margin + 2 }

    mutating func guess(_ heading: Role) {
        role = heading
        isGuessed = true
    }

    mutating func readMarkdown() {
        let inline = InlineMarkdown(text)
        (text, notes) = (inline.text, notes + inline.asides)
        isChecked = isChecked || inline.isStruck
    }
}
