internal import ItemRules
internal import PlainText

/// A number in a line that may say for how many a recipe is. A weight, a time, a size or a number of trays is none.
struct YieldCount {
    private static let vessels = WordList(folding: "recipes.vessels")
    private static let yields = WordList(folding: "recipes.yields")
    private static let periods = WordList(folding: "recipes.periods")
    private static let clauseEnds: [Unicode.Scalar] = [",", ".", ";", ":", "|", "(", ")", "/", "!"]

    /// A larger number in brackets is more often one of calories.
    private static let bracketedMax: Int64 = 100

    /// Of a range, the lower end.
    let value: Int64
    /// “4 people”
    let isOfPeople: Bool
    /// “12 pieces”
    let isOfPieces: Bool
    /// “Serves 4”, “makes about 12 muffins”
    let isLabelled: Bool
    /// “Makes 12 rolls”, which may serve four.
    let isYield: Bool
    /// “for 6 pizzas”, “(22 dumplings)”
    let isAnnounced: Bool
    /// “a meal for two.”
    let isForNumberAlone: Bool

    static func all(in text: Text) -> [YieldCount] {
        let words = text.replacing("(", with: " ( ").replacing(":", with: ": ")
            .replacing(" /", with: " / ").replacing("~", with: " ").replacing("*", with: " ").words
        var counts: [YieldCount] = []
        var index = 0
        while index < words.count {
            let rest = Array(words[index...].prefix(8)).phrase
            guard let number = number(at: rest) else {
                index += 1
                continue
            }
            if let count = YieldCount(number, after: Array(words[..<index].suffix(5))) {
                counts.append(count)
            }
            index += max(1, rest.dropLast(number.rest.count).words.count)
        }
        return counts
    }

    /// English articles do not count: “makes a good dinner”.
    private static func number(at text: Text) -> TypedNumber? {
        if var number = TypedNumber(text.after("x") ?? text) {
            // The Italian range “10/12”
            if var upper = number.rest.after("/"), !upper.pop(while: { $0.digit != nil }).isEmpty {
                number.rest = upper
            }
            return number
        }
        // “a dozen”, “half a dozen”
        if let number = TypedNumber(words: text),
            let (unit, _) = ItemUnit.first(in: number.rest.trimmed), unit.dimension == "pcs",
            unit.size > 1
        {
            return number
        }
        var rest = text
        let word = rest.pop { $0.isLetter }
        guard var number = TypedNumber(words: word + " x"), word.folded != "a", word.folded != "an"
        else { return nil }
        let upper = TypedNumber.until.dropping(from: rest.trimmed).flatMap(TypedNumber.init(words:))
        number.rest = upper?.rest ?? rest
        return number
    }

    private init?(_ number: TypedNumber, after before: [Text]) {
        var rest = number.rest.after(any: ["ish", "+", "-tal"]) ?? number.rest
        var parts = number.low
        let unit = ItemUnit.first(in: rest.trimmed)
        if let unit, unit.unit.dimension == "pcs", unit.unit.size > 1 {
            parts *= unit.unit.size
            rest = unit.rest
        } else if unit?.unit.isBoughtWhole == false {
            return nil
        }
        let isSize =
            rest.trimmed.after(any: ["x", "×", "\"", "”", "%", "°", "-"]) != nil
            && rest.after(" - ") == nil
        // “14h”
        let isGlued = rest.first?.isLetter == true || rest.first == "º"
        let clause = rest.pop { !Self.clauseEnds.contains($0) }
        // In “20 cook, 4 servings”, the second word belongs to the next number.
        let ownWords = clause.words.prefix { TypedNumber($0) == nil || $0 == clause.words.first }
        let things = ownWords.compactMap { Folding.words($0).last }
        let isOfVessels = things.prefix(3).contains(where: Self.vessels.has)
        guard parts >= Amount.parts, !isSize,
            !RecipeLine.isOfCooking(things.first ?? ""), !Self.periods.has(things.first ?? "")
        else { return nil }
        // In “Prep 10 Servings: 4”, the word belongs to the next number.
        let labelsNext = TypedNumber(rest.after(":")?.trimmed ?? "") != nil
        let isAfterFiller = RecipeLine.servingFillers.has(things.first ?? "")
        isOfPeople =
            things.prefix(isAfterFiller ? 1 : 2).contains(where: RecipeLine.servingWords.has)
            && !labelsNext
        guard isOfPeople || !isOfVessels && !isGlued else { return nil }
        value = parts / Amount.parts
        isOfPieces = RecipeLine.pieces.has(things.first ?? "")

        let previous = before.last ?? ""
        let isFiller = RecipeLine.servingFillers.has(Folding.words(previous).phrase)
        let label = before.last { word in
            !["-", "–", ":", "(", "|"].contains(word)
                && !RecipeLine.servingFillers.has(Folding.words(word).phrase)
        }
        let endsSentence = label?.last == "." || label?.last == ","
        // “Serve 2 on each plate”
        let labels = Folding.words(label ?? "").filter { !RecipeLine.verbs.has($0) }
        isLabelled = labels.contains(where: RecipeLine.servingWords.has) && !endsSentence
        isYield = !isOfPeople && (isOfPieces || labels.contains(where: Self.yields.has))
        isAnnounced = isFiller || previous == "(" && value <= Self.bracketedMax
        let followsFor = before.suffix(2).contains { RecipeLine.partOpenings.has($0.folded) }
        isForNumberAlone = isFiller && followsFor && clause.trimmed.isEmpty
        let isRoundedDown = parts % Amount.parts != 0
        guard !isRoundedDown || value > 1 && (isOfPeople || isLabelled && !isYield) else {
            return nil
        }
    }
}
