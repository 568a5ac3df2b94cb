internal import ItemRules
internal import PlainText

/// Says of each line of a recipe what it is, and in which part it stands.
struct RecipeOutline {
    /// By the headings alone.
    enum Part {
        /// There is no heading for the ingredients, and none for the method below.
        case unknown
        /// Above the heading of the ingredients.
        case introduction
        case ingredients
        /// Under a lesser heading within the ingredients.
        case group
        /// Under an unknown heading of the same rank as that of the ingredients or the method.
        case beside
        case aboveMethod
        case method
        case remarks
    }

    enum Role {
        case name, servings
        case ingredientsHeading, methodHeading, remarksHeading, otherHeading
        case ingredient, text
        /// Indented below a line with an amount.
        case note
    }

    struct Entry {
        let line: RecipeLine
        var role: Role
        var part: Part
        /// Whether the person has given it its role.
        var isChosen = false
        /// Whether no step stands between the ingredients and this line.
        var followsIngredients = false
        /// Whether it is in the paragraph below a heading such as “Nutrition”, where “60 g sugar” is no ingredient.
        var isNutrition = false

        var isUnderIngredients: Bool { part == .ingredients || part == .group }
    }

    /// More lines below one ingredient are text of their own.
    private static let noteLinesMax = 5

    private(set) var entries: [Entry] = []
    let hasIngredientsHeading: Bool
    let hasMethodHeading: Bool

    private var part: Part
    /// Of the heading with which the part began.
    private var level = Int.max
    private var isMethodAhead: Bool
    private let lastMethodHeading: RecipeLine?

    init(_ lines: [RecipeLine], nameIndex: Int?) {
        let others = lines.indices.filter { $0 != nameIndex }.map { lines[$0] }
        hasIngredientsHeading = others.contains { $0.beginsIngredients }
        let belowIngredients = others.drop { !$0.beginsIngredients }
        hasMethodHeading =
            others.contains { $0.beginsMethod } || belowIngredients.contains { $0.saysRecipe }
        isMethodAhead = hasMethodHeading
        lastMethodHeading = others.last { $0.beginsMethod }
        // “Optional ingredients” may be the first such heading, but not the first ingredients.
        let aboveHeading = others.prefix { !$0.beginsIngredients }
        let hasIntroduction =
            hasIngredientsHeading && aboveHeading.count { $0.isMeasuredGrocery } < 3
        part = hasIntroduction ? .introduction : hasMethodHeading ? .aboveMethod : .unknown
        for index in lines.indices {
            let following = Array(lines.dropFirst(index + 1).prefix(4))
            let role = index == nameIndex ? .name : role(of: lines[index], above: following)
            enter(lines[index], as: role)
        }
        findIngredients()
    }

    private func role(of line: RecipeLine, above following: [RecipeLine]) -> Role {
        let amountsFollow = following.contains { $0.hasNumber && !$0.isSentence }
        // “ingredients for a dip” may be one of the ingredients.
        let isListed = line.headingLevel == nil && !line.startsParagraph && part == .ingredients
        let mayBeOtherText = part == .method || isListed
        if line.beginsIngredients, !mayBeOtherText || amountsFollow || line.words.count == 1 {
            return .ingredientsHeading
        }
        if line.servings != nil { return .servings }
        let isWithinIngredients = part == .ingredients || part == .group || part == .aboveMethod
        let isRecipeItself = line.saysRecipe && hasIngredientsHeading && isWithinIngredients
        // “Assembly” may head a group of ingredients too.
        let headsAmounts = following.first.map { $0.isMeasured && !$0.isSentence } == true
        if line.beginsMethod, isWithinIngredients, headsAmounts, line !== lastMethodHeading {
            return .otherHeading
        }
        if line.beginsMethod || isRecipeItself { return .methodHeading }
        // A letter may begin with a greeting too.
        let endsLetter = line.isClosing && entries.contains { $0.line.isMeasured }
        if line.beginsRemarks || endsLetter { return .remarksHeading }
        if line.saysRecipe { return .otherHeading }
        guard line.headingLevel == nil else {
            let isIngredient = line.isMeasured && line.isBold && !line.ingredient.unit.isBlank
            return isIngredient ? .text : .otherHeading
        }
        if isNote(line) { return .note }
        let heading = GroupHeading(line, above: following)
        return heading?.isLikely(in: part) == true ? .otherHeading : .text
    }

