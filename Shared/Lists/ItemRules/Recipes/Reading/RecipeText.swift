package import PlainText

/// Reads a recipe as people write or copy it. What is no ingredient goes to the method, so no line is lost.
package struct RecipeText {
    private typealias Entry = RecipeOutline.Entry

    /// Only so many words of a text without ingredients are looked up in the catalogue.
    private static let proseWordsMax = 200
    private static let guessedLinesMax = 1_000
    private static let guessedBytesMax = 64 << 10

    package private(set) var recipe = Recipe(name: nil)
    /// Whether it has servings, the headings of a recipe, or what only cooks measure.
    package private(set) var looksLikeRecipe = false
    /// Whether it is more than a list of things with a remark.
    package private(set) var isWholeRecipe = false
    /// The name, if another line could be it as well.
    package private(set) var guessedName: Text?
    /// A line that may say the servings, but not clearly.
    package private(set) var unclearServings: Text?
    /// The first step, if no heading says that the method begins there.
    package private(set) var guessedStep: Text?
    /// Lines that may belong to the other part.
    package private(set) var doubts: [Text] = []
    package let leftOut: [Text]

    private let outline: RecipeOutline
    private var entries: [Entry] { outline.entries }
    private var section: String?
    private var introduction: [Text] = []
    private var steps: [Text] = []
    private var remarks: [Text] = []
    private var hasRemarkAfterSteps = false

    /// For its ingredients or its method.
    package var hasHeadings: Bool { outline.hasIngredientsHeading || outline.hasMethodHeading }
    package var hasBothHeadings: Bool { outline.hasIngredientsHeading && outline.hasMethodHeading }

    /// Whether it has headings, servings, or steps that cook. A spoonful among errands is not enough.
    var isClearlyRecipe: Bool {
        hasHeadings || recipe.servings != nil || isWholeRecipe && cooksGroceries
    }

    /// Whether it has no name, though there is text above its ingredients that may be one.
    package var mayHideName: Bool {
        let above = entries.prefix { $0.role != .ingredient && $0.role != .ingredientsHeading }
        return recipe.name == nil
            && above.contains { ($0.role == .text || $0.line.wordCount > 4) && $0.line.mayBeName }
    }

    /// A longer text is a list, unless the person says otherwise. Weighing its words would take seconds.
    package static func isShortEnoughToGuess(_ text: Text) -> Bool {
        text.count <= guessedBytesMax && text.lines.count <= guessedLinesMax
    }

    package init(_ text: Text, fileName: Text = "") {
        let source = RecipeSource(text)
        let name = RecipeName(
            in: source.lines, isNamed: source.name != nil, file: FileNameWords(fileName))
        outline = RecipeOutline(source.lines, nameIndex: name?.index)
        leftOut = source.leftOut
        doubts = LineCheck.doubts(in: outline.entries)
        recipe.name = source.name
        introduction = source.description.map { [$0] } ?? []
        let servings = RecipeServings(in: entries, leftOut: leftOut)
        recipe.servings = servings.count
        unclearServings = servings.unclearLine
        for index in entries.indices { read(index, hasServings: index == servings.index) }
        if name?.isGuessed ?? source.isNameGuessed { guessedName = recipe.name }
        recipe.setMethod(introduction: introduction, steps: steps, remarks: remarks)
        judge()
    }

    // MARK: Lines

    private mutating func read(_ index: Int, hasServings: Bool) {
        let entry = entries[index]
        let line = entry.line
        let headsIngredients = index + 1 < entries.count && entries[index + 1].role == .ingredient
        switch entry.role {
        case .name:
            takeName(from: line, hasServings: hasServings)
        case .servings:
            if !hasServings || line.words.count > 2 { keep(entry) }
        case .ingredientsHeading:
            let isForOnePart = line.words.count > 1 && !hasServings && !recipe.ingredients.isEmpty
            section = isForOnePart ? line.text.string : nil
        case .methodHeading:
            section = nil
            if !steps.isEmpty || line.words.count > 3 { keep(entry) }
        case .otherHeading
        where headsIngredients && line.mayNameGroup:
            section = (line.text.before(":") ?? line.text).string
        case .otherHeading, .remarksHeading, .text:
            if headsIngredients, line.endsInColon { section = nil }
            keep(entry)
        case .ingredient: add(entry)
        case .note: addNote(at: index)
        }
    }

    /// Leaves the servings of “Pancakes (serves 2)” out of the name, and keeps an address as the source.
    private mutating func takeName(from line: RecipeLine, hasServings: Bool) {
        var name = line.announcedName ?? line.text
        if hasServings, let head = name.before(")")?.cut(atLast: "(")?.head { name = head }
        if let link = name.words.last?.trimming({ $0 == "(" || $0 == ")" }), Recipe.isLink(link) {
            remarks.append(link)
            name = name.cut(atLast: link)?.head ?? name
        }
        if name != line.text {
            name = name.trimming { $0.isSpace || ["(", "-", "–", ":"].contains($0) }
        }
        recipe.name = recipe.name ?? name.nonEmpty ?? line.text
    }

    private mutating func add(_ entry: Entry) {
        let line = entry.line
        var draft = Recipe.ingredient(RecipeLine.withoutListMark(line.text))
        draft.category = section
        recipe.ingredients.append(draft)
        if endsInRepetition { doubts.append(line.text) }
        let unit = draft.storedUnit
        let isPrepared = line.isMeasured && Sameness.bare(draft.said.name) != draft.said.name
        if unit.isKitchenMeasure || isPrepared || unit.one == "ml" && Recipe.isTapWater(draft) {
            looksLikeRecipe = true
        }
    }

    /// A copied page may have its ingredients twice, or a picture's caption “butter” above “2 tbsp butter”.
    private var endsInRepetition: Bool {
        let all = recipe.ingredients
        guard all.count > 1 else { return false }
        let before = all[all.count - 2].said
        let last = all[all.count - 1].said
        let isSameName = Folding.words(before.name).starts(with: Folding.words(last.name))
        func gist(_ draft: ItemDraft) -> Text {
            [draft.said.amount?.words ?? "", draft.said.name.words.first ?? ""].phrase
        }
        let beginsAgain = all.count >= 6 && all.suffix(3).map(gist) == all.prefix(3).map(gist)
        func lastWord(_ draft: ItemDraft) -> Text { Folding.words(draft.said.name).last ?? "" }
        // A second list may be for half as much. Eight kinds of flour are no such list.
        let opening = all.prefix(4).map(lastWord)
        let beginsAgainWithOtherAmounts =
            all.count >= 8 && all.suffix(4).map(lastWord) == opening
            && opening.contains { $0 != opening[0] }
        return before.amount == nil && isSameName || beginsAgain || beginsAgainWithOtherAmounts
    }

    private mutating func addNote(at index: Int) {
        let line = entries[index].line
        let above = entries[..<index].last { $0.role != .note }
        guard above?.role == .ingredient, let last = recipe.ingredients.indices.last else {
            return keep(entries[index])
        }
        // A note with the amount in other units is scaled only if it has nothing else.
        guard Recipe.measure(Text(recipe.ingredients[last].note ?? "")) == nil else {
            return remarks.append(line.whole)
        }
        recipe.ingredients[last].add(note: line.text)
    }

    private mutating func keep(_ entry: Entry) {
        let line = entry.line
        if isStep(entry) {
            if steps.isEmpty, !outline.hasMethodHeading { guessedStep = line.text }
            addStep(line)
        } else if recipe.ingredients.isEmpty, steps.isEmpty {
            introduction.append(line.whole)
        } else {
            remarks.append(line.whole)
            hasRemarkAfterSteps = !steps.isEmpty
        }
    }

    private func isStep(_ entry: Entry) -> Bool {
        let line = entry.line
        switch entry.part {
        // “Prep time: 20 minutes”, above the first step
        case .method:
            return !steps.isEmpty || !line.isTime || line.isMarked
                || line.beginsWithVerb && !line.text.contains(":")
        case .introduction: return false
        // The steps may follow “Equipment” without a heading.
        case .remarks:
            guard !outline.hasMethodHeading, line.isNumbered else { return false }
            return steps.isEmpty ? line.beginsWithVerb : !hasRemarkAfterSteps
        default:
            if !steps.isEmpty || line.isNumbered { return true }
            guard !outline.hasMethodHeading, !line.isAside, entry.role != .servings else {
                return false
            }
            let mayStandFirst = line.endsInColon || line.isSentence && endsWithIngredients
            return !recipe.ingredients.isEmpty || line.beginsWithVerb && mayStandFirst
        }
    }

    /// Then its method can only be above them.
    private var endsWithIngredients: Bool { entries.last?.role == .ingredient }

    private mutating func addStep(_ line: RecipeLine) {
        let continuesSentence =
            !line.startsParagraph && !line.isMarked && line.headingLevel == nil && !line.isAside
            && line.text.first == line.text.caseless.first
            && steps.last?.count ?? 0 > 50 && steps.last?.hasSuffix(".") == false
        if continuesSentence {
            steps[steps.count - 1] += " " + line.whole
        } else {
            steps.append(line.whole)
        }
    }

    // MARK: Whether it is a recipe

    /// Whether it has enough of a recipe to ask the person, even if that is too little to be sure.
    package var mayBeRecipe: Bool {
        guard !isWithoutFood else { return false }
        let hasMethod =
            outline.hasMethodHeading && (mentionsCooking || outline.hasIngredientsHeading)
        let hasSecondPart = recipe.servings != nil || steps.count(where: MarkedLine.isNumbered) > 1
        let hasTemperature =
            textLines.contains { $0.text.contains("°") }
            && textLines.count { $0.words.contains(where: RecipeLine.isOfCooking) } > 1
        return hasMethod || hasSecondPart && mostlyGroceries || hasTemperature || hasStepBelowFood
            || isCookingInProse
    }

    private mutating func judge() {
        guard !isShoppingList, !isWithoutFood, !hasHouseholdGoods else {
            looksLikeRecipe = false
            return
        }
        let isAnnounced = hasHeadings || recipe.servings != nil
        let isCooked = looksLikeRecipe || hasSignsOfCooking
        let hasSteps = !steps.isEmpty
        if recipe.ingredients.isEmpty {
            isWholeRecipe = false
        } else if outline.hasIngredientsHeading {
            isWholeRecipe = hasSteps || isCooked || recipe.name != nil
        } else if recipe.ingredients.contains(where: { $0.said.amount != nil }) {
            isWholeRecipe = hasSteps && (isAnnounced || isCooked || cooksGroceries)
        } else {
            isWholeRecipe = hasSteps && (isClearWithoutAmounts || cooksGroceries)
        }
        looksLikeRecipe = looksLikeRecipe || isAnnounced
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
        guard !outline.hasIngredientsHeading, !mentionsCooking else { return false }
        let listed = entries.filter { $0.role == .ingredient }.map { $0.line }
        let edibleCount = listed.count { line in
            let unit = line.ingredient.storedUnit
            return unit.isKitchenMeasure || line.isMeasured && !unit.isBoughtWhole
                || line.mentionsSomethingEdible
        }
        return 3 * edibleCount < listed.count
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

    private var hasStepBelowFood: Bool {
        let fromFood = entries.map { $0.line }.drop { !$0.mentionsGrocery || $0.isInstruction }
        let foods = fromFood.count { $0.words.prefix(8).contains(where: RecipeLine.isFood) }
        let hasStep = fromFood.dropFirst().contains { line in
            let hasVerb =
                line.words.prefix(3).contains(where: RecipeLine.isVerb) || line.endsWithVerb
            return hasVerb && line.wordCount > 1 && !line.isGrocery
        }
        return foods > 1 && 3 * foods >= entries.count && hasStep
    }

    /// “Take flour, milk and butter. Mix it, and fry it.”
    private var isCookingInProse: Bool {
        let sentences = textLines.filter { $0.isSentence }
        let words = Set(sentences.flatMap { $0.words }.prefix(Self.proseWordsMax))
        return 2 * sentences.count >= entries.count && words.count(where: RecipeLine.verbs.has) > 1
            && words.count(where: RecipeLine.isFood) > 2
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
