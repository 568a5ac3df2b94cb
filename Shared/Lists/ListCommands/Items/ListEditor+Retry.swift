package import ListCRDT
package import ReplicaCore

/// An edit that the server has refused for lack of room.
package struct RefusedEdit {
    let key: EntryKey
    let intent: Intent
    let atMilliseconds: UInt64

    package init(_ key: EntryKey, _ intent: Intent, atMilliseconds: UInt64) {
        (self.key, self.intent, self.atMilliseconds) = (key, intent, atMilliseconds)
    }
}

extension ListEditor {
    /// Makes refused edits again, in their order. A field that somebody has set since stays.
    package func retry(_ edits: [RefusedEdit], in list: DocumentID) {
        let writes = edits.map {
            EntryWrite(list: list, key: $0.key, intent: rest(of: $0, in: list))
        }
        for write in writes {
            if case .change(let changes) = write.intent, changes.isEmpty { continue }
            perform(write, isUndoable: false)
        }
    }

    private func rest(of edit: RefusedEdit, in list: DocumentID) -> Intent {
        guard case .change(let changes) = edit.intent,
            let now = store.entry(edit.key, in: list)?.shown
        else { return edit.intent }
        // It would bring back an item that was removed since, perhaps to make room.
        if now[.removed] ?? .null != .null,
            now.register(.removed)?.stamp.milliseconds ?? 0 > edit.atMilliseconds
        {
            return .change([])
        }
        return .change(
            changes.filter {
                guard case .set(let field, _) = $0 else { return true }
                return now.register(field)?.stamp.milliseconds ?? 0 <= edit.atMilliseconds
            })
    }
}
