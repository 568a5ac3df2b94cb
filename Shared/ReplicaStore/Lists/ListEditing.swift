internal import GRDB
package import ItemRules
package import ListCRDT
internal import ReplicaCore
internal import SyncProtocol

/// Edits that people make to lists. Most of them are one operation; `newList` makes three, and
/// `renameList` a second one on the shelf.
extension ReplicaWriter {
    /// Creates a list that this person owns, and puts it on their shelf (their list of lists).
    package mutating func newList(named name: String, username: String) throws -> DocumentID {
        let name = try Self.checked(name, of: "list")
        try checkMayMakeLists()
        let id = DocumentID(ofListBy: user, random: .random(in: .min ... .max))
        keep(DocumentRow(id: id, kind: .list))
        try edit(
            id, .head,
            [.set(.name, .string(name)), .set(.createdMilliseconds, .int(Int64(clamping: now)))])
        let owner = FieldChange.set(.role, .int(Role.owner.rawValue))
        try edit(id, EntryKey(.members, user), [owner, .set(.memberName, .string(username))])
        try edit(
            Shelf.document(of: user), EntryKey(.items, id), [.set(.name, .string(name)), owner])
        return id
    }

    package mutating func renameList(_ list: DocumentID, to name: String) throws {
        let name = try Self.checked(name, of: "list")
        try editable(list)
        try checkHasAccount()
        try edit(list, .head, [.set(.name, .string(name))])
        let shelf = Shelf.document(of: user)
        if try EntryRow.load(db, shelf, EntryKey(.items, list)) != nil {
            try edit(shelf, EntryKey(.items, list), [.set(.name, .string(name))])
        }
    }

    package mutating func setTrashed(_ list: DocumentID, _ trashed: Bool) throws {
        try editable(list)
        try checkHasAccount()
        try edit(list, .head, [.set(.trashed, .bool(trashed))])
    }

    /// Makes an entry, at the end of the list unless a position is given.
    package mutating func add(_ item: ItemDraft, to list: DocumentID, at given: [UInt8]? = nil)
        throws -> EntryID
    {
        try editable(list)
        let dot = try nextDot(of: list)
        let position = try given ?? end(of: list)
        let id = EntryID(dot: dot)
        try edit(list, EntryKey(.items, id), try Self.changes(adding: item, at: position))
        return id
    }

    /// A position behind all others, for the next operation.
    func end(of list: DocumentID) throws -> [UInt8] {
        try Position.between(
            positions(of: list, descending: true, limit: 1).first, nil, dot: nextDot(of: list))
    }

    package static func changes(adding item: ItemDraft, at position: [UInt8]) throws
        -> [FieldChange]
    {
        var draft = item
        draft.name = try checked(item.name, of: "item")
        var changes = draft.changes
        changes.insert(.set(.position, .bytes(position)), at: 1)
        return changes
    }

    package mutating func change(_ item: EntryID, of list: DocumentID, _ changes: [FieldChange])
        throws
    {
        try editable(list)
        for case .set(.name, .string(let name)) in changes {
            _ = try Self.checked(name, of: "item")
        }
        try edit(list, EntryKey(.items, item), changes)
    }

    package mutating func removeItem(_ item: EntryID, of list: DocumentID) throws {
        try editable(list)
        try remove(list, EntryKey(.items, item))
    }

    /// - Parameter after: the item behind which it goes, or nil for the top of the list.
    package mutating func move(_ item: EntryID, of list: DocumentID, after: EntryID?) throws {
        try editable(list)
        let left = try after.flatMap { try EntryRow.load(db, list, EntryKey(.items, $0)) }?.shown[
            .position]?.data
        let right = try positions(of: list, above: left, butNot: item, limit: 1).first
        let position = Position.between(left, right, dot: try nextDot(of: list))
        try edit(list, EntryKey(.items, item), [.set(.position, .bytes(position))])
    }

    // MARK: Checks

    /// A token for certain lists may not sync the shelf, and the server would never take a new one.
    package func checkMayMakeLists() throws {
        try checkHasAccount()
        guard try row(Shelf.document(of: user))?.trouble == .forbidden else { return }
        throw DeviceError.refused(
            "forbidden",
            "This token is for certain lists, and cannot make new ones. Log in with your password or a token for all lists."
        )
    }

    private func checkHasAccount() throws {
        guard
            ReplicaStore.isGuest(try String.fetchOne(db, sql: "SELECT username FROM device") ?? "")
        else { return }
        throw DeviceError.refused(
            "forbidden", "A guest can change only the items of their list. This needs an account.")
    }

    func editable(_ list: DocumentID) throws {
        let row = try require(list)
        let name = row.name ?? list.hex
        if row.trouble == .forbidden {
            throw DeviceError.refused(
                "forbidden",
                "“\(name)” is no longer shared with you, or you may no longer change it.")
        }
        guard let role = row.role else {
            throw DeviceError.refused(
                "not_here", "“\(name)” has not reached this device yet. Run: larder sync")
        }
        guard role.canEdit else {
            throw DeviceError.refused(
                "forbidden",
                "You may look at “\(name)”, but not change it. Its owner can make you an editor.")
        }
    }

    package static func checked(_ name: String, of what: String) throws -> String {
        let trimmed = name.trimmingPrefix(while: \.isWhitespace)
        guard !trimmed.isEmpty else {
            throw DeviceError.refused("empty_name", "The \(what) needs a name.")
        }
        return String(trimmed)
    }

    private func positions(
        of list: DocumentID, above: [UInt8]? = nil, butNot item: EntryID = .zero,
        descending: Bool = false, limit: Int
    ) throws -> [[UInt8]] {
        let rows = try db.rows(
            """
            SELECT position FROM entry WHERE document = ? AND collection = ? AND position > ? AND id <> ?
            ORDER BY position \(descending ? "DESC" : "ASC") LIMIT ?
            """,
            [list.blob, DocumentCollection.items.rawValue, (above ?? []).blob, item.blob, limit])
        return try rows.map { try $0.bytes("position") }
    }
}
