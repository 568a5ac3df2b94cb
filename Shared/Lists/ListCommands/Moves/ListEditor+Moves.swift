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
            isCopy ? arriving.count : moved.count { item($0.id, in: target) == nil }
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
        _ given: EntryEdit, from source: DocumentID, to target: DocumentID,
        gap: EntryWrite.Gap? = nil, isLateEdit: Bool = false
    ) -> Bool {
        guard let key = given.source, let entry = store.entry(key, in: source) else { return false }
        var copy = given
        let known = store.entry(copy.key, in: target)?.shown.visitedLists ?? []
        copy.changes?.append(
            isLateEdit
                ? .countsNoEdit : .set(.visited, entry.shown.visiting(known + [source, target])))
        let intent = copy.intent(adopting: entry.translated(from: source, to: target))
        let write = EntryWrite(list: target, key: copy.key, intent: intent, gap: gap)
        guard let dot = perform(write, isUndoable: false)?.dot else { return false }
        // If the item was on its way from there, that move is over.
        if !isLateEdit { moves.remove(of: ItemAddress(target, copy.id)) }
        let move = PendingMove(
            ItemAddress(source, key.id), to: target, snapshot: entry, isLateEdit: isLateEdit,
            copies: [dot])
        moves.append(move)
        if !isLateEdit { undoStep.moves.append(move) }
        candidates.append(ItemAddress(target, copy.id))
        return true
    }

    /// After an answer about `target`: tells the items whose copies are durable there that they have
    /// left, and shows those again whose copies will not be. Call `followUp` afterwards.
    ///
    /// - Parameter unsent: the operations on `target` that are still in the outbox.
    package func finishMoves(to target: DocumentID, unsent: Context) {
        for move in moves.all where move.target == target {
            let source = move.source
            guard let from = store.syncState(of: source.list), let to = store.syncState(of: target)
            else { continue }
            let isUnsent = move.copies.contains { unsent.contains($0) }
            var ending = MoveEnding(copies: move.copies, areWaiting: isUnsent, from: from, to: to)
            if ending == .underWay { continue }
            if ending == .targetIsTrashed, move.isLateEdit, from.mayEdit { ending = .arrived }
            moves.remove(of: source, only: move)
            candidates.append(source)
            if ending == .arrived {
                confirm(move)
                continue
            }
            // It joins its copy if that list is restored.
            if ending == .targetIsTrashed, from.mayEdit,
                let entry = item(source.id, in: source.list)
            {
                upkeep([.set(.visited, entry.shown.visiting([source.list, target]))], of: source)
            }
            // A list that has no room for a late edit would refuse it after every sync.
            if move.isLateEdit, from.mayEdit, to.isMendable { listAgain(source) }
            if let name = item(source.id, in: source.list)?.shown[.name]?.text {
                report.refusedMoves.append((move, name, ending))
            }
        }
    }

    private func confirm(_ move: PendingMove) {
        let (source, copy) = (move.source, move.source.moved(to: move.target))
        guard let there = store.entry(copy.key, in: copy.list) else {
            // The copies that 0.3.0 has left to be sent are new items.
            return write(.removeAsOf(move.snapshot), to: source.key, in: source.list)
        }
        if !move.isLateEdit { carryVersions(of: source, to: move.target) }
        tell(source, of: there, on: copy.list, carried: move.snapshot)
    }

    /// For a host that keeps no pending moves, and has committed the copies. An item that has changed
    /// since it was copied leaves too, and `Entry.needsCarrying`.
    package func finishCommittedMove(
        of ids: [EntryID], from source: DocumentID, to target: DocumentID
    ) {
        guard store.entry(.head, in: target)?.shown[.trashed]?.truth != true else { return }
        for id in ids {
            let (here, copy) = (ItemAddress(source, id), ItemAddress(source, id).moved(to: target))
            guard let entry = store.entry(here.key, in: source),
                let there = store.entry(copy.key, in: target),
                entry.shown.movedTo != target || entry.needsCarrying
            else { continue }
            // `Field.carried` speaks of the list of the latest move, which may be another request's.
            let isLatest =
                entry.shown.movedTo == target || there.shown.moveStamp >= entry.shown.moveStamp
            let hasNews = entry.translated(from: source, to: target).hasNews(for: there)
            tell(here, of: there, on: target, carried: isLatest && !hasNews ? entry : nil)
            if isLatest, hasNews, entry.shown[.carried] == entry.editDigest {
                upkeep([.set(.carried, .null)], of: here)
            }
        }
    }

    /// For such a host: lists the items again whose edits it could not carry.
    package func keepUncarried(_ ids: [EntryID], on list: DocumentID) {
        for address in ids.map({ ItemAddress(list, $0) })
        where store.entry(address.key, in: list)?.needsCarrying == true {
            listAgain(address)
        }
    }

    /// For such a host: the copies of these items leave `list` if `source` knows of a later move to
    /// another one. Those that were edited meanwhile then need carrying.
    package func learnLaterMoves(of ids: [EntryID], from source: DocumentID, on list: DocumentID) {
        for id in ids {
            let copy = ItemAddress(source, id).moved(to: list)
            guard let entry = store.entry(copy.key, in: list), case let own = entry.shown,
                own.movedTo == nil, own.visitedLists.contains(source),
                let left = store.entry(EntryKey(.items, id), in: source),
                left.shown.movedTo ?? list != list, left.shown.moveStamp > own.moveStamp
            else { continue }
            tell(copy, of: left, on: source, carried: entry.isOnlyMoved(from: left) ? entry : nil)
        }
    }
}
