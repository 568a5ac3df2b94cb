package import PlainText

/// How a line says for how many a recipe is.
extension RecipeLine {
    static let servingWords = WordList(folding: "recipes.servings")
    private static let servingFillers = WordList(folding: "recipes.besideServings")
    static let pieces = WordList(folding: "recipes.pieces")

    /// “Serves 4”, “4 Personen”, “Makes 12 muffins”, but not “4 portions salmon” or “Makes 1 cup”.
    var servings: Int64? {
        let telling = words.prefix(max(1, wordCount)).filter { !Self.servingFillers.has($0) }
        let isNumberFirst = text.first?.digit != nil
        let isAlone =
            Self.servingWords.has(telling.first ?? "") && telling.count <= (isNumberFirst ? 1 : 3)
        let isPiecesAlone =
            isNumberFirst && Self.pieces.has(telling.first ?? "") && words.count == 1
        guard isAlone || isPiecesAlone, !Recipe.isMeasure(yield: text),
            !beginsWithVerb || telling.count == 1
        else {
            return nil
        }
        return Recipe.firstNumber(in: text) ?? text.words.compactMap(Self.count(spelled:)).first
    }

    /// The number beside a word such as “servings”, or else “pieces”, anywhere in the line.
    var servingsWithin: Int64? {
        let parts = text.words.filter { word in
            let isFiller =
                Self.servingFillers.has(Folding.words(word).phrase) || TypedNumber.until.has(word)
            return !isFiller && !["-", "–", ":"].contains(word)
        }
        let words = parts.map { Folding.words($0).first ?? "" }
        var counts = parts.indices.filter { Self.servingWords.has(words[$0]) }.compactMap {
            Self.count(before: $0, in: parts) ?? Self.count(at: $0 + 1, in: parts)
        }
        if !isSentence,
            ingredient.unit.isBlank || words.dropFirst().first.map(Self.pieces.has) == true
        {
            counts += parts.indices.filter { Self.pieces.has(words[$0]) }.compactMap {
                Self.count(before: $0, in: parts)
            }
        }
        // “Makes one cake, 8 servings”
        return counts.first { $0 > 1 } ?? counts.first
    }

    /// Of a range, the lower end. Nil before a label.
    private static func count(before index: Int, in parts: [Text]) -> Int64? {
        guard !parts[index].hasSuffix(":") || index == parts.count - 1 else { return nil }
        let endsRange = index > 1 && parts[index - 2].integer != nil
        return count(at: index - (endsRange ? 2 : 1), in: parts)
    }

    private static func count(at index: Int, in parts: [Text]) -> Int64? {
        guard parts.indices.contains(index), !Recipe.isMeasure(yield: Array(parts[index...]).phrase)
        else { return nil }
        return Recipe.firstNumber(in: parts[index]) ?? count(spelled: parts[index])
    }

    /// “(for about 6 pizzas)”, “Ingredients (22 dumplings)”. It is less certain than `servingsWithin`.
    var yield: Int64? {
        let parts = text.replacing("(", with: " ( ").replacing("~", with: " ").words
        for index in parts.indices.dropFirst() {
            let word = parts[index]
            let inDigits = word.first?.digit == nil ? nil : Recipe.firstNumber(in: word)
            guard let count = inDigits ?? Self.count(spelled: word) else { continue }
            let before = parts[index - 1]
            let rest = Array(parts[(index + 1)...]).phrase
            let isAnnounced = before == "(" || Self.servingFillers.has(Folding.words(before).phrase)
            let isSize =
                Self.isOfCooking(Folding.words(rest).first ?? "")
                || rest.after(any: ["x", "×"]) != nil
                || Recipe.isMeasure(
                    yield: (inDigits == nil ? Text(number: count) : word) + " " + rest)
            let isPlain =
                inDigits == nil
                || !word.contains { $0.digit == nil && !["-", "–", ")"].contains($0) }
            return isAnnounced && isPlain && !isSize && count > 1 ? count : nil
        }
        return nil
    }

    /// “For 4 glasses (1 l)”, whose brackets look like an ingredient's amount.
    var isYieldAlone: Bool {
        !isMarked && Self.servingFillers.has(words.first ?? "") && yield != nil
    }

    /// “… for 4 people.” Within a method, only this is clear.
    var servingsInSentence: Int64? {
        let parts = text.words
        for index in parts.indices.dropFirst() where parts[index].first?.digit != nil {
            guard Self.servingFillers.has(parts[index - 1]) else { continue }
            guard let number = TypedNumber(Array(parts[index...]).phrase),
                Self.servingWords.has(Folding.words(number.rest).first ?? "")
            else { continue }
            return number.low / Amount.parts
        }
        return nil
    }

    /// “Serves 1” is, and “Makes 1 tray” is not.
    var isForOnePerson: Bool {
        let last = words.last ?? ""
        return Self.servingWords.has(last) || Self.count(spelled: last) == 1
    }

    /// Whether a line that is no ingredient begins with a number that is no time, date or temperature.
    var beginsWithCount: Bool {
        let first = words.first ?? ""
        let isTime = Self.isOfCooking(first) || CalendarWords.month(first) != nil
        return TypedNumber(text)?.isCount == true && !words.isEmpty && !isTime && !isAside
    }

    /// RecipeMD has the yield above the ingredients, as in “**8 bagels**”.
    var countInBold: Int64? {
        isBold && !isMarked && ingredient.unit.isBlank ? ingredient.target : nil
    }

    var mentionsServings: Bool { words.contains(where: Self.servingWords.has) }

    /// Whether the line is a label such as “Servings:”, whose number stands below it.
    static func isLabel(_ line: Text) -> Bool {
        let label = MarkedLine(line)
        let last = Folding.words(label.text).last ?? ""
        return label.isHeading && (servingWords.has(label.text) || timeWords.has(last))
    }

    /// Articles do not count: “makes a good dinner”.
    private static func count(spelled word: Text) -> Int64? {
        let bare = Folding.words(word).phrase
        guard bare != "a", bare != "an", let number = TypedNumber(words: bare + " x"),
            number.isCount
        else { return nil }
        return number.low / Amount.parts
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
        return yields.contains(where: isMeasure(yield:)) ? nil : firstNumber(in: yields.phrase)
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
        return !unit.isBoughtWhole
    }

    package static func firstNumber(in text: Text) -> Int64? {
        var rest = text
        _ = rest.pop { $0.digit == nil }
        return rest.pop { $0.digit != nil }.latinDigits.integer
    }
}
