internal import ItemRules
internal import ListCRDT
internal import ReplicaCore

extension ListEditor {
    /// Takes a step back, and leaves what others have done since. `undoStep` then redoes it, or is
    /// empty if nothing was left to take back.
    ///
    /// - Parameter isRedo: whether the step was an undo.
    package func undo(_ step: UndoStep, isRedo: Bool) {
        revert(step, isRedo: isRedo)
        followUp([])
    }

    /// The first half of `undo`, after which a restored item may have to follow a move.
    package func revert(_ step: UndoStep, isRedo: Bool) {
        // Undoing a move is a move too, because the list that the item came from may refuse it.
        for move in step.moves {
            let (home, id) = (move.source.list, move.source.id)
            guard let wish = wishes([id.moved(from: home, to: move.target)], in: move.target).first
            else { continue }
            var copy = transfer(from: move.target, to: home).moving(
                wish, backTo: move.snapshot.wish(id))
            copy.changes?.append(.set(.position, .bytes(move.snapshot.position ?? [])))
            beginMove(copy, from: move.target, to: home)
        }
        for list in step.lists {
            let isShelf = store.syncState(of: list)?.standing.kind == .shelf
            var changes = step.changes.filter { $0.list == list }
            let oldKind = kind(of: list)
            // Other devices would convert the sections that they find on a shopping list.
            if oldKind == .shopping, let head = changes.firstIndex(where: { $0.key == .head }) {
                revert(changes.remove(at: head))
            }
            if !isShelf {
                let items = changes.filter { $0.key.collection == .items }
                for change in items where change.isConversion { revertConversion(change) }
                revertTakeOff(items.filter { $0.changesShare }, in: list)
                let others = items.filter { !$0.isConversion && !$0.changesShare }
                revertItems(others, of: step, in: list, isRedo)
            }
            for change in changes where isShelf || change.key.collection != .items {
                revert(change)
            }
            let hasConverted = changes.contains { $0.key.collection == .items && $0.isConversion }
            if kind(of: list) != oldKind || hasConverted {
                convertLateItems(of: list)
            }
        }
    }

    private func revertItems(
        _ changes: [UndoStep.Change], of step: UndoStep, in list: DocumentID, _ isRedo: Bool
    ) {
        let items = changes.map { change in
            let (id, now) = (change.key.id, item(change.key.id, in: list))
            return Undo.Item(
                before: change.before?.listedWish(id), after: change.after?.listedWish(id),
                now: now?.wish(id), isEditedSince: now?.edits != change.after?.edits)
        }
        for var edit in Undo.edits(items, isRedo: isRedo) {
            guard let index = step.index(of: edit.key, in: list) else { continue }
            let (change, now) = (step.changes[index], store.entry(edit.key, in: list))
            let hadNote = change.before?.shown[.note]?.text?.isEmpty == false
            for mark in change.restoringFields(of: now?.shown) where mark.field == .kept {
                // Somebody else may have written a note since, which still keeps it.
                edit.changes?.append(mark == .set(.kept, .null) && !hadNote ? .keepingNote : mark)
            }
            write(edit.intent(adopting: now == nil ? change.before : nil), to: edit.key, in: list)
            candidates.append(ItemAddress(list, edit.id))
        }
        for change in changes {
            guard let old = change.before?.position, let new = change.after?.position, old != new
            else { continue }
            update(change.key.id, [.set(.position, .bytes(old))], in: list)
        }
    }

    private func revert(_ change: UndoStep.Change) {
        let (list, key) = (change.list, change.key)
        if key.collection == .products {
            let now = Product(key.id, store.entry(key, in: list))
            apply(
                Product.undoing(
                    before: Product(key.id, change.before), after: Product(key.id, change.after),
                    now: now), to: list)
        } else if change.before != nil {
            let changes = change.restoringFields(of: store.entry(key, in: list)?.shown)
            if !changes.isEmpty { write(.change(changes), to: key, in: list) }
        } else {
            write(.remove, to: key, in: list)
        }
    }
}
