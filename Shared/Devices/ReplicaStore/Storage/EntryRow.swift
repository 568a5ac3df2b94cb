internal import Foundation
internal import GRDB
internal import ListCRDT

/// A row of the table `entry`: the encoded state of an entry, and columns that spare decoding it.
///
/// `isListed` says whether `Document.entries` has it. `replica` and `counter` are the dot of its
/// version, if it has just one and waits for none.
enum EntryRow {
    static func load(_ db: Database, _ document: DocumentID, _ key: EntryKey) throws -> Entry? {
        let state = try db.value(
            Data.self,
            "SELECT state FROM entry WHERE document = ? AND collection = ? AND id = ?",
            [document.blob, key.collection.rawValue, key.id.blob])
        return try state.map { try Entry(decoding: [UInt8]($0)) }
    }

    static func loadAll(_ db: Database, _ document: DocumentID) throws -> [EntryKey: Entry] {
        try load(db, document, "SELECT collection, id, state FROM entry WHERE document = ?")
    }

    static func loadListed(_ db: Database, _ document: DocumentID) throws -> [EntryKey: Entry] {
        // The plus sign keeps SQLite from using `entryInOrder`, which would cost a search for each row.
        try load(
            db, document, "SELECT collection, id, state FROM entry WHERE document = ? AND +isListed"
        )
    }

    /// The entries that a delta may change. Loose dots say that versions have ended without naming
    /// their entries.
    static func load(_ db: Database, _ document: DocumentID, changedBy delta: Delta) throws
        -> [EntryKey: Entry]
    {
        guard !delta.loose.isEmpty else {
            var entries: [EntryKey: Entry] = [:]
            for (key, _) in delta.entries { entries[key] = try load(db, document, key) }
            return entries
        }
        let named = Set(delta.entries.map(\.key))
        let sql = "SELECT collection, id, state, replica, counter FROM entry WHERE document = ?"
        return try load(db, document, sql) { key, row in
            try named.contains(key) || row.decode(Int64?.self, forColumn: "counter") == nil
                || delta.loose.contains(Dot(row.replica("replica"), row.number("counter")))
        }
    }

    private static func load(
        _ db: Database, _ document: DocumentID, _ sql: String,
        where isWanted: (EntryKey, Row) throws -> Bool = { _, _ in true }
    ) throws -> [EntryKey: Entry] {
        var entries: [EntryKey: Entry] = [:]
        _ = try db.rows(sql, [document.blob]) { row in
            let collection = DocumentCollection(rawValue: try row.decode(forColumn: "collection"))
            let key = EntryKey(collection, try row.identifier("id"))
            if try isWanted(key, row) { entries[key] = try Entry(decoding: row.bytes("state")) }
        }
        return entries
    }

    /// Stores an entry, or deletes its row if `entry` is nil.
    static func save(_ db: Database, _ document: DocumentID, _ key: EntryKey, _ entry: Entry?)
        throws
    {
        guard let entry else {
            return try db.run(
                "DELETE FROM entry WHERE document = ? AND collection = ? AND id = ?",
                [document.blob, key.collection.rawValue, key.id.blob])
        }
        let (shown, isItem) = (entry.shown, key.collection == .items)
        let dot = entry.versions.count == 1 && entry.replaced.isEmpty ? entry.versions[0].dot : nil
        try db.run(
            """
            INSERT OR REPLACE INTO entry
                (document, collection, id, state, name, position, isListed, needsCarrying, replica, counter)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """,
            [
                document.blob, key.collection.rawValue, key.id.blob, Data(entry.encoded()),
                shown[.name]?.text, shown[.position]?.data?.blob,
                isItem ? entry.isListed : entry.isVisible, isItem && entry.needsCarrying,
                dot?.replica.rawValue.column, dot?.counter.column,
            ])
    }

    static func deleteAll(_ db: Database, _ document: DocumentID) throws {
        try db.run("DELETE FROM entry WHERE document = ?", [document.blob])
    }
}
