internal import ItemRules
internal import ListCRDT
internal import PlainText

/// A length behind a name is mostly a size, as in “tagliatelle, 2 cm”. For ginger and the like, it is the amount.
enum CutLength {
    private static let foods = WordList(folding: "recipes.cutByLength")

    static func isMeasured(_ name: Text) -> Bool { Folding.words(name).contains(where: foods.has) }

    /// “ginger, 3 cm piece”, “ginger (2 inches)”
    static func draft(of line: Text) -> ItemDraft? {
        var rest = line
        let head = rest.pop { $0.digit == nil }
        guard isMeasured(head), let number = TypedNumber(rest) else { return nil }
        let digits = rest.dropLast(number.rest.count)
        let unit = number.rest.trimmed.split(" ")[0].split(")")[0].split(",")[0]
        let isInches = SizedAmount.inches.has(unit)
        guard isInches || ItemUnit.typed(unit)?.dimension == "cm" else { return nil }
        let name = head.trimming { $0.isSpace || ["(", ",", ":", "-"].contains($0) }
        var remark = number.rest.trimmed.dropFirst(unit.count)
        if head.trimmed.last == "(", let (inside, after) = remark.cut(at: ")") {
            remark = inside + after
        }
        let described = [name, remark.trimming { $0.isSpace || $0 == "," }].filter { !$0.isEmpty }
            .joined(", ")
        let draft = Recipe.ingredient(
            withPlainAmount: [digits, isInches ? "inch" : unit, described].phrase)
        return draft.said.amount == nil ? nil : draft
    }
}
