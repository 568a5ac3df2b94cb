internal import PlainText

/// What the words of a line say about whether it is an ingredient.
extension RecipeLine {
    private static let verbs = WordList(folding: "recipes.verbs")
    private static let stepOpenings = WordList(folding: "recipes.stepOpenings")
    private static let cookingWords = WordList(folding: "recipes.ofCooking")
    static let vagueAmounts = WordList(folding: "recipes.vagueAmounts")
    /// Longer lines are not looked up in the catalogue.
    private static let groceryWordsMax = 12

    var beginsWithVerb: Bool {
        !hasNumber && (Self.verbs.has(words.first ?? "") || begins(with: Self.stepOpenings))
    }

    /// As German and Dutch steps do.
    var endsWithVerb: Bool { words.count > 1 && Self.verbs.has(words.last ?? "") }

    /// Minutes, degrees, ovens and pans.
    static func isOfCooking(_ word: Text) -> Bool { cookingWords.has(word) }

    /// Whether the whole line is the name of something to buy.
    var isGrocery: Bool { Catalogue.first { $0.find(whole: text) } != nil }

    private var mentionsGrocery: Bool {
        guard words.count <= Self.groceryWordsMax else { return false }
        return words.contains { word in Catalogue.first { $0.find(word) } != nil }
            || Catalogue.first { $0.find(text) } != nil
    }

    /// Whether only its place makes it an ingredient, as for “a mat for rolling”.
    var mayBeRemark: Bool {
        guard !hasNumber else { return false }
        // “Bechamelsaus”
        if !isMarked, words.count == 1, Self.partNames.hasEnding(of: words[0]) { return true }
        return (wordCount > 2 || text.hasSuffix(".")) && !mentionsGrocery
    }

    /// Whether only its place makes it text, as for “- 1 shot of coffee” under “Assembly”.
    var mayBeIngredient: Bool {
        isMarked && !isNumbered && isMeasured && !isSentence && !endsWithVerb && mentionsGrocery
    }

    var clues: [IngredientClue] {
        let main = mainText
        let mainWords = Folding.words(main)
        let hasUnit = words.contains { $0.count > 1 && Amount.isUnit($0) }
        let hasMeasure = main.words.contains { Recipe.measure($0) != nil }
        let hasVerb = mainWords.contains(where: Self.verbs.has)
        let isOfCooking = main.contains("°") || mainWords.contains(where: Self.isOfCooking)
        let isPlain =
            !hasVerb && !isOfCooking && !isAside && !beginsWithVerb && !main.contains(": ")
        let facts: [(IngredientClue, Bool)] = [
            (.amount, isMeasured),
            (.leadingNumber, TypedNumber(text) != nil),
            (.unit, isMeasured ? !ingredient.unit.isBlank : hasUnit || hasMeasure),
            (.vagueAmount, !isMeasured && words.contains(where: Self.vagueAmounts.has)),
            (.grocery, mentionsGrocery),
            (.shortName, isPlain && !hasNumber && mainWords.count <= 3),
            (.noWords, mainWords.isEmpty),
            (.overFourWords, mainWords.count > 4),
            (.overEightWords, mainWords.count > 8),
            (.fullStop, main.hasSuffix(".") || main.hasSuffix("!")),
            (.label, !hasNumber && main.contains(": ")),
            (.colon, endsInColon),
            (.leadingVerb, beginsWithVerb),
            (.instruction, beginsWithVerb && main.hasSuffix(".")),
            (.verb, mainWords.dropFirst().contains(where: Self.verbs.has)),
            (.cookingWord, isOfCooking),
            (.aside, isAside),
            (.emphasis, !isMarked && !hasNumber && (isBold || isInItalics || isInCapitals)),
            (.bullet, isMarked && !isNumbered),
            (.numbered, isNumbered && !hasNumber),
        ]
        return facts.filter { $0.1 }.map { $0.0 }
    }
}
