internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import ReplicaCore

/// Whole lists and their shops. A shelf is the document that names a person's lists.
extension ListEditor {
    func createList(_ list: DocumentID, as new: NewList) {
        let name = FieldChange.set(.name, .string(new.name))
        let role = FieldChange.set(.role, .int(Role.owner.rawValue))
        let created = FieldChange.set(.createdMilliseconds, .int(new.createdMilliseconds))
        let username = FieldChange.set(.memberName, .string(new.username))
        write(.change([name, created] + new.settings.changes), to: .head, in: list)
        write(.change([role, username]), to: EntryKey(.members, new.owner), in: list)
        write(.change([name, role]), to: EntryKey(.items, list), in: new.shelf)
    }

    func renameList(_ list: DocumentID, to name: String, shelf: DocumentID) {
        let (intent, shelved) = (
            Intent.change([.set(.name, .string(name))]), EntryKey(.items, list)
        )
        write(intent, to: .head, in: list)
        if store.entry(shelved, in: shelf) != nil { write(intent, to: shelved, in: shelf) }
    }

    /// Keeps what a pasted recipe says besides its ingredients. Servings and a method that the list has stay.
    func describe(_ list: DocumentID, as pasted: ListSettings) {
        let own = ListSettings(head: store.entry(.head, in: list))
        let changes = ListSettings(
            servings: own.servings == nil ? pasted.servings : nil,
            note: appending(pasted.note, to: own.note),
            original: appending(pasted.original, to: own.original)
        ).changes
        if own.kind == .recipe, !changes.isEmpty {
            write(.change(changes), to: .head, in: list)
        }
    }

    /// Nil if the text has these lines already.
    private func appending(_ more: String?, to text: String?) -> String? {
        let (old, new) = (Text(text ?? ""), Text(more ?? ""))
        let isThere = ("\n" + old + "\n").contains("\n" + new.trimmed + "\n")
        return new.isEmpty || isThere ? nil : (old + "\n\n" + new).trimmed.string
    }

    /// The same for a recipe that is read again. Only servings that its text does not say stay.
    func describeAnew(_ list: DocumentID, as read: ListSettings) {
        var changes = ListSettings(servings: read.servings, original: read.original).changes
        let note = ListSettings(head: store.entry(.head, in: list)).note
        if Text(note ?? "") != Text(read.note ?? "") { changes.append(.text(.note, read.note)) }
        write(.change(changes), to: .head, in: list)
    }

    /// The new shop begins with the order of aisles that `model` has.
    func addShop(named name: String, like model: EntryID, to list: DocumentID)
        throws(CommandError) -> EntryID
    {
        let shops = shops(of: list)
        guard shops.named(name).isEmpty else { throw .shopExists }
        let aisles = store.entry(EntryKey(.shops, model), in: list)?.shown[.aisles] ?? .string("")
        let id = shops.id(forNew: Text(name))
        write(
            .change([.set(.name, .string(name)), .set(.aisles, aisles)]), to: EntryKey(.shops, id),
            in: list)
        return id
    }

    func renameShop(_ id: EntryID, to name: String, in list: DocumentID)
        throws(CommandError)
    {
        guard shops(of: list).isFree(name, for: id) else { throw .shopExists }
        write(.change([.set(.name, .string(name))]), to: EntryKey(.shops, id), in: list)
    }

    /// With the usual shop, and without their aisles.
    func shops(of list: DocumentID) -> [ShopView] {
        let stored = entries(of: .shops, in: list)
        let all = stored.first?.id == .zero ? stored : [(.zero, Fields())] + stored
        return all.map { ShopView(id: $0.id, name: $0.fields[.name]?.text, aisles: []) }
    }
}
