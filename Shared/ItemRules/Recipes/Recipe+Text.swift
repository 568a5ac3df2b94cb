package import PlainText

/// Reads a recipe as people copy it. What is no ingredient goes to the method, so no line is lost.
extension Recipe {
    private static let servingWords = WordList("recipes.servings")
    private static let servingFillers = WordList("recipes.besideServings")
    private static let methodWords = WordList("recipes.method")
    private static let timeWords = WordList("recipes.times")
    /// A line with more words, and no amount, is a sentence.
    private static let nameWordsMax = 9

    /// Nil unless it `isSure`, or has servings, the headings of a recipe, or what only cooks measure.
    ///
    /// - Parameter isGrocery: keeps a first line “salt” from becoming the name.
    package init?(text: Text, isSure: Bool, isGrocery: (Text) -> Bool) {
        let lines = Self.lines(of: text).map { (raw: $0.trimmed, line: MarkedLine($0)) }
        var (isRecipe, isInMethod, section): (Bool, Bool, String?) = (isSure, false, nil)
        self.init(name: nil)
        for (index, (raw, line)) in lines.enumerated() {
            var draft = ItemDraft(line: line.text)
            let (words, isPlain) = (Folding.words(line.text), draft.said.amount == nil)
            if servings == nil, let count = Self.servings(in: line.text) {
                (servings, isRecipe) = (count, true)
            } else if MarkedLine.titles.has(line.text) {
                (isRecipe, isInMethod, section) = (true, false, nil)
            } else if !isInMethod, Self.methodWords.has(words.phrase) {
                (isRecipe, isInMethod) = (isRecipe || words != ["notes"], true)
            } else if isInMethod || raw.after(any: ["http", "1x 2x", "1x2x"]) != nil
                || isPlain && Self.isProse(line.text, words)
            {
                method.append(raw)
            } else if index == 0, isPlain, lines.count > 1,
                raw.hasPrefix("#")
                    || line.mark == .none && Self.isName(raw, above: lines[1].line, isGrocery)
            {
                name = line.text
            } else if case .heading = line.mark {
                section = line.text.string
            } else if !line.text.isEmpty {
                draft.category = section
                ingredients.append(draft)
                let (unit, said) = (draft.storedUnit, draft.said.name)
                if unit.isKitchenMeasure || Sameness.bare(said) != said && !isPlain
                    || unit.one == "ml" && Self.isTapWater(draft)
                {
                    isRecipe = true
                }
            }
        }
        guard isRecipe, !ingredients.isEmpty else { return nil }
    }

    /// Joins “Servings:” with the number below it, and splits “Pancakes (serves 2)”.
    private static func lines(of text: Text) -> [Text] {
        var lines: [Text] = []
        for line in text.trimmed.lines {
            if lines.isEmpty, let (name, rest) = line.cut(atLast: "("), servings(in: rest) != nil {
                lines = [name, rest]
            } else if line.first?.digit != nil, let label = lines.last?.trimmed.before(":"),
                servingWords.has(label) || timeWords.has(label.words.last ?? "")
            {
                lines[lines.count - 1] += " " + line
            } else {
                lines.append(line)
            }
        }
        return lines
    }

    private static func isName(_ line: Text, above next: MarkedLine, _ isGrocery: (Text) -> Bool)
        -> Bool
    {
        next.mark != .none || next.text.isEmpty || servings(in: next.text) != nil
            || isProse(next.text, Folding.words(next.text))
            || line != line.caseless && !isGrocery(line)
                && ItemDraft(line: next.text).said.amount != nil
    }

    private static func isProse(_ line: Text, _ words: [Text]) -> Bool {
        words.count > nameWordsMax
            || words.count > 1 && line.hasSuffix(".") && !line.hasSuffix("b.")
            || words.prefix(2).contains(where: timeWords.has) && firstNumber(in: line) != nil
    }

    /// “Serves 4”, “Zutaten für 4 Personen”, “Makes 12 muffins”, but not “4 portions salmon”.
    static func servings(in line: Text) -> Int64? {
        let words = Folding.words(line).filter { !servingFillers.has($0) }
        let isNumberFirst = line.first?.digit != nil
        return servingWords.has(words.first ?? "") && words.count <= (isNumberFirst ? 1 : 3)
            ? firstNumber(in: line) : nil
    }

    static func firstNumber(in text: Text) -> Int64? {
        var rest = text
        _ = rest.pop { $0.digit == nil }
        return rest.pop { $0.digit != nil }.latinDigits.integer
    }
}
