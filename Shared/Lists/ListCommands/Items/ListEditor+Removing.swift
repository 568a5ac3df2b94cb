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
            let rest = wishes(old.ids, in: list)
            reduceToCounts(rest.filter { $0.holdsOnlyCount }, beside: old.ids, in: list)
            if hadRecipe { keepAcquired(of: old, in: list) }
        }
    }

    /// What people have added to the recipe's amounts stays, and so does what is ticked.
    @discardableResult
    func takeOffRecipe(_ shown: [ShownRow], from list: DocumentID) -> ListCommandResult {
        let ofRecipe = wishes(shown.flatMap { $0.items }, in: list).filter { $0.isOpenForRecipe }
        let raiseCount = takeOff(ofRecipe, from: list)
        let removed = ofRecipe.filter { item($0.id, in: list) == nil }
        apply(removed.suffix(Mending.rememberedMax).map { $0.recordingTakeOff }, to: list)
        return ListCommandResult(keptRaises: raiseCount)
    }

    /// For a wish that a late edit has brought back. It is no step of its own for an undo.
    func takeOffAgain(_ late: Wish, after record: TakeOffRecord, from list: DocumentID) {
        guard let replica = store.replica, let entry = item(late.id, in: list),
            record.isRepeated(by: replica, editedLastBy: entry.latest?.dot.replica)
        else { return }
        let step = undoStep
        defer { undoStep = step }
        takeOff([late], from: list)
        let hasLeft = item(late.id, in: list) == nil
        let edit = hasLeft ? late.recordingTakeOffAfterLateEdit : TakeOffRecord.removing(late.id)
        write(edit.intent(adopting: entry), to: edit.key, in: list)
    }

    /// Returns how many of the wishes had a raise.
    @discardableResult
    private func takeOff(_ ofRecipe: [Wish], from list: DocumentID) -> Int {
        let rows = openRows(of: ofRecipe, in: list)
        let raises = ofRecipe.compactMap { $0.keepingRaise(by: author) }
        apply(raises, to: list)
        var leaving = Set(ofRecipe.map { $0.id }).subtracting(raises.map { $0.id })
        for old in rows {
            let going = old.wishes.filter { leaving.contains($0.id) || $0.holdsOnlyCount }
            let rest = old.ids.filter { id in !going.contains { $0.id == id } }
            keepLoweredAmount(of: old, among: rest, in: list)
            reduceToCounts(going, beside: rest, in: list)
            leaving.subtract(old.ids)
        }
        remove(ofRecipe.filter { leaving.contains($0.id) }, from: list)
        return raises.count
    }

    /// Of these wishes only what is in the trolley stays, and only if one of `rest` has an amount.
    private func reduceToCounts(_ going: [Wish], beside rest: [EntryID], in list: DocumentID) {
        guard !going.isEmpty else { return }
        let host = wishes(rest, in: list).first { $0.draft.said.amount != nil }
        for wish in going {
            let counting = host.flatMap { wish.keepingCount(within: $0, by: author) }
            apply(counting.map { [$0] } ?? Mending.removing([wish]), to: list)
        }
    }

    /// The list remembers the ticked ones as products.
    func remove(_ wishes: [Wish], from list: DocumentID) {
        let edits = Mending.removing(wishes)
        apply(edits, to: list)
        learnProducts(from: edits, to: wishes, in: list)
    }

    private func openRows(of all: [Wish], in list: DocumentID) -> [ItemRow] {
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
    private func keepLoweredAmount(of old: ItemRow, among ids: [EntryID], in list: DocumentID) {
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
