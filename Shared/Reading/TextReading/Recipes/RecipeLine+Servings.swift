internal import ItemRules
package import PlainText

/// How a line says for how many a recipe is.
extension RecipeLine {
    static let servingWords = WordList(folding: "recipes.servings")
    static let servingFillers = WordList(folding: "recipes.besideServings")
    static let pieces = WordList(folding: "recipes.pieces")

    /// “Serves 4”, “4 Personen”, “Makes 12 muffins”, but not “4 portions salmon” or “Makes 1 cup”.
    var servings: Int64? {
        let telling = words.prefix(max(1, wordCount)).filter { !Self.servingFillers.has($0) }
        let isNumberFirst = text.first?.digit != nil
        let isAlone =
            Self.servingWords.has(telling.first ?? "") && telling.count <= (isNumberFirst ? 1 : 3)
        let isPiecesAlone =
            isNumberFirst && Self.pieces.has(telling.first ?? "")
            && Folding.words(text.split(",")[0]).count == 1
            && (words.count == 1 || !mentionsGrocery)
        let hasOnlyCounts =
            telling.count > 1
            && telling.allSatisfy { Self.servingWords.has($0) || Self.pieces.has($0) }
        // “20 m 8 servings 158 cals”
        let isSummary =
            counts.contains { $0.isOfPeople } && words.count > 1
            && words.allSatisfy {
                $0.count == 1 || Self.servingWords.has($0) || Self.isOfCooking($0)
            }
        guard isAlone || isPiecesAlone || hasOnlyCounts || isSummary,
            !beginsWithVerb || telling.count == 1
        else { return nil }
        return servingsWithin ?? counts.first?.value
    }

    /// The number beside a word such as “servings”, or else “pieces”, anywhere in the line.
    var servingsWithin: Int64? {
        let mayCountPieces =
            !isSentence
            && (ingredient.unit.isBlank || words.prefix(2).contains(where: Self.pieces.has))
        let found =
            counts.filter { $0.isOfPeople } + counts.filter { $0.isLabelled && !$0.isYield }
            + counts.filter { $0.isLabelled }
            + counts.filter { $0.isOfPieces && mayCountPieces }
        // “Makes one cake, 8 servings”
        return (found.first { $0.value > 1 } ?? found.first)?.value
    }

    /// “(for about 6 pizzas)”, “Ingredients (22 dumplings)”. It is less certain than `servingsWithin`.
    var yield: Int64? { counts.first { $0.isAnnounced && $0.value > 1 }?.value }

    /// “5 crepes”, in a recipe for crepes.
    func count(of dish: Text?) -> Int64? {
        beginsWithCount && words == [dish ?? ""] ? counts.first?.value : nil
    }

    /// “A light meal for two.”
    var forNumberAlone: Int64? { counts.first { $0.isForNumberAlone }?.value }

    /// “For 4 glasses (1 l)”, whose brackets look like an ingredient's amount.
    var isYieldAlone: Bool { beginsWithFiller && yield != nil }

    /// “Makes 8" pie”, but not “Serving of rice”.
    var saysYield: Bool {
        !isMarked && Self.servingWords.has(words.first ?? "")
            && TypedNumber(text.cut(at: " ")?.tail ?? "") != nil
    }

    /// “For one tray”
    var beginsWithFiller: Bool {
        let first = words.first ?? ""
        return Self.servingFillers.has(first) && (!isMarked || Self.partOpenings.has(first))
    }

    /// “… for 4 people.” and “… Makes 24.” Within a method, only these are clear.
    var servingsInSentence: Int64? {
        YieldCount.all(in: mainText).first { $0.isLabelled || $0.isAnnounced && $0.isOfPeople }?
            .value
    }

    /// “Serves 1” is, and “Makes 1 loaf” is not.
    var isForOnePerson: Bool {
        let last = words.last ?? ""
        return wordCount <= 6 && counts.contains { $0.isOfPeople } || Self.servingWords.has(last)
            || TypedNumber(words: last + " x") != nil
    }

    /// Whether a line that is no ingredient begins with a number that is no time, date or temperature.
    var beginsWithCount: Bool {
        let number = TypedNumber(AmountSpelling.withoutRoughly(text))
        let first = Folding.words(number?.rest ?? "").first ?? ""
        let isTime = Self.isOfCooking(first) || CalendarWords.month(first) != nil
        return number?.isCount == true && !words.isEmpty && !isTime && !isAside
    }

    /// RecipeMD has the yield above the ingredients, as in “**8 bagels**”.
    var countInBold: Int64? {
        guard !isMarked, headingLevel == .max, TypedNumber(text) != nil else { return nil }
        return counts.first { $0.value > 1 }?.value
    }

    /// Without a colon, “Servings” and “Prep time” are labels only above a number or a time.
    static func isLabel(_ line: Text, of value: Text) -> Bool {
        let words = Folding.words(line)
        guard (1...2).contains(words.count), words.count == line.words.count, let last = words.last
        else { return false }
        if timeWords.has(last) { return Folding.words(value).first.map(isOfCooking) == true }
        let isNumber = TypedNumber(value)?.rest.isEmpty == true
        return isNumber && servingWords.has(last) && words.dropLast().allSatisfy(servingFillers.has)
    }

    /// Whether the line is a label such as “Servings:”, whose number stands below it.
    static func isLabel(_ line: Text) -> Bool {
        let label = MarkedLine(line)
        let last = Folding.words(label.text).last ?? ""
        return label.isHeading && (servingWords.has(label.text) || timeWords.has(last))
    }
}

extension Recipe {
    package static func saysOnlyServings(_ text: Text) -> Bool {
        let line = RecipeLine(text)
        return line.servings != nil && line.words.count == 1
    }

    /// “4 servings” and “12 muffins” say how many it makes. “750 g” and “1 cup” do not.
    package static func servings(inYields yields: [Text]) -> Int64? {
        if let count = yields.compactMap({ RecipeLine($0).servingsWithin }).first { return count }
        guard !yields.contains(where: isMeasure(yield:)) else { return nil }
        // A page may have “2” beside “2 dozen”.
        return yields.compactMap { YieldCount.all(in: $0).first?.value }.max()
    }

    /// Whether the first number of the text is a weight, a volume or a length.
    static func isMeasure(yield text: Text) -> Bool {
        var rest = text
        _ = rest.pop { $0.digit == nil }
        guard let number = TypedNumber(rest),
            let (unit, _) = ItemUnit.first(in: number.rest.trimmed)
        else {
            return false
        }
        return !unit.isBoughtWhole && unit.dimension != "pcs"
    }

    package static func firstNumber(in text: Text) -> Int64? {
        var rest = text
        _ = rest.pop { $0.digit == nil }
        return rest.pop { $0.digit != nil }.latinDigits.integer
    }
}
