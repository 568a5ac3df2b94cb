package import ListCRDT
package import ListCommands
package import ReplicaCore

extension MemoryStore: InMemoryListStore {
    package func index(of list: DocumentID) -> Int? { lists.firstIndex { $0.standing.id == list } }

    package func document(_ list: DocumentID) -> Document {
        index(of: list).map { lists[$0].document } ?? Document(kind: .list)
    }

    package func syncState(of list: DocumentID) -> StoredDocument? { index(of: list).map(stored) }

    package mutating func perform(_ write: EntryWrite) -> (key: EntryKey, dot: Dot)? {
        guard let list = index(of: write.list) else { return nil }
        let (key, intent) = write.resolved(with: nextDot(list))
        return perform(intent, on: key, in: list, wallClock: wallClock).map { (key, $0.dot) }
    }

    package func finishSync<Store>(after writes: SyncWrites, with editor: ListEditor<Store>) {
        finishSync(of: writes.documents.filter(\.endsMoves).map(\.standing.id), with: editor)
    }

    /// Has an editor of this store finish the moves to these lists, and carry late edits.
    package func finishSync<Store>(of targets: [DocumentID], with editor: ListEditor<Store>) {
        for list in lists where targets.contains(list.standing.id) {
            editor.finishMoves(to: list.standing.id, unsent: Context(list.outbox.map(\.dot)))
        }
        editor.followUp(candidates + ids.map(ItemAddress.head))
    }

    private var candidates: [ItemAddress] {
        lists.flatMap { list in
            list.document.stored.filter { key, entry in
                entry.hasMoved || StoredRecord.collections.contains(key.collection)
            }
            .map(\.key.id).sorted().map { ItemAddress(list.standing.id, $0) }
        }
    }
}
