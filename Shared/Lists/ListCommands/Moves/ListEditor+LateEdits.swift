internal import ItemRules
package import ListCRDT
package import ReplicaCore

/// What a host has to do after `finishMoves` and `repair`.
package struct SyncFollowUp: Sendable {
    /// To be pushed.
    package var editedLists: [DocumentID] = []
    /// To be fetched, because an item has moved there that this device has not seen arrive.
    package var missingLists: [DocumentID] = []
    /// To be passed to the next `repair`, because news of another list or a new role may change them.
    package var unresolved: [ItemAddress] = []
    /// To be told to the person: these items stay on their lists.
    package var refusedMoves: [(move: PendingMove, name: String, reason: MoveEnding)] = []
}

extension ListEditor {
    /// Merges late edits into the items that were moved or put away meanwhile, until nothing changes.
    /// Call it in each transaction that merges changes from elsewhere.
    ///
    /// - Parameter candidates: in ascending order. At least the ids that are in two collections of
    ///   their list. The head stands for a list that has got another kind, or an item that
    ///   `mayNeedConversion`.
    package func repair(_ candidates: [ItemAddress]) {
        repairCandidates += candidates.filter { !$0.isHead }
        var (next, postponed): (Int, [ItemAddress]) = (0, [])
        while next < repairCandidates.count {
            let address = repairCandidates[next]
            if !repair(address, isLastPass: false) { postponed.append(address) }
            next += 1
        }
        for address in postponed where !repair(address, isLastPass: true) {
            report.unresolved.append(address)
        }
        repairCandidates = []
        for head in candidates where head.isHead && isRepairable(head.list) {
            convertLateItems(of: head.list)
        }
    }

    /// Returns whether nothing is left to do.
    ///
    /// - Parameter isLastPass: whether all other repairs are done, so that an item that is still
    ///   missing on another list has to be fetched.
    @discardableResult
    func repair(_ address: ItemAddress, isLastPass: Bool) -> Bool {
        let list = address.list
        repeatClearing(of: address)
        var trail = [trace(address)]
        while let step = Mending(trail) {
            guard isRepairable(list), !lacksOperations(address) else { return false }
            switch step {
            case .look(let other, let id):
                trail.append(
                    isRepairable(other) ? trace(ItemAddress(other, id)) : Mending.Trace(on: other))
                continue
            case .edit(let edits):
                guard apply(edits, to: list, isUndoable: false) else { return false }
            case .takeOff(let wish, let record):
                takeOffAgain(wish, after: record, from: list)
                // Another device may have to do it.
                if trace(address).wish?.isOpenForRecipe == true { return true }
            case .follow(let target):
                guard let wish = trail[0].wish else { return false }
                let copy = following(wish, from: list, to: target)
                guard beginMove(copy, from: list, to: target, isLateEdit: true) else {
                    return false
                }
            }
            trail = [trace(address)]
        }
        guard let last = trail.last?.list, last != list else { return true }
        if isLastPass, isRepairable(last), !report.missingLists.contains(last) {
            report.missingLists.append(last)
        }
        return false
    }

    /// A wish that loses its section only now needs an aisle. The target had sections too when it was moved.
    private func following(_ wish: Wish, from source: DocumentID, to target: DocumentID)
        -> EntryEdit
    {
        let transfer = transfer(from: source, to: target)
        var copy = transfer.following(wish)
        let carried = transfer.carried(wish)
        let losesSection = copy.changes?.contains { $0.field == .section } == true
        let hasGuess = item(copy.id, in: target)?.shown.register(.laterGuess) != nil
        guard losesSection, carried.needsAisle, !hasGuess else { return copy }
        let sorted = Aisles.sorting(
            [carried], beside: [], knowing: store.products(for: [carried.thing], in: target),
            kind: kind(of: target))
        copy.changes?.append(.text(.laterGuess, sorted[0].category ?? ""))
        return copy
    }

    func isRepairable(_ list: DocumentID) -> Bool {
        store.syncState(of: list)?.isMendable == true
    }

    /// After a missed live update, a version that it has replaced looks like a late edit.
    func lacksOperations(_ address: ItemAddress) -> Bool {
        [DocumentCollection.items, .retired, .moved].contains {
            store.entry(EntryKey($0, address.id), in: address.list)?.replaced.isEmpty == false
        }
    }

    private func trace(_ address: ItemAddress) -> Mending.Trace {
        if let entry = store.entry(address.key, in: address.list), moves.hide(entry, at: address) {
            return Mending.Trace(on: address.list)
        }
        return Mending.Trace(of: address.id, on: address.list) { store.entry($0, in: address.list) }
    }
}

extension ItemAddress {
    package static func head(of list: DocumentID) -> ItemAddress { ItemAddress(list, .zero) }

    var isHead: Bool { id == .zero }
}
