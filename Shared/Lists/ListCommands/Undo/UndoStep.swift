package import ListCRDT

/// What commands have changed. The host keeps it for `ListEditor.undo`.
package struct UndoStep: Sendable {
    package struct Change: Sendable {
        package let list: DocumentID
        package let key: EntryKey
        package let before: Entry?
        package var after: Entry?

        /// Whether only a change of the list's kind has made it.
        var isConversion: Bool {
            guard let before, let after else { return false }
            return !changesShare && before.edits == after.edits
        }

        /// Whether it has taken a recipe's share off, or has put it back.
        var changesShare: Bool {
            guard let before, let after else { return false }
            return before.shown.isWithdrawn != after.shown.isWithdrawn
        }

        /// Sets back the fields that it has changed, and that still have the value that it gave them.
        func restoringFields(of now: Fields?) -> [FieldChange] {
            guard let before = before?.shown else { return [] }
            let after = after?.shown
            return (after ?? before).registers.compactMap { slot in
                let written = after?[slot.field]
                guard before[slot.field] != written, now?[slot.field] == written else { return nil }
                return .set(slot.field, before[slot.field] ?? .null)
            }
        }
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
        if let known = index(of: key, in: list) { return changes[known].after = after }
        changesByID[key.id, default: []].append(changes.count)
        changes.append(Change(list: list, key: key, before: before, after: after))
    }

    func index(of key: EntryKey, in list: DocumentID) -> Int? {
        changesByID[key.id]?.first { changes[$0].key == key && changes[$0].list == list }
    }
}
