internal import GRDB

/// How many lists of a file have been made. `source` names the file's content.
extension ReplicaStore {
    package func listsMade(of source: String) async throws -> Int {
        try await read { db in
            try Int.fetchOne(
                db, sql: "SELECT lines FROM imported WHERE source = ?", arguments: [source]) ?? 0
        }
    }
}

extension ReplicaWriter {
    package func note(listsMade count: Int, of source: String) throws {
        try db.run(
            "INSERT OR REPLACE INTO imported (source, lines) VALUES (?, ?)", [source, count])
    }
}
