internal import ListCRDT
internal import PlainText

/// A recipe's amounts for other servings. One that does not say its servings counts as one.
extension Recipe {
    static let conjunctions = WordList("recipes.conjunctions")
    private static let severals = WordList(folding: "recipes.severals")
    static let perPerson = WordList(folding: "recipes.perPerson")
    static let one = WordList("recipes.one")

    /// The lines to cook from, rounded up to what can be measured.
    package func ingredients(for wanted: Int64?) -> [ItemDraft] {
        let isScaled = wanted != nil && wanted != settings.servings ?? 1
        return ingredients.map { line in
            let staysAsWritten = !isScaled || Self.withoutPerPerson(line) != nil
            if staysAsWritten { return scaled(line, for: nil, isToBuy: false) }
            return scaled(CompoundAmount.resolved(in: line), for: wanted, isToBuy: false)
        }
    }

    /// The lines to buy: “1 lemon” for “juice of 1 lemon”, and without “chopped”. Things that are
    /// counted keep their fractions, since their row rounds up the sum of all recipes.
    func purchases(for wanted: Int64?) -> [ItemDraft] {
        ingredients.map { written in
            let line = Self.withAddedAmount(CompoundAmount.resolved(in: written))
            var draft = line
            let bought = IngredientPart(line)?.whole ?? line
            let name = bought.said.name
            let amount = bought.said.amount
            draft.say(Sameness.bare(Self.restated(in: line)?.name ?? name), amount)
            if Self.measure(Text(line.note ?? "")) != nil { draft.note = nil }
            if amount == nil, TypedNumber(name) != nil { return counted(draft, for: wanted) }
            guard let amount, let bare = Self.withoutPerPerson(line) else {
                return scaled(draft, for: wanted, isToBuy: true)
            }
            let people = wanted ?? settings.servings ?? 1
            draft.say(Sameness.bare(bare), amount.scaled(by: people, over: 1, isToBuy: true))
            return scaled(draft, for: nil, isToBuy: true)
        }
    }

    /// “3 eggs” for “2 eggs, plus 1 for brushing”
    static func withAddedAmount(_ line: ItemDraft) -> ItemDraft {
        guard let first = line.said.amount, let added = AddedAmount(in: line),
            let sum = added.sum(with: first)
        else { return line }
        var draft = line
        draft.say(added.name, sum)
        return draft
    }

    /// Whether scaling finds an amount in the line.
    static func hasAmount(_ line: ItemDraft) -> Bool {
        CompoundAmount.resolved(in: line).said.amount != nil || IngredientPart(line) != nil
    }

    /// “rice” for “rice per person”, and nil for a name that does not say so.
    private static func withoutPerPerson(_ line: ItemDraft) -> Text? {
        Language.typing(in: Language.named(line.language.words) ?? .typist) {
            withoutPerPerson(withSlashesSpelled(line.said.name.words))
        }
    }

    /// “rice per person” for “rice/person”
    private static func withSlashesSpelled(_ words: [Text]) -> [Text] {
        words.flatMap { word -> [Text] in
            guard let (name, whom) = word.cut(at: "/"), RecipeLine.servingWords.has(whom) else {
                return [word]
            }
            return [name, "per", "person"]
        }
    }

    private static func withoutPerPerson(_ words: [Text]) -> Text? {
        for start in words.indices {
            for end in (start + 1)...min(start + 2, words.count) {
                let phrase = Folding.words(Array(words[start..<end]).phrase).phrase
                guard perPerson.has(phrase) else { continue }
                let rest = (Array(words[..<start]) + words[end...]).phrase
                return (rest.before(",") ?? rest).nonEmpty
            }
        }
        return nil
    }

    /// A line whose amount is not understood is bought so many times, so that recipes still add up.
    private func counted(_ line: ItemDraft, for wanted: Int64?) -> ItemDraft {
        let own = settings.servings ?? 1
        var draft = scaled(line, for: nil, isToBuy: true)
        draft.target = (wanted ?? own).roundedUp(to: own) / own
        return draft
    }

