internal import ItemRules
internal import ListCRDT
internal import PlainText

/// An ingredient that is a part of something: “juice of 1 lemon”, “bones from 2 chickens”.
struct IngredientPart {
    static let fruitParts = WordList("recipes.fruitParts")
    private static let besideFruitParts = WordList("recipes.besideFruitParts")
    private static let from = WordList("recipes.from")
    private static let half = WordList("recipes.half")
    private static let nameWordsMax = 4

    /// “juice of”
    let name: Text
    /// What is bought for it.
    let whole: ItemDraft

    init?(_ line: ItemDraft) {
        guard line.said.amount == nil else { return nil }
        // “jus d'un citron” becomes “jus de 2 citrons”.
        let plain = Text(line.name).replacing("d’", with: "d'")
        let words = plain.replacing("d'1", with: "de 1").replacing(" d'un", with: " de un").words
        let found = line.inItsLanguage {
            Self.ofFruit(words) ?? Self.beforeNumber(words)
        }
        guard let found else { return nil }
        self = found
    }

    private init?(name: [Text], whole words: [Text]) {
        self.name = name.phrase
        whole = Recipe.ingredient(withPlainAmount: words.phrase)
        guard whole.said.amount?.unit.isEmpty == true else { return nil }
    }

    /// After the usual parts of a fruit, the number may be a word: “the zest of half a lemon”.
    private static func ofFruit(_ words: [Text]) -> IngredientPart? {
        var name = Array(
            words.prefix { word in
                let bare = word.before(",") ?? word
                return fruitParts.has(bare) || besideFruitParts.has(bare)
            })
        // The English article is a Portuguese word of the part, too.
        if name.last.map(Recipe.one.has) == true { name.removeLast() }
        var rest = Array(words.dropFirst(name.count))
        guard name.contains(where: fruitParts.has), rest.count > 1 else { return nil }
        if half.has(rest[0]) {
            rest[0] = "½"
        } else if Recipe.one.has(rest[0]) {
            let (next, afterHyphen) = rest[1].cut(at: "-") ?? (rest[1], "")
            rest[0] = half.has(next) ? "½" : "1"
            if half.has(next) { rest[1] = afterHyphen }
        }
        return IngredientPart(name: name, whole: rest)
    }

    private static func beforeNumber(_ words: [Text]) -> IngredientPart? {
        let opening = words.prefix(nameWordsMax + 1)
        guard let start = opening.firstIndex(where: { TypedNumber($0) != nil }), start > 1 else {
            return nil
        }
        let name = Array(words[..<start])
        let isLinked = from.has(name[start - 1]) || ItemWords.linking.has(name[start - 1])
        let isOneClause = !name.contains { $0.contains("(") || $0.contains(",") }
        let whole = Array(words[start...])
        guard isLinked, isOneClause, whole.prefix(4).contains(where: RecipeLine.isFood) else {
            return nil
        }
        return IngredientPart(name: name, whole: whole)
    }
}
