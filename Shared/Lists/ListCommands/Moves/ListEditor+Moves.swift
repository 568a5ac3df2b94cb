internal import ItemRules
package import ListCRDT
internal import PlainText
internal import ReplicaCore

extension ListEditor {
    /// Moves or copies rows to the end of another list.
    func transfer(_ rows: [ShownRow], from source: DocumentID, to target: DocumentID, isCopy: Bool)
        throws(CommandError) -> ListCommandResult
    {
        var named: Set<EntryID> = []
        let ids = rows.flatMap { $0.items }.filter { named.insert($0).inserted }
        let leaving = wishes(ids, in: source)
        let transfer = transfer(from: source, to: target)
        let carried =
            isCopy
            ? ItemRow.all(leaving, today: author.today, kind: kind(of: source)).flatMap(
                transfer.copies)
            : leaving.map(transfer.carried)
        let arriving = KindConversion.completingAisles(of: carried) { withAisles($0, in: target) }

        // A ticked row that is moved joins the ticked ones there.
        let replacing = arriving.filter { isCopy || !$0.checked }
        let listed = wishes(for: arriving.map { $0.thing }, in: target)
        let room = Adding.makingRoom(
            for: replacing, among: listed, kind: kind(of: target), by: author)
        let moved = isCopy ? [] : zip(leaving, arriving).map { transfer.moving($0, as: $1) }
        let newCount =
            isCopy ? arriving.count : moved.count { store.entry($0.key, in: target) == nil }
        try requireRoom(for: newCount, after: room, in: target)

        var gap = gap(at: .end, in: target)
        apply(room, to: target)
        let copies = isCopy ? arriving.map { place($0.changes, in: &gap, of: target) } : []
        for edit in moved {
            beginMove(edit, from: source, to: target, gap: gap)
            gap.left = store.entry(edit.key, in: target)?.position
        }
        learnProducts(from: room, to: listed, in: target)
        return ListCommandResult(created: copies + moved.map { $0.id })
    }

    func transfer(from source: DocumentID, to target: DocumentID) -> Transfer {
        Transfer(from: side(source), to: side(target))
    }

    private func side(_ list: DocumentID) -> Transfer.Side {
        Transfer.Side(
            list, shops: shops(of: list), members: members(of: list).map { $0.user },
            kind: kind(of: list), name: name(of: list))
    }

    /// Writes the copy, and hides the item until that is durable. Returns whether it has.
    @discardableResult
    func beginMove(
        _ copy: EntryEdit, from source: DocumentID, to target: DocumentID,
        gap: EntryWrite.Gap? = nil, isLateEdit: Bool = false
    ) -> Bool {
        guard let key = copy.source, let entry = store.entry(key, in: source) else { return false }
        let write = EntryWrite(
            list: target, key: copy.key, intent: copy.intent(adopting: entry), gap: gap)
        guard let dot = perform(write, isUndoable: false)?.dot else { return false }
        if !isLateEdit, TakeOffRecord(store.entry(EntryKey(.retired, copy.id), in: target)) != nil {
            apply([TakeOffRecord.removing(copy.id)], to: target, isUndoable: false)
        }
        // If the item was on its way from there, that move is over.
        moves.remove(of: ItemAddress(target, copy.id))
        let move = PendingMove(
            ItemAddress(source, key.id), to: target, snapshot: entry, isLateEdit: isLateEdit,
            copies: [dot])
        moves.append(move)
        if !isLateEdit { undoStep.moves.append(move) }
        repairCandidates.append(ItemAddress(target, copy.id))
        return true
    }

    /// After an answer about `target`: removes the items whose copies are durable there, and shows those
    /// again whose copies will not be. Call `repair` afterwards.
    ///
    /// - Parameter unsent: the operations on `target` that are still in the outbox.
    package func finishMoves(to target: DocumentID, unsent: Context) {
        for move in moves.all where move.target == target {
            let (list, key) = (move.source.list, move.source.key)
            guard let from = store.syncState(of: list), let to = store.syncState(of: target) else {
                continue
            }
            let isUnsent = move.copies.contains { unsent.contains($0) }
            let ending = MoveEnding(copies: move.copies, areWaiting: isUnsent, from: from, to: to)
            if ending == .underWay { continue }
            let name = store.entry(key, in: list)?.shown[.name]?.text
            moves.remove(of: move.source, only: move)
            repairCandidates.append(move.source)
            if ending == .arrived {
                // What has changed meanwhile stays, and follows as a late edit.
                write(.removeAsOf(move.snapshot), to: key, in: list)
            } else if let name {
                report.refusedMoves.append((move, name, ending))
            }
            guard from.mayEdit else { continue }
            // With its record, the item joins its copy as a late edit if that list is restored.
            let record = Transfer.noting(
                key.id, named: move.snapshot.shown[.name]?.text ?? name, movedTo: target,
                isTaken: ending == .arrived || ending == .targetIsTrashed, follows: move.isLateEdit)
            apply(record, to: list)
        }
    }

    /// For a host that keeps no pending moves, and has committed the copies: removes the items of which
    /// the target has everything. Devices send the others after them, as late edits.
    package func finishCommittedMove(
        of ids: [EntryID], from source: DocumentID, to target: DocumentID
    ) {
        let transfer = transfer(from: source, to: target)
        let isTrashed = store.entry(.head, in: target)?.shown[.trashed]?.truth == true
        for wish in wishes(ids, in: source) {
            let copy = transfer.following(wish)
            guard let there = store.entry(copy.key, in: target), let dot = there.latest?.dot else {
                continue
            }
            var merged = there.shown
            for change in copy.changes(reading: { store.entry($0, in: source) }) ?? [] {
                merged.apply(change, stamp: Stamp(time: .max, replica: dot.replica))
            }
            let both = Entry(versions: [Version(dot: dot, fields: merged)])
            if !isTrashed, both.wish(copy.id).draft == there.wish(copy.id).draft {
                write(.remove, to: EntryKey(.items, wish.id), in: source)
            }
            apply(Transfer.noting(wish.id, named: wish.draft.name, movedTo: target), to: source)
        }
    }
}
