package import ItemRules
package import ListCRDT
package import PlainText
internal import ReplicaCore

/// What somebody has entered into the editor of a row.
package struct RowEdit {
    package var name: Text?
    package var amount: NewAmount?
    package var details: [FieldChange]
    /// The items whose amounts `amount` replaces, or nil for all. So what others add meanwhile stays.
    package var amountItems: [EntryID]?
    /// Whether the person saw the row open. A tick that came meanwhile settles only the earlier amount.
    package var wasOpen = false

    package init(name: Text? = nil, amount: NewAmount? = nil, details: [FieldChange] = []) {
        (self.name, self.amount, self.details) = (name, amount, details)
    }
}

/// A row is given as the ids of the items that the person saw in it. They are read again, so the second
/// of two quick taps finds what the first has done, and an item that has arrived since is left alone.
extension ListEditor {
    package func perform(_ action: RowAction, on rows: [[EntryID]], in list: DocumentID) {
        if case .remove = action {
            return remove(wishes(rows.flatMap { $0 }, in: list), from: list)
        }
        let rows = rows.compactMap { row($0, in: list) }
        for row in rows { apply(row.edits(action, by: author), to: list) }
        if case .change(let name, _, let details) = action {
            correctProducts(of: rows, name: name, details: details, in: list)
        }
    }

    /// “Done shopping”: puts away those of these items that are ticked, and remembers them as products.
    /// What is packed stays.
    package func clearTicked(among ids: [EntryID], in list: DocumentID) {
        guard !kind(of: list).has(.keepsTicked) else { return }
        remove(wishes(ids, in: list).filter { $0.draft.checked }, from: list)
    }

    private func remove(_ wishes: [Wish], from list: DocumentID) {
        let edits = Mending.removing(wishes)
        apply(edits, to: list)
        learnProducts(from: edits, to: wishes, in: list)
    }

    /// The tick of somebody who saw these amounts. If more is wanted by now, they count as taken.
    package func tick(_ ids: [EntryID], having seen: [Amount], in list: DocumentID) {
        apply(row(ids, in: list)?.ticking(having: seen, by: author) ?? [], to: list)
    }

    /// The date to which a tick has moved a row that repeats.
    package func nextDue(of ids: [EntryID], in list: DocumentID) -> CivilDate? {
        wishes(ids, in: list).first { $0.draft.isResting(on: author.today) }?.draft.due
    }

    /// Opens the ticked items that ask for more than they did `before`.
    package func reopenRaised(_ before: [Wish], in list: DocumentID) {
        apply(
            row(before.map { $0.id }, in: list)?.reopening(beyond: before, by: author) ?? [],
            to: list)
    }

    /// Writes only what differs, with one operation for each item: conflicts are found in the last one.
    package func edit(_ rows: [[EntryID]], _ edit: RowEdit, in list: DocumentID) {
        let rows = rows.compactMap { row($0, in: list) }
        for row in rows {
            let named = ItemRow(
                seen: row.wishes.filter { edit.amountItems?.contains($0.id) ?? true })
            let amended = (named ?? row).edits(
                .change(name: edit.name, amount: edit.amount), by: author)
            let wording = amended + row.edits(.change(name: edit.name), by: author)
            for wish in row.wishes {
                update(
                    wish.id, wish.draft.rescheduling(edit.details, today: author.today),
                    after: wording.first { $0.id == wish.id }?.changes ?? [],
                    in: list)
            }
            if edit.wasOpen { reopenRaised(row.wishes, in: list) }
        }
        correctProducts(of: rows, name: edit.name, details: edit.details, in: list)
    }

    /// Sets those of the fields that have another value.
    package func update(
        _ id: EntryID, _ details: [FieldChange], after others: [FieldChange] = [],
        in list: DocumentID
    ) {
        guard let stored = item(id, in: list)?.shown else { return }
        var changed: [Field] = []
        for case .set(let field, let value) in details
        where stored[field] ?? .null != value || field == .category && stored.isCategoryGuessed {
            changed += field == .weekdays ? [field, .repetition] : [field]
        }
        var changes = others
        for case .set(let field, let value) in details where changed.contains(field) {
            changes.append(.set(field, value))
        }
        if !changes.isEmpty { write(.change(changes), to: EntryKey(.items, id), in: list) }
    }

    /// Ends a conflict on all devices by writing its field again, even with the value that it has.
    ///
    /// - Parameter choice: has either the amount of the whole row, or the field of the disputed items.
    func resolveConflict(
        of disputed: [EntryID], inRow ids: [EntryID], as choice: RowEdit, in list: DocumentID
    ) {
        let edits = row(ids, in: list)?.edits(.change(amount: choice.amount), by: author) ?? []
        apply(edits, to: list)
        for wish in wishes(disputed, in: list) where !edits.contains(where: { $0.id == wish.id }) {
            let changes =
                choice.amount == nil ? choice.details : [.moveTarget(wish.draft.target ?? 0)]
            write(.change(changes), to: EntryKey(.items, wish.id), in: list)
        }
    }
}
