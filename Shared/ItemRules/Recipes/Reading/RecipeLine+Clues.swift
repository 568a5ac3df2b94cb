internal import PlainText

/// What the words of a line say about whether it is an ingredient.
extension RecipeLine {
    static let verbs = WordList(folding: "recipes.verbs")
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

    /// “some”, “to taste”
    var isVague: Bool {
        words.contains(where: Self.vagueAmounts.has) || Self.vagueAmounts.has(words.joined(""))
            || text.contains("q.b")
    }

    /// Minutes, degrees, ovens and pans.
    static func isOfCooking(_ word: Text) -> Bool { cookingWords.has(word) }

    /// Whether the whole line is the name of something to buy.
    var isGrocery: Bool { Catalogue.first { $0.find(whole: text) } != nil }

    var mentionsGrocery: Bool {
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

    var isEmphasised: Bool { !isMarked && (isBold || isInItalics || isInCapitals) }

    /// “Salt: to taste”, “Optional: parsley”
    private var isLabelledThing: Bool {
        guard !hasNumber, !isSentence, !beginsWithVerb, let label = text.cut(at: ": ")?.head else {
            return false
        }
        let head = RecipeLine(label)
        return head.words.count <= 4 && (head.isVague || head.mentionsGrocery)
    }

    var clues: [IngredientClue] {
        let main = mainText
        let mainWords = Folding.words(main)
        let hasUnit = words.contains { $0.count > 1 && Amount.isUnit($0) }
        let hasMeasure = main.words.contains { Recipe.measure($0) != nil }
        let hasVerb = mainWords.contains(where: Self.verbs.has)
        let opening = Folding.words(main.split(",")[0].split(":")[0].split(" - ")[0])
        let isShortAtFirst = opening.count <= 5 && !beginsWithVerb
        // “2 leeks, soaked for 10 minutes” is no step.
        let telling = hasNumber && isShortAtFirst ? opening : mainWords
        let isOfCooking = main.contains("°") || telling.contains(where: Self.isOfCooking)
        let isPlain =
            !hasVerb && !isOfCooking && !isAside && !beginsWithVerb && !main.contains(": ")
        let facts: [(IngredientClue, Bool)] = [
            (.amount, isMeasured),
            (.leadingNumber, TypedNumber(text) != nil),
            (.unit, isMeasured ? !ingredient.unit.isBlank : hasUnit || hasMeasure),
            (.vagueAmount, !isMeasured && isVague),
            (.grocery, mentionsGrocery),
            (.shortName, isPlain && !hasNumber && mainWords.count <= 3),
            (.noWords, mainWords.isEmpty),
            (.overFourWords, mainWords.count > 4),
            (.overEightWords, mainWords.count > 8),
            (.fullStop, main.hasSuffix(".") || main.hasSuffix("!")),
            (.label, !hasNumber && main.contains(": ") && !isLabelledThing),
            (.colon, endsInColon),
            (.leadingVerb, beginsWithVerb),
            (.instruction, beginsWithVerb && main.hasSuffix(".")),
            (.verb, mainWords.dropFirst().contains(where: Self.verbs.has)),
            (.cookingWord, isOfCooking),
            (.aside, isAside),
            (.amountWithin, !isMeasured && isShortAtFirst && AmountSearch.draft(of: text) != nil),
            (.manyNumbers, text.words.count { $0.first?.digit != nil } > 3),
            (.bullet, isMarked && !isNumbered),
            (.numbered, isNumbered && !hasNumber),
        ]
        return facts.filter { $0.1 }.map { $0.0 }
    }
}
