package import ItemRules
internal import ListCRDT
internal import PlainText

/// A recipe's amounts for other servings. One that does not say its servings counts as one.
extension Recipe {
    private static let severals = WordList(folding: "recipes.severals")
    static let one = WordList("recipes.one")

    private var ownServings: Int64 { ListSettings(servings: servings).servings ?? 1 }

    /// The lines to cook from, rounded up to what can be measured.
    package func ingredients(for wanted: Int64?) -> [ItemDraft] {
        ingredients.map { ingredient($0, for: wanted) }
    }

    func ingredient(_ line: ItemDraft, for wanted: Int64?) -> ItemDraft {
        let isScaled = wanted != nil && wanted != ownServings
        let staysAsWritten = !isScaled || AmountForEach.nameIfPerPerson(line) != nil
        if staysAsWritten { return scaled(line, for: nil, isToBuy: false) }
        var draft = scaled(CompoundAmount.resolved(in: line), for: wanted, isToBuy: false)
        let sum = CompoundAmount.withEachTerm(of: line) { amount in
            amount.scaled(by: wanted ?? 1, over: ownServings, isToBuy: false)
        }
        if let sum { draft.say(sum, nil) }
        return draft
    }

    /// The lines to buy: “1 lemon” for “juice of 1 lemon”, and without “chopped”. Things that are
    /// counted keep their fractions, since their row rounds up the sum of all recipes.
    func purchases(_ ingredient: ItemDraft, for wanted: Int64?) -> [ItemDraft] {
        Self.things(in: ingredient).map { line in
            var draft = line
            let bought = IngredientPart(line)?.whole ?? line
            let name = bought.said.name
            let amount = bought.said.amount
            let shorter = amount.map { first in
                line.inItsLanguage {
                    BracketedAmounts(name: name, first: first).withoutRestatements
                }
            }
            draft.say(line.inItsLanguage { Self.withoutPreparation(shorter ?? name) }, amount)
            if Self.measure(Text(line.note ?? "")) != nil { draft.note = nil }
            if amount == nil, TypedNumber(name) != nil { return counted(draft, for: wanted) }
            guard let amount, let bare = AmountForEach.nameIfPerPerson(draft) else {
                return scaled(draft, for: wanted, isToBuy: true)
            }
            let people = wanted ?? ownServings
            draft.say(Sameness.bare(bare), amount.scaled(by: people, over: 1, isToBuy: true))
            return scaled(draft, for: nil, isToBuy: true)
        }
    }

    /// “3 eggs” for “2 eggs, plus 1 for brushing”, and two lines for “1 leek, 2 carrots”.
    static func things(in line: ItemDraft) -> [ItemDraft] {
        FurtherAmounts(in: CompoundAmount.resolved(in: line)).things.flatMap(AmountForEach.things)
    }

    /// Also leaves out what only begins as a preparation: “butter, cut into 1 cm cubes”.
    private static func withoutPreparation(_ name: Text) -> Text {
        let bare = Sameness.bare(name)
        guard let (head, remark) = bare.cut(atLast: ", "), !remark.contains(")"),
            Preparation.begins(remark, of: head), RecipeLine(head).mentionsGrocery
        else { return bare }
        let words = Folding.words(remark)
        let saysMore = words.contains {
            RecipeLine.isFood($0) || Conjunctions.or.has($0) || Conjunctions.plus.has($0)
        }
        return saysMore || AmountForEach.nameIfPerPerson(ItemDraft(name: bare.string)) != nil
            ? bare : Sameness.bare(head)
    }

    /// Whether scaling finds an amount in the line.
    static func hasAmount(_ line: ItemDraft) -> Bool {
        CompoundAmount.resolved(in: line).said.amount != nil || IngredientPart(line) != nil
    }

    /// A line whose amount is not understood is bought so many times, so that recipes still add up.
    private func counted(_ line: ItemDraft, for wanted: Int64?) -> ItemDraft {
        let own = ownServings
        var draft = scaled(line, for: nil, isToBuy: true)
        draft.target = (wanted ?? own).roundedUp(to: own) / own
        return draft
    }

