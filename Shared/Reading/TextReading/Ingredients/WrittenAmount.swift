internal import ItemRules
internal import PlainText

/// The amount with which a part of an ingredient begins, with all that belongs to it: “1 (6 oz) cup”, “390 g or 3 cups”.
struct WrittenAmount {
    private static let orMore = WordList("recipes.orMore")
    private static let countMax: Int64 = 999

    private(set) var amount: Amount
    let isInDigits: Bool
    /// Sizes, and the same amount in other units.
    private(set) var remarks: [Text] = []
    private(set) var rest: Text

    var isLength: Bool { ItemUnit.named(amount.unit)?.dimension == "cm" }

    init?(_ text: Text) {
        let bare = AmountSpelling.withSpelledFraction(AmountSpelling.withoutRoughly(text))
        isInDigits = TypedNumber(bare) != nil
        guard let number = TypedNumber(bare) ?? TypedNumber(words: bare), number.low > 0,
            isInDigits || !AmountSpelling.isIndefinite(number.rest)
        else { return nil }
        amount = Amount(number, nil)
        // “1/4th cup”, “6+ tomatoes”, “12-ounces”
        rest =
            number.rest.after(any: ["th ", "rd ", "e ", "ish ", "x ", " x ", "+ ", "- ", "-"])
            ?? number.rest
        let isApart = rest != number.rest || rest.first?.isLetter != true
        rest = rest.trimming { $0.isSpace || $0 == "-" }
        takeOrMore()
        while takeBrackets() {}
        if !number.isCount { rest = ItemWords.fractionOf.dropping(from: rest) ?? rest }
        takeSize()
        if let (unit, after) = ItemUnit.first(in: rest) {
            amount = Amount(number, unit)
            let endsClause = rest.dropLast(after.count).hasSuffix(",")
            rest = after.trimmed
            if endsClause { return }
            takeHalf()
            while takeBrackets() || takeOtherMeasure() || takeVagueAddition() {}
            // “1 lb 2 oz” is more than its first amount.
            let word = rest.words.first ?? ""
            guard !ItemWords.endsUnit(rest) || TypedNumber.until.has(word) else { return nil }
        } else {
            guard isApart, number.high <= Self.countMax * Amount.parts, takeCountedWord() else {
                return nil
            }
        }
        guard TypedNumber(AmountSpelling.withoutRoughly(rest.after("+")?.trimmed ?? rest)) == nil
        else { return nil }
    }

    /// Returns false if the number says which or how large a thing is: “9 inch crust”, “2% salt”.
    private mutating func takeCountedWord() -> Bool {
        guard let first = rest.first, let word = rest.words.first else { return true }
        if RecipeLine.pieces.has(Folding.words(word).phrase) {
            rest = rest.dropFirst(word.count).trimmed
            return true
        }
        guard first.isLetter else { return [",", ";", "(", "+", "-", "–"].contains(first) }
        // The Polish “por” is a leek, and the Portuguese one a preposition.
        let isTypistsGood = Language.typist?.catalogue.find(whole: word) != nil
        if AmountSpelling.isCountedName(rest) || isTypistsGood && Language.typingWords != nil {
            return true
        }
        let isOfCooking = RecipeLine.isOfCooking(Folding.words(word).phrase)
        return !ItemWords.saysWhich(word) && !ItemWords.endsUnit(word) && !isOfCooking
    }

    private mutating func takeBrackets() -> Bool {
        guard let (inside, after) = rest.after("(")?.cut(at: ")") else { return false }
        remarks.append(inside)
        rest = after.trimmed
        return true
    }

    private mutating func takeOrMore() {
        guard let after = Self.orMore.dropping(from: rest) else { return }
        remarks.append(rest.dropLast(after.count).trimmed)
        rest = after
    }

    /// “large”, “medium-sized,”
    private mutating func takeSize() {
        guard let word = rest.words.first, ItemWords.sizes.has(word.split("-")[0].split(",")[0])
        else { return }
        remarks.append(word.before(",") ?? word)
        rest = rest.dropFirst(word.count).trimmed
    }

    /// “1 tasse et demi”, “1 cucchiaio e ½”
    private mutating func takeHalf() {
        guard let (joint, after) = rest.cut(at: " "), Conjunctions.adds(joint),
            amount.low == amount.high,
            let half = TypedNumber(after) ?? TypedNumber(words: after),
            half.high == Amount.parts / 2, ItemUnit.first(in: half.rest.trimmed) == nil
        else { return }
        let sum = amount.low + half.low
        amount = Amount(low: sum, high: sum, unit: ItemUnit(stored: amount.unit).spelled(for: sum))
        rest = half.rest.trimmed
    }

    /// “or 3 cups”, “= 2½ cups”, “minus 2 tbsp”
    private mutating func takeOtherMeasure() -> Bool {
        let afterSign = rest.after(any: ["=", "/", "-", "–", "~"])?.trimmed
        if afterSign?.first == "(" {
            rest = afterSign ?? rest
            return true
        }
        guard
            let other = afterSign ?? TypedNumber.until.dropping(from: rest) ?? rest.after("minus "),
            let number = TypedNumber(other) ?? TypedNumber(words: other),
            let (_, after) = ItemUnit.first(in: number.rest.trimmed)
        else { return false }
        remarks.append((afterSign ?? rest).dropLast(after.count))
        rest = after.trimmed
        return true
    }

    /// “300 g + some flour”
    private mutating func takeVagueAddition() -> Bool {
        guard let (word, after) = rest.after("+ ")?.cut(at: " "),
            RecipeLine.vagueAmounts.has(Folding.words(word).joined(""))
        else { return false }
        remarks.append("+ " + word)
        rest = after
        return true
    }
}
