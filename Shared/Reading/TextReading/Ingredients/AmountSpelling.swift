internal import ItemRules
internal import ListCRDT
package import PlainText

/// Spellings of an amount that are clear in an ingredient. On a list, “one onion” or “1 St Ei” may be a name.
package enum AmountSpelling {
    static let approximately = WordList(folding: "recipes.approximately")
    private static let fractions = WordList("recipes.halfThirdQuarter")
    private static let indefinite = WordList(folding: "recipes.indefinite")
    private static let countedNames = WordList(folding: "recipes.countedNames")
    /// A larger number of inches is the size of a pie crust or a tortilla.
    private static let inchesMax: Int64 = 4

    /// Corrects what a list would read as another amount.
    static func corrected(_ line: Text) -> Text {
        let steps: [(Text) -> Text] = [
            AmountMarkup.removed, HalfAmount.joined, SizedAmount.partOfPackage,
            SizedAmount.movedToFront,
            { SizedAmount.bracketed($0) ?? $0 },
            withoutFactorOfOne,
            UnitSpelling.corrected, withSpelledFraction, withSum,
            withFirstAmountInFront, withMixedNumber,
            withTightRange,
            withoutDash, withCupsApart, withFraction, { withOneUnit(inRange: $0) ?? $0 },
        ]
        return steps.reduce(line) { $1($0) }
    }

    /// “40 g butter + 20 g for the tin” for “butter 40 g + 20 g for the tin”, of which only the last amount would be read.
    private static func withFirstAmountInFront(_ line: Text) -> Text {
        let words = line.words
        guard let start = words.firstIndex(where: { TypedNumber($0) != nil }), start > 0,
            let first = LeadingAmount(Array(words[start...]).phrase),
            let (joint, further) = first.rest.trimming({ $0.isSpace || $0 == "," }).cut(at: " "),
            joint == "+" || Conjunctions.has(joint), TypedNumber(further) != nil
        else { return line }
        let name = Array(words[..<start]).phrase.trimming { [" ", ",", ":", "-"].contains($0) }
        guard RecipeLine(name).mentionsGrocery, !name.contains("("),
            !ItemWords.beforeNoAmount.has(name.words.last ?? "")
        else { return line }
        let written = Array(words[start...]).phrase.dropLast(first.rest.count)
        return [written, name, joint, further].phrase
    }

    /// “1 - 1/2 cups”, “1,3/4 cups”, “3/2 cups” and “11/2 cups”
    private static func withMixedNumber(_ line: Text) -> Text {
        if let (whole, rest) = line.cut(at: " - ") ?? line.cut(at: ","), whole.integer != nil,
            let part = TypedNumber(rest), part.high < Amount.parts,
            ItemUnit.first(in: part.rest.trimmed) != nil
        {
            return whole + " " + rest
        }
        guard let (number, rest) = line.cut(at: " "), let (above, below) = number.cut(at: "/"),
            let parts = above.integer, let divisor = below.integer, (2...4).contains(divisor),
            parts > divisor, ItemUnit.first(in: rest) != nil
        else { return line }
        // “11/2” has lost its space.
        let isMixed = (11...99).contains(parts) && (1..<divisor).contains(parts % 10)
        guard isMixed || parts < 10 else { return line }
        let value = (isMixed ? parts / 10 * divisor + parts % 10 : parts) * Amount.parts / divisor
        return Amount(low: value, high: value, unit: "").words + " " + rest
    }

    /// “pinch of salt”, “Dose Tomaten”, “płaska łyżka soli”
    static func withOneUnitImplied(_ line: Text) -> Text? {
        guard let (first, rest) = line.cut(at: " ") else { return nil }
        let measured = ItemWords.sizes.has(first) ? rest : line
        guard let (unit, after) = ItemUnit.first(in: measured), after.first == " ",
            !ItemWords.endsUnit(after.trimmed)
        else { return nil }
        let written = measured.dropLast(after.count)
        // “g flour” has lost its number.
        let isWord = unit.kind != .symbol || unit.isKitchenMeasure && written.count > 2
        let isPlural =
            unit.one != unit.many && ItemUnit.named(written)?.isSingular == false
            || written.before("s").flatMap(ItemUnit.typed)?.kind == .package
        guard isWord, !isPlural else { return nil }
        let isLinked = ItemWords.linking.dropping(from: after.trimmed) != nil
        let isName = Catalogue.first { $0.find(whole: line) } != nil
        let namesFood =
            unit.isKitchenMeasure
            || Folding.words(after).prefix(4).contains(where: RecipeLine.isFood)
        return !isName && (isLinked || namesFood) ? "1 " + line : nil
    }

    /// “1 x 400 g lentils”, which would be stored as “1 400 g lentils”.
    private static func withoutFactorOfOne(_ line: Text) -> Text {
        guard let rest = line.after(any: ["1 x", "1x", "1 ×", "1×"])?.trimmed,
            let number = TypedNumber(rest), let (_, name) = ItemUnit.first(in: number.rest.trimmed)
        else { return line }
        return ItemUnit.first(in: name.trimmed)?.unit.kind == .package ? line : rest
    }

    /// “one third cup”, “une demi-cuillère”, “1 half pineapple”
    static func withSpelledFraction(_ line: Text) -> Text {
        let (first, rest) = line.cut(at: " ") ?? (line, "")
        let hasArticle = first == "1" || Recipe.one.has(first)
        var tail = hasArticle ? rest : line
        let word = tail.pop { $0.isLetter }
        let name = tail.after(any: [" ", "-"]) ?? ""
        let isHalfAndHalf = Folding.words(name).prefix(2).contains(word.folded)
        guard let index = fractions.index(of: word), !name.isEmpty, !isHalfAndHalf,
            hasArticle || ItemUnit.first(in: name) != nil
        else { return line }
        return TypedNumber.signs.first { $0.below == Int64(index + 2) }.map { $0.sign + " " + name }
            ?? line
    }

    /// “3 + ¼ cup”, “1+3/4 cups”, “1 + 1 tbsp”
    private static func withSum(_ line: Text) -> Text {
        guard let first = TypedNumber(line),
            let rest = first.rest.trimmed.after(any: ["+", "plus "]),
            let second = TypedNumber(rest.trimmed), second.rest.trimmed.first?.isLetter == true
        else { return line }
        let sum = Amount(low: first.low + second.low, high: first.high + second.high, unit: "")
        return sum.words + second.rest
    }

    /// “1.5- 2 lb” is a range, and “1- 150 g” a numbered line.
    private static func withTightRange(_ line: Text) -> Text {
        guard let low = TypedNumber(line), let rest = low.rest.after("- "),
            let high = TypedNumber(rest), high.low > low.low, high.low <= 2 * low.low
        else { return line }
        return line.dropLast(low.rest.count) + "-" + rest
    }

    /// “200 g - flour”
    private static func withoutDash(_ text: Text) -> Text {
        guard let (amount, name) = text.cut(at: " - "), name.first?.isLetter == true,
            RecipeLine.isAmount(amount)
        else { return text }
        return amount + " " + name
    }

    /// “1c cream”. Outside a recipe, that may be a temperature or a size.
    private static func withCupsApart(_ text: Text) -> Text {
        guard let (number, name) = text.cut(at: "c "), number.last?.digit != nil, number.count < 4,
            TypedNumber(number)?.rest.isEmpty == true, number.integer ?? 0 < 10
        else { return text }
        return number + " c " + name
    }

    /// “0.333 cup”, and the Italian ranges “4/5 fettine” and “200/250 g”.
    private static func withFraction(_ line: Text) -> Text {
        guard let (number, rest) = line.cut(at: " ") else { return line }
        if let (above, below) = number.cut(at: "/"), let low = above.integer,
            let high = below.integer
        {
            let isCounted =
                low > 3 && (1...2).contains(high - low) && ItemUnit.first(in: rest) == nil
            let isRange = isCounted || low >= 20 && high > low
            return isRange ? above + "-" + below + " " + rest : line
        }
        // “1.125 kg” has a rule of its own.
        let decimals = number.cut(at: ".")?.tail ?? ""
        let unit = ItemUnit.first(in: rest)?.unit
        let isOfKitchen = unit?.isKitchenMeasure == true || unit?.dimension == "oz"
        let isComputed =
            decimals.count > 3 || isOfKitchen || number.hasPrefix("0.") && unit?.finer == nil
        return isComputed && !decimals.contains { $0.digit == nil }
            ? fraction(number) + " " + rest : line
    }

    /// Programs write a third as 0.333, and “1.125” could be read as a thousand.
    package static func fraction(_ number: Text) -> Text {
        guard let (whole, decimals) = number.cut(at: "."), decimals.count > 2 else { return number }
        let signs: [(start: Text, sign: Text)] = [
            ("33", "⅓"), ("66", "⅔"), ("125", "⅛"), ("375", "⅜"), ("625", "⅝"), ("875", "⅞"),
            ("16", "⅙"),
        ]
        guard let sign = signs.first(where: { decimals.hasPrefix($0.start) })?.sign else {
            return whole + "." + decimals.dropLast(decimals.count - 2)
        }
        return (whole == "0" ? "" : whole) + sign
    }

    /// “about 2”, “ok.950ml”, “+-200 g”
    static func withoutRoughly(_ text: Text) -> Text {
        if let rest = text.after(any: ["~", "±", "≈", "+/-", "+-", ">", "≥", "<", "≤"]) {
            return rest.trimmed
        }
        var rest = text
        let words = rest.pop { $0.isLetter || $0 == "." || $0 == " " }.trimmed
        let isBeforeDigits = !rest.isEmpty && approximately.has(words.before(".") ?? words)
        if isBeforeDigits { return rest }
        return ItemWords.roughly.dropping(from: text)?.trimmed ?? text
    }

    /// “star anise”, whose first word is otherwise a grade.
    static func isCountedName(_ text: Text) -> Bool {
        let words = Folding.words(text)
        return (1...2).contains { countedNames.has(Array(words.prefix($0)).phrase) }
    }

    /// The line with its amount spelled as on a list.
    static func plain(_ line: Text) -> Text? {
        let bare = withoutRoughly(line)
        if let number = TypedNumber(words: bare) { return withDigits(number) }
        guard let number = TypedNumber(bare) else { return nil }
        let digits = bare.dropLast(number.rest.count)
        if let below = number.rest.after(any: ["\\", " / ", " /", "/ "]), below.first?.digit != nil
        {
            return digits + "/" + below
        }
        return plain(afterNumber: number.rest.trimmed).map { digits + " " + $0 } ?? bare
    }

    private static func plain(afterNumber text: Text) -> Text? {
        if let (name, tail) = text.after("[")?.cut(at: "]") { return name + tail }
        guard text.first?.isLetter == true, let (word, name) = (text + " ").cut(at: " ") else {
            return nil
        }
        if RecipeLine.pieces.has(Folding.words(word).phrase) { return "x " + name }
        // “2 di uova”
        if let thing = ItemWords.linking.dropping(from: text) { return thing }
        // “2 tbsp, 28 g butter”, but not “1 lb 2 oz beef”
        let unitWord = word.before(",") ?? word
        if let unit = ItemUnit.typed(unitWord), let number = TypedNumber(name),
            let (other, rest) = ItemUnit.first(in: number.rest.trimmed),
            other.dimension != unit.dimension
        {
            // “1 cup 8oz/240g butter”
            let thing = rest.first == "/" ? rest.cut(at: " ")?.tail.trimmed ?? "" : rest.trimmed
            return unitWord + " (" + name.trimmed.dropLast(thing.count).trimmed + ") " + thing
        }
        // “250G sugar”, “1lata de leite”
        if ItemUnit.typed(word.caseless) != nil { return word.caseless + " " + name }
        if isCountedName(text) || Catalogue.first({ $0.find(whole: text) }) != nil {
            return "x " + text
        }
        // “1Knoblauchzehe”, but not “1st”
        return word.count > 4 ? text : nil
    }

    /// Makes “800-1200 g tomatoes” of “800g-1200g tomatoes”.
    private static func withOneUnit(inRange line: Text) -> Text? {
        guard let low = TypedNumber(line), low.low == low.high else { return nil }
        var rest = low.rest.trimmed
        let word = rest.pop { $0.isLetter }
        guard let unit = ItemUnit.typed(word),
            let upper = rest.trimmed.after(any: ["-", "–"])
                ?? TypedNumber.until.dropping(from: rest.trimmed),
            let high = TypedNumber(upper.trimmed), high.low > low.low,
            ItemUnit.first(in: high.rest.trimmed)?.unit.counts(as: unit) == true
        else { return nil }
        return line.dropLast(low.rest.count) + "-" + upper.trimmed
    }

    /// “2 inches of ginger”
    static func piece(measuredIn line: Text) -> ItemDraft? {
        guard let number = TypedNumber(line), number.isCount,
            let rest = SizedAmount.afterInches(number.rest),
            number.low <= inchesMax * Amount.parts || CutLength.isMeasured(rest)
        else { return nil }
        let name = ItemWords.linking.dropping(from: rest) ?? rest
        return ItemDraft(name: name.string, target: number.low / Amount.parts, unit: "inch")
    }

    /// Whether an article before these words is no number: “a little”, “a good amount”.
    static func isIndefinite(_ text: Text) -> Bool {
        Folding.words(text).prefix(2).contains(where: indefinite.has)
    }

    /// “Two eggs” and “una cebolla”, but not “a little salt” or “half and half”.
    private static func withDigits(_ number: TypedNumber) -> Text? {
        var high = number.high
        var rest = number.rest.trimmed
        if let upper = TypedNumber.until.dropping(from: rest).flatMap(TypedNumber.init(words:)) {
            high = upper.high
            rest = upper.rest.trimmed
        }
        let words = Folding.words(rest)
        guard let first = words.first, high >= number.low, !ItemWords.endsUnit(first),
            !isIndefinite(rest)
        else { return nil }
        let thing = ItemWords.sizes.has(first) ? words.dropFirst().first ?? first : first
        let isKnown = ItemUnit.typed(thing) != nil || Catalogue.first { $0.find(thing) } != nil
        let mayBeArticle = high == Amount.parts
        guard isKnown || !mayBeArticle else { return nil }
        return Amount(low: number.low, high: high, unit: "").words + " " + rest
    }
}
