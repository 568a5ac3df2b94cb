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
        let (removed, transferred) = takeOff(ofRecipe, from: list)
        let records = removed.suffix(Mending.rememberedMax).map {
            $0.recordingTakeOff(isTransferred: transferred.contains($0.id))
        }
        apply(records, to: list)
        return ListCommandResult(keptRaises: ofRecipe.count - removed.count)
    }

    /// For a wish that a late edit has brought back. It is no step of its own for an undo.
    func takeOffAgain(_ late: Wish, after record: TakeOffRecord, from list: DocumentID) {
        guard let replica = store.replica,
            record.isRepeated(
                by: replica, editedLastBy: item(late.id, in: list)?.latest?.dot.replica)
        else { return }
        let step = undoStep
        defer { undoStep = step }
        apply([late.resuming(after: record)], to: list)
        guard let entry = item(late.id, in: list) else { return }
        let wish = entry.wish(late.id)
        let (removed, transferred) = takeOff([wish], from: list)
        let edit =
            removed.isEmpty
            ? TakeOffRecord.removing(wish.id)
            : wish.recordingTakeOff(isTransferred: transferred.contains(wish.id), after: record)
        write(edit.intent(adopting: entry), to: edit.key, in: list)
    }

    /// Returns the wishes that had no raise, and the ids of those whose count has gone to the rest of their row.
    private func takeOff(_ ofRecipe: [Wish], from list: DocumentID)
        -> (removed: [Wish], transferred: Set<EntryID>)
    {
        let rows = openRows(withRecipesAmong: ofRecipe, in: list)
        let raises = ofRecipe.compactMap { $0.keepingRaise(by: author) }
        let staying = Set(raises.map { $0.id })
        let leaving = ofRecipe.filter { !staying.contains($0.id) }
        apply(raises, to: list)
        remove(leaving, from: list)
        var transferred: Set<EntryID> = []
        for old in rows {
            keepLoweredAmount(of: old, in: list)
            if keepAcquired(of: old, in: list) { transferred.formUnion(old.ids) }
        }
        return (leaving, transferred)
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
    /// Returns whether the rest has got any of it.
    @discardableResult
    private func keepAcquired(of old: ItemRow, in list: DocumentID) -> Bool {
        guard let had = old.counted, let rest = row(old.ids, in: list), let has = rest.counted,
            Text(had.unit ?? "") == Text(has.unit ?? "")
        else { return false }
        let missing = min(had.acquired, has.target) - has.acquired
        if missing > 0 { perform(.take(missing), on: [ShownRow(rest)], in: list) }
        return missing > 0
    }
}
