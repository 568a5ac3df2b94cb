package import PlainText

/// The words by which `TypedItem` tells an amount from a number that belongs to a name.
package enum ItemWords {
    package static let roughly = WordList("amounts.approximately")
    package static let linking = WordList("amounts.of")
    package static let fractionOf = WordList("amounts.fractionOf")

    /// They may stand between a number and its unit.
    package static let sizes = WordList("amounts.unitSizes")

    private static let compounds = WordList("amounts.namesAfterUnit")

    private static let measuredGroceries = WordList("amounts.groceriesAfterUnit")

    /// Whether the unit with which the text begins is part of a name: “cup holders”.
    static func isCompound(_ text: Text) -> Bool { endsCompound(text.cut(at: " ")?.tail ?? "") }

    private static func endsCompound(_ text: Text) -> Bool {
        let words = Array(text.split(",")[0].words.prefix(2))
        return compounds.has(text.words.first ?? "") && !measuredGroceries.has(words.phrase)
    }

    /// A word before such a text is no unit.
    package static func endsUnit(_ text: Text) -> Bool {
        endsCompound(text) || beginsSum(text)
    }

    package static func beginsSum(_ text: Text) -> Bool { sums.has(text.words.first ?? "") }

    private static let sums = WordList("amounts.plus")

    /// Whether a number before this word says which one, when or how large: “60 watt bulb”.
    package static func saysWhich(_ word: Text) -> Bool {
        var rest = word
        let letters = rest.pop { $0.isLetter || $0 == "'" || $0 == "’" }
        // A letter may begin a name, as in “3 T-shirts”.
        if letters.count == 1 { return rest.first != "-" }
        return properties.has(letters) || settings.has(letters)
            || CalendarWords.month(letters) != nil && letters.count > 3
    }

    /// The number before a name that ends so is that of a house.
    static let streets = WordList("amounts.streets")

    private static let properties = WordList("amounts.notBefore")
    /// Degrees and minutes in every language, since a file's language is not always known.
    private static let settings = Vocabulary(StoredWords.all("degreesAndTimes"))

    /// A number after one of these is no amount.
    package static let beforeNoAmount = WordList("amounts.notAfter")

    /// Behind a name they say which one, or a price: “cable 2 m”, “ibuprofen 400 mg”.
    static let unitsOfKinds: Vocabulary = "mg m cm pound pounds c t pt"

    /// Whether an amount in this unit says how large the thing is: “bin bags 30 l”. In front, only the
    /// last word tells, since “300 ml pot cream” is cream.
    static func isSize(_ unit: Text, of name: Text, isBehind: Bool) -> Bool {
        let dimension = ItemUnit.named(unit)?.dimension ?? ""
        let isVolume = ["ml", "gallon", "quart"].contains(dimension)
        guard isVolume || dimension == "mg" || dimension == "oz" else { return false }
        let words = name.split(",")[0].folded.words.prefix {
            !beforeNoAmount.has($0) && $0.first != "("
        }
        return words.suffix(isBehind ? words.count : 1).contains { word in
            isVolume
                ? vessels.has(word) || vessels.has(word.before("s") ?? "")
                    || vesselEndings.hasEnding(of: word)
                : weighted.has(word)
        }
    }

    private static let vessels = WordList("amounts.sizedByVolume")
    private static let vesselEndings = WordList("amounts.sizedByVolumeEndings")
    private static let weighted = WordList("amounts.sizedByWeight")

    /// What is left of “juice 4 x 1 l” without its last amount.
    static func endsInFactor(_ name: Text) -> Bool {
        ["x", "X", "×"].firstResult(name.before)?.trimmed.last?.digit != nil
    }

    /// Whether the words after the number may be a unit or a name: “1 box grater”, “3 St. Paprika”.
    static func mayBeName(_ line: Text) -> Bool {
        let words = TypedNumber(line)?.rest.words ?? []
        return (1...3).contains { unitsOrNames.has(Array(words.prefix($0)).phrase) }
    }

    private static let unitsOrNames = WordList("amounts.unitsOrNames")

    /// Whether a plain number beside this name can only say how many.
    static func isCounted(_ name: Text) -> Bool {
        let words = name.replacing("-", with: " ").words
        guard let first = words.first, let last = words.last, words.count <= 3,
            !name.contains(where: { $0.digit != nil })
        else { return false }
        if Language.typingWords != nil, !words.contains(where: beforeNoAmount.has),
            Plurals.forms[first.caseless] ?? Plurals.forms[last.caseless] != nil
        {
            return true
        }
        let isLinked = words.count == 3 && words[1] == "de"
        return lastCounted.contains(Stem.of(last))
            && !words.contains(where: beforeNoAmount.has)
            || firstCounted.contains(Stem.of(first))
                && (isLinked || !words.contains(where: beforeNoAmount.has))
    }

    /// English and German say last what a thing is, Portuguese and Arabic first.
    private static let lastCounted = things("amounts.countedLastWords")
    private static let firstCounted = things("amounts.countedFirstWords")

    private static func things(_ key: Text) -> Set<Text> {
        Set(WordList(key).builtIn.words.map(Stem.of))
    }
}
