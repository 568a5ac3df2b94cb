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
            belowLastStep.append(entry.line.words.phrase)
            let isRepeated = aboveLastStep.contains(entry.line.words.phrase)
            return isRepeated || check.mayBeText(at: place) ? entry.line.text : nil
        }
    }

    private init(_ entries: [Entry]) {
        self.entries = entries
        let listed = entries.filter { $0.role == .ingredient || $0.role == .name }
        listedFoods = Set(listed.flatMap { ContextClues.stems($0.line.words) })
    }

    private func mayBeText(at place: Int) -> Bool {
        let entry = entries[place]
        let line = entry.line
        if entry.margin < Self.certainMargin || line.isQuoted || line.endsInColon || line.isEquation
        {
            return true
        }
        // “or 200 g frozen”
        if Conjunctions.has(line.words.first ?? ""), !line.hasNumber { return true }
        // “4-cup loaf: 75 minutes”
        let hasTime = line.text.contains(": ") && line.words.contains(where: RecipeLine.isOfCooking)
        guard !line.hasNumber else { return hasTime }
        if line.mentionsEquipment || line.beginsWithVerb || mayBeHeading(at: place) { return true }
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
        case .text: break
        default: return false
        }
        if entry.margin > -Self.certainMargin { return true }
        guard !line.isNumbered, !line.isAside else { return false }
        // “Optional: add peppers”
        if line.text.contains(": "), line.begins(with: RecipeLine.vagueAmounts), hasNewFood(line) {
            return true
        }
        if entry.isUnderIngredients, line.isMarked, line.measuresFood, !line.beginsWithVerb {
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
