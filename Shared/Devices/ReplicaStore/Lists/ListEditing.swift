internal import ListCommands
internal import GRDB
package import ItemRules
package import ListCRDT
internal import ReplicaCore
internal import SyncProtocol

/// Edits of whole lists, and who may make them.
extension ReplicaWriter {
    /// Creates a list that this person owns, and puts it on their shelf (their list of lists).
    package mutating func newList(
        named name: String, username: String, settings: ListSettings = ListSettings()
    ) throws -> DocumentID {
        let name = try Self.checked(name, of: "list")
        try checkMayMakeLists()
        let id = DocumentID(ofListBy: user, random: .random(in: .min ... .max))
        keep(DocumentRow(id: id, kind: .list))
        let new = NewList(
            named: name, settings: settings, owner: user, username: username,
            shelf: Shelf.document(of: user), createdMilliseconds: Int64(clamping: now))
        try run(editing: []) { try $0.run(.createList(new), on: id) }
        return id
    }

    package mutating func renameList(_ list: DocumentID, to name: String) throws {
        let name = try Self.checked(name, of: "list")
        try editable(list)
        try checkHasAccount()
        try run(.renameList(name, shelf: Shelf.document(of: user)), on: list)
    }

    package mutating func setTrashed(_ list: DocumentID, _ trashed: Bool) throws {
        try changeHead(of: list, [.set(.trashed, .bool(trashed))])
    }

    package mutating func changeHead(of list: DocumentID, _ changes: [FieldChange]) throws {
        try editable(list)
        try checkHasAccount()
        try run(.changeSettings(changes), on: list)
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
        guard ReplicaStore.isGuest(device.username) else { return }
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

    package static func checked(_ item: ItemDraft) throws -> ItemDraft {
        var draft = item
        draft.name = try checked(item.name, of: "item")
        return draft
    }
}
