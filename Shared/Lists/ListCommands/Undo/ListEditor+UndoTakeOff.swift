internal import ItemRules
internal import ListCRDT

/// Undoing and redoing the taking off of a recipe.
extension ListEditor {
    func revertTakeOff(_ changes: [UndoStep.Change], in list: DocumentID) {
        var leavingAgain: [EntryID] = []
        for change in changes {
            guard let earlier = change.before?.wish(change.key.id) else { continue }
            if earlier.isWithdrawn {
                leavingAgain.append(earlier.id)
            } else {
                returnShare(of: earlier, hadStayed: change.after?.isListed == true, in: list)
            }
        }
        if !leavingAgain.isEmpty { takeOffRecipe([ShownRow(leavingAgain)], from: list) }
    }

    private func returnShare(of earlier: Wish, hadStayed: Bool, in list: DocumentID) {
        let entry = store.entry(EntryKey(.items, earlier.id), in: list)
        guard entry?.shown.isWithdrawn != false else { return }
        let now = entry?.wish(earlier.id)
        if let entry, let now, !now.draft.checked, entry.isWanted || !hadStayed {
            candidates.append(ItemAddress(list, now.id))
            apply(
                [now.rejoiningRecipe(of: earlier, isRecorded: entry.shown.hasShareAmounts)],
                to: list)
        } else if let share = earlier.recipeShare {
            // What had stayed is done with, so the share is a new item.
            var gap = gap(at: .end, in: list)
            _ = place(share.changes, in: &gap, of: list)
        }
    }
}
