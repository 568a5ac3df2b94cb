internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import ReplicaCore

/// A change of a list's kind, its undo, and the edits that race it.
extension ListEditor {
    /// The items come first. A long list reaches other devices in parts, and they would convert the rest too.
    func changeSettings(of list: DocumentID, _ changes: [FieldChange]) {
        for case .set(.kind, let name) in changes {
            convertItems(of: list, to: ListKind(named: name.text))
        }
        write(.change(changes), to: .head, in: list)
    }

    /// A store may refuse some of the writes for lack of room. A second call then goes on with those.
    func convertItems(of list: DocumentID, to new: ListKind) {
        let old = kind(of: list)
        // A list without a kind shows every category as it is.
        guard new != old, new != .unspecified else { return }
        if old == .unspecified, new == .shopping { return convertSections(of: list) }
        convert(wishes(in: list), in: list, to: new) { wish in
            // What was added before the list became a recipe is none of its ingredients.
            guard old == .recipe, !wish.wasMoved,
                let written = item(wish.id, in: list)?.shown[.writtenFor]?.text
            else { return old }
            return ListKind(named: written)
        }
    }

    /// Converts the items of a shopping list whose authors took it for a list with sections. The other
    /// direction needs no edit; see `ItemDraft.shown(on:)`.
    func convertLateItems(of list: DocumentID) {
        if kind(of: list) == .shopping { convertSections(of: list) }
    }

    private func convertSections(of list: DocumentID) {
        // A store's index of items does not know what this transaction has merged.
        let ids = store.ids(of: .items, in: list)
        guard ids.contains(where: { item($0, in: list)?.mayNeedConversion == true }) else { return }
        convert(wishes(ids, in: list), in: list, to: .shopping) {
            item($0.id, in: list)?.shown.unconvertedKind
        }
    }

    /// - Parameter source: the kind that a wish comes from, or nil to leave it.
    private func convert(
        _ wishes: [Wish], in list: DocumentID, to target: ListKind, from source: (Wish) -> ListKind?
    ) {
        let edits = KindConversion.edits(
            of: wishes, from: source, to: target, named: name(of: list),
            knowing: store.products(for: nil, in: list))
        for edit in edits where store.accepts(optional: edit) {
            writeConversion(edit.changes ?? [], to: edit.key, in: list)
        }
    }

    private func writeConversion(_ changes: [FieldChange], to key: EntryKey, in list: DocumentID) {
        if !changes.isEmpty { write(.change(changes + [.countsNoEdit]), to: key, in: list) }
    }

    /// Adds `Field.writtenFor` if the write makes an item on a list with sections, or gives it one.
    func markingKind(_ write: EntryWrite) -> EntryWrite {
        guard case .change(let changes) = write.intent else { return write }
        let setsCategory =
            write.key?.collection == .items && changes.contains { $0.field == .category }
        guard write.key == nil || setsCategory else { return write }
        let kind = kind(of: write.list)
        guard kind.has(.sections) else { return write }
        var marked = write
        marked.intent = .change(changes + [.text(.writtenFor, kind.name)])
        return marked
    }

    /// An item that has got another category since keeps that, with the section that it remembers.
    func revertConversion(_ change: UndoStep.Change) {
        guard let now = item(change.key.id, in: change.list)?.shown else { return }
        let hasNewCategory =
            now.register(.category)?.stamp != change.after?.shown.register(.category)?.stamp
        let fields = hasNewCategory ? KindConversion.recipeFields : KindConversion.fields
        let changes = change.restoringFields(of: now).filter {
            $0.field.map(fields.contains) == true
        }
        writeConversion(changes, to: change.key, in: change.list)
    }
}
