internal import ItemRules
internal import PlainText

/// Amounts that are in doubt on a list, but clear in a recipe: “1 kg 500”, “1 lb 2 oz”, “1.000 g” and “1.125 kg”.
/// The recipe keeps them as written. They are read when it is scaled or shopped for.
enum CompoundAmount {
    /// The line with one number and one unit, or the line itself if it has no such amount.
    static func resolved(in line: ItemDraft) -> ItemDraft {
        let words = words(of: line)
        return line.inItsLanguage {
            guard
                let plain = withTwoUnits(words) ?? withSum(words)
                    ?? withThreeDigits(words) ?? withWholeGrams(words),
                let typed = TypedItem(plain), typed.isStorable
            else { return line }
            var draft = line
            draft.say(typed.name, typed.amount)
            return draft
        }
    }

    /// “1 lb 2 oz beef” and “1 kg 500 de farine”
    private static func withTwoUnits(_ text: Text) -> Text? {
        guard let first = TypedNumber(text), first.isCount,
            let (coarse, afterUnit) = ItemUnit.first(in: first.rest.trimmed),
            let second = TypedNumber(
                TypedNumber.and.dropping(from: afterUnit.trimmed) ?? afterUnit.trimmed),
            second.low == second.high
        else { return nil }
        let named = ItemUnit.first(in: second.rest.trimmed)
        let isThousandths = ["kg", "l"].contains(coarse.one) && second.low >= 100 * Amount.parts
        let implied = isThousandths ? coarse.finer.map { ItemUnit(stored: $0) } : nil
        guard let fine = named?.unit ?? implied, fine.dimension == coarse.dimension,
            fine.size < coarse.size, coarse.size % fine.size == 0, fine.factor == 1
        else { return nil }
        let sum = first.low.times(coarse.size / fine.size).plus(second.low)
        let amount = Amount(low: sum, high: sum, unit: fine.many)
        return amount.words + (named?.rest ?? second.rest)
    }

    /// “3 cups + 6 tbsp flour” is easier to measure than its sum. Nil unless the line begins with a sum.
    static func withEachTerm(of line: ItemDraft, scaledBy scale: (Amount) -> Amount) -> Text? {
        let words = words(of: line)
        let found = line.inItsLanguage { withTwoUnits(words) == nil ? terms(in: words) : nil }
        guard let (first, second, name) = found else { return nil }
        return scale(first).words + " + " + scale(second).words + name
    }

    private static func words(of line: ItemDraft) -> Text {
        let (name, amount) = line.said
        return AmountSpelling.withoutRoughly([amount?.words ?? "", name].phrase)
    }

    private static func withSum(_ text: Text) -> Text? {
        guard let (first, second, name) = terms(in: text) else { return nil }
        // Cups and spoons stay two amounts, as on any list.
        return sum(first, second).map { $0.words + name } ?? first.words + name + " + "
            + second.words
    }

    /// “150 g + 300 g sugar” and “½ cup plus 1 tbsp sugar”
    private static func terms(in text: Text) -> (first: Amount, second: Amount, name: Text)? {
        guard let first = TypedNumber(text),
            let (unit, afterUnit) = ItemUnit.first(in: withoutAside(first.rest)),
            let rest = withoutAside(afterUnit).after(any: ["+", "plus ", "and "])?.trimmed,
            let second = TypedNumber(AmountSpelling.withoutRoughly(rest)),
            let (other, name) = ItemUnit.first(in: second.rest.trimmed)
        else { return nil }
        return (Amount(first, unit), Amount(second, other), name)
    }

    /// Skips the brackets of “½ cup (1 stick) plus 2 tbsp”, which say nothing of the sum.
    private static func withoutAside(_ text: Text) -> Text {
        (text.trimmed.after("(")?.cut(at: ")")?.tail ?? text).trimmed
    }

    /// In the finer of the two units. Nil if they measure in different ways.
    static func sum(_ one: Amount, _ other: Amount) -> Amount? {
        guard one.low == one.high, other.low == other.high else { return nil }
        if one.unit.isEmpty, other.unit.isEmpty {
            let total = one.low.plus(other.low)
            return Amount(low: total, high: total, unit: "")
        }
        guard let unit = ItemUnit.named(one.unit), let otherUnit = ItemUnit.named(other.unit) else {
            return nil
        }
        return sum(large: one.low, unit, small: other.low, otherUnit)
            ?? sum(large: other.low, otherUnit, small: one.low, unit)
    }

    private static func sum(large: Int64, _ coarse: ItemUnit, small: Int64, _ fine: ItemUnit)
        -> Amount?
    {
        guard coarse.dimension == fine.dimension, coarse.size % fine.size == 0 else { return nil }
        let sum = large.times(coarse.size / fine.size).plus(small)
        return Amount(low: sum, high: sum, unit: fine.many)
    }

    /// “217.75 g” has too many milligrams for an item, and is rounded up.
    private static func withWholeGrams(_ text: Text) -> Text? {
        guard let number = TypedNumber(text), !number.isCount, number.low >= 100 * Amount.parts,
            let (unit, name) = ItemUnit.first(in: number.rest.trimmed), unit.one == "g"
        else { return nil }
        return Amount(number, unit).roundedUp(to: Amount.parts).words + name
    }

    /// Before grams and millilitres, three digits are thousands. Before kilograms and litres, they are decimals.
    private static func withThreeDigits(_ text: Text) -> Text? {
        var rest = text
        let leading = rest.pop { $0.digit != nil }
        guard (1...2).contains(leading.count), var after = rest.after(any: [".", ",", " "]) else {
            return nil
        }
        let trailing = after.pop { $0.digit != nil }
        guard trailing.count == 3, let (unit, name) = ItemUnit.first(in: after.trimmed) else {
            return nil
        }
        // “2 400 g cans” are two cans, and “1 400g lentils” is one.
        let mayBeCount = leading != "1" || after.first != " "
        if rest.first == " ", mayBeCount, trailing != "000" { return nil }
        if ItemUnit.first(in: name.trimmed)?.unit.kind == .package { return nil }
        switch unit.one {
        case "g", "kg": return leading + trailing + " g" + name
        case "ml", "l": return leading + trailing + " ml" + name
        default: return nil
        }
    }
}
