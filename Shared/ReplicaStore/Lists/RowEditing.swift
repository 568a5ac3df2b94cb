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
        let wishes = try db.wishes(for: drafts, in: list)
        var products = try products(of: list)
        let adding = Adding(drafts, to: wishes, knowing: products, by: Hand(user, on: today))
        products.learn(from: adding.edits, to: wishes, today: today)
        let made = try adding.fresh.map { draft, old in
            let entry = try old.flatMap { try EntryRow.load(db, list, EntryKey(.items, $0)) }
            return try add(draft, to: list, at: entry?.shown[.position]?.data)
        }
        try apply(adding.edits + products.edits, to: list)
        return adding.results.map { outcome, place in
            switch place {
            case .entry(let id): (id, outcome)
            case .fresh(let index): (made[index], outcome)
            }
        }
    }

    /// Gives items their aisles, by the latest items of the list.
    package func sorting(_ drafts: [ItemDraft], into list: DocumentID) throws -> [ItemDraft] {
        let latest = try db.rows(
            """
            SELECT id, state FROM entry WHERE document = ? AND collection = ? AND name IS NOT NULL
            ORDER BY position DESC LIMIT 1000
            """, [list.blob, DocumentCollection.items.rawValue]
        ).map { Wish(ItemView(try $0.identifier("id"), try Entry(decoding: $0.bytes("state")))) }
        return Aisles.sorting(drafts, beside: latest.reversed(), knowing: try products(of: list))
    }

    /// Acts on a row that was read earlier, and leaves what has been added to it since.
    package mutating func perform(_ action: RowAction, onSeen seen: ItemRow, of list: DocumentID)
        throws
    {
        let ids = Set(seen.wishes.map(\.id))
        let rows = try db.view(of: require(list)).list.rows.filter {
            $0.wishes.contains { ids.contains($0.id) }
        }
        guard !rows.isEmpty else {
            throw DeviceError.refused(
                "unknown_item", "“\(seen.name.string.visible)” is no longer on the list.")
        }
        for row in rows {
            if case .tick = action {
                try apply(row.ticking(having: seen.amounts, by: Hand(user, on: .today)), to: list)
            } else if let part = ItemRow(seen: row.wishes.filter { ids.contains($0.id) }) {
                try perform(action, on: part, of: list)
            }
        }
    }

    package mutating func perform(
        _ action: RowAction, on row: ItemRow, of list: DocumentID, today: CivilDate = .today
    ) throws {
        try perform(action, on: [row], of: list, today: today)
    }

    package mutating func perform(
        _ action: RowAction, on rows: [ItemRow], of list: DocumentID, today: CivilDate = .today
    ) throws {
        for row in rows { try apply(row.edits(action, by: Hand(user, on: today)), to: list) }
        guard rows.contains(where: { Products.follow(action, on: $0) }) else { return }
        try changeProducts(of: list) { products in
            for row in rows.reversed() { products.note(action, on: row, today: today) }
        }
    }

    package mutating func apply(_ edits: [EntryEdit], to list: DocumentID) throws {
        try editable(list)
        for each in edits {
            guard let changes = try each.changes(reading: { try EntryRow.load(db, list, $0) })
            else {
                try remove(list, each.key)
                continue
            }
            if each.key.collection == .items {
                try change(each.id, of: list, changes)
            } else {
                try edit(list, each.key, changes)
            }
        }
    }

    /// Ticks a row. If it repeats, returns the date on which it is due again.
    package mutating func check(_ row: ItemRow, of list: DocumentID, on today: CivilDate) throws
        -> CivilDate?
    {
        try perform(.tick, on: row, of: list, today: today)
        let items = try row.wishes.compactMap { wish in
            try EntryRow.load(db, list, EntryKey(.items, wish.id)).map { ItemView(wish.id, $0) }
        }
        return items.first { !$0.checked }?.due
    }

    /// - Parameter done: which is meant if a thing is both open and done.
    package func rows(
        named names: [String], in list: DocumentID, done: Bool = false,
        to purpose: NameChoice.Purpose = .use
    ) throws -> [ItemRow] {
        let rows = try db.view(of: require(list)).list.rows
        return try names.map {
            try NameChoice.row($0, of: rows, done: done, to: purpose, exactly: takesExactNames)
        }
    }
}

extension ListView {
    /// As they are today on this device.
    package var rows: [ItemRow] { ItemRow.all(items.map(Wish.init), today: .today) }
}

extension NameChoice {
    /// The id of a row's first wish means the row, that of another one means that wish alone.
    /// A name with its amount, as it is shown, means that row among those of the name.
    static func row(
        _ text: String, of shown: [ItemRow], done: Bool, to purpose: Purpose, exactly: Bool
    )
        throws -> ItemRow
    {
        if let id = EntryID(hex: text.lowercased()),
            let row = shown.first(where: { $0.wishes.contains { $0.id == id } })
        {
            return row.id == id ? row : ItemRow(seen: row.wishes.filter { $0.id == id }) ?? row
        }
        let spelled = shown.filter {
            ($0.state != .open) == done && $0.words != $0.name
                && $0.words.caseless == Text(text).caseless
        }
        if spelled.count == 1, !shown.contains(where: { $0.name == Text(text) }) {
            return spelled[0]
        }
        let rows = ItemRow.byName(shown)
        let things = rows.map { Sameness.thing($0.name) }
        let fitting = Set(zip(rows, things).filter { ($0.0.state != .open) == done }.map(\.1))
        let meant = zip(rows, things).filter {
            ($0.0.state != .open) == done || !fitting.contains($0.1)
        }
        let thing = Sameness.thing(ItemDraft(name: text).said.name)
        let same = meant.filter { $0.1 == thing }
        let candidates = meant.map { Candidate(id: $0.0.id, name: $0.0.name.string) }
        let id =
            same.count == 1
            ? same[0].0.id
            : try choose(text, "item", from: candidates, to: purpose, exactly: exactly)
        return meant.first { $0.0.id == id }?.0 ?? meant[0].0
    }
}

extension Database {
    /// Those for the same things as the drafts, in their order. The others need not be decoded.
    func wishes(for drafts: [ItemDraft], in list: DocumentID) throws -> [Wish] {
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
