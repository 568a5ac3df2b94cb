package import ListCRDT
package import PlainText

/// Ingredients for a number of servings, from a list or from text.
package struct Recipe: Sendable {
    package var name: Text?
    package var servings: Int64?
    var method: [Text] = []
    package var ingredients: [ItemDraft] = []

    package init(name: Text?) { self.name = name }

    /// The recipe that a list keeps.
    package init(name: Text, servings: Int64?, wishes: [Wish], today: CivilDate) {
        self.name = name
        self.servings = servings
        ingredients = Transfer.afresh(wishes, today: today, kind: .recipe).map { $0.draft }
    }

    /// Those of a list that keeps it.
    package var settings: ListSettings {
        ListSettings(kind: .recipe, servings: servings, note: method.joined("\n").trimmed.string)
    }

    /// A recipe that does not say its servings counts as one.
    func ingredients(for wanted: Int64?) -> [ItemDraft] {
        let own = settings.servings ?? 1
        return ingredients.map { given in
            var draft = ItemDraft(
                name: given.name, target: given.target, unit: given.unit, note: given.note,
                category: given.category)
            draft.language = given.language
            if let wanted, wanted != own, let amount = given.said.amount {
                draft.say(given.said.name, amount.scaled(by: wanted, over: own))
            } else if let wanted, wanted != own, Self.firstNumber(in: Text(given.name)) != nil {
                // “juice of 1 lemon”
                draft.note =
                    [
                        "×", Amount(1, nil).scaled(by: wanted, over: own).words,
                        Text(given.note ?? ""),
                    ].phrase.string
            }
            return draft
        }
    }

    private static let water = WordList("recipes.water")
    private static let fromTheTap = WordList("recipes.tapWater")

    static func isTapWater(_ draft: ItemDraft) -> Bool {
        let words = Folding.words(draft.said.name.split(",")[0].split("(")[0]).filter {
            !fromTheTap.has($0)
        }
        return water.has(words.phrase) && (draft.storedUnit.kind != .package || draft.unit.isBlank)
    }
}

extension Amount {
    /// Rounds up to what can be measured: whole grams and millilitres, or else thirds and eighths.
    fileprivate func scaled(by factor: Int64, over divisor: Int64) -> Amount {
        let given = whole.map { Amount($0.fine.target, $0.fine.unit) } ?? self
        let measure = ItemUnit(stored: given.unit)
        // A fraction is stored in the name, where only a known unit is found again.
        let isWhole =
            given.high >= 20 * Self.parts || measure.one == "g"
            || !unit.isEmpty && ItemUnit.named(unit) == nil
        func scale(_ parts: Int64) -> Int64 {
            let exact = max(1, parts.times(factor) / divisor)
            let step = Self.parts / (isWhole ? 1 : exact % (Self.parts / 3) == 0 ? 3 : 8)
            return exact.plus(step - 1) / step * step
        }
        return Amount(
            low: scale(given.low), high: scale(given.high),
            unit: measure.spelled(for: scale(given.high)))
    }
}
