internal import PlainText

/// The amounts in the brackets of an ingredient's name that grow with its own: “flour (about 4 cups)”,
/// “yeast (or 7 g dried)”. A size does not: “2 cans (400 g)”, “2 steaks (8 oz)”, “beans (15-oz can)”.
enum BracketedAmounts {
    private static let total = WordList(folding: "recipes.total")
    private static let bracketsMax = 4
    /// Longer brackets are a paragraph.
    private static let bytesMax = 300

    /// - Parameter first: the amount that stands before the name.
    static func scaled(in name: Text, after first: Amount, by scale: (Amount) -> Amount) -> Text {
        changingBrackets(of: name) { inside in
            "(" + replacingAmounts(in: inside, after: first) { scale($0).words } + ")"
        }
    }

    /// The name without the brackets that only say its amount in other units.
    static func withoutRestatements(_ name: Text, after first: Amount) -> Text {
        let shorter = changingBrackets(of: name) { inside in
            let rest = replacingAmounts(in: inside, after: first) { _ in "" }
            let isRestatement =
                rest != inside && !rest.contains { $0.digit != nil || $0 == "+" }
                && Folding.words(rest).allSatisfy {
                    AmountSpelling.approximately.has($0) || total.has($0)
                }
            return isRestatement ? "" : "(" + inside + ")"
        }
        return shorter == name
            ? name : shorter.trimming { $0.isSpace || $0 == "," }.nonEmpty ?? name
    }

    private static func changingBrackets(of name: Text, _ change: (Text) -> Text) -> Text {
        var changed = Text()
        var rest = name
        for _ in 0..<bracketsMax {
            guard let (head, tail) = rest.cut(at: "("), let (inside, after) = tail.cut(at: ")"),
                inside.count <= bytesMax
            else { break }
            let brackets = change(inside)
            changed += brackets.isEmpty ? head.before(" ") ?? head : head + brackets
            rest = after
        }
        return changed + rest
    }

    private static func replacingAmounts(
        in inside: Text, after first: Amount, with words: (Amount) -> Text
    ) -> Text {
        let all = Folding.words(inside)
        let isOtherThing = inside.trimmed.first == "+" || Conjunctions.has(inside.words.first ?? "")
        let isForEach = all.contains {
            AmountForEach.words.has($0) || !isOtherThing && AmountForEach.per.has($0)
        }
        guard !isForEach else { return inside }
        let isTotal = isOtherThing || all.contains(where: total.has)
        var changed = Text()
        var rest = inside
        while !rest.isEmpty {
            changed += rest.pop { $0.isSpace || ["~", "/", "+", "=", "≈"].contains($0) }
            if let (amount, after) = amount(in: rest, after: changed.words.last),
                isTotal || !isSize(amount, after: first)
            {
                changed += words(amount)
                rest = after
            } else {
                changed += rest.pop { !$0.isSpace && $0 != "~" }
            }
        }
        return changed
    }

    /// Nil for a number that counts nothing: “type 405”, “70 %”, “2 cm”.
    private static func amount(in text: Text, after previous: Text?) -> (Amount, rest: Text)? {
        guard let number = TypedNumber(text) else { return nil }
        let clause = number.rest.split(",")[0].split(";")[0]
        guard let (unit, after) = ItemUnit.first(in: clause.trimmed) else {
            return isCount(before: clause, after: previous)
                ? (Amount(number, nil), number.rest) : nil
        }
        let isOfPackage = ItemUnit.first(in: after.trimmed)?.unit.kind == .package
        guard unit.dimension != "cm", !isOfPackage else { return nil }
        let read = clause.cut(atLast: after.nonEmpty ?? "\n")?.head ?? clause
        return (Amount(number, unit), number.rest.dropFirst(read.count))
    }

    /// “4 small”, “about 2 lemons”, “or 1 cube”. A number within a brand's name is none.
    private static func isCount(before text: Text, after previous: Text?) -> Bool {
        guard let word = text.after(" ")?.words.first, word.first?.isLetter == true else {
            return false
        }
        let folded = Folding.words(word).phrase
        if let previous, Conjunctions.has(previous) { return !ItemWords.saysWhich(folded) }
        let isInName = previous?.first != previous?.caseless.first
        return !isInName && (ItemWords.sizes.has(folded) || RecipeLine.isFood(folded))
    }

    /// After packages, it is what each holds. After other things, only a weight or a volume may be that of each.
    private static func isSize(_ amount: Amount, after first: Amount) -> Bool {
        let unit = ItemUnit(stored: first.unit)
        // Butter is measured in sticks.
        guard unit.isBoughtWhole, unit.one != "stick" else { return false }
        let isPackage = !first.unit.isEmpty && unit.kind == .package
        return isPackage || !ItemUnit(stored: amount.unit).isKitchenMeasure
    }
}
