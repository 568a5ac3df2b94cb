package import ReplicaCore
package import ListCRDT
internal import ListCommands
internal import Foundation
internal import GRDB
internal import SyncProtocol

extension PendingOperation {
    init(_ row: Row) throws {
        self.init(
            sequence: try row.decode(forColumn: "sequence"),
            dot: Dot(try row.replica("replica"), try row.number("counter")),
            key: EntryKey(
                DocumentCollection(rawValue: try row.decode(forColumn: "collection")),
                try row.identifier("entry")),
            intent: try Intent(decoding: try row.bytes("intent")),
            delta: try Delta(decoding: try row.bytes("delta")),
            stampTime: try row.number("stamp"), atMilliseconds: try row.number("at"))
    }
}

/// Reads the rows that `SyncMachine` needs, and stores what it writes.
extension ReplicaWriter {
    package func pending(of id: DocumentID, limit: Int = .max) throws -> [PendingOperation] {
        try db.rows(
            "SELECT * FROM operation WHERE document = ? ORDER BY sequence LIMIT ?",
            [id.blob, limit], as: PendingOperation.init)
    }

    func read(_ need: Need) throws -> [StoredDocument] {
        let ids =
            try need.id.map { [$0] }
            ?? db.rows("SELECT DISTINCT document FROM operation ORDER BY document").map {
                try $0.identifier("document")
            }
        return try ids.compactMap { id in
            guard var stored = try row(id)?.stored else { return nil }
            stored.isGuest = ReplicaStore.isGuest(device.username)
            stored.waiting =
                try db.value(
                    Int.self, "SELECT count(*) FROM operation WHERE document = ?", [id.blob]) ?? 0
            if stored.waiting > 0 {
                stored.operations = try pending(of: id, limit: need.operations)
            }
            stored.entries = need.withEntries ? try EntryRow.loadAll(db, id) : nil
            return stored
        }
    }

    mutating func store(_ writes: SyncWrites, wallClock: UInt64) throws {
        if writes.device.replica != device.replica { try takeNewReplica(writes.device.replica) }
        (clock, device.stored) = (writes.device.clock, writes.device)
        for write in writes.documents {
            let id = write.standing.id
            try change(id) {
                $0.standing = write.standing
                if write.isCurrent { $0.syncedAtMilliseconds = wallClock }
            }
            let waiting = Set(write.waitingForRoom.map(\.sequence))
            for operation in write.setAside
            where operation.intent.isToldIfRefused || waiting.contains(operation.sequence) {
                try setAside(
                    operation, write.refusal, waitsForRoom: waiting.contains(operation.sequence))
            }
            if let delta = write.joined { try join(delta, into: id) }
            for operation in write.removed {
                try db.run("DELETE FROM operation WHERE sequence = ?", [operation.sequence])
            }
            guard let redone = write.redone else { continue }
            try replace(id, by: redone.document)
            for operation in redone.operations { try record(operation, of: id) }
            try run(editing: []) { $0.store.redirectMoves(after: write) }
        }
        try db.run("UPDATE device SET acknowledged = acknowledged + ?", [writes.deliveredCount])
    }

    /// Finishes the moves to the answered lists, and carries late edits.
    mutating func finishSync(after answered: [DocumentWrites]) throws -> SyncFollowUp {
        let targets = answered.filter(\.endsMoves).map(\.standing.id)
        let candidates = try takeCandidates()
        return try run(editing: []) { [db] editor in
            let hasMoves = try db.value(Int.self, "SELECT 1 FROM departure") != nil
            for target in targets where hasMoves {
                let unsent = try db.rows(
                    """
                    SELECT replica, counter FROM operation
                    WHERE document = (SELECT target FROM departure WHERE target = ?)
                    """, [target.blob]
                ).map { Dot(try $0.replica("replica"), try $0.number("counter")) }
                editor.finishMoves(to: target, unsent: Context(unsent))
            }
            editor.followUp(candidates)
            return editor.report
        }
    }

    /// The head of a list that may not be edited now stays a candidate.
    private func takeCandidates() throws -> [ItemAddress] {
        let candidates = try db.takeCandidates()
        for head in candidates where head == .head(of: head.list) {
            if try row(head.list)?.stored.isMendable == false { try db.addCandidate(head) }
        }
        return candidates
    }

    private func setAside(_ operation: PendingOperation, _ status: SyncStatus, waitsForRoom: Bool)
        throws
    {
        try db.run(
            """
            INSERT INTO setAside (document, collection, entry, name, intent, at, status, waitsForRoom)
            SELECT operation.document, operation.collection, operation.entry, entry.name, intent, at, ?, ?
            FROM operation LEFT JOIN entry ON entry.document = operation.document
                AND entry.collection = operation.collection AND entry.id = operation.entry
            WHERE sequence = ?
            """, [status.rawValue, waitsForRoom, operation.sequence])
    }
}
