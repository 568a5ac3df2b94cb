internal import ItemRules
internal import ListCRDT
internal import PlainText

/// Removing items, and taking recipes off.
extension ListEditor {
    func clearTicked(among shown: [ShownRow]?, in list: DocumentID) {
        guard !kind(of: list).has(.keepsTicked) else { return }
        let listed = shown.map { wishes($0.flatMap { $0.items }, in: list) } ?? wishes(in: list)
        remove(listed.filter { $0.draft.checked }, from: list)
    }

    func remove(_ shown: [ShownRow], from list: DocumentID) {
        let leaving = wishes(shown.flatMap { $0.items }, in: list)
        let rows = openRows(withRecipesAmong: leaving, in: list)
        remove(leaving, from: list)
        for old in rows {
            if !shown.contains(where: { $0.isSingleItem }) { keepLoweredAmount(of: old, in: list) }
            keepAcquired(of: old, in: list)
        }
    }

    /// What people have added to the recipe's amounts stays, and so does what is ticked.
    func takeOffRecipe(_ shown: [ShownRow], from list: DocumentID) -> ListCommandResult {
        let ofRecipe = wishes(shown.flatMap { $0.items }, in: list).filter { $0.isOpenForRecipe }
        let rows = openRows(withRecipesAmong: ofRecipe, in: list)
        let raises = ofRecipe.compactMap { $0.keepingRaise(by: author) }
        let staying = Set(raises.map { $0.id })
        let leaving = ofRecipe.filter { !staying.contains($0.id) }
        apply(raises, to: list)
        remove(leaving, from: list)
        apply(leaving.suffix(Mending.rememberedMax).map { $0.recordingTakeOff }, to: list)
        for old in rows {
            keepLoweredAmount(of: old, in: list)
            keepAcquired(of: old, in: list)
        }
        return ListCommandResult(keptRaises: raises.count)
    }

    /// The edits for a wish that a late edit has brought back.
    func takingOffAgain(_ wish: Wish, after record: TakeOffRecord, from list: DocumentID)
        -> [EntryEdit]
    {
        let host = openRows(withRecipesAmong: [wish], in: list).first?.wishes.first { other in
            let isLeaving =
                TakeOffRecord(store.entry(EntryKey(.retired, other.id), in: list)) != nil
            return other.id != wish.id && other.draft.said.amount != nil && !isLeaving
        }
        return wish.takingOffAgain(after: record, beside: host, by: author)
    }

    /// The list remembers the ticked ones as products.
    func remove(_ wishes: [Wish], from list: DocumentID) {
        let edits = Mending.removing(wishes)
        apply(edits, to: list)
        learnProducts(from: edits, to: wishes, in: list)
    }

    /// The open rows of those of these wishes that are for a recipe.
    private func openRows(withRecipesAmong all: [Wish], in list: DocumentID) -> [ItemRow] {
        let ofRecipes = all.filter { $0.draft.recipeKey != nil }
        guard !ofRecipes.isEmpty else { return [] }
        let beside = wishes(for: ofRecipes.map { $0.draft.thing }, in: list)
        let ids = Set(ofRecipes.map { $0.id })
        return ItemRow.all(beside, today: author.today, kind: kind(of: list)).filter { row in
            row.state == .open && row.ids.contains(where: ids.contains)
        }
    }

    /// Lowering a row can take all of one recipe's share. If only that recipe is left, it gets the amount that was chosen.
    private func keepLoweredAmount(of old: ItemRow, in list: DocumentID) {
        guard let rest = row(old.ids, in: list), rest.amounts.isEmpty, old.amounts.count == 1,
            rest.wishes.contains(where: { $0.draft.recipeKey != nil && $0.draft.target == 0 })
        else { return }
        perform(.change(amount: .typed(old.amounts[0])), on: [ShownRow(rest)], in: list)
        apply(row(old.ids, in: list)?.recordingRecipeAmounts ?? [], to: list)
    }

    /// What was taken for a recipe is still in the trolley, so it counts for the rest of its row.
    private func keepAcquired(of old: ItemRow, in list: DocumentID) {
        guard let had = old.counted, let rest = row(old.ids, in: list), let has = rest.counted,
            Text(had.unit ?? "") == Text(has.unit ?? "")
        else { return }
        let missing = min(had.acquired, has.target) - has.acquired
        if missing > 0 { perform(.take(missing), on: [ShownRow(rest)], in: list) }
    }
}
