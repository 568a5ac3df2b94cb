package import SyncProtocol
package import ReplicaCore
package import ListCommands
internal import GRDB
package import ListCRDT

/// Which documents a sync exchanges.
package enum SyncScope: Sendable, Equatable {
    /// The shelf and every list.
    case everything
    /// Documents with operations that the server has not acknowledged, or that have to be fetched
    /// whole.
    case pending
    case only([DocumentID])
}

/// What `SyncEngine` needs from the store.
extension ReplicaStore {
    /// The shelf comes first, because it may name more.
    func documents(in scope: SyncScope) async throws -> [DocumentID] {
        if case .only(let ids) = scope { return ids }
        return try await read { db in
            try db.rows(
                """
                SELECT id FROM document WHERE id IN (SELECT document FROM operation)
                    OR CASE WHEN ? THEN kind = ? OR shelved ELSE replay > 0 END
                ORDER BY kind DESC, id
                """, [scope == .everything, DocumentKind.shelf.rawValue]
            ).map { try $0.identifier("id") }
        }
    }

    package func pack(_ planned: Exchange) async throws -> Exchange {
        try await read { [wallClock] db in
            let writer = try ReplicaWriter(db, wallClock: 0)
            var exchange = planned
            var next = exchange.begin(as: writer.device.replica, wallClock: wallClock())
            while let need = next { next = exchange.pack(try writer.read(need).first) }
            return exchange
        }
    }

    /// Stores an answer, ends moves and carries late edits, in one transaction.
    package func store(_ response: SyncResponse, to sent: Exchange) async throws
        -> (Exchange, SyncWrites, SyncFollowUp)
    {
        let now = wallClock()
        return try await edit { writer in
            var exchange = sent
            let needs = exchange.hear(response)
            for id in needs.compactMap(\.id) {
                if let row = try writer.row(id) { writer.keep(row) }
            }
            let rows = try needs.flatMap(writer.read)
            let writes = exchange.writes(
                to: writer.device.stored, rows, wallClock: now, spare: .random(of: writer.user))
            try writer.store(writes, wallClock: now)
            return (exchange, writes, try writer.finishSync(after: writes.documents))
        }
    }

    /// Applies a change that arrived over the live connection. Returns the lists that have to be synced,
    /// because it was a late edit.
    @discardableResult
    package func join(_ delta: Delta, into list: DocumentID) async throws -> [DocumentID] {
        try await edit { writer in
            try writer.join(delta, into: list)
            return try writer.finishSync(after: []).editedLists
        }
    }

    /// Adds a list that the person has just joined. Its content arrives with the next sync.
    package func follow(_ list: DocumentID, named name: String) async throws {
        try await edit { writer in
            var row = try writer.row(list) ?? DocumentRow(id: list, kind: .list)
            row.shelved = true
            row.name = row.name ?? name
            row.trouble = nil
            writer.keep(row)
        }
    }

    package func pendingCount() async throws -> Int {
        try await read { db in try Int.fetchOne(db, sql: "SELECT count(*) FROM operation") ?? 0 }
    }

    func noteSynced() async throws {
        let now = wallClock()
        try await edit { writer in try writer.db.run("UPDATE device SET syncedAt = ?", [now.column])
        }
    }
}
