package import ListCRDT

/// What is to be done to one entry. Only the rules make these.
package struct EntryEdit: Sendable {
    package let key: EntryKey
    /// Nil removes it.
    package var changes: [FieldChange]?
    /// Whether it removes an item only because another one takes its place.
    fileprivate var isReplacement = false
    /// The entry that it adopts first, and the values that are different here.
    package private(set) var source: EntryKey?
    package private(set) var translated: [FieldChange] = []

    package var id: EntryID { key.id }
    package var removesItem: Bool { changes == nil && key.collection == .items }

    init(id: EntryID, in collection: DocumentCollection = .items, changes: [FieldChange]?) {
        (key, self.changes) = (EntryKey(collection, id), changes)
    }

    init(_ key: EntryKey, adopting source: EntryKey, translated: [FieldChange] = []) {
        (self.key, self.source, self.translated, changes) = (key, source, translated, [])
    }

    /// All changes of the operation. Nil deletes the entry.
    package func changes<Failure>(reading entry: (EntryKey) throws(Failure) -> Entry?)
        throws(Failure) -> [FieldChange]?
    {
        if removesItem { return [isReplacement ? .replacement : .removal] }
        guard let source, let adopted = try entry(source) else { return changes }
        var values: [(Field, Value)] = []
        for case .set(let field, let value) in translated { values.append((field, value)) }
        return [FieldChange(adopting: adopted, but: values)] + (changes ?? [])
    }
}

extension Wish {
    package var removal: EntryEdit { EntryEdit(id: id, changes: nil) }

    /// It leaves because another wish takes its place, or its occurrence is over.
    package var replacement: EntryEdit {
        var edit = removal
        edit.isReplacement = true
        return edit
    }
}

extension FieldChange {
    package static func text(_ field: Field, _ text: String?) -> FieldChange {
        .set(field, text.map { .string($0) } ?? .null)
    }

    package static func assignee(_ user: UserID?) -> FieldChange {
        .set(.assignee, user.map { .bytes($0.bytes) } ?? .null)
    }
}
