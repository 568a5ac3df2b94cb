package import ListCRDT
internal import GRDB
internal import ListCommands
internal import ReplicaCore
internal import SyncProtocol

/// The edits that were set aside because a list or the account was full.
extension ReplicaStore {
    package func listsWaitingForRoom() async throws -> [DocumentID] {
        try await read { db in
            try db.rows(
                "SELECT DISTINCT document FROM setAside WHERE waitsForRoom ORDER BY document"
            ).map {
                try $0.identifier("document")
            }
        }
    }

    /// Those of a list that the person no longer has count as refused for good.
    func endWaitingOfLostLists() async throws {
        guard try await !listsWaitingForRoom().isEmpty else { return }
        try await edit { writer in
            try writer.db.run(
                """
                UPDATE setAside SET waitsForRoom = 0, status = ? WHERE waitsForRoom
                    AND document NOT IN (SELECT id FROM document WHERE \(Database.shownLists))
                """, [SyncStatus.forbidden.rawValue])
        }
    }

    /// Puts them into the outbox again.
    func retryRefused(in list: DocumentID) async throws {
        try await edit { writer in
            let rows = "FROM setAside WHERE waitsForRoom AND document = ?"
            let edits = try writer.db.rows("SELECT * \(rows) ORDER BY sequence", [list.blob]).map {
                row in
                let collection = DocumentCollection(
                    rawValue: try row.decode(forColumn: "collection"))
                return try RefusedEdit(
                    EntryKey(collection, row.identifier("entry")),
                    Intent(decoding: row.bytes("intent")), atMilliseconds: row.number("at"))
            }
            try writer.run(editing: []) { $0.retry(edits, in: list) }
            try writer.db.run("DELETE \(rows)", [list.blob])
        }
    }
}
