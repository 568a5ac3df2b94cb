internal import PlainText

/// More of the same thing, behind an ingredient's name: “2 eggs, plus 1 for brushing”.
struct AddedAmount {
    private static let joints = WordList("recipes.plus")

    /// “eggs”
    let name: Text
    let amount: Amount
    /// “eggs, plus”
    private let before: Text
    /// “for brushing”
    private let after: Text

    init?(in line: ItemDraft) {
        let language = Language.named(line.language.words) ?? .typist
        guard line.said.amount != nil,
            let found = Language.typing(in: language, { Self(words: line.said.name.words) })
        else { return nil }
        self = found
    }

    private init?(words: [Text]) {
        guard let joint = words.dropFirst().firstIndex(where: { $0 == "+" || Self.joints.has($0) }),
            let number = TypedNumber(Array(words[(joint + 1)...]).phrase),
            !words[..<joint].contains(where: { $0.contains("(") })
        else { return nil }
        let measured = ItemUnit.first(in: number.rest.trimmed)
        after = (measured?.rest ?? number.rest).trimmed
        name = Array(words[..<joint]).phrase.trimming { $0 == "," }
        // “plus 1 yolk” is another thing. “plus 1 for brushing” and “plus 2 tbsp softened” are not.
        let saysPurpose = Folding.words(after).first.map(RecipeLine.partOpenings.has) ?? true
        let saysPreparation = Sameness.bare(name + ", " + after) == Sameness.bare(name)
        guard saysPurpose || saysPreparation else { return nil }
        amount = Amount(number, measured?.unit)
        before = Array(words[...joint]).phrase
    }

    /// The line's name, with another added amount.
    func name(with other: Amount) -> Text { [before, other.words, after].phrase }

    /// Nil if the two are measured in different ways.
    func sum(with first: Amount) -> Amount? {
        guard first.low == first.high, amount.low == amount.high else { return nil }
        guard first.unit.isEmpty, amount.unit.isEmpty else {
            let units = [first, amount].compactMap { ItemUnit.named($0.unit) }
            guard units.count == 2 else { return nil }
            return CompoundAmount.sum(first.low, units[0], and: amount.low, units[1])
        }
        let total = first.low.plus(amount.low)
        return Amount(low: total, high: total, unit: "")
    }
}
