package import ItemRules
internal import ListCRDT
package import PlainText

/// Reads a line that is known to be an ingredient.
extension Recipe {
    package static func ingredient(_ line: Text) -> ItemDraft {
        let draft = ingredient(withPlainAmount: line)
        let corrected = AmountSpelling.corrected(line.squeezed)
        if hasAmount(draft) { return withFirstAmount(draft, of: corrected) ?? draft }
        if let found = AmountSearch.draft(of: corrected) { return found }
        if let found = withThousands(behindNameIn: corrected) { return found }
        if let found = withAmountBeforeRemark(corrected) { return found }
        if let found = withSpaces(corrected) { return found }
        if let found = CutLength.draft(of: corrected) { return found }
        let implied = AmountSpelling.withOneUnitImplied(corrected).map(read)
        return implied.flatMap { $0.said.amount == nil ? nil : $0 } ?? draft
    }

    /// “wine50 ml”, “1egg yolk”, “100g+50g sugar”
    private static func withSpaces(_ line: Text) -> ItemDraft? {
        let spaced = AmountSpelling.corrected(AmountMarkup.withSpacesAroundAmounts(line))
        guard spaced != line else { return nil }
        let draft = ingredient(withPlainAmount: spaced)
        guard hasAmount(draft) else { return AmountSearch.draft(of: spaced) }
        return withFirstAmount(draft, of: spaced) ?? draft
    }

    /// “thighs x2 (or breasts)”
    private static func withAmountBeforeRemark(_ line: Text) -> ItemDraft? {
        guard let (head, remark) = line.before(")")?.cut(at: " (") else { return nil }
        var draft = read(head)
        let (name, amount) = draft.said
        guard amount != nil else { return nil }
        draft.say(name + " (" + remark + ")", amount)
        return draft
    }

    /// “flour, 1,000 g”. Only before its name is such an amount found again.
    private static func withThousands(behindNameIn line: Text) -> ItemDraft? {
        let words = line.words
        guard let start = words.firstIndex(where: { $0.first?.digit != nil }), start > 0,
            words.count - start <= 2
        else { return nil }
        let name = Array(words[..<start]).phrase.trimming {
            $0.isSpace || [",", ":", "-"].contains($0)
        }
        let draft = ItemDraft(line: (Array(words[start...]) + [name]).phrase)
        return draft.said.amount == nil && hasAmount(draft) ? draft : nil
    }

    /// In “garlic 1 clove (5 g)”, the brackets only restate the amount.
    private static func withFirstAmount(_ draft: ItemDraft, of line: Text) -> ItemDraft? {
        guard let (head, restated) = line.before(")")?.cut(atLast: " ("),
            draft.said.name == head, measure(restated) != nil, !head.hasSuffix(")")
        else { return nil }
        var first = ingredient(head)
        guard CompoundAmount.resolved(in: first).said.amount?.unit.isEmpty == false else {
            return nil
        }
        first.add(note: restated)
        return first
    }

    /// Reads only an amount at the beginning or the end, which a step rarely has.
    static func ingredient(withPlainAmount line: Text) -> ItemDraft {
        let corrected = AmountSpelling.corrected(line.squeezed)
        let draft = read(corrected)
        // In “half a celeriac - about 150 g”, the first amount counts.
        let isSpelledFirst =
            TypedNumber(words: corrected) != nil && corrected.hasPrefix(draft.said.name)
        guard draft.said.amount == nil || isSpelledFirst else { return draft }
        if let respelled = AmountSpelling.plain(corrected).map(read), respelled.said.amount != nil {
            return respelled
        }
        return AmountSpelling.piece(measuredIn: corrected) ?? draft
    }

    /// The same amount in other units, as in “1 cup (240 ml) milk”, becomes its note.
    private static func read(_ line: Text) -> ItemDraft {
        var draft = ItemDraft(line: line)
        let name = draft.said.name
        guard let word = name.words.first, let front = line.cut(at: " " + word)?.head else {
            return draft
        }
        let bracketed = front.cut(at: "(")?.tail.cut(at: ")")?.head
        let slashed = front.cut(atLast: "/").flatMap { $0.head.last?.digit == nil ? $0.tail : nil }
        if let other = bracketed ?? slashed?.trimmed, !name.contains(other),
            measure(other) != nil, measure(other) != draft.said.amount
        {
            draft.note = other.string
        }
        return draft
    }

    /// Whether a name seems to have an amount that was not understood: “flour x1/4”, “bay, one leaf”.
    static func hasUnreadAmount(_ name: Text) -> Bool {
        let main = RecipeLine.withoutBrackets(name)
        let bracketed = AmountSpelling.withoutRoughly(name.cut(at: "(")?.tail ?? "")
        let hasDigits =
            firstNumber(in: main) != nil || isMeasure(yield: name)
            || bracketed.first?.digit != nil || name.before(")")?.last?.digit != nil
            || main.words.contains { TypedNumber($0) != nil }
            || TypedNumber.signs.contains { main.contains($0.sign) }
        let hasNumberWord = main.replacing(":", with: ",").split(",").contains { part in
            let number = TypedNumber(words: part.trimmed + " x")
            return number.map { !AmountSpelling.isIndefinite($0.rest) } == true
        }
        return hasDigits || hasNumberWord
    }
}
