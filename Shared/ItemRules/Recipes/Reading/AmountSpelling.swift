internal import ListCRDT
package import PlainText

/// Spellings of an amount that are clear in an ingredient. On a list, “one onion” or “1 St Ei” may be a name.
package enum AmountSpelling {
    private static let tablespoons = WordList("recipes.tablespoon")
    private static let inches = WordList("recipes.inch")
    private static let countedNames = WordList(folding: "recipes.countedNames")
    /// A larger number of inches is the size of a pie crust or a tortilla.
    private static let inchesMax: Int64 = 4

    /// Corrects what a list would read as another amount.
    static func corrected(_ line: Text) -> Text {
        let plain = withFraction(withCupsApart(withoutDash(line)))
        return withOneUnit(inRange: plain) ?? plain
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
            let isCounted = low > 3 && high == low + 1 && ItemUnit.first(in: rest) == nil
            let isRange = isCounted || low >= 20 && high > low
            return isRange ? above + "-" + below + " " + rest : line
        }
        // “1.125 kg” has a rule of its own.
        let decimals = number.cut(at: ".")?.tail ?? ""
        let isComputed =
            decimals.count > 3
            || number.hasPrefix("0.") && ItemUnit.first(in: rest)?.unit.finer == nil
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

    /// The line with its amount spelled as on a list.
    static func plain(_ line: Text) -> Text? {
        let roughly =
            line.after(any: ["~", "±", "≈", "+/-"])
            ?? ItemWords.roughly.dropping(from: line.caseless).map {
                line.dropFirst(line.count - $0.count)
            }
        let bare = roughly?.trimmed ?? line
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
        if tablespoons.has(word.before(".") ?? word) { return "tbsp " + name }
        // “2 di uova”
        if let thing = ItemWords.linking.dropping(from: text) { return thing }
        // “2 tbsp, 28 g butter”, but not “1 lb 2 oz beef”
        let unitWord = word.before(",") ?? word
        if let unit = ItemUnit.typed(unitWord), let number = TypedNumber(name),
            let (other, rest) = ItemUnit.first(in: number.rest.trimmed),
            other.dimension != unit.dimension
        {
            return unitWord + " (" + name.trimmed.dropLast(rest.trimmed.count).trimmed + ") "
                + rest.trimmed
        }
        // “250G sugar”, “1lata de leite”
        if ItemUnit.typed(word.caseless) != nil { return word.caseless + " " + name }
        let isCounted = countedNames.has(Array(Folding.words(text).prefix(2)).phrase)
        if isCounted || Catalogue.first({ $0.find(whole: text) }) != nil { return "x " + text }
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
            number.low <= inchesMax * Amount.parts,
            let (word, rest) = number.rest.trimmed.cut(at: " "), inches.has(word.after("-") ?? word)
        else { return nil }
        let name = ItemWords.linking.dropping(from: rest) ?? rest
        return ItemDraft(name: name.string, target: number.low / Amount.parts, unit: "inch")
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
            !RecipeLine.vagueAmounts.has(first)
        else { return nil }
        let thing = ItemWords.sizes.has(first) ? words.dropFirst().first ?? first : first
        let isKnown = ItemUnit.typed(thing) != nil || Catalogue.first { $0.find(thing) } != nil
        let mayBeArticle = high == Amount.parts
        guard isKnown || !mayBeArticle else { return nil }
        return Amount(low: number.low, high: high, unit: "").words + " " + rest
    }
}
