internal import PlainText

/// Amounts that are read without trouble, but may mean something else.
extension RecipeLine {
    var hasDoubtfulAmount: Bool {
        hasAmountBetweenFoods || mayHaveRangeAsFraction || isInMetres || hasSecondColumn
    }

    /// “3 m” are rather minutes.
    private var isInMetres: Bool { ingredient.said.amount?.unit == "m" }

    /// Steps may stand beside the ingredients: “30 g butter      Melt in a pan”.
    private var hasSecondColumn: Bool {
        guard let (head, tail) = text.replacing("\t", with: "    ").cut(atLast: "    ") else {
            return false
        }
        let second = RecipeLine(tail.trimmed)
        return RecipeLine(head).isMeasuredGrocery && second.isCapitalised && !second.isGrocery
    }

    /// Two lines may have run together: “Salt ¼ cup olive oil”.
    private var hasAmountBetweenFoods: Bool {
        let all = mainText.words
        guard let start = all.firstIndex(where: { TypedNumber($0) != nil }), start > 0,
            all[start - 1].last?.isLetter == true, Self.isFood(all[start - 1].folded),
            let second = TypedItem(Array(all[start...]).phrase), !second.amount.unit.isEmpty
        else { return false }
        return second.name.first?.isLetter == true && RecipeLine(second.name).isGrocery
    }

    /// “2/3 tomatoes” may be two or three.
    private var mayHaveRangeAsFraction: Bool {
        guard let (number, rest) = text.cut(at: " "), number == "2/3" || number == "3/4" else {
            return false
        }
        guard ItemWords.linking.dropping(from: rest) == nil else { return false }
        let name = rest.split(",")[0].caseless.squeezed
        let unit = ItemUnit.first(in: rest)?.unit
        guard unit?.isBoughtWhole != false else { return false }
        let countsSeveral = name.words.contains { word in
            word.hasSuffix("s") && ItemUnit.typed(word)?.isBoughtWhole == true
        }
        return countsSeveral || unit == nil && Plurals.singular(name) != name
    }
}
