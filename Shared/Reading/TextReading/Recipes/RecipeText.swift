package import PlainText

/// Guesses what each line of a recipe's text is. `RecipeSource` takes off the markup, `RecipeOutline` gives
/// each line a role, and `RecipeBuilder` makes the recipe.
package struct RecipeText {
    private static let guessedLinesMax = 1_000
    private static let guessedBytesMax = 64 << 10

    /// As it is guessed.
    package let recipe: Recipe
    /// The names of tables' columns that are not kept.
    package let leftOutColumns: [Text]

    let outline: RecipeOutline
    let steps: [Text]
    /// Those of the outline, behind the name and the description that a label or front matter has given.
    private let allEntries: [RecipeOutline.Entry]
    private let keptLabels: [LineCorrection]

    /// A longer text is a list, unless the person says otherwise. Weighing its words would take seconds.
    package static func isShortEnoughToGuess(_ text: Text) -> Bool {
        text.count <= guessedBytesMax && text.lines.count <= guessedLinesMax
    }

    package init(_ text: Text) {
        let (lines, labels) = SourceLines.split(kept: text)
        self.init(SourceLines(lines), keptLabels: labels)
    }

    private init(_ lines: SourceLines, keptLabels: [LineCorrection] = []) {
        self.keptLabels = keptLabels
        let source = RecipeSource(lines.texts)
        let name = RecipeName.index(in: source.lines, isNamed: source.name != nil)
        outline = RecipeOutline(source.lines, nameIndex: name)
        leftOutColumns = source.leftOutColumns
        var entries: [RecipeOutline.Entry] = []
        if let name = source.name { entries.append(Self.entry(name, as: .name)) }
        if let description = source.description {
            entries.append(Self.entry(description, as: .text))
        }
        allEntries = entries + outline.entries
        let built = RecipeBuilder(allEntries, of: lines, hasMethodHeading: outline.hasMethodHeading)
        recipe = built.recipe
        steps = built.method.filter { $0.isStep }.map { $0.text }
    }

    private static func entry(_ traced: TracedLine, as role: RecipeOutline.Role)
        -> RecipeOutline
        .Entry
    {
        let line = RecipeLine(traced.text)
        line.numbers = traced.numbers
        line.written = traced.text
        return RecipeOutline.Entry(line: line, role: role, part: .introduction)
    }

    /// The recipe of a text that is known to be one. If the guess has found no ingredient, each plain line is one.
    package func recipe(correctedBy corrections: [LineCorrection]) -> Recipe {
        var given: [LineCorrection] = []
        for entry in outline.entries where recipe.ingredients.isEmpty && entry.isPlain {
            for number in entry.line.numbers { given.append(LineCorrection(number, label: .item)) }
        }
        given += keptLabels + corrections
        guard !given.isEmpty else { return recipe }
        let lines = SourceLines(recipe.source.texts, corrections: given)
        let guess = RecipeText(lines)
        return RecipeBuilder(
            guess.allEntries.corrected(as: guess.recipe.source), of: lines,
            hasMethodHeading: guess.outline.hasMethodHeading
        ).recipe
    }
}

extension RecipeOutline.Entry {
    fileprivate var isPlain: Bool {
        line.headingLevel == nil && (role == .text || role == .name || role == .note)
    }
}
