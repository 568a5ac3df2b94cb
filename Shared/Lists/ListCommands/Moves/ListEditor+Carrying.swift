internal import ItemRules
package import ListCRDT
package import ReplicaCore

/// What a host has to do after `finishMoves` and `followUp`.
package struct SyncFollowUp: Sendable {
    /// To be pushed.
    package var editedLists: [DocumentID] = []
    /// To be fetched, because an item has moved there that this device has not seen arrive.
    package var missingLists: [DocumentID] = []
    /// To be passed to the next `followUp`, because news of another list or a new role may change them.
    package var unresolved: [ItemAddress] = []
    /// To be told to the person: these items stay on their lists.
    package var refusedMoves: [(move: PendingMove, name: String, reason: MoveEnding)] = []
}

extension Entry {
    /// Whether a merge that has changed it makes it a candidate for `followUp`.
    package var hasMoved: Bool {
        versions.contains { $0.fields[.list] != nil || $0.fields[.visited] != nil }
    }

    /// Whether nothing was done to it since it was copied from `source`. Taking a piece leaves no stamp.
    func isOnlyMoved(from source: Entry) -> Bool {
        let own = shown
        return own.moveStamp == own.latestStamp
            && own.counter(.quantity) == source.shown.counter(.quantity)
    }
}

/// A member of only one list never reads the other. So whoever may edit both takes what was done to a
/// moved item on its former list to its new one. That counts no edit, and any device may repeat it.
extension ListEditor {
    /// Carries late edits, and converts items that were written for another kind of list. Call it in
    /// each transaction that merges changes from elsewhere.
    ///
    /// - Parameter given: in ascending order. At least the changed items that `hasMoved`, all that
    ///   `needsCarrying`, and those that have a `StoredRecord`. The head stands for a list whose head has
    ///   changed, or that has an item which `mayNeedConversion`.
    package func followUp(_ given: [ItemAddress]) {
        candidates += given.filter { !$0.isHead }
        var (next, reached): (Int, Set<ItemAddress>) = (0, [])
        while next < candidates.count {
            let address = candidates[next]
            next += 1
            mergeStoredRecords(of: address)
            guard store.entry(address.key, in: address.list)?.hasMoved == true else { continue }
            let places = places(of: address)
            // `finishMoves` comes back to it.
            guard !places.contains(where: moves.contains) else { continue }
            candidates += places.filter { reached.insert($0).inserted && $0 != address }
            learnLatestMove(of: address, among: places)
            if !carry(address) { postpone(address) }
        }
        candidates = []
        for head in given where head.isHead && isRepairable(head.list) {
            convertLateItems(of: head.list)
        }
    }

    /// For a host that keeps no pending moves: writes the late edits of these items to the list that they
    /// name. Once that is committed, it calls `finishCommittedMove`.
    package func carry(_ ids: [EntryID], from source: DocumentID, to target: DocumentID) {
        for id in ids {
            let address = ItemAddress(source, id)
            guard let entry = store.entry(address.key, in: source), entry.shown.movedTo == target,
                expects(address, on: target), hasNews(address, for: target)
            else { continue }
            let copy = following(entry.wish(id), from: source, to: target)
            beginMove(copy, from: source, to: target, isLateEdit: true)
        }
    }

    func isRepairable(_ list: DocumentID) -> Bool {
        store.syncState(of: list)?.isMendable == true
    }

    func postpone(_ address: ItemAddress) {
        if !report.unresolved.contains(address) { report.unresolved.append(address) }
    }

    /// Its entries on the lists that it names, and on those that these name.
    private func places(of address: ItemAddress) -> [ItemAddress] {
        var (all, next) = ([address], 0)
        while next < all.count {
            let fields = store.entry(all[next].key, in: all[next].list)?.shown
            for list in (fields?.visitedLists ?? []) + [fields?.movedTo ?? address.list]
            where !all.contains(where: { $0.list == list }) && store.syncState(of: list) != nil {
                all.append(address.moved(to: list))
            }
            next += 1
        }
        return all
    }

    /// Of two moves to different lists, the later one stands.
    private func learnLatestMove(of address: ItemAddress, among places: [ItemAddress]) {
        guard let entry = store.entry(address.key, in: address.list), entry.shown.movedTo == nil
        else { return }
        var latest = (entry: entry, list: address.list)
        for place in places {
            guard let other = store.entry(place.key, in: place.list),
                other.shown.moveStamp > latest.entry.shown.moveStamp
            else { continue }
            if store.syncState(of: place.list)?.isTrashed == true {
                postpone(address)
            } else {
                latest = (other, place.list)
            }
        }
        let home = latest.entry.shown.movedTo ?? latest.list
        guard home != address.list else { return }
        guard isRepairable(address.list) else { return postpone(address) }
        // Nothing but the move that has lost was done here, so nobody has to reach that list.
        let isOnlyMoved = entry.isOnlyMoved(from: latest.entry) && !isRepairable(home)
        carryVersions(of: address, to: home)
        tell(address, of: latest.entry, on: latest.list, carried: isOnlyMoved ? entry : nil)
    }

