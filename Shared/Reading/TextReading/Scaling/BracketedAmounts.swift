internal import ItemRules
internal import PlainText

/// The amounts in the brackets of an ingredient's name that grow with its own: “flour (about 4 cups)”,
/// “yeast (or 7 g dried)”. A size does not: “2 cans (400 g)”, “2 steaks (8 oz)”, “beans (15-oz can)”.
struct BracketedAmounts {
    private static let total = WordList(folding: "recipes.total")
    private static let bracketsMax = 4
    /// Longer brackets are a paragraph.
    private static let bytesMax = 300

    let name: Text
    /// The amount that stands before the name.
    let first: Amount

    func scaled(by scale: (Amount) -> Amount) -> Text {
        changingBrackets { inside in
            let scaled = replacingAmounts(in: inside, isWeightOfAll: Self.isWeighedTogether(name)) {
                found in
                found.words(for: scale(found.amount))
            }
            return "(" + scaled + ")"
        }
    }

    /// The name without the brackets that only say its amount in other units. A pumpkin keeps its weight.
    var withoutRestatements: Text {
        let shorter = changingBrackets { inside in
            let rest = replacingAmounts(in: inside, isWeightOfAll: false) { _ in "" }
            let isRestatement =
                rest != inside && !rest.contains { $0.digit != nil || $0 == "+" }
                && Folding.words(rest).allSatisfy {
                    AmountSpelling.approximately.has($0) || Self.total.has($0)
                }
            return isRestatement ? "" : "(" + inside + ")"
        }
        return shorter == name
            ? name : shorter.trimming { $0.isSpace || $0 == "," }.nonEmpty ?? name
    }

    /// Cooks give the weight of all onions together, and that of each steak.
    static func isWeighedTogether(_ name: Text) -> Bool {
        let thing = name.split("(")[0].split(",")[0].trimmed
        return Catalogue.first { $0.find(thing) }.map { Catalogue.aisles[$0.aisle].0 }
            == "fruit-vegetables"
    }

    private func changingBrackets(_ change: (Text) -> Text) -> Text {
        var changed = Text()
        var rest = name
        for _ in 0..<Self.bracketsMax {
            guard let (head, tail) = rest.cut(at: "("), let (inside, after) = tail.cut(at: ")"),
                inside.count <= Self.bytesMax
            else { break }
            let brackets = change(inside)
            changed += brackets.isEmpty ? head.before(" ") ?? head : head + brackets
            rest = after
        }
        return changed + rest
    }

    private func replacingAmounts(
        in inside: Text, isWeightOfAll: Bool, with words: (LeadingAmount) -> Text
    ) -> Text {
        guard !AmountForEach.isSaid(in: inside) else { return inside }
        let isOtherThing = inside.trimmed.first == "+" || Conjunctions.has(inside.words.first ?? "")
        let isTotal = isOtherThing || Folding.words(inside).contains(where: Self.total.has)
        var changed = Text()
        var rest = inside
        while !rest.isEmpty {
            changed += rest.pop { $0.isSpace || ["~", "/", "+", "=", "≈"].contains($0) }
            if let found = LeadingAmount(rest),
                Self.isOfSomething(found, after: changed.words.last),
                isTotal || !isSize(found, isWeightOfAll: isWeightOfAll)
            {
                changed += words(found)
                rest = found.rest
            } else {
                changed += rest.pop { !$0.isSpace && $0 != "~" }
            }
        }
        return changed
    }

    /// “4 small”, “about 2 lemons”, “1 sliced” and “2 cups” are. “type 405”, “70 %”, “2 cm” and a brand's number are not.
    private static func isOfSomething(_ found: LeadingAmount, after previous: Text?) -> Bool {
        if let unit = found.unit {
            return unit.dimension != "cm"
                && ItemUnit.first(in: found.rest.trimmed)?.unit.kind != .package
        }
        guard let word = found.rest.after(" ")?.words.first, word.first?.isLetter == true else {
            return false
        }
        let folded = Folding.words(word).phrase
        if let previous,
            Conjunctions.has(previous)
                || AmountSpelling.approximately.has(Folding.words(previous).phrase)
        {
            return !ItemWords.saysWhich(folded)
        }
        let isInName = previous?.beginsWithCapital == true
        return !isInName
            && (ItemWords.sizes.has(folded) || RecipeLine.isFood(folded)
                || Preparation.isStep(folded))
    }

    /// After packages, it is what each holds. After other things, a weight or a volume may be that of each.
    private func isSize(_ found: LeadingAmount, isWeightOfAll: Bool) -> Bool {
        let unit = ItemUnit(stored: first.unit)
        // Butter is measured in sticks.
        guard unit.isBoughtWhole, unit.one != "stick" else { return false }
        if !first.unit.isEmpty, unit.kind == .package { return true }
        return found.unit?.isKitchenMeasure == false && !isWeightOfAll
    }
}
