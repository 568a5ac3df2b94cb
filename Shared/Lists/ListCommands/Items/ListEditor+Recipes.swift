internal import ItemRules
internal import ListCRDT
internal import ReplicaCore

/// Taking recipes off.
extension ListEditor {
    /// What people have added to the recipe's amounts stays, and so does what they have ticked or reworded.
    @discardableResult
    func takeOffRecipe(_ shown: [ShownRow], from list: DocumentID) -> ListCommandResult {
        let ofRecipe = wishes(shown.flatMap { $0.items }, in: list).filter { $0.isOpenForRecipe }
        let rows = openRows(of: ofRecipe, in: list)
        let raised = ofRecipe.filter { $0.isRaised }
        for wish in raised { withdraw(wish, beside: nil, from: list) }

        var leaving = Set(ofRecipe.filter { !$0.isRaised }.map { $0.id })
        for old in rows {
            let rest = old.wishes.filter { !leaving.contains($0.id) && !$0.isOnlyWithinOther }
            keepLoweredAmount(of: old, among: rest.map { $0.id }, in: list)
            let host = wishes(rest.map { $0.id }, in: list).first { $0.draft.said.amount != nil }
            for wish in old.wishes where leaving.remove(wish.id) != nil {
                withdraw(wish, beside: host, from: list)
            }
            followHost(in: old, of: list)
        }
        for wish in ofRecipe where leaving.contains(wish.id) {
            withdraw(wish, beside: nil, from: list)
        }
        return ListCommandResult(keptRaises: raised.count)
    }

    private func withdraw(_ wish: Wish, beside host: Wish?, from list: DocumentID) {
        var edit = wish.withdrawing(beside: host)
        // Stored items have no mark for a note that somebody wrote after the recipe was added.
        if let fields = item(wish.id, in: list)?.shown, fields[.kept] == nil,
            fields.register(.note)?.stamp ?? .zero > fields.register(.recipe)?.stamp ?? .zero
        {
            edit.changes?.append(.keepingNote)
        }
        apply([edit], to: list)
    }

    /// Adds to an edit of a recipe's wish what a merge needs if that recipe is taken off.
    func recordingShare(_ write: EntryWrite, to entry: Entry?) -> EntryWrite {
        guard case .change(let changes) = write.intent, let key = write.key,
            key.collection == .items, let entry, let dot = entry.versions.first?.dot,
            case var fields = entry.shown, fields[.recipe]?.text != nil || fields.isWithdrawn,
            !write.intent.adopts, !changes.contains(where: { $0.field == .withdrawn })
        else { return write }
        for change in changes {
            fields.apply(change, stamp: Stamp(time: .max, replica: dot.replica))
        }
        let new = Entry(versions: [Version(dot: dot, fields: fields)]).wish(key.id)
        let records = entry.wish(key.id).recordingEdit(to: new).filter { record in
            !changes.contains { $0.field == record.field }
        }
        var recorded = write
        recorded.intent = .change(changes + records)
        return recorded
    }
}
