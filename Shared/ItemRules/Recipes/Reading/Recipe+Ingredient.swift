internal import ListCRDT
package import PlainText

/// Reads a line that is known to be an ingredient.
extension Recipe {
    package static func ingredient(_ line: Text) -> ItemDraft {
        let corrected = AmountSpelling.corrected(line.squeezed)
        let draft = read(corrected)
        guard draft.said.amount == nil else { return draft }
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

    /// Whether it seems to have an amount that was not understood: “flour x1/4”, “bay, one leaf”.
    package static func hasUnreadAmount(_ draft: ItemDraft) -> Bool {
        let name = draft.said.name
        if hasAmount(draft) { return !draft.unit.isBlank && name.first?.digit != nil }
        let main = RecipeLine.withoutBrackets(name)
        let hasDigits =
            firstNumber(in: main) != nil || main.words.contains { TypedNumber($0) != nil }
        let hasNumberWord = main.replacing(":", with: ",").split(",").contains { part in
            guard let number = TypedNumber(words: part.trimmed) else { return false }
            return !RecipeLine.vagueAmounts.has(Folding.words(number.rest).first ?? "")
        }
        return hasDigits || hasNumberWord
    }
}
