internal import PlainText

/// Finds the lines of a recipe about which the person is asked. It judges them by other signs than
/// those that sorted them, so that a wrong choice which looked certain is still found.
struct LineCheck {
    private typealias Entry = RecipeOutline.Entry

    /// A line whose margin is smaller may belong to the other part.
    private static let certainMargin = 20
    /// Only so many words of a line are looked up in the catalogue.
    private static let wordsMax = 16

    private let entries: [Entry]
    private let quotesIngredients: Bool
    private let listedFoods: Set<Text>

    /// In the order of the text.
    static func doubts(in entries: [RecipeOutline.Entry]) -> [Text] {
        let check = LineCheck(entries)
        var aboveLastStep: Set<Text> = []
        var belowLastStep: [Text] = []
        return entries.indices.compactMap { place in
            let entry = entries[place]
            guard entry.role == .ingredient else {
                if entry.line.isInstruction || entry.role == .methodHeading {
                    aboveLastStep.formUnion(belowLastStep)
                    belowLastStep = []
                }
                return check.mayBeIngredient(at: place) || check.mayEndIngredients(at: place)
                    ? entry.line.text : nil
            }
            belowLastStep += listings(of: entry.line)
            let isRepeated = repeats(entry.line, aboveLastStep)
            return isRepeated || check.mayBeText(at: place) ? entry.line.text : nil
        }
    }

    /// A step or a table may repeat an ingredient. In other words and with another amount, it is rather for another part.
    private static func repeats(_ line: RecipeLine, _ earlier: Set<Text>) -> Bool {
        if earlier.contains(line.words.phrase) { return true }
        let amount = line.ingredient.said.amount?.words
        return foods(in: line).allSatisfy { food in
            guard let amount else { return earlier.contains(food) }
            return earlier.contains(food + "\n" + amount) || earlier.contains(food + "\n")
        }
    }

    /// The line's words, and each of its foods by itself and with the amount.
    private static func listings(of line: RecipeLine) -> [Text] {
        let amount = line.ingredient.said.amount?.words ?? ""
        return [line.words.phrase] + foods(in: line).flatMap { [$0, $0 + "\n" + amount] }
    }

    private static func foods(in line: RecipeLine) -> [Text] {
        let stems = ContextClues.stems(line.words.prefix(wordsMax).filter(RecipeLine.isFood))
        return stems.isEmpty ? [line.words.phrase] : stems
    }

    private init(_ entries: [Entry]) {
        self.entries = entries
        quotesIngredients = ContextClues.quotesIngredients(in: entries)
        let listed = entries.filter { $0.role == .ingredient || $0.role == .name }
        listedFoods = Set(listed.flatMap { ContextClues.stems($0.line.words) })
    }

    private func mayBeText(at place: Int) -> Bool {
        let entry = entries[place]
        let line = entry.line
        let isQuotedRemark = line.isQuoted && !quotesIngredients
        if entry.margin < Self.certainMargin || isQuotedRemark || line.endsInColon
            || line.isEquation || line.hasDoubtfulAmount
        {
            return true
        }
        // “or 200 g frozen”
        if Conjunctions.has(line.words.first ?? ""), !line.hasNumber { return true }
        // “4-cup loaf: 75 minutes”
        let hasTime = line.text.contains(": ") && line.words.contains(where: RecipeLine.isOfCooking)
        // “½ cup for the sauce”, below “olive oil”
        let lacksName =
            line.isMeasured && !line.mentionsGrocery
            && RecipeLine.partOpenings.has(line.ingredient.said.name.words.first ?? "")
        guard !line.hasNumber else { return hasTime || lacksName }
        if line.mentionsEquipment || line.beginsWithVerb || mayBeHeading(at: place) { return true }
        // “Ideas” may head things that the recipe does not need.
        let opensUnknownPart = entry.part == .beside && entries[place - 1].role == .otherHeading
        if opensUnknownPart, !entries[place - 1].line.namesPart { return true }
        return (line.wordCount > 2 || line.text.hasSuffix(".")) && !line.mentionsGrocery
    }

