internal import ItemRules
internal import PlainText

/// What the other lines of a recipe say about whether one is an ingredient.
struct ContextClues {
    private typealias Entry = RecipeOutline.Entry

    /// Words count as the same if they begin alike, since endings differ.
    private static let stemBytes = 5
    private static let nameWordsMax = 5

    private let entries: [Entry]
    private let hasIngredientsHeading: Bool
    private let quotesIngredients: Bool
    /// For each line, what follows from those above it.
    private let fromAbove: [[IngredientClue]]

    init(_ entries: [RecipeOutline.Entry], hasIngredientsHeading: Bool) {
        self.entries = entries
        self.hasIngredientsHeading = hasIngredientsHeading
        quotesIngredients = Self.quotesIngredients(in: entries)
        var history = History()
        fromAbove = entries.map { history.read($0) }
    }

    /// Most authors quote remarks. Some set off their ingredients that way.
    static func quotesIngredients(in entries: [RecipeOutline.Entry]) -> Bool {
        let measured = entries.filter { $0.line.isMeasured && !$0.line.isSentence }
        return 2 * measured.count { $0.line.isQuoted } > measured.count
    }

    static func stems(_ words: [Text]) -> [Text] {
        words.filter { $0.count > 2 }.map { Text(bytes: $0.bytes.prefix(stemBytes)) }
    }

    private func hasAmount(at place: Int) -> Bool {
        guard entries.indices.contains(place), entries[place].role == .text else { return false }
        return entries[place].line.isMeasured && !entries[place].line.isSentence
    }

    func clues(at place: Int) -> [IngredientClue] {
        let entry = entries[place]
        let line = entry.line
        let before = place > 0 ? entries[place - 1].line : nil
        let next = place + 1 < entries.count ? entries[place + 1] : nil
        // An unknown heading right after the ingredients may have more of them.
        let isAmongIngredients = entry.part == .beside && entry.followsIngredients
        let part = isAmongIngredients ? .aboveMethod : entry.part
        let isPastIngredients = hasIngredientsHeading && [.method, .beside].contains(part)
        let isLikeLineBefore = before?.isEmphasised == true && before?.isMeasured == true
        let isShort = !line.hasNumber && !line.isInstruction && line.wordCount <= Self.nameWordsMax
        let isBare = !line.hasNumber && !line.isMarked
        let isPlainIngredient =
            line.isMeasuredGrocery && line.text.first?.isLetter == false
            && line.wordCount <= Self.nameWordsMax
        let continuesAmounts = hasAmount(at: place - 1) && isPlainIngredient
        let isAlone =
            line.startsParagraph && next?.line.startsParagraph != false && !continuesAmounts
        let facts: [(IngredientClue, Bool)] = [
            (.pastIngredients, isPastIngredients),
            (.quoted, line.isQuoted && !quotesIngredients),
            (.emphasis, line.isEmphasised && !line.hasNumber && !isLikeLineBefore),
            (.endsList, isShort && hasAmount(at: place - 1) && next?.role == .methodHeading),
            (.opensList, isBare && line.startsParagraph && hasAmount(at: place + 1)),
            (.aloneInParagraph, isAlone && !line.isMarked && boundary(above: place) != .usualGap),
        ]
        return facts.filter { $0.1 }.map { $0.0 } + fromAbove[place] + [part.clue].compactMap { $0 }
    }

    func boundary(above place: Int) -> IngredientFinder.Boundary {
        guard place > 0, entries[place - 1].role == .text else { return .heading }
        let line = entries[place].line
        let before = entries[place - 1].line
        let hasOtherMark = line.isMarked != before.isMarked || line.isNumbered != before.isNumbered
        if hasOtherMark || line.isQuoted != before.isQuoted {
            return line.startsParagraph ? .otherMarkAndGap : .otherMark
        }
        guard line.startsParagraph else { return .none }
        return before.startsParagraph ? .usualGap : .gap
    }
}

/// What is known of the lines that have been read.
private struct History {
    /// A shorter sentence may be a remark among the ingredients.
    private static let proseWordsMin = 13

    private var stemsAboveStep: Set<Text> = []
    private var stemsBelowStep: [Text] = []
    private var stepIndentation: Int?
    private var isBelowProse = false
    /// “For the frosting:”
    private var isUnderPartName = false

    /// Returns the clues that the earlier lines give for this one.
    mutating func read(_ entry: RecipeOutline.Entry) -> [IngredientClue] {
        let line = entry.line
        let name = RecipeLine.withoutBrackets(line.ingredient.said.name)
        let names = ContextClues.stems(Folding.words(name))
        // A frosting has butter too, but another amount of it.
        let amount = line.ingredient.said.amount?.words ?? ""
        let stems = names + names.suffix(amount.isEmpty ? 0 : 1).map { amount + $0 }
        let isRepeated = !stems.isEmpty && stems.allSatisfy(stemsAboveStep.contains)
        let isUnderStep = stepIndentation.map { line.indentation > $0 } == true
        let facts: [(IngredientClue, Bool)] = [
            (.repeatsIngredient, isRepeated && !entry.isUnderIngredients && !isUnderPartName),
            (.underStep, isUnderStep),
            (
                .underPartName,
                isUnderPartName && !line.hasNumber && !line.isInstruction && entry.part != .method
            ),
            (.bulletUnderIngredients, entry.isUnderIngredients && line.isMarked && !isBelowProse),
        ]

        let isStep = entry.role == .text && line.isInstruction
        if isStep || entry.role == .methodHeading {
            stemsAboveStep.formUnion(stemsBelowStep)
            stemsBelowStep = []
        } else if entry.role == .text {
            stemsBelowStep += stems
        }
        if !isUnderStep {
            stepIndentation = line.isNumbered && !line.hasNumber ? line.indentation : nil
        }
        if entry.role != .text || isStep { isUnderPartName = line.namesPart && !line.isMarked }
        let isProse = isStep && line.startsParagraph && line.wordCount >= Self.proseWordsMin
        isBelowProse = entry.role == .text && (isBelowProse || isProse && !stemsAboveStep.isEmpty)
        return facts.filter { $0.1 }.map { $0.0 }
    }
}

extension RecipeOutline.Part {
    fileprivate var clue: IngredientClue? {
        switch self {
        case .unknown, .group, .aboveMethod: nil
        case .introduction: .inIntroduction
        case .ingredients: .underIngredients
        case .beside: .besideIngredients
        case .method: .underMethod
        case .remarks: .inRemarks
        }
    }
}
