internal import GRDB
package import ItemRules
package import ListCRDT
internal import PlainText

/// Carries out what the rules for items decide.
extension ReplicaWriter {
    /// Adds as the app does: to the row of the same thing, if there is one.
    package mutating func add(_ drafts: [ItemDraft], to list: DocumentID, on today: CivilDate)
        throws
        -> [(item: EntryID, outcome: Adding.Outcome)]
    {
        try editable(list)
        let adding = Adding(drafts, to: try db.wishes(for: drafts, in: list), today: today)
        let made = try adding.fresh.map { draft, old in
            let entry = try old.flatMap { try EntryRow.load(db, list, EntryKey(.items, $0)) }
            return try add(draft, to: list, at: entry?.shown[.position]?.data)
        }
        try apply(adding.edits, to: list)
        return adding.results.map { outcome, place in
            switch place {
            case .entry(let id): (id, outcome)
            case .fresh(let index): (made[index], outcome)
            }
        }
    }

    package mutating func apply(_ edits: [EntryEdit], to list: DocumentID) throws {
        try editable(list)
        for edit in edits {
            if let changes = edit.changes {
                try change(edit.id, of: list, changes)
            } else {
                try removeItem(edit.id, of: list)
            }
        }
    }

    /// Ticks a row. If it repeats, returns the date on which it is due again.
    package mutating func check(_ row: ItemRow, of list: DocumentID, on today: CivilDate) throws
        -> CivilDate?
    {
        try apply(row.each { $0.ticking(on: today) }, to: list)
        let items = try row.wishes.compactMap { wish in
            try EntryRow.load(db, list, EntryKey(.items, wish.id)).map { ItemView(wish.id, $0) }
        }
        return items.first { !$0.checked }?.due
    }

    /// - Parameter done: which is meant if a thing is both open and done.
    package func rows(named names: [String], in list: DocumentID, done: Bool = false) throws
        -> [ItemRow]
    {
        let rows = try db.view(of: require(list)).list.rows
        return try names.map { try NameChoice.row($0, of: rows, done: done) }
    }
}

extension ListView {
    /// As they are today on this device.
    package var rows: [ItemRow] { ItemRow.all(items.map(Wish.init), today: .today) }
}

extension NameChoice {
    /// The id of a row's first wish means the row, that of another one means that wish alone.
    static func row(_ text: String, of rows: [ItemRow], done: Bool) throws -> ItemRow {
        if let id = EntryID(hex: text.lowercased()),
            let row = rows.first(where: { $0.wishes.contains { $0.id == id } })
        {
            return row.id == id ? row : ItemRow(seen: row.wishes.filter { $0.id == id }) ?? row
        }
        let things = rows.map { Sameness.thing($0.name) }
        let fitting = Set(zip(rows, things).filter { ($0.0.state != .open) == done }.map(\.1))
        let meant = zip(rows, things).filter {
            ($0.0.state != .open) == done || !fitting.contains($0.1)
        }
        let thing = Sameness.thing(ItemDraft(name: text).said.name)
        let same = meant.filter { $0.1 == thing }
        let candidates = meant.map { Candidate(id: $0.0.id, name: $0.0.name.string) }
        let id = same.count == 1 ? same[0].0.id : try choose(text, "item", from: candidates)
        return meant.first { $0.0.id == id }?.0 ?? meant[0].0
    }
}

extension Database {
    /// Those for the same things as the drafts, in their order. The others need not be decoded.
    fileprivate func wishes(for drafts: [ItemDraft], in list: DocumentID) throws -> [Wish] {
        let things = Set(
            drafts.flatMap { [Sameness.thing($0.said.name), Sameness.thing(Text($0.name))] })
        let named = try rows(
            """
            SELECT id, name FROM entry WHERE document = ? AND collection = ? AND name IS NOT NULL
            ORDER BY position, id
            """, [list.blob, DocumentCollection.items.rawValue])
        let departing = try departing(from: list)
        return try named.compactMap { row in
            let (id, name): (EntryID, String) = (
                try row.identifier("id"), try row.decode(forColumn: "name")
            )
            guard things.contains(Sameness.thing(ItemDraft(name: name).said.name)),
                !departing.contains(id)
            else {
                return nil
            }
            return try EntryRow.load(self, list, EntryKey(.items, id)).map {
                Wish(ItemView(id, $0))
            }
        }
    }
}
