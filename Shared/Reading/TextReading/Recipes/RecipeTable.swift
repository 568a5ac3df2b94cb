internal import ItemRules
internal import PlainText

/// Makes lines of a recipe of the rows of its tables.
struct RecipeTable {
    private static let energy = WordList(folding: "recipes.energy")

    /// Of the table in which the last line stood.
    private var columnNames: [Text] = []
    private var isInTable = false
    private var hasAmountColumn = false
    /// The place of a column such as “kcal”, whose numbers are no amounts.
    private var energyColumn: Int?
    /// The names of such columns.
    private(set) var leftOut: [Text] = []

    /// Nil unless the line belongs to a table.
    /// - Parameter needsTitle: whether the table stands under no heading of ingredients.
    mutating func lines(for line: Text, above next: Text, needsTitle: Bool) -> [Text]? {
        guard let row = row(in: line, above: next) else {
            columnNames = []
            isInTable = false
            hasAmountColumn = false
            energyColumn = nil
            return nil
        }
        isInTable = isInTable || RecipeMarkup.isRule(next)
        if isHeader(row, above: next) {
            columnNames = Self.cells(row)
            findEnergyColumn(in: row)
            return headings(needsTitle: needsTitle)
        }
        return RecipeMarkup.isRule(line) ? [] : lines(ofRow: withoutEnergy(row))
    }

    private mutating func findEnergyColumn(in header: Text) {
        guard columnNames.contains(where: Self.isTitle) else { return }
        let names = header.split("|").map { $0.trimmed }
        energyColumn = names.firstIndex { Self.energy.has(Folding.words($0).first ?? "") }
        if let energyColumn { leftOut.append(names[energyColumn]) }
    }

    private func withoutEnergy(_ row: Text) -> Text {
        let cells = row.split("|")
        return cells.indices.filter { $0 != energyColumn }.map { cells[$0] }.joined("|")
    }

    /// The bars at the ends of a row may be missing.
    private func row(in line: Text, above next: Text) -> Text? {
        if let row = line.after(any: ["|", "* |", "- |"]) { return row }
        let isHeader = RecipeMarkup.isRule(next) && next.contains("|")
        let cells = line.split("|")
        let hasAmountCell = cells.count > 2 && Self.hasAmount(inFirstOf: cells)
        return (isInTable || isHeader || hasAmountCell) && cells.count > 1 ? line : nil
    }

    /// “2 | cloves | garlic” and “Cinnamon | 1 tbsp |”
    private static func hasAmount(inFirstOf cells: [Text]) -> Bool {
        let endsInBar = cells.last?.trimmed.isEmpty == true
        return RecipeLine.isAmount(cells[0].trimmed)
            || endsInBar && TypedNumber(cells[1].trimmed) != nil
    }

    private func isHeader(_ row: Text, above next: Text) -> Bool {
        let cells = Self.cells(row)
        let isAboveRule = RecipeMarkup.isRule(next) && next.contains("-")
        // Markdown needs a header, so people put their first ingredient there.
        let isIngredient = cells.count > 1 && RecipeLine(cells.phrase).isMeasuredGrocery
        if isAboveRule, next.contains("|") || next.contains(":") { return !isIngredient }
        return columnNames.isEmpty && cells.contains(where: Self.isTitle)
    }

    private static func isTitle(_ cell: Text) -> Bool {
        MarkedLine.titles.hasSimilar(to: Folding.folded(cell))
    }

    private func headings(needsTitle: Bool) -> [Text] {
        // “For 4”, above the amounts
        var lines = columnNames.filter { Recipe.firstNumber(in: $0) != nil }
        if columnNames.count == 1, !Self.isTitle(columnNames[0]) {
            lines.append(columnNames[0] + ":")
        }
        if needsTitle, let title = columnNames.first(where: Self.isTitle) {
            lines.append(title + ":")
        }
        return lines
    }

    /// A comma keeps a name apart from its amount or remark.
    private static func joined(_ cells: [Text]) -> Text {
        let first = RecipeLine(cells.first ?? "")
        let beginsWithAmount =
            first.hasNumber || first.isVague || WrittenAmount(first.text) != nil
            || AmountSpelling.withOneUnitImplied(cells.phrase) != nil
        return cells.joined(beginsWithAmount ? " " : ", ")
    }

    private static func cells(_ row: Text) -> [Text] {
        let cells = row.split("|").map { InlineMarkdown(FrontMatter.unquoted($0)).text }
        return cells.filter { !$0.isEmpty && $0 != "-" }
    }

    /// A table of ingredients may have a column “Prep” too.
    private func hasServingsOrTimes(_ cells: [Text]) -> Bool {
        let isOfIngredient =
            columnNames.contains(where: Self.isTitle)
            || cells.contains { Recipe.measure($0) != nil }
                && RecipeLine(cells[0]).mentionsGrocery
        return !isOfIngredient && columnNames.contains { RecipeLine.isLabel($0 + ":") }
    }

    /// A table may have the servings and times. Otherwise a row is one ingredient, unless the columns
    /// have one name or each cell has its own amount.
    private mutating func lines(ofRow row: Text) -> [Text] {
        let cells = Self.cells(row)
        if hasServingsOrTimes(cells) {
            return zip(columnNames, cells).map { $0 + ": " + $1 }
        }
        if cells.count == 2, RecipeLine.isLabel((cells[0].before(":") ?? cells[0]) + ":") {
            return [cells.phrase]
        }
        if cells.count == 1, row.contains("**" + cells[0] + "**"), TypedNumber(cells[0]) == nil {
            return ["**" + cells[0] + "**"]
        }
        guard let place = cells.firstIndex(where: RecipeLine.isAmount) else {
            let hasEqualColumns = columnNames.count > 1 && columnNames[0] == columnNames[1]
            let areSeveral =
                hasEqualColumns || !hasAmountColumn && cells.count { $0.first?.digit != nil } > 1
            return (areSeveral ? cells : [Self.joined(cells)]).map { "- " + $0 }
        }
        hasAmountColumn = true
        return ["- " + Self.ingredient(cells, amountAt: place)]
    }

    private static func ingredient(_ cells: [Text], amountAt place: Int) -> Text {
        let hasUnit = place + 1 < cells.count && Amount.isUnit(cells[place + 1])
        let followsUnit = !hasUnit && place > 0 && Amount.isUnit(cells[place - 1])
        let amountPlaces = [place] + (hasUnit ? [place + 1] : followsUnit ? [place - 1] : [])
        let others = cells.indices.filter { !amountPlaces.contains($0) }.map { cells[$0] }
        // An amount for other servings, or in other units, goes behind the name.
        let words = others.filter { TypedNumber($0) == nil }
        let numbers = others.filter { TypedNumber($0) != nil }
        return (amountPlaces.map { cells[$0] } + [(words + numbers).joined(", ")]).phrase
    }
}
