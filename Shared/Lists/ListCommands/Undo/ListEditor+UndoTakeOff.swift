internal import ItemRules
internal import ListCRDT

/// Undoing and redoing the taking off of a recipe, where others have edited its items since.
extension ListEditor {
    /// Returns the changes that are left to the general rules.
    func revertTakeOff(among changes: [UndoStep.Change], in list: DocumentID) -> [UndoStep.Change] {
        var others: [UndoStep.Change] = []
        var leavingAgain: [EntryID] = []
        for change in changes {
            if hasRestoredShare(change) {
                leavingAgain.append(change.key.id)
            } else if !returnShare(of: change) {
                others.append(change)
            }
        }
        takeOffRecipe([ShownRow(leavingAgain)], from: list)
        return others
    }

    /// Whether it was the undo that brought a recipe's wish back.
    private func hasRestoredShare(_ change: UndoStep.Change) -> Bool {
        let id = change.key.id
        return change.before == nil && change.after?.wish(id).isOpenForRecipe == true
            && item(id, in: change.list)?.shown[.takenOff] != nil
    }

    /// Returns false unless a part of the recipe's wish has stayed, and is no longer as the step left it.
    private func returnShare(of change: UndoStep.Change) -> Bool {
        let id = change.key.id
        let list = change.list
        let entry = item(id, in: list)
        let now = entry?.wish(id)
        guard let earlier = change.before?.wish(id), earlier.isOpenForRecipe,
            let kept = change.after ?? entry, kept.shown[.takenOff] != nil,
            kept.wish(id).draft.recipeKey == nil, now?.draft.recipeKey == nil
        else { return false }
        guard let entry, let now, !now.draft.checked else {
            // What had stayed is done with, so the share is a new item.
            var gap = gap(at: .end, in: list)
            if let share = earlier.recipeShare { _ = place(share.changes, in: &gap, of: list) }
            return true
        }
        if change.after != nil, now.draft.said.amount == kept.wish(id).draft.said.amount {
            return false
        }
        // Taking off marks the amount as undone, and a concurrent amount replaces that mark.
        let includesShare = entry.shown[.amountUndone]?.text.isNil ?? true
        apply(
            [now.rejoiningRecipe(of: earlier, includesShare: includesShare, by: author)], to: list)
        return true
    }
}
