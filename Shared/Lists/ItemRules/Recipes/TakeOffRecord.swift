package import ListCRDT
internal import PlainText

/// What a list remembers of a wish that was taken off with its recipe. A late edit brings the wish back,
/// and one device then takes it off again. The record is stored among the retired items.
package struct TakeOffRecord: Sendable {
    let stamp: Stamp

    /// Nil also for an item that was retired later, and only carries the field along.
    package init?(_ entry: Entry?) {
        guard let fields = entry?.shown, let register = fields.register(.takenOff),
            register.stamp >= fields.register(.adopted)?.stamp ?? .zero
        else { return nil }
        stamp = register.stamp
    }

    package static func removing(_ id: EntryID) -> EntryEdit {
        EntryEdit(id: id, in: .retired, changes: nil)
    }

    /// Only the device that took the recipe off knows that this was not undone. A gateway repairs nothing
    /// and has no undo, so the author of the late edit acts for it.
    package func isRepeated(by replica: ReplicaID, editedLastBy editor: ReplicaID?) -> Bool {
        replica == (stamp.replica.isOfGateway ? editor : stamp.replica)
    }
}

extension Wish {
    /// Whether it leaves the list when its recipe is taken off.
    package var isOpenForRecipe: Bool { draft.recipeKey != nil && !draft.checked }

    package var recordingTakeOff: EntryEdit {
        EntryEdit(id: id, in: .retired, changes: [.set(.takenOff, .bool(true))])
    }

    /// The record adopts the wish, so that an undo brings the late edit back too.
    package var recordingTakeOffAfterLateEdit: EntryEdit {
        var edit = EntryEdit(EntryKey(.retired, id), adopting: EntryKey(.items, id))
        edit.changes = recordingTakeOff.changes
        return edit
    }

    /// What its recipe asks for, with nothing taken.
    package var recipeShare: ItemDraft? {
        guard var share = apartFromRaise.first(where: { $0.isOpenForRecipe })?.draft else {
            return nil
        }
        share.acquired = 0
        return share
    }

    /// Makes what has stayed of a wish an item for its recipe again.
    ///
    /// - Parameter earlier: the wish before its recipe was taken off.
    /// - Parameter includesShare: whether its amount is one that was set without seeing the recipe go.
    package func rejoiningRecipe(of earlier: Wish, includesShare: Bool, by author: Author)
        -> EntryEdit
    {
        var whole = draft
        whole.within = earlier.draft.within
        if !includesShare, let share = earlier.recipeShare?.said.amount {
            let raise = draft.said.amount ?? Amount(low: 0, high: 0, unit: share.unit)
            var sum = ItemRow.Sum(raise)
            if share.converts(to: raise) { sum.add(ItemRow.Sum(share)) }
            whole.say(draft.said.name, sum.amount)
            whole.sign(author)
        }
        let recipe: [FieldChange] = [
            .text(.recipe, earlier.draft.recipe), .text(.recipeID, earlier.draft.recipeID?.hex),
        ]
        return EntryEdit(id: id, changes: draft.amending(to: whole) + recipe)
    }
}
