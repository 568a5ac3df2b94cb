internal import ItemRules
internal import PlainText

/// Spellings of an ingredient's unit that a list would take for a part of the name.
enum UnitSpelling {
    private static let tablespoons = WordList("recipes.tablespoon")
    private static let teaspoons = WordList("recipes.teaspoon")
    private static let packets = WordList("recipes.packet")
    private static let each = WordList("recipes.each")
    /// Between a number and its unit.
    private static let qualifiersMax = 2

    static func corrected(_ line: Text) -> Text {
        guard let (first, second) = line.cut(at: " + ") else { return withPlainUnit(line) }
        return withPlainUnit(first + " + " + withPlainUnit(second))
    }

    private static func withPlainUnit(_ line: Text) -> Text {
        guard let number = TypedNumber(line), let (word, name) = number.rest.trimmed.cut(at: " ")
        else { return line }
        let plain = unit(word, of: name, after: number).map { $0 + " " + name }
        let rest = plain ?? withoutEach(word, name) ?? withQualifiersBehind(number.rest)
        return rest.map { line.dropLast(number.rest.count) + " " + $0 } ?? line
    }

    /// “1# pasta”, “2 P. Vanillezucker”, “1 teaspon salt”
    private static func unit(_ word: Text, of name: Text, after number: TypedNumber) -> Text? {
        if word == "#" { return "lb" }
        // “2 can tomatoes”
        if let unit = ItemUnit.named(word), unit.kind == .package, unit.isSingular,
            number.high > Amount.parts,
            !ItemWords.endsUnit(name), RecipeLine.isFood(name.split(",")[0])
        {
            return unit.many
        }
        if packets.has(word) { return "Pck" }
        guard ItemUnit.typed(word) == nil else { return nil }
        // The French “2 cc” are teaspoons.
        if word == "cc", number.low >= 10 * Amount.parts { return "ml" }
        let bare = (word.before(".") ?? word).caseless
        if tablespoons.hasSimilar(to: bare) { return "tbsp" }
        return teaspoons.hasSimilar(to: bare) ? "tsp" : nil
    }

    /// “2 each eggs” are two eggs, and “1 each lemon and lime” is two things.
    private static func withoutEach(_ word: Text, _ name: Text) -> Text? {
        guard each.has(word.trimming { $0 == "." || $0 == "," }) else { return nil }
        let main = RecipeLine.withoutBrackets(name)
        let namesSeveral = main.contains(",") || main.words.contains(where: Conjunctions.has)
        return namesSeveral || name.first?.isLetter != true ? nil : name
    }

    /// “cups spinach (lightly packed)” for “lightly packed cups spinach”.
    private static func withQualifiersBehind(_ text: Text) -> Text? {
        let words = text.words
        // “1/4th cup” has none.
        guard text.first?.isSpace == true, TypedItem("2" + text)?.amount.unit.isEmpty != false
        else { return nil }
        for count in 1...qualifiersMax where count + 1 < words.count {
            guard mayQualifyUnit(words[count - 1]) else { return nil }
            let measured = Array(words[count...]).phrase
            guard let (unit, name) = ItemUnit.first(in: measured), words[count].count > 1,
                unit.isKitchenMeasure, !unit.isBoughtWhole
            else { continue }
            let namesFood = Folding.words(name).prefix(4).contains(where: RecipeLine.isFood)
            guard namesFood, !ItemWords.endsUnit(name.trimmed) else { return nil }
            return measured + " (" + Array(words[..<count]).phrase + ")"
        }
        return nil
    }

    /// “Peanut butter cups” and “paper cups” are things.
    private static func mayQualifyUnit(_ word: Text) -> Bool {
        let isThing = RecipeLine.isFood(word.folded) || RecipeLine.equipment.has(word.folded)
        let joins = Conjunctions.has(word) || ItemWords.linking.has(word)
        return !word.contains { !$0.isLetter } && !isThing && !joins && ItemUnit.typed(word) == nil
    }
}
