internal import ItemRules
package import ListCRDT
package import PlainText

/// What a list knows of the tasks that have left it.
extension TaskList {
    /// An id without an entry, for the wish that a client adds. A task that is added again is a new wish.
    package func unusedID(for uid: Text) -> EntryID {
        var attempt = 0
        while true {
            let wish = ResourceName.wish(addedAs: uid, in: id, attempt: attempt)
            let collections = [.items] + StoredRecord.collections
            if collections.allSatisfy({ document.entry(EntryKey($0, wish)) == nil }) { return wish }
            attempt += 1
        }
    }

    /// Those that may have had this UID, the latest first.
    func formerWishes(uid: Text) -> [EntryID] {
        let unlisted = document.hidden[document.hidden.range(of: .items)]
        let named = unlisted.compactMap { key, entry -> (stamp: Stamp, wish: EntryID)? in
            let fields = entry.shown
            let name =
                ResourceName(storedIn: fields)
                ?? ResourceName(broughtBy: key.id, with: fields, to: id)
            return name?.uid == uid ? (fields.latestStamp ?? .zero, key.id) : nil
        }
        return named.sorted(by: >).map(\.wish) + ResourceName.wishes(for: uid, in: id)
    }

    /// Where the task of this file is now, if it has moved away.
    package func departure(of file: Text) -> (uidDigest: Text, list: DocumentID, wish: EntryID)? {
        for (key, entry) in document.hidden[document.hidden.range(of: .items)] {
            let fields = entry.shown
            guard let target = fields.movedTo else { continue }
            let name = formerName(of: key.id, fields)
            guard name.file == file else { continue }
            return (name.uid.shortDigest, target, key.id.moved(from: id, to: target))
        }
        return nil
    }

    /// Whether somebody has removed it. It has not moved or left with its recipe, and no other wish asks for it instead.
    package func isRemoved(_ wish: EntryID) -> Bool {
        guard let entry = document.entry(EntryKey(.items, wish)), !entry.isListed else {
            return false
        }
        let fields = entry.shown
        let draft = Wish(ItemView(wish, entry)).draft
        let hasSuccessor = fields.wasReplaced && (!draft.checked || draft.isSeconding)
        return fields.movedTo == nil && !fields.isWithdrawn && !hasSuccessor
    }

    /// Those of these wishes that are removed, first the one with this name. None if that is not among them.
    func removed(_ wishes: [EntryID], file: Text, uid: Text) -> [EntryID] {
        let removed = wishes.filter(isRemoved)
        let own = removed.first { wish in
            let name = document.entry(EntryKey(.items, wish)).map { formerName(of: wish, $0.shown) }
            return name?.file == file && name?.uid == uid
        }
        guard let own else { return [] }
        return [own] + removed.filter { $0 != own }
    }

    /// What a client has last sent of a task that has left.
    func lastPut(of client: Text, uid: Text) -> SeenTodo? {
        let entry = formerWishes(uid: uid).first.flatMap { document.entry(EntryKey(.items, $0)) }
        return entry.flatMap { SentTask($0.shown) }?.lastPut(of: client)?.seen.moved(to: id)
    }

    private func formerName(of wish: EntryID, _ fields: Fields) -> ResourceName {
        ResourceName(storedIn: fields) ?? ResourceName(broughtBy: wish, with: fields, to: id)
            ?? ResourceName(derivedFrom: wish, in: id)
    }

    /// The list to which a wish has moved.
    package func target(of wish: EntryID) -> DocumentID? {
        if let entry = document.entry(EntryKey(.items, wish)) { return entry.shown.movedTo }
        return storedRecord(of: wish, in: .moved)?.movedTo
    }

    /// Nil unless the wish was put away ticked, or has left with its recipe.
    func clearedFields(of wish: EntryID) -> Fields? {
        if let entry = document.entry(EntryKey(.items, wish)) {
            let isCleared = ItemView(wish, entry).checked || entry.shown.isWithdrawn
            return isCleared && !entry.isWanted ? entry.shown : nil
        }
        switch storedRecord(of: wish, in: .retired) {
        case .putAway(let entry): return entry.shown
        case .takenOff: return Fields()
        case .moved, nil: return nil
        }
    }

    private func storedRecord(of wish: EntryID, in collection: DocumentCollection) -> StoredRecord?
    {
        StoredRecord(document.entry(EntryKey(collection, wish)), in: collection)
    }
}
