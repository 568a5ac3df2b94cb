internal import Foundation
internal import GRDB
internal import ListCRDT

/// A row of the table `entry`: the encoded state of an entry, with name and position in columns of
/// their own so that they can be queried.
enum EntryRow {
    static func load(_ db: Database, _ document: DocumentID, _ key: EntryKey) throws -> Entry? {
        let state = try db.value(
            Data.self,
            "SELECT state FROM entry WHERE document = ? AND collection = ? AND id = ?",
            [document.blob, key.collection.rawValue, key.id.blob])
        return try state.map { try Entry(decoding: [UInt8]($0)) }
    }

    static func loadAll(_ db: Database, _ document: DocumentID) throws -> [EntryKey: Entry] {
        var entries: [EntryKey: Entry] = [:]
        for row in try db.rows(
            "SELECT collection, id, state FROM entry WHERE document = ?", [document.blob])
        {
            let collection = DocumentCollection(rawValue: try row.decode(forColumn: "collection"))
            entries[EntryKey(collection, try row.identifier("id"))] = try Entry(
                decoding: try row.bytes("state"))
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
        let shown = entry.shown
        try db.run(
            "INSERT OR REPLACE INTO entry (document, collection, id, state, name, position) VALUES (?, ?, ?, ?, ?, ?)",
            [
                document.blob, key.collection.rawValue, key.id.blob, Data(entry.encoded()),
                shown[.name]?.text,
                shown[.position]?.data.map { Data($0) },
            ])
    }

    static func deleteAll(_ db: Database, _ document: DocumentID) throws {
        try db.run("DELETE FROM entry WHERE document = ?", [document.blob])
    }
}
