internal import ItemRules
internal import ListCRDT
internal import PlainText

/// Removing items.
extension ListEditor {
    func clearTicked(among shown: [ShownRow]?, in list: DocumentID) {
        guard !kind(of: list).has(.keepsTicked) else { return }
        let listed = shown.map { wishes($0.flatMap { $0.items }, in: list) } ?? wishes(in: list)
        remove(listed.filter { $0.draft.checked }, from: list)
    }

    func remove(_ shown: [ShownRow], from list: DocumentID) {
        let leaving = wishes(shown.flatMap { $0.items }, in: list)
        let ofRecipes = leaving.filter { $0.draft.recipeKey != nil }
        let mayHostCounts = kind(of: list).has(.products)
        let rows = openRows(of: mayHostCounts ? leaving : ofRecipes, in: list)
        let recipeIDs = Set(ofRecipes.map { $0.id })
        remove(leaving, from: list)
        for old in rows {
            let hadRecipe = old.ids.contains(where: recipeIDs.contains)
            if hadRecipe, !shown.contains(where: { $0.isSingleItem }) {
                keepLoweredAmount(of: old, among: old.ids, in: list)
            }
            followHost(in: old, of: list)
            if hadRecipe { keepAcquired(of: old, in: list) }
        }
    }

    /// What a recipe has left in a row goes with a wish that has an amount, or leaves with the last of them.
    func followHost(in row: ItemRow, of list: DocumentID) {
        let rest = wishes(row.ids, in: list)
        let host = rest.first { $0.draft.said.amount != nil }
        apply(rest.filter { $0.isOnlyWithinOther }.flatMap { $0.following(host) }, to: list)
    }

    /// The list remembers the ticked ones as products.
    func remove(_ wishes: [Wish], from list: DocumentID, isReplaced: Bool = false) {
        let edits = wishes.map { isReplaced ? $0.replacement : $0.removal }
        apply(edits, to: list)
        learnProducts(from: edits, to: wishes, in: list)
    }

    func openRows(of all: [Wish], in list: DocumentID) -> [ItemRow] {
        let open = all.filter { !$0.draft.checked }
        guard !open.isEmpty else { return [] }
        var beside = wishes(for: open.map { $0.draft.thing }, in: list)
        // An index may lack those that have come back in this transaction.
        let indexed = Set(beside.map { $0.id })
        beside += open.filter { !indexed.contains($0.id) }
        let ids = Set(open.map { $0.id })
        return ItemRow.all(beside, today: author.today, kind: kind(of: list)).filter { row in
            row.state == .open && row.ids.contains(where: ids.contains)
        }
    }

    /// Lowering a row can take all of one recipe's share. If only that recipe is left, it gets the amount that was chosen.
    func keepLoweredAmount(of old: ItemRow, among ids: [EntryID], in list: DocumentID) {
        guard let rest = row(ids, in: list), rest.amounts.isEmpty, old.amounts.count == 1,
            rest.wishes.contains(where: { $0.draft.recipeKey != nil && $0.draft.target == 0 })
        else { return }
        perform(.change(amount: .typed(old.amounts[0])), on: [ShownRow(rest)], in: list)
        apply(row(ids, in: list)?.recordingRecipeAmounts ?? [], to: list)
    }

    /// What was taken for a recipe is still in the trolley, so it counts for the rest of its row.
    private func keepAcquired(of old: ItemRow, in list: DocumentID) {
        guard let had = old.counted, let rest = row(old.ids, in: list), let has = rest.counted,
            Text(had.unit ?? "") == Text(has.unit ?? "")
        else { return }
        let missing = min(had.acquired, has.target) - has.acquired
        if missing > 0 { apply(rest.counting(missing), to: list) }
    }
}
