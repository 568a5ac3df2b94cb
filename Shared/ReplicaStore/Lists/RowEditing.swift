internal import ListCommands
internal import GRDB
package import ItemRules
package import ListCRDT
internal import PlainText

/// Finds the rows that people name, and checks their input for `ListEditor`.
extension ReplicaWriter {
    /// Adds as the app does: to the row of the same thing, if there is one.
    package mutating func add(_ drafts: [ItemDraft], to list: DocumentID, on today: CivilDate)
        throws
        -> [(item: EntryID, outcome: Adding.Outcome)]
    {
        try run(editing: [list], today: today) { try $0.add(drafts.map(Self.checked), to: list) }
    }

    /// Gives items their aisles, by the latest items of the list.
    package mutating func sorting(_ drafts: [ItemDraft], into list: DocumentID) throws
        -> [ItemDraft]
    {
        let latest = try db.rows(
            """
            SELECT id, state FROM entry WHERE document = ? AND collection = ? AND name IS NOT NULL
            ORDER BY position DESC LIMIT 1000
            """, [list.blob, DocumentCollection.items.rawValue]
        ).map { Wish(ItemView(try $0.identifier("id"), try Entry(decoding: $0.bytes("state")))) }
        return Aisles.sorting(
            drafts, beside: latest.reversed(), knowing: try products(of: list),
            kind: try reader(for: list).kind)
    }

    package func reader(for list: DocumentID) throws -> LineReader {
        var entries: [EntryKey: Entry] = [:]
        for collection in [DocumentCollection.head, .members] {
            for row in try db.rows(
                "SELECT id, state FROM entry WHERE document = ? AND collection = ?",
                [list.blob, collection.rawValue])
            {
                entries[EntryKey(collection, try row.identifier("id"))] = try Entry(
                    decoding: row.bytes("state"))
            }
        }
        return LineReader(
            for: Document(kind: .list, context: Context(), entries: entries), today: .today,
            now: .now)
    }

    /// What a kept recipe asks of another list.
    package func ingredients(of recipe: DocumentID, servings: Int64?, for list: DocumentID) throws
        -> PastedItems
    {
        let view = try db.view(of: require(recipe)).list
        guard ListSettings.servingCounts ~= servings ?? 1 else {
            throw DeviceError.refused(
                "invalid_amount", "Servings are 1 to \(ListSettings.servingCounts.upperBound).")
        }
        let items = PastedItems(
            Recipe(view, today: .today), servings: servings, for: try reader(for: list).kind)
        guard view.kind.has(.servings), recipe != list, !items.drafts.isEmpty else {
            throw DeviceError.refused(
                "no_recipe", "“\(view.name)” is no recipe with something to add to this list.")
        }
        return items
    }

    package mutating func perform(_ action: RowAction, on rows: [ItemRow], of list: DocumentID)
        throws
    {
        if case .change(let name?, _, _) = action { _ = try Self.checked(name.string, of: "item") }
        try run(editing: [list]) {
            if case .change(let name?, _, _) = action {
                $0.guessCategory(of: rows.flatMap(\.ids), renamedTo: name, in: list)
            }
            $0.perform(action, on: rows.map(\.ids), in: list)
        }
    }

    /// Ticks a row. If it repeats, returns the date on which it is due again.
    package mutating func check(_ row: ItemRow, of list: DocumentID, on today: CivilDate) throws
        -> CivilDate?
    {
        try run(editing: [list], today: today) {
            $0.perform(.tick, on: [row.ids], in: list)
            return $0.nextDue(of: row.ids, in: list)
        }
    }

    /// Returns the entries that it has made on `target`.
    package mutating func transfer(
        _ rows: [ItemRow], from source: DocumentID, to target: DocumentID, copying: Bool
    ) throws -> [EntryID] {
        if !copying { try editable(source) }
        try checkDestination(target, from: source)
        var named: Set<EntryID> = []
        let ids = rows.flatMap(\.ids).filter { named.insert($0).inserted }
        return try run(editing: []) {
            try $0.transfer(ids, from: source, to: target, isCopy: copying)
        }
    }

    package func checkDestination(_ target: DocumentID, from source: DocumentID) throws {
        let (row, name) = (try require(target), try name(of: target))
        guard target != source else {
            throw DeviceError(.usage, "same_list", "The items are on “\(name)” already.")
        }
        try editable(target)
        guard !row.trashed else {
            throw DeviceError.refused("trashed", "“\(name)” is in the trash. Restore it first.")
        }
    }

    package func rows(of list: DocumentID) throws -> [ItemRow] {
        try db.view(of: require(list)).list.rows
    }

    /// - Parameter done: which is meant if a thing is both open and done.
    package func rows(
        named names: [String], in list: DocumentID, done: Bool = false,
        to purpose: NameChoice.Purpose = .use
    ) throws -> [ItemRow] {
        let index = RowIndex(try rows(of: list), done: done)
        return try names.map { try index.row($0, to: purpose, exactly: takesExactNames) }
    }
}

extension ListView {
    /// As they are today on this device.
    package var rows: [ItemRow] { rows(on: .today) }
}
