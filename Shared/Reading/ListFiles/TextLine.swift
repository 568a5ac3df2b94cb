internal import ListCRDT
internal import ItemRules
internal import PlainText

/// A line of a text that is not blank, and what it is to the list.
struct TextLine {
    enum Role {
        case item, note, table, rule, leftOut
        /// It begins a list, or a category.
        case title, heading
        /// The category of the lines that are indented below it.
        case parent
    }

    let raw: Text
    let row: Int
    var margin: Int
    var role = Role.item
    /// Without its marks.
    var text: Text
    var (isMarked, isBoxed, isChecked) = (false, false, false)
    var notes: [Text] = []
    var due: CivilDate?
    /// What the person is told about it.
    var notice: FileNotice?

    var isPlain: Bool { role == .item && !isMarked }
    var isAddress: Bool { text.after(any: ["http://", "https://"])?.contains(" ") == false }
    var isHeading: Bool { role == .title || role == .heading || role == .parent }

    init(_ raw: Text, row: Int) {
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
    init(name: Text, isHandMade: Bool) {
        (raw, row, margin, text) = (name, 0, 0, name)
        guard isHandMade else { return }
        let line = MarkedLine(name)
        if line.isBoxed, !line.text.isEmpty { (text, isChecked) = (line.text, line.isChecked) }
        readLastTick()
        readAsides()
    }

    func isIndented(below other: TextLine) -> Bool { margin >= other.margin + 2 }

    mutating func guess(_ heading: Role) { (role, notice) = (heading, .headingGuessed) }

    mutating func readMarkdown() {
        let inline = InlineMarkdown(text)
        // Underscores may belong to a name in code.
        if text.contains("__"), !inline.text.contains("__") { notice = notice ?? .markGuessed }
        (text, notes) = (inline.text, notes + inline.asides)
        isChecked = isChecked || inline.isStruck
    }
}