    /// Returns whether nothing is left to do.
    private func carry(_ address: ItemAddress) -> Bool {
        let list = address.list
        guard let entry = store.entry(address.key, in: list), entry.needsCarrying,
            let target = entry.shown.movedTo
        else { return true }
        if moves.contains(address) { return true }
        // People move what is left of a list, and then put that into the trash.
        guard let state = store.syncState(of: list), state.isEditor, state.standing.trouble == nil,
            canCarry(address, to: target)
        else { return false }
        guard hasNews(address, for: target) else {
            upkeep([.set(.carried, entry.editDigest)], of: address)
            return true
        }
        let copy = following(entry.wish(address.id), from: list, to: target)
        return beginMove(copy, from: list, to: target, isLateEdit: true)
    }

    /// `tell` joins an entry's versions, and an amount that loses there may win on the item's new list. So
    /// they go there first.
    func carryVersions(of address: ItemAddress, to target: DocumentID) {
        guard let entry = store.entry(address.key, in: address.list), entry.versions.count > 1,
            let there = store.entry(address.moved(to: target).key, in: target),
            there.shown.moveStamp > entry.shown.moveStamp, isRepairable(address.list),
            canCarry(address, to: target), hasNews(address, for: target)
        else { return }
        let copy = following(entry.wish(address.id), from: address.list, to: target)
        beginMove(copy, from: address.list, to: target, isLateEdit: true)
    }

    /// Asks for the list if it lacks the item.
    func canCarry(_ address: ItemAddress, to target: DocumentID) -> Bool {
        guard target != address.list, isRepairable(target) else { return false }
        if expects(address, on: target) { return true }
        if !report.missingLists.contains(target) { report.missingLists.append(target) }
        return false
    }

    /// Whether that list has the item from a move that involved this one. Nobody may write to a list
    /// just by naming it on another.
    private func expects(_ address: ItemAddress, on target: DocumentID) -> Bool {
        let copy = address.moved(to: target)
        guard let there = store.entry(copy.key, in: target) else { return hasStoredRecord(copy) }
        let visited = there.shown.visitedLists
        // Moves that were stored with releases up to 0.6.0 name no lists.
        if visited.isEmpty { return there.hasMoved }
        let own = store.entry(address.key, in: address.list)?.shown.visitedLists ?? []
        return visited.contains(address.list)
            || visited.contains { other in
                let place = address.moved(to: other)
                let named = store.entry(place.key, in: other)?.shown.visitedLists ?? []
                return own.contains(other) && named.contains(address.list)
            }
    }

    private func hasNews(_ address: ItemAddress, for target: DocumentID) -> Bool {
        guard let there = store.entry(address.moved(to: target).key, in: target) else {
            return true
        }
        let entry = store.entry(address.key, in: address.list)
        return entry?.translated(from: address.list, to: target).hasNews(for: there) == true
    }

    /// Gives an entry the list that another entry of its item has.
    ///
    /// - Parameter carried: a state of the entry, all of which has durably reached another list.
    func tell(_ address: ItemAddress, of other: Entry, on list: DocumentID, carried: Entry?) {
        guard let entry = store.entry(address.key, in: address.list) else { return }
        let news = other.translated(from: list, to: address.list)
        var changes = [FieldChange(tellingListOf: news, to: entry)]
        if let carried { changes.append(.set(.carried, carried.editDigest)) }
        upkeep(changes, of: address)
    }

    /// Makes this list the one that has the item.
    func listAgain(_ address: ItemAddress) {
        guard store.entry(address.key, in: address.list)?.shown.movedTo != nil else { return }
        upkeep([.set(.list, .null)], of: address)
    }

    /// Writes what is no person's edit, and no step of an undo.
    func upkeep(_ changes: [FieldChange], of address: ItemAddress) {
        let intent = Intent.change(changes + [.countsNoEdit])
        perform(EntryWrite(list: address.list, key: address.key, intent: intent), isUndoable: false)
    }

    /// A wish that loses its section only now needs an aisle. The target had sections too when it was moved.
    private func following(_ wish: Wish, from source: DocumentID, to target: DocumentID)
        -> EntryEdit
    {
        let transfer = transfer(from: source, to: target)
        var copy = transfer.following(wish)
        let carried = transfer.carried(wish)
        let losesSection = copy.changes?.contains { $0.field == .section } == true
        let hasGuess = store.entry(copy.key, in: target)?.shown.register(.laterGuess) != nil
        guard losesSection, carried.needsAisle, !hasGuess else { return copy }
        let sorted = Aisles.sorting(
            [carried], beside: [], knowing: store.products(for: [carried.thing], in: target),
            kind: kind(of: target))
        copy.changes?.append(.text(.laterGuess, sorted[0].category ?? ""))
        return copy
    }
}
