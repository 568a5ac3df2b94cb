internal import ListCRDT
internal import PlainText

/// The amounts and notes that a bare name brings back from its product.
enum Recall {
    /// Whether the wish has what its bare name has recalled.
    static func isKept(in draft: ItemDraft) -> Bool {
        draft.origin != nil && draft.within == draft.origin
            && (isBought(draft) || draft.said.amount == nil && !draft.note.isBlank)
    }

    /// Whether its amount may become the usual one: never a spoonful, or a recipe's.
    static func isBought(_ draft: ItemDraft) -> Bool {
        draft.target ?? 0 > 0 && !draft.storedUnit.isKitchenMeasure && draft.recipe.isBlank
    }
}
