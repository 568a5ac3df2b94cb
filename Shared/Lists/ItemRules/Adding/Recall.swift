internal import ListCRDT
internal import PlainText

/// A ticked thing as it is wanted again: in its place, with its category, shops and person. Without
/// a new amount it has the note and amount of one old wish, never a sum or a spoonful.
struct Recall {
    private(set) var draft: ItemDraft
    let place: EntryID

    /// Nil without rows.
    init?(_ asked: ItemDraft, from rows: [ItemRow], by author: Author) {
        let (name, amount) = asked.said
        // Without an amount all devices choose alike, so that they make twins.
        let own = amount == nil ? nil : rows.first { $0.wishes.contains(where: author.owns) }
        guard let row = own ?? rows.first else { return nil }
        var kept = row.details
        (kept.due, kept.series) = (nil, nil)
        if amount != nil, own == nil { kept.note = nil }
        (draft, place) = (asked, row.id)
        if !kept.category.isBlank { draft.category = kept.category }
        draft.complete(with: kept)
        // Phones begin a line with a capital.
        if Text(asked.name).caseless == row.name.caseless { draft.name = row.name.string }
        guard amount == nil else { return }
        if Sameness.bare(name) == name { draft.name = Sameness.bare(row.name).string }
        let old = row.wishes.first { Self.isBought($0.draft) }
        (draft.target, draft.unit) = (old?.draft.target, old?.draft.unit)
        guard let source = old ?? (row.amounts.isEmpty ? row.wishes[0] : nil) else { return }
        (draft.origin, draft.within) = (source.identity, source.identity)
    }

    /// Whether the wish has what its bare name has recalled.
    static func isKept(in draft: ItemDraft) -> Bool {
        draft.origin != nil && draft.within == draft.origin
            && (isBought(draft) || draft.said.amount == nil && !draft.note.isBlank)
    }

    static func isBought(_ draft: ItemDraft) -> Bool {
        draft.target ?? 0 > 0 && !draft.storedUnit.isKitchenMeasure && draft.recipe.isBlank
    }
}
