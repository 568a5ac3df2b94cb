package import ListCRDT
internal import PlainText

/// What a list remembers of a wish that was taken off with its recipe. A late edit brings the wish back,
/// and one device then takes it off again. The record is stored among the retired items.
package struct TakeOffRecord: Sendable {
    let stamp: Stamp
    /// How much of the wish's count has gone to the rest of its row, in the smallest unit of its dimension.
    let transferred: Int64

    /// Nil also for an item that was retired later, and only carries the field along.
    package init?(_ entry: Entry?) {
        guard let fields = entry?.shown, let register = fields.register(.takenOff),
            register.stamp >= fields.register(.adopted)?.stamp ?? .zero
        else { return nil }
        stamp = register.stamp
        transferred = max(0, register.value.integer ?? 0)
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

    /// - Parameter isTransferred: whether its count has gone to the rest of its row.
    package func recordingTakeOff(isTransferred: Bool) -> EntryEdit {
        let transferred = isTransferred ? acquiredInSmallestUnit : 0
        return EntryEdit(id: id, in: .retired, changes: [.set(.takenOff, .int(transferred))])
    }

    /// The same after a late edit. The record adopts the wish, so that an undo brings that edit back too.
    package func recordingTakeOff(isTransferred: Bool, after earlier: TakeOffRecord) -> EntryEdit {
        let count = isTransferred ? max(0, draft.acquired) : 0
        let transferred = earlier.transferred.plus(count.times(draft.storedUnit.size))
        var edit = EntryEdit(EntryKey(.retired, id), adopting: EntryKey(.items, id))
        edit.changes = [.set(.takenOff, .int(transferred))]
        if count > 0 { edit.changes?.append(.add(.quantity, -count)) }
        return edit
    }

    /// Prepares a wish that has come back. What its row has got of its count must not count twice.
    package func resuming(after record: TakeOffRecord) -> EntryEdit {
        let counted = min(record.transferred, acquiredInSmallestUnit) / draft.storedUnit.size
        let discount: [FieldChange] = counted > 0 ? [.add(.quantity, -counted)] : []
        return EntryEdit(id: id, changes: [.set(.takenOff, .int(0))] + discount)
    }

    /// Gives a late raise that has stayed on the list its recipe's share again.
    ///
    /// - Parameter earlier: the wish before its recipe was taken off.
    package func returningShare(of earlier: Wish, by author: Author) -> [EntryEdit] {
        guard earlier.isOpenForRecipe, draft.recipeKey == nil, !draft.checked else { return [] }
        var whole = draft
        if let share = earlier.draft.said.amount, let raise = draft.said.amount,
            share.converts(to: raise)
        {
            var sum = ItemRow.Sum(raise)
            sum.add(ItemRow.Sum(share))
            whole.say(draft.said.name, sum.amount)
            whole.sign(author)
        }
        let recipe: [FieldChange] = [
            .text(.recipe, earlier.draft.recipe), .text(.recipeID, earlier.draft.recipeID?.hex),
        ]
        return [EntryEdit(id: id, changes: draft.amending(to: whole) + recipe)]
    }

    private var acquiredInSmallestUnit: Int64 {
        max(0, draft.acquired).times(draft.storedUnit.size)
    }
}