    /// Splits “butter (1 stick)”, if it follows a measure. After a count, the brackets have a size.
    private static func restated(in line: ItemDraft) -> (name: Text, amount: Amount)? {
        guard let first = line.said.amount, ItemUnit.named(first.unit)?.isBoughtWhole == false,
            let (name, bracketed) = line.said.name.before(")")?.cut(atLast: " ("),
            let amount = measure(bracketed)
        else { return nil }
        return (name, amount)
    }

    private func scaled(_ given: ItemDraft, for wanted: Int64?, isToBuy: Bool) -> ItemDraft {
        var draft = ItemDraft(
            name: given.name, target: given.target, unit: given.unit, note: given.note,
            category: given.category)
        draft.language = given.language
        let own = settings.servings ?? 1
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
            let name = Self.withSecondAmount(of: given, scaled)
            draft.say(agreeing(name, with: amount), scaled(amount))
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
        Language.typing(in: Language.named(line.language.words) ?? .typist) {
            let name = Text(line.name)
            return firstNumber(in: name) != nil || hasUnreadAmount(line)
                || Folding.words(name).prefix(3).contains(where: severals.has)
        }
    }

    /// The name of a line such as “2 eggs + 1 yolk” has an amount too.
    private static func withSecondAmount(of line: ItemDraft, _ scale: (Amount) -> Amount) -> Text {
        Language.typing(in: Language.named(line.language.words) ?? .typist) {
            if let (name, amount) = restated(in: line) {
                return name + " (" + scale(amount).words + ")"
            }
            if let added = AddedAmount(in: line) { return added.name(with: scale(added.amount)) }
            let words = line.said.name.words
            for index in words.indices.dropFirst() where words[index].first?.isLetter == false {
                let joint = words[index - 1]
                let isJoined = index > 1 && (joint == "+" || conjunctions.has(joint))
                guard isJoined || joint.hasSuffix(",") else { continue }
                let further = Array(words[index...]).phrase
                // After a comma, a number may be a size or a temperature.
                guard isJoined || RecipeLine(further).isMeasuredGrocery else { continue }
                let (name, amount) = ItemDraft(line: further).said
                guard let amount else { continue }
                return (Array(words[..<index]) + [scale(amount).words, name]).phrase
            }
            return line.said.name
        }
    }
}

extension Amount {
    /// Every division of a recipe by up to 6, or by 8, 10 or 12, is exact in these.
    private static let stepOfCounts = parts / 120

    /// Rounds up to what can be measured: whole grams and millilitres, or else thirds and eighths.
    fileprivate func scaled(by factor: Int64, over divisor: Int64, isToBuy: Bool) -> Amount {
        let given = whole.map { Amount($0.fine.target, $0.fine.unit) } ?? self
        let measure = ItemUnit(stored: given.unit)
        let isAddedUpFirst = isToBuy && measure.isBoughtWhole
        // A fraction is stored in the name, where only a known unit is found again.
        let isWhole =
            given.high >= 20 * Self.parts && !isAddedUpFirst || measure.one == "g"
            || isToBuy && measure.one == "ml"
            || !unit.isEmpty && ItemUnit.named(unit) == nil
        func scale(_ parts: Int64) -> Int64 {
            let exact = parts.times(factor).plus(divisor - 1) / divisor
            let fraction = Self.parts / (exact % (Self.parts / 3) == 0 ? 3 : 8)
            return exact.roundedUp(
                to: isWhole ? Self.parts : isAddedUpFirst ? Self.stepOfCounts : fraction)
        }
        return Amount(
            low: scale(given.low), high: scale(given.high),
            unit: measure.spelled(for: scale(given.high)))
    }

    func roundedUp(to step: Int64) -> Amount {
        Amount(low: low.roundedUp(to: step), high: high.roundedUp(to: step), unit: unit)
    }
}

extension Int64 {
    fileprivate func roundedUp(to step: Int64) -> Int64 { plus(step - 1) / step * step }
}
