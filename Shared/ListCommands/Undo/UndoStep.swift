package import ListCRDT

/// What commands have changed. The host keeps it for `ListEditor.undo`.
package struct UndoStep: Sendable {
    package struct Change: Sendable {
        package let list: DocumentID
        package let key: EntryKey
        package let before: Entry?
        package var after: Entry?
    }

    /// One for each entry.
    package private(set) var changes: [Change] = []
    package var moves: [PendingMove] = []
    private var changesByID: [EntryID: [Int]] = [:]

    package init() {}

    package var isEmpty: Bool { changes.isEmpty && moves.isEmpty }

    /// The documents that an undo may edit.
    package var lists: [DocumentID] {
        var lists: [DocumentID] = []
        for list in changes.map({ $0.list }) + moves.flatMap({ [$0.source.list, $0.target] })
        where !lists.contains(list) { lists.append(list) }
        return lists
    }

    package mutating func record(
        _ key: EntryKey, in list: DocumentID, before: Entry?, after: Entry?
    ) {
        guard key.collection != .retired, key.collection != .moved else { return }
        if let known = index(of: key, in: list) { return changes[known].after = after }
        changesByID[key.id, default: []].append(changes.count)
        changes.append(Change(list: list, key: key, before: before, after: after))
    }

    func index(of key: EntryKey, in list: DocumentID) -> Int? {
        changesByID[key.id]?.first { changes[$0].key == key && changes[$0].list == list }
    }
}
