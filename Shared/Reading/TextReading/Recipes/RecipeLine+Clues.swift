internal import ItemRules
internal import PlainText

/// What the words of a line say about whether it is an ingredient.
extension RecipeLine {
    static let verbs = WordList(folding: "recipes.verbs")
    private static let stepOpenings = WordList(folding: "recipes.stepOpenings")
    private static let cookingWords = WordList(folding: "recipes.ofCooking")
    static let vagueAmounts = WordList(folding: "recipes.vagueAmounts")
    private static let verbEndings = WordList("recipes.verbEndings")
    private static let sentenceWords = WordList(folding: "recipes.ofSentences")
    static let equipment = WordList(folding: "recipes.equipment")
    private static let foods = WordList(folding: "recipes.foods")
    /// Longer lines are not looked up in the catalogue.
    private static let groceryWordsMax = 12

    var beginsWithVerb: Bool {
        !hasNumber && (Self.isVerb(words.first ?? "") || begins(with: Self.stepOpenings))
    }

    static func isVerb(_ word: Text) -> Bool {
        if verbs.has(word) { return true }
        let endsLikeVerb = word.count > 5 && verbEndings.hasEnding(of: word)
        return endsLikeVerb && !isFood(word) && !vagueAmounts.has(word)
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
        guard words.count <= Self.groceryWordsMax else {
            return isMeasured && words.prefix(Self.groceryWordsMax).contains(where: Self.isFood)
        }
        // “d'huile”
        let elided = text.replacing("’", with: "'").split("'").dropFirst()
        let all = words + elided.compactMap { Folding.words($0).first }
        return all.contains(where: Self.isFood) || Catalogue.first { $0.find(text) } != nil
    }

    /// The catalogue has what households buy often. Recipes have more.
    static func isFood(_ word: Text) -> Bool {
        foods.has(word) || Catalogue.first { $0.find(word) } != nil
    }

    /// The catalogue also has what nobody eats.
    var mentionsSomethingEdible: Bool {
        ([text] + words.prefix(Self.groceryWordsMax)).contains { name in
            Self.foods.has(name) || Catalogue.first { $0.find(name) }?.isEdible == true
        }
    }

    /// Foil and the like are none, since a recipe may need them.
    var isHouseholdGood: Bool {
        guard !ingredient.storedUnit.isKitchenMeasure, !mentionsEquipment else { return false }
        return Catalogue.first { $0.find(whole: ingredient.said.name) }?.isEdible == false
    }

    var mentionsEquipment: Bool { words.contains(where: Self.equipment.has) }

    /// “10 inch cast iron skillet”, but not “rice paper” or “200 g rack of lamb”.
    var isEquipment: Bool {
        let isWeighed =
            ingredient.said.amount?.unit.isEmpty == false && ingredient.storedUnit.kind == .symbol
        let isShort = wordCount <= 5 && !text.contains(",")
        return isShort && mentionsEquipment && !isWeighed
            && !words.contains { Self.isFood($0) && !Self.equipment.has($0) }
    }

    var isInstruction: Bool { !isMeasured && (isSentence || beginsWithVerb) }

    /// Whether a number with a unit or a food stands anywhere in it.
    var measuresFood: Bool {
        let all = Array(text.words.prefix(Self.groceryWordsMax))
        return all.indices.contains { index in
            guard all[index].first?.isLetter == false, let number = TypedNumber(all[index]) else {
                return false
            }
            let rest = ([number.rest] + all.dropFirst(index + 1)).phrase
            if let unit = ItemUnit.first(in: rest.replacing(",", with: " "))?.unit {
                return unit.dimension != "cm"
            }
            return Self.isFood(Folding.words(rest).first ?? "")
        }
    }

    /// A conversion or a price.
    var isEquation: Bool {
        ["≅", "≈", " = ", "$"].contains(where: AmountSpelling.withoutRoughly(mainText).contains)
    }

    private var hasUnit: Bool { words.contains { $0.count > 1 && Amount.isUnit($0) } }

    var isMeasuredGrocery: Bool { isMeasured && !isSentence && mentionsGrocery }

    var isEmphasised: Bool { !isMarked && (isBold || isInItalics || isInCapitals) }

    /// “Salt: to taste”, “Optional: parsley”
    private var isLabelledThing: Bool {
        guard !hasNumber, !isSentence, !beginsWithVerb, let label = text.cut(at: ": ")?.head else {
            return false
        }
        let head = RecipeLine(label)
        return head.wordCount <= 4 && (head.isVague || head.mentionsGrocery || measuresFood)
    }

    var clues: [IngredientClue] {
        let main = mainText
        let mainWords = Folding.words(main)
        let hasMeasure = main.words.contains { Recipe.measure($0) != nil }
        let hasVerb = mainWords.contains(where: Self.verbs.has)
        let opening = Folding.words(main.split(",")[0].split(":")[0].split(" - ")[0])
        let isShortAtFirst = opening.count <= 5 && !beginsWithVerb
        // “2 leeks, soaked for 10 minutes” is no step.
        let namesThing = opening.contains(where: Self.isFood) || isMeasured && main.contains(", ")
        let opensWithIngredient = hasNumber && isShortAtFirst && namesThing
        let telling = opensWithIngredient ? opening : mainWords
        // The Spanish “pan” is bread.
        let isOfCooking =
            main.contains("°") || telling.contains(where: Self.isOfCooking) && !isGrocery
        let isPlain =
            !hasVerb && !isOfCooking && !isAside && !beginsWithVerb && !main.contains(": ")
        let facts: [(IngredientClue, Bool)] = [
            (.amount, isMeasured),
            (.leadingNumber, TypedNumber(text) != nil),
            (
                .unit,
                isMeasured ? ingredient.said.amount?.unit.isEmpty == false : hasUnit || hasMeasure
            ),
            (.vagueAmount, !isMeasured && isVague),
            (.grocery, mentionsGrocery),
            (.shortName, isPlain && !hasNumber && mainWords.count <= 3),
            (.noWords, mainWords.isEmpty),
            (.fullStop, main.hasSuffix(".") && !main.hasSuffix("q.b.") || main.hasSuffix("!")),
            (.label, !hasNumber && main.contains(": ") && !isLabelledThing),
            (.colon, endsInColon),
            (.leadingVerb, beginsWithVerb),
            (.verb, mainWords.dropFirst().contains(where: Self.verbs.has)),
            (.cookingWord, isOfCooking),
            (.aside, isAside),
            (.manyNumbers, text.words.count { $0.first?.digit != nil } > 3),
            (.sentenceWord, telling.contains(where: Self.sentenceWords.has)),
            (.equation, isEquation),
            (.leadingFood, mainWords.prefix(3).contains(where: Self.isFood) && !beginsWithVerb),
        ]
        return facts.filter { $0.1 }.map { $0.0 }
    }
}
