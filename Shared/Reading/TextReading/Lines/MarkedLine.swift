internal import ItemRules
package import PlainText

/// A line of a pasted list or a text file, without its bullet, number or box.
package struct MarkedLine: Sendable {
    package enum Mark: Equatable, Sendable {
        case none, bullet
        case box(checked: Bool)
        /// Level 1 is the name of a list.
        case heading(level: Int)
    }

    package private(set) var mark = Mark.none
    /// Empty for a rule, such as “---”.
    package private(set) var text: Text

    package var isChecked: Bool { mark == .box(checked: true) }
    package var isBoxed: Bool { isChecked || mark == .box(checked: false) }

    private static let bullets: [Text] = [
        "- ", "* ", "+ ", "– ", "— ", "•", "·", "◦", "▪", "▫", "‣", "⁃", "●", "○", "■", "\u{F0B7}",
    ]
    private static let open: [Text] = ["[ ]", "[]", "☐", "▢", "□", "⬜", "◻"]
    private static let ticked: [Text] = ["[x]", "[X]", "[✓]", "☑", "☒", "✓", "✔", "✅"]
    static let titles = WordList("recipes.ingredients")
    static let parts = WordList("recipes.partHeadings")

    package init(_ line: Text) {
        text = line.trimmed
        var rest = text
        let hashes = rest.pop { $0 == "#" }
        if !hashes.isEmpty, rest.first?.isSpace == true {
            (mark, text) = (.heading(level: hashes.count), rest.trimmed)
            return
        }
        if text.count >= 3, !text.contains(where: { !["-", "=", "_", "*", " "].contains($0) }) {
            text = ""
        }
        if let rest = afterBullet { (mark, text) = (.bullet, rest.trimmed) }
        let checked = text.after(any: Self.ticked)
        if let rest = checked ?? text.after(any: Self.open) {
            (mark, text) = (.box(checked: checked != nil), (rest.after("\u{FE0F}") ?? rest).trimmed)
        }
        if mark == .none, let title { (mark, text) = (.heading(level: 2), title.trimmed) }
    }

    /// Whether the line begins with a number such as “3.” or “3)”.
    static func isNumbered(_ line: Text) -> Bool {
        line.first?.digit != nil && MarkedLine(line).mark == .bullet
    }

    private var afterBullet: Text? {
        if let rest = (text + " ").after(any: Self.bullets) { return rest }
        if let rest = text.after(any: ["-", "*"]), !text.hasSuffix("*"),
            rest.first?.isSpace == true || rest.first?.isLetter == true || rest.first?.digit != nil
        {
            return rest
        }
        var rest = text
        let number = rest.pop { $0.digit != nil }
        guard !number.isEmpty, number.latinDigits.count <= 3,
            let after = rest.after(any: [".", ")"]), after.first?.isSpace == true,
            // “3. März”
            CalendarWords.month(after.words.first ?? "") == nil
        else { return nil }
        return after
    }

    /// “[Produce]”, “For the sauce:”, “Zutaten”
    private var title: Text? {
        guard text.count <= 100 else { return nil }
        if let inside = text.after("[")?.before("]") ?? text.after("**")?.before("**") {
            return inside.before(":") ?? inside
        }
        if let before = text.before(":"), TypedNumber(before) == nil { return before }
        let isPart = Self.parts.dropping(from: text.folded) != nil && !text.contains(":")
        return Self.titles.has(text) || isPart && text.words.count <= 4 ? text : nil
    }
}