    /// “Cupcakes” or “Tomato sauce”, above the lines that have amounts.
    private func mayBeHeading(at place: Int) -> Bool {
        let line = entries[place].line
        let isAboveAmount = place + 1 < entries.count && entries[place + 1].line.isMeasured
        let endsInPart = RecipeLine.partNames.hasEnding(of: line.words.last ?? "")
        if line.words.count == 1, endsInPart { return true }
        let isFirst = line.startsParagraph || place > 0 && entries[place - 1].role != .ingredient
        // “Onion Paste”, in a copied page that has lost its gaps
        let isTitle = !line.isMarked && line.isCapitalised
        if isAboveAmount, isTitle, endsInPart || GroupHeading.soldParts.has(line.words.last ?? "") {
            return true
        }
        return isAboveAmount && isFirst && (!line.isMarked || endsInPart) && !line.isVague
    }

    /// A food that stands right below the last ingredient, whatever it was taken for.
    private func mayEndIngredients(at place: Int) -> Bool {
        let entry = entries[place]
        guard place > 0, entries[place - 1].role == .ingredient, !entry.line.startsParagraph,
            entry.role == .text || entry.role == .otherHeading, entry.line.wordCount <= 4
        else { return false }
        return !entry.line.isNumbered && !entry.line.namesPart && hasNewFood(entry.line)
    }

    private func mayBeIngredient(at place: Int) -> Bool {
        let entry = entries[place]
        let line = entry.line
        switch entry.role {
        case .note: return line.mentionsGrocery
        case .otherHeading:
            return line.isMarked
                ? !line.endsInColon && hasNewFood(line) : isGuessedHeading(at: place)
        case .text where !entry.isNutrition: break
        // “ingredients for refried beans”, with nothing below it
        case .ingredientsHeading:
            let isAboveMethod = entries.dropFirst(place + 1).first?.role == .methodHeading
            return isAboveMethod && hasNewFood(line)
        default: return false
        }
        if entry.margin > -Self.certainMargin { return true }
        // “(60 g cheese)” is optional.
        if let inside = line.text.after("(")?.before(")").map(RecipeLine.init), inside.isMeasured,
            entry.part != .method, hasNewFood(inside)
        {
            return true
        }
        guard !line.isNumbered, !line.isAside else { return false }
        // “Optional: add peppers”
        let isOptional = line.text.contains(": ") && line.begins(with: RecipeLine.vagueAmounts)
        let followsIngredient = place > 0 && entries[place - 1].role == .ingredient
        if isOptional, followsIngredient || hasNewFood(line) { return true }
        if entry.isUnderIngredients, line.isMarked, !line.beginsWithVerb,
            line.measuresFood || hasNewFood(line)
        {
            return true
        }
        guard hasNewFood(line) || line.isMeasuredGrocery && !line.isMarked else { return false }
        let isListed = line.isMarked && !line.isInstruction && !line.endsWithVerb
        if isListed, line.isMeasured { return true }
        guard entry.part != .remarks else { return false }
        if isListed, entry.part != .introduction, line.wordCount <= 4 { return true }
        let isAmongIngredients = ![.method, .beside, .unknown].contains(entry.part)
        let isOrder = RecipeLine.isVerb(line.words.first ?? "")
        if isAmongIngredients, !isOrder, line.measuresFood { return true }
        return line.isMeasured && !line.endsWithVerb && !line.isSentence
    }

    /// One that looks like the ingredient below it, and is not known by its words.
    private func isGuessedHeading(at place: Int) -> Bool {
        let line = entries[place].line
        let next = entries.dropFirst(place + 1).first
        let isLikeNext = next?.role == .ingredient && next?.line.isMarked == false
        let isKnown = line.namesPart || line.saysRecipe || line.isEmphasised
        return line.headingLevel == nil && isLikeNext && !isKnown
    }

    /// Whether it names a food that no ingredient names.
    private func hasNewFood(_ line: RecipeLine) -> Bool {
        line.words.prefix(Self.wordsMax).contains { word in
            !ContextClues.stems([word]).allSatisfy(listedFoods.contains) && RecipeLine.isFood(word)
        }
    }
}
