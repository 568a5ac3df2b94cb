internal import ItemRules
internal import PlainText

/// What a column of a table holds. The raw values are the headings of our own exports.
package enum FileColumn: String, CaseIterable, Sendable {
    case list, name, checked, target, acquired, unit, category, note, assignee, due, `repeat`

    /// How well a heading fits the column: 0 is best. Spaces, signs and what is in brackets do not
    /// count.
    func rank(_ heading: Text) -> Int? {
        guard heading.count <= 80, !heading.contains(where: { $0.digit != nil }) else { return nil }
        let bare = (heading.cut(at: "(") ?? heading.cut(at: "["))?.head.nonEmpty ?? heading
        // Otherwise a line that was divided at the wrong separator would be a heading.
        guard !bare.contains(where: { [",", ";", "\t", "|"].contains($0) }) else { return nil }
        let word =
            ["✓", "✔", "☑", "✅"].contains(bare) ? "done" : bare.mapped { $0.isLetter ? $0 : nil }
        return Self.headings.first { $0.column == self }?.words.rank(word)
    }

    private static let headings = allCases.map {
        (column: $0, words: WordList(imports: "columns." + Text($0.rawValue)))
    }
}
