internal import ItemRules
internal import ListCRDT
internal import PlainText

/// Tells a recipe from a list that only looks like one.
extension RecipeText {
    private var entries: [RecipeOutline.Entry] { outline.entries }

    /// For its ingredients or its method.
    package var hasHeadings: Bool { outline.hasIngredientsHeading || outline.hasMethodHeading }
    package var hasBothHeadings: Bool { outline.hasIngredientsHeading && outline.hasMethodHeading }

    /// Whether it has servings, the headings of a recipe, or what only cooks measure.
    package var looksLikeRecipe: Bool { !isOtherList && (isAnnounced || hasKitchenAmounts) }

    /// Whether it has headings, servings, or steps that cook. A spoonful among errands is not enough.
    var isClearlyRecipe: Bool { isAnnounced || isWholeRecipe && cooksGroceries }

    /// Whether it is more than a list of things with a remark.
    package var isWholeRecipe: Bool {
        guard !recipe.ingredients.isEmpty, !isOtherList else { return false }
        let isCooked = hasKitchenAmounts || hasSignsOfCooking
        let hasSteps = !steps.isEmpty
        if outline.hasIngredientsHeading { return hasSteps || isCooked || recipe.name != nil }
        if recipe.ingredients.contains(where: { $0.said.amount != nil }) {
            return hasSteps && (isAnnounced || isCooked || cooksGroceries)
        }
        return hasSteps && (isClearWithoutAmounts || cooksGroceries)
    }

    private var isAnnounced: Bool { hasHeadings || recipe.servings != nil }
    private var isOtherList: Bool { isShoppingList || isWithoutFood || hasHouseholdGoods }

    private var hasKitchenAmounts: Bool {
        zip(entries.filter { $0.role == .ingredient }, recipe.ingredients).contains {
            entry, draft in
            let unit = draft.storedUnit
            let name = draft.said.name
            let isPrepared = entry.line.isMeasured && Sameness.bare(name) != name
            return unit.isKitchenMeasure || isPrepared
                || unit.one == "ml" && Recipe.isTapWater(draft)
        }
    }

    /// One run of lines without a recipe's headings, of which some look like steps: “roast chicken”, “Grill cleaner”.
    private var isShoppingList: Bool {
        guard !hasHeadings else { return false }
        let lines = entries.drop { $0.role != .ingredient }
        let others = lines.filter { $0.role == .text }.map { $0.line }
        guard let first = lines.first?.line, !others.isEmpty else { return false }
        let isOneRun = lines.dropFirst().allSatisfy { entry in
            let line = entry.line
            return !line.startsParagraph && line.headingLevel == nil
                && line.isMarked == first.isMarked && line.isNumbered == first.isNumbered
        }
        let spooned = recipe.ingredients.count { $0.storedUnit.isKitchenMeasure }
        let areFewAndShort = others.count <= 3 && others.allSatisfy { $0.wordCount <= 5 }
        // “Toilet paper” is no step, whatever reminders stand around it.
        let hasMoreGroceries = others.contains { $0.isGrocery }
        if isOneRun, others.allSatisfy({ $0.isGrocery }) { return true }
        return isOneRun && (areFewAndShort || hasMoreGroceries) && spooned < 2 && !mentionsCooking
    }

    /// A shopping list may have “1 ham, sliced”, but no recipe has bin bags.
    private var hasHouseholdGoods: Bool {
        guard !hasHeadings, recipe.servings == nil, !mentionsCooking, instructionCount == 0 else {
            return false
        }
        return entries.contains { $0.role != .name && $0.line.isHouseholdGood }
    }

    /// A packing list may have amounts, a number of people and steps too.
    private var isWithoutFood: Bool {
        guard !outline.hasIngredientsHeading else { return false }
        let listed = entries.filter { $0.role == .ingredient }.map { $0.line }
        let edibleCount = listed.count { line in
            let unit = line.ingredient.storedUnit
            return unit.isKitchenMeasure || line.isMeasured && !unit.isBoughtWhole
                || line.mentionsSomethingEdible
        }
        return edibleCount == 0 || 3 * edibleCount < listed.count && !mentionsCooking
    }

    private var textLines: [RecipeLine] { entries.filter { $0.role == .text }.map { $0.line } }
    private var instructionCount: Int { textLines.count { $0.beginsWithVerb || $0.endsWithVerb } }
    private var mentionsCooking: Bool {
        textLines.contains { $0.words.contains(where: RecipeLine.isOfCooking) }
    }

    private var hasSignsOfCooking: Bool {
        let weighed = recipe.ingredients.count { ["mg", "ml"].contains($0.storedUnit.dimension) }
        let isMostlyWeighed = 2 * weighed >= recipe.ingredients.count
        if isMostlyWeighed, weighed > (mentionsCooking ? 1 : 2) { return true }
        // A party's drinks may stand above its numbered tasks.
        let stepsAreOfFood =
            mentionsCooking
            || textLines.contains { line in
                line.words.contains { RecipeLine.isVerb($0) || RecipeLine.isFood($0) }
            }
        return stepsAreOfFood
            && (steps.count(where: MarkedLine.isNumbered) > 2 || instructionCount > 1)
    }

    /// Whether groceries are followed by something that only a cook does.
    private var cooksGroceries: Bool {
        let below = entries.drop { $0.role != .ingredient }.filter { $0.role == .text }
        let hasInstruction = below.contains { entry in
            entry.line.words.prefix(2).contains(where: RecipeLine.isVerb) && !entry.line.isGrocery
        }
        return mostlyGroceries && (hasInstruction || mentionsCooking)
    }

    private var mostlyGroceries: Bool {
        let listed = entries.filter { $0.role == .ingredient }
        let groceries = listed.count { $0.line.mentionsGrocery }
        return groceries > 1 && 2 * groceries > listed.count
    }

    private var isClearWithoutAmounts: Bool {
        if outline.hasMethodHeading, recipe.servings != nil { return true }
        let groceries = entries.count { $0.role == .ingredient && $0.line.mentionsGrocery }
        if outline.hasMethodHeading, instructionCount > 1, groceries > 2 { return true }
        let prepared = recipe.ingredients.count { Sameness.bare($0.said.name) != $0.said.name }
        return instructionCount > 0
            && (prepared > 1 || mentionsCooking && recipe.ingredients.count > 2)
    }
}
