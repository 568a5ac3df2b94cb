internal import ListCRDT
internal import PlainText

/// A recipe's amounts for other servings. One that does not say its servings counts as one.
extension Recipe {
    private static let fruitParts = WordList("recipes.fruitParts")
    private static let besideFruitParts = WordList("recipes.besideFruitParts")
    static let conjunctions = WordList("recipes.conjunctions")
    private static let half = WordList("recipes.half")
    private static let perPerson = WordList(folding: "recipes.perPerson")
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
            let line = CompoundAmount.resolved(in: written)
            var draft = line
            let (name, amount) = (Self.fruit(in: line)?.fruit ?? line).said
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

    /// Whether scaling finds an amount in the line.
    static func hasAmount(_ line: ItemDraft) -> Bool {
        CompoundAmount.resolved(in: line).said.amount != nil || fruit(in: line) != nil
    }

    /// “rice” for “rice per person”, and nil for a name that does not say so.
    private static func withoutPerPerson(_ line: ItemDraft) -> Text? {
        Language.typing(in: Language.named(line.language.words) ?? .typist) {
            withoutPerPerson(line.said.name.words)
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
        if let amount = given.said.amount {
            draft.say(Self.withSecondAmount(of: given, scaled), scaled(amount))
            if let other = Self.measure(Text(given.note ?? "")) {
                draft.note = scaled(other).words.string
            }
        } else if let (part, fruit) = Self.fruit(in: given), let amount = fruit.said.amount {
            draft.name = [part, scaled(amount).words, fruit.said.name].phrase.string
        } else if Self.firstNumber(in: Text(given.name)) != nil {
            let factor = Amount(1, nil).scaled(by: wanted, over: own, isToBuy: false)
            draft.note = ["×", factor.words, Text(given.note ?? "")].phrase.string
        }
        return draft
    }

    /// The name of a line such as “2 eggs + 1 yolk” has an amount too.
    private static func withSecondAmount(of line: ItemDraft, _ scale: (Amount) -> Amount) -> Text {
        Language.typing(in: Language.named(line.language.words) ?? .typist) {
            if let (name, amount) = restated(in: line) {
                return name + " (" + scale(amount).words + ")"
            }
            let words = line.said.name.words
            for index in words.indices.dropFirst(2) where words[index].first?.isLetter == false {
                guard words[index - 1] == "+" || conjunctions.has(words[index - 1]) else {
                    continue
                }
                let (name, amount) = ItemDraft(line: Array(words[index...]).phrase).said
                guard let amount else { continue }
                return (Array(words[..<index]) + [scale(amount).words, name]).phrase
            }
            return line.said.name
        }
    }

    /// Splits “juice of 1 lemon” into “juice of” and the lemon.
    private static func fruit(in line: ItemDraft) -> (part: Text, fruit: ItemDraft)? {
        guard line.said.amount == nil else { return nil }
        return Language.typing(in: Language.named(line.language.words) ?? .typist) {
            let words = Text(line.name).replacing("’1", with: "'1").replacing("d'1", with: "de 1")
                .words
            var part = Array(
                words.prefix { word in
                    let bare = word.before(",") ?? word
                    return fruitParts.has(bare) || besideFruitParts.has(bare)
                })
            // The English article is a Portuguese word of the part, too.
            if part.last.map(one.has) == true { part.removeLast() }
            var rest = Array(words.dropFirst(part.count))
            guard part.contains(where: fruitParts.has), rest.count > 1 else { return nil }
            if half.has(rest[0]) {
                rest[0] = "½"
            } else if one.has(rest[0]) {
                let (next, afterHyphen) = rest[1].cut(at: "-") ?? (rest[1], "")
                rest[0] = half.has(next) ? "½" : "1"
                if half.has(next) { rest[1] = afterHyphen }
            }
            let fruit = ingredient(withPlainAmount: rest.phrase)
            return fruit.said.amount?.unit.isEmpty == true ? (part.phrase, fruit) : nil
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