    private func scaled(_ given: ItemDraft, for wanted: Int64?, isToBuy: Bool) -> ItemDraft {
        var draft = ItemDraft(
            name: given.name, target: given.target, unit: given.unit, note: given.note,
            category: given.category)
        draft.language = given.language
        let own = ownServings
        guard let wanted, wanted != own else { return draft }
        func scaled(_ amount: Amount) -> Amount {
            amount.scaled(by: wanted, over: own, isToBuy: isToBuy)
        }
        func agreeing(_ name: Text, with amount: Amount) -> Text {
            // On a shopping list, the row keeps the name with which it was first asked for.
            guard !isToBuy else { return name }
            let language = Language.named(given.language.words)
            return CountedName.agreeing(name, with: scaled(amount), after: amount, in: language)
        }
        if let amount = given.said.amount {
            let name = FurtherAmounts(in: given).name(scaledBy: scaled)
            let new = scaled(amount)
            if new.whole != nil || new.isUnitKnown {
                draft.say(agreeing(name, with: amount), new)
            } else {
                draft.say(new.unit + " " + name, Amount(low: new.low, high: new.high, unit: ""))
            }
            if let other = Self.measure(Text(given.note ?? "")) {
                draft.note = scaled(other).words.string
            }
        } else if let part = IngredientPart(given), let amount = part.whole.said.amount {
            let name = agreeing(part.whole.said.name, with: amount)
            draft.name = [part.name, scaled(amount).words, name].phrase.string
        } else if Self.saysHowMany(given) {
            let factor = Amount(1, nil).scaled(by: wanted, over: own, isToBuy: false)
            draft.note = ["×", factor.words, Text(given.note ?? "")].phrase.string
        }
        return draft
    }

    /// Whether a line that has no amount still has a number, or words such as “a couple”.
    private static func saysHowMany(_ line: ItemDraft) -> Bool {
        line.inItsLanguage {
            let name = Text(line.name)
            return firstNumber(in: name) != nil || hasUnreadAmount(name)
                || Folding.words(name).prefix(3).contains(where: severals.has)
        }
    }
}

extension Amount {
    /// Every division of a recipe by up to 6, or by 8, 10 or 12, is exact in these.
    private static let stepOfCounts = parts / 120

    /// A fraction is stored in the name, where only a known unit is found again.
    fileprivate var isUnitKnown: Bool { unit.isEmpty || ItemUnit.named(unit) != nil }

    /// Rounds up to what can be measured: whole grams and millilitres, or else thirds and eighths.
    /// For cooking, an amount that this would raise by more than a quarter is given in hundredths.
    fileprivate func scaled(by factor: Int64, over divisor: Int64, isToBuy: Bool) -> Amount {
        let given = whole.map { Amount($0.fine.target, $0.fine.unit) } ?? self
        let measure = ItemUnit(stored: given.unit)
        let isAddedUpFirst = isToBuy && measure.isBoughtWhole
        let isWhole =
            given.high >= 20 * Self.parts && !isAddedUpFirst || measure.one == "g"
            || isToBuy && measure.one == "ml"
            || isToBuy && !isUnitKnown
        func scale(_ parts: Int64) -> Int64 {
            let exact = parts.times(factor).plus(divisor - 1) / divisor
            let isInThirds = exact % (Self.parts / 3) == 0 || exact == Self.parts / 6
            let fraction = Self.parts / (isInThirds ? 6 : 8)
            let rounded = exact.roundedUp(
                to: isWhole ? Self.parts : isAddedUpFirst ? Self.stepOfCounts : fraction)
            // A cook must not get a gram of saffron for a quarter of one.
            let isTooMuch = !isToBuy && rounded - exact > exact / 4
            return isTooMuch ? exact.roundedUp(to: Self.parts / 100) : rounded
        }
        return Amount(
            low: scale(given.low), high: scale(given.high),
            unit: measure.spelled(for: scale(given.high)))
    }
}
