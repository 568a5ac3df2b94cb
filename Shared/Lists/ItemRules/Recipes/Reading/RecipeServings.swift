internal import PlainText

/// For how many a recipe's text is.
struct RecipeServings {
    private typealias Entry = RecipeOutline.Entry

    private static let shortLineWordsMax = 6

    private(set) var count: Int64?
    /// Of the line that has the count.
    private(set) var index: Int?
    /// A line that may say the servings, but not clearly.
    private(set) var unclearLine: Text?

    private let entries: [Entry]

    /// - Parameter leftOut: front matter that the recipe does not keep.
    init(in entries: [RecipeOutline.Entry], leftOut: [Text]) {
        self.entries = entries
        let firstIngredient = entries.firstIndex { $0.role == .ingredient } ?? 0
        // Nutrition is given for one serving, and equipment may be “1 serving bowl”.
        let places = entries.indices.filter { place in
            let line = entries[place].line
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
        guard isClear, let index else {
            guess(outsideSteps: outsideSteps, above: above, leftOut: leftOut)
            return
        }
        let line = entries[index].line
        let isInLongRemark = line.words.count > line.wordCount + Self.shortLineWordsMax
        let isOutsideRemark = !YieldCount.all(in: line.mainText).isEmpty
        // A table of baking times may have a row for each size.
        let hasRival = outsideSteps.contains { place in
            let others = entries[place].line.counts.filter { $0.isOfPeople }
            return line.servings == nil && others.contains { $0.value > 1 && $0.value != count }
        }
        let isRounded = line.counts.contains { $0.isRoundedDown }
        if line.isSentence || isInLongRemark && !isOutsideRemark || hasRival || isRounded {
            unclearLine = line.text
        }
    }

    private mutating func guess(outsideSteps: [Int], above: [Int], leftOut: [Text]) {
        let texts = entries.indices.filter { entries[$0].role == .text }
        let announcing = above.filter { place in
            let line = entries[place].line
            return line.wordCount <= Self.shortLineWordsMax || line.beginsWithFiller
                || entries[place].role == .name || line.begins(with: RecipeSource.nameLabels)
        }
        let shortRemarks = texts.filter { place in
            let line = entries[place].line
            return line.wordCount <= Self.shortLineWordsMax && !line.beginsWithVerb
        }
        let dish = entries.first { $0.role == .name }?.line.words.last
        _ =
            take(from: announcing) { $0.yield ?? $0.count(of: dish) }
            || take(from: above) { $0.forNumberAlone }
            || take(from: texts) { $0.servingsInSentence }
        let hint =
            index ?? first(of: outsideSteps) { $0.mayGiveServings }
            ?? first(of: above) { $0.beginsWithCount }
            ?? first(of: announcing) { $0.beginsWithFiller && !$0.counts.isEmpty }
            ?? first(of: texts) { $0.mayGiveServingsInStep }
            ?? first(of: outsideSteps) { $0.isBareCount }
            ?? first(of: texts) { $0.text.contains(": ") && $0.isYieldAlone }
            ?? first(of: shortRemarks) { $0.forNumberAlone != nil }
            ?? first(of: above.filter(texts.contains)) { $0.endsInFewCount }
        unclearLine = hint.map { entries[$0].line.text } ?? leftOut.first(where: Self.countsThings)
    }

    /// “output: 24 cookies”
    private static func countsThings(_ field: Text) -> Bool {
        guard let value = field.cut(at: ": ")?.tail else { return false }
        let line = RecipeLine(FrontMatter.text(of: value))
        return line.beginsWithCount && line.words.count <= 2 && line.mentionsGrocery
            || line.isYieldAlone
    }

    private func first(of places: [Int], where matches: (RecipeLine) -> Bool) -> Int? {
        places.first { matches(entries[$0].line) }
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