    private func isNote(_ line: RecipeLine) -> Bool {
        let recent = entries.suffix(Self.noteLinesMax)
        guard let above = recent.last(where: { $0.role != .note }), above.role == .text,
            above.line.isMeasured, line.indentation > above.line.indentation, !line.startsParagraph
        else { return false }
        // A copied page has a space where a step had its number.
        if line.indentation == above.line.indentation + 1, line.isSentence { return false }
        // “or 200 g frozen”, “and crushed”
        let goesOn = Conjunctions.has(line.words.first ?? "")
        return !line.hasNumber && !line.isNumbered
            && (line.wordCount > 5 || line.beginsWithVerb || goesOn || line.mainText.isEmpty)
    }

    private mutating func enter(_ line: RecipeLine, as role: Role) {
        let lineLevel = line.headingLevel ?? .max
        let isOfSameRank = lineLevel <= level && lineLevel != .max && level != .max
        switch role {
        case .ingredientsHeading: begin(.ingredients, at: lineLevel)
        case .methodHeading:
            begin(.method, at: lineLevel)
            isMethodAhead = false
        case .remarksHeading:
            if part != .introduction { begin(.remarks, at: lineLevel) }
        case .otherHeading:
            let isWithinIngredients = part == .ingredients || part == .group
            let endsPart = isOfSameRank || part == .remarks && level == .max
            if endsPart, isMethodAhead {
                part = .aboveMethod
            } else if endsPart {
                part = hasIngredientsHeading || hasMethodHeading ? .beside : .unknown
            } else if isWithinIngredients {
                part = .group
            }
        default: break
        }
        let isStep = part == .method || role == .text && (line.isSentence || line.beginsWithVerb)
        // “Optional glaze”, below the method
        let headsPart =
            role == .otherHeading && line.mayNameGroup
            && RecipeLine.partNames.has(line.words.last ?? "")
        let followsIngredients =
            role == .ingredientsHeading || headsPart
            || entries.last?.followsIngredients == true && !isStep
        var entry = Entry(
            line: line, role: role, part: part, followsIngredients: followsIngredients)
        if let above = entries.last, role == .text {
            let isFirst = above.role == .remarksHeading && above.line.beginsNutrition
            entry.isNutrition = isFirst || above.isNutrition && !line.startsParagraph
        }
        entries.append(entry)
    }

    private mutating func begin(_ new: Part, at newLevel: Int) {
        part = new
        level = newLevel
    }

    private mutating func findIngredients() {
        let context = ContextClues(entries, hasIngredientsHeading: hasIngredientsHeading)
        let places = entries.indices.filter {
            entries[$0].role == .text && !entries[$0].isNutrition
        }
        let candidates = places.map { place in
            let clues = entries[place].line.clues + context.clues(at: place)
            return IngredientFinder.Candidate(
                votes: clues.reduce(-IngredientClue.votesNeeded) { $0 + $1.votes },
                boundary: context.boundary(above: place)
            )
        }
        for (place, margin) in zip(places, IngredientFinder.margins(of: candidates)) {
            let line = entries[place].line
            let hasLetters = line.text.contains { $0.isLetter }
            if margin > 0, hasLetters, !Recipe.isLink(line.text), !line.isLabelledRemark,
                !line.isEquipment, !line.saysYield
            {
                entries[place].role = .ingredient
            }
        }
    }
}
