internal import ItemRules
internal import PlainText

/// For how many a recipe's text is.
struct RecipeServings {
    private typealias Entry = RecipeOutline.Entry

    private static let shortLineWordsMax = 6

    private(set) var count: Int64?
    /// Of the line that has the count.
    private(set) var index: Int?

    private let entries: [Entry]

    init(in entries: [RecipeOutline.Entry]) {
        self.entries = entries
        index = entries.firstIndex { $0.isChosen && $0.role == .servings }
        if let index {
            let line = entries[index].line
            count =
                line.servingsWithin ?? line.counts.first?.value ?? Recipe.firstNumber(in: line.text)
            if count == nil { self.index = nil }
            return
        }
        let firstIngredient = entries.firstIndex { $0.role == .ingredient } ?? 0
        // Nutrition is given for one serving, and equipment may be “1 serving bowl”.
        let places = entries.indices.filter { place in
            let line = entries[place].line
            guard !entries[place].isChosen || entries[place].role == .name else { return false }
            return entries[place].part != .remarks || line.servings ?? line.servingsWithin != 1
        }
        let outsideSteps = places.filter { place in
            let entry = entries[place]
            let isInstruction = entry.line.isNumbered || entry.line.beginsWithVerb
            let isInMethod = entry.part == .method && entry.role != .methodHeading
            let isStep = isInMethod || place > firstIngredient && isInstruction
            return entry.role != .ingredient && !isStep
        }
        let above = outsideSteps.filter { $0 < firstIngredient }
        // “Serves 4” goes before “Makes 12 rolls”.
        let ofPeople = places.filter { !entries[$0].line.counts.allSatisfy { $0.isYield } }
        let isClear =
            take(from: ofPeople) { $0.servings } || take(from: places) { $0.servings }
            || take(from: outsideSteps) { $0.servingsWithin }
            || take(from: above) { $0.countInBold }
        if !isClear { guess(among: places, above: above) }
    }

    private mutating func guess(among places: [Int], above: [Int]) {
        let texts = places.filter { entries[$0].role == .text }
        let announcing = above.filter { place in
            let line = entries[place].line
            return line.wordCount <= Self.shortLineWordsMax || line.beginsWithFiller
                || entries[place].role == .name || line.begins(with: RecipeSource.nameLabels)
        }
        let dish = entries.first { $0.role == .name }?.line.words.last
        _ =
            take(from: announcing) { $0.yield ?? $0.count(of: dish) }
            || take(from: above) { $0.forNumberAlone }
            || take(from: texts) { $0.servingsInSentence }
    }

    /// Returns whether one of the lines has a count.
    private mutating func take(from places: [Int], _ read: (RecipeLine) -> Int64?) -> Bool {
        for place in places {
            let line = entries[place].line
            guard let servings = read(line), servings > 1 || servings == 1 && line.isForOnePerson
            else { continue }
            count = servings
            index = place
            return true
        }
        return false
    }
}
