package import ItemRules
package import ListCRDT
package import PlainText
internal import ReplicaCore

/// Runs list commands against a store. The host checks permissions, makes an editor for one
/// transaction, calls `run` for each `ListCommand`, and then `commit()`.
package final class ListEditor<Store: ListStore> {
    package var store: Store
    package let author: Author
    /// What undoes the commands so far.
    package internal(set) var undoStep = UndoStep()
    package internal(set) var report = SyncFollowUp()
    /// The items that the commands so far may have left in need of `followUp`.
    var candidates: [ItemAddress] = []
    private var loadedMoves: PendingMoves?
    private var lastKind: (list: DocumentID, kind: ListKind)?

    package init(_ store: Store, by author: Author) { (self.store, self.author) = (store, author) }

    /// Stores the pending moves.
    package func commit() {
        if let loadedMoves, loadedMoves.isChanged { store.pendingMoves = loadedMoves.all }
    }

    // MARK: Reading

    var moves: PendingMoves {
        let moves = loadedMoves ?? PendingMoves(store.pendingMoves)
        loadedMoves = moves
        return moves
    }

    /// Nil unless it is listed, and also while it is on its way to another list.
    func item(_ id: EntryID, in list: DocumentID) -> Entry? {
        guard let entry = store.entry(EntryKey(.items, id), in: list), entry.isListed else {
            return nil
        }
        return moves.hide(entry, at: ItemAddress(list, id)) ? nil : entry
    }

    /// Those of these items that the list still shows.
    package func wishes(_ ids: [EntryID], in list: DocumentID) -> [Wish] {
        ids.compactMap { item($0, in: list)?.wish($0) }
    }

    /// At least those for these things, or all.
    package func wishes(for things: [Text]? = nil, in list: DocumentID) -> [Wish] {
        wishes(store.itemIDs(for: things, in: list), in: list)
    }

    package func row(_ ids: [EntryID], in list: DocumentID) -> ItemRow? {
        ItemRow(seen: wishes(ids, in: list), kind: kind(of: list))
    }

    package func kind(of list: DocumentID) -> ListKind {
        if let lastKind, lastKind.list == list { return lastKind.kind }
        let kind = ListSettings(head: store.entry(.head, in: list)).kind
        lastKind = (list, kind)
        return kind
    }

    func name(of list: DocumentID) -> Text {
        Text(store.entry(.head, in: list)?.shown[.name]?.text ?? "")
    }

    func entries(of collection: DocumentCollection, in list: DocumentID) -> [(
        id: EntryID, fields: Fields
    )] {
        store.ids(of: collection, in: list).compactMap { id in
            store.entry(EntryKey(collection, id), in: list).map { (id, $0.shown) }
        }
    }

    // MARK: Writing

    @discardableResult
    func perform(_ write: EntryWrite, isUndoable: Bool = true) -> (key: EntryKey, dot: Dot)? {
        let list = write.list
        if write.key == .head { lastKind = nil }
        let before = write.key.flatMap { store.entry($0, in: list) }
        if before == nil, write.intent.removes { return nil }
        guard let made = store.perform(markingKind(recordingShare(write, to: before)))
        else { return nil }
        if !report.editedLists.contains(list) { report.editedLists.append(list) }
        if isUndoable {
            undoStep.record(
                made.key, in: list, before: before, after: store.entry(made.key, in: list))
        }
        return made
    }

    /// Changes or removes one entry, without any rule.
    func write(_ intent: Intent, to key: EntryKey, in list: DocumentID) {
        perform(EntryWrite(list: list, key: key, intent: intent))
    }

    /// Returns whether anything was written.
    @discardableResult
    func apply(_ edits: [EntryEdit], to list: DocumentID, isUndoable: Bool = true) -> Bool {
        var hasWritten = false
        for edit in edits {
            let intent = edit.intent(adopting: edit.source.flatMap { store.entry($0, in: list) })
            let write = EntryWrite(list: list, key: edit.key, intent: intent)
            if perform(write, isUndoable: isUndoable) != nil { hasWritten = true }
        }
        return hasWritten
    }

    func apply(optional edits: [EntryEdit], to list: DocumentID) {
        for edit in edits where store.accepts(optional: edit) { apply([edit], to: list) }
    }
}

extension EntryEdit {
    func intent(adopting entry: Entry?) -> Intent {
        changes { _ in entry }.map { .change($0) } ?? .remove
    }
}

extension Entry {
    @inline(never) func wish(_ id: EntryID) -> Wish { Wish(ItemView(id, self)) }

    /// Nil unless it is listed.
    func listedWish(_ id: EntryID) -> Wish? { isListed ? wish(id) : nil }

    var position: [UInt8]? { shown[.position]?.data }
}
