internal import ItemRules
internal import PlainText

/// The values of a page's recipe, which stand for its lines in a preview. Their labels need no guess.
struct PageLines {
    private var texts: [Text] = []
    private var labels: [LineCorrection] = []

    mutating func add(_ text: Text, as label: LineLabel) {
        texts.append(text)
        labels.append(LineCorrection(texts.count, label: label))
    }

    mutating func endParagraph() {
        if texts.last?.isEmpty == false { texts.append("") }
    }

    /// A page may give the same yield in several ways.
    mutating func add(yields: [Text]) {
        guard let count = Recipe.servings(inYields: yields) else {
            for text in yields { add(text, as: .note) }
            return
        }
        if let text = yields.first(where: { Recipe.servings(inYields: [$0]) == count }) {
            add(text, as: .servings)
        }
    }

    /// Some pages have the headings of groups among them.
    mutating func add(ingredients lines: [Text]) {
        var hasSections = false
        for index in lines.indices {
            let line = RecipeLine(lines[index])
            let mayHead = index + 1 < lines.count && !line.isMeasured
            let isHeading =
                mayHead
                && (line.headingLevel != nil
                    || Self.isPlainHeading(
                        line, above: RecipeLine(lines[index + 1]), at: index,
                        hasSections: hasSections))
            hasSections = hasSections || isHeading
            add(lines[index], as: isHeading ? .heading : .item)
        }
    }

    /// “Chicken”, above “5 chicken breasts”. Only a page that begins so has further ones: “Pasta & Sauce”.
    private static func isPlainHeading(
        _ line: RecipeLine, above next: RecipeLine, at index: Int, hasSections: Bool
    ) -> Bool {
        guard next.isMeasured, !line.hasNumber, (1...3).contains(line.words.count),
            line.text.hasCapitals
        else { return false }
        if index == 0 { return line.namesPart || line.words.allSatisfy(next.words.contains) }
        let isOneGrocery = line.isGrocery && !line.text.contains("&")
        return hasSections && RecipeLine.partNames.has(line.words.last ?? "") && !isOneGrocery
    }

    func recipe(correctedBy corrections: [LineCorrection]) -> Recipe {
        let source = SourceLines(texts, corrections: labels + corrections)
        let entries = [RecipeOutline.Entry]().corrected(as: source)
        for entry in entries where entry.role == .text || entry.role == .name {
            entry.line.written = source[entry.line.numbers[0]]
        }
        return RecipeBuilder(entries, of: source, hasMethodHeading: false).recipe
    }
}
