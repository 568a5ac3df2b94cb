package import ListCRDT
internal import PlainText

/// What a list remembers of a wish that was taken off with its recipe. A late edit brings the wish back,
/// and the record tells devices to take it off again. It is stored among the retired items.
package struct TakeOffRecord: Sendable {
    /// The time of its stamp.
    let time: UInt64
    /// How much of the wish was in the trolley then, in the smallest unit of its dimension.
    let acquired: Int64

    /// Nil for a retired item, which has a name.
    package init?(_ entry: Entry?) {
        guard let fields = entry?.shown, fields[.name] == nil,
            let register = fields.register(.takenOff)
        else { return nil }
        time = register.stamp.time
        acquired = max(0, register.value.integer ?? 0)
    }

    static func removing(_ id: EntryID) -> EntryEdit {
        EntryEdit(id: id, in: .retired, changes: nil)
    }
}

extension Wish {
    /// Whether it leaves the list when its recipe is taken off.
    package var isOpenForRecipe: Bool { draft.recipeKey != nil && !draft.checked }

    package var recordingTakeOff: EntryEdit {
        EntryEdit(id: id, in: .retired, changes: [.set(.takenOff, .int(acquiredInSmallestUnit))])
    }

    /// Takes it off after a late edit, and keeps what that has added to the amount or to the trolley.
    /// Two devices that do so at once agree, since no other wish is edited.
    ///
    /// - Parameter host: a wish with an amount that stays in its row.
    package func takingOffAgain(after record: TakeOffRecord, beside host: Wish?, by author: Author)
        -> [EntryEdit]
    {
        guard var rest = keepingRaise(by: author) ?? keepingCount(since: record, host, by: author)
        else { return [EntryEdit(id: id, changes: nil)] }
        rest.changes?.append(.set(.takenOff, .int(0)))
        return [rest, TakeOffRecord.removing(id)]
    }

    /// Undoes `takingOffAgain` for a wish that has stayed.
    ///
    /// - Parameter earlier: the wish before its recipe was taken off.
    package func returningShare(of earlier: Wish, by author: Author) -> [EntryEdit] {
        guard earlier.isOpenForRecipe, draft.recipeKey == nil, !draft.checked else { return [] }
        var whole = draft
        whole.within = earlier.draft.within
        if let share = earlier.draft.said.amount {
            let raise = draft.said.amount ?? Amount(low: 0, high: 0, unit: share.unit)
            var sum = ItemRow.Sum(raise)
            if share.converts(to: raise) { sum.add(ItemRow.Sum(share)) }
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

    /// It asks for nothing any more, and only counts for its row. The earlier count has gone to the row's other wishes.
    private func keepingCount(since record: TakeOffRecord, _ host: Wish?, by author: Author)
        -> EntryEdit?
    {
        let acquiredSince = (acquiredInSmallestUnit - record.acquired) / draft.storedUnit.size
        guard acquiredSince > 0, let host else { return nil }
        var rest = draft
        rest.name = draft.said.name.string
        rest.target = 0
        rest.within = host.identity
        rest.sign(author)
        let countsAnew = record.acquired > 0
        let changes = draft.amending(to: rest, acquired: countsAnew ? acquiredSince : nil)
        return EntryEdit(id: id, changes: changes + Self.leavingRecipe)
    }
}
