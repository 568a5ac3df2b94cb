internal import ItemRules
internal import PlainText

/// What the words behind a further amount say, up to those that tell its purpose.
struct ClauseWords {
    private static let extra = WordList(folding: "recipes.extra")

    let nameFood: Bool
    let nameFruitPart: Bool
    let nameOtherFood: Bool
    /// “for brushing”, “softened”, “to serve”, “extra”, or no words at all
    let areOfSameThing: Bool

    /// - Parameter name: of the line's first thing.
    init(_ text: Text, after name: Text) {
        let words = Folding.words(RecipeLine.withoutBrackets(text))
        let opening = words.prefix { !RecipeLine.partOpenings.has($0) && !Self.extra.has($0) }
        let foods = opening.filter(RecipeLine.isFood)
        let named = ContextClues.stems(Folding.words(name))
        let saysPreparation = Sameness.bare(name + ", " + text) == Sameness.bare(name)
        nameFood = !foods.isEmpty
        nameFruitPart = foods.contains(where: IngredientPart.fruitParts.has)
        nameOtherFood = foods.contains { food in
            !IngredientPart.fruitParts.has(food)
                && !ContextClues.stems([food]).allSatisfy(named.contains)
        }
        let saysUse = opening.contains {
            RecipeLine.vagueAmounts.has($0) || RecipeLine.verbs.has($0)
        }
        areOfSameThing = opening.isEmpty || saysPreparation || saysUse && opening.count <= 2
    }
}
