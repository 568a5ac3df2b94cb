internal import Foundation
internal import GRDB
package import ListCRDT
internal import ReplicaCore
internal import SyncProtocol

/// Which documents a sync exchanges.
package enum SyncScope: Sendable, Equatable {
    /// The shelf and every list.
    case everything
    /// Documents with operations that the server has not acknowledged, or that have to be fetched
    /// whole.
    case pending
    case only([DocumentID])
}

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

extension ReplicaWriter {
    /// The documents that a sync of this scope exchanges: the shelf (the list of lists) first, the
    /// others in a fixed order.
    func work(in scope: SyncScope) throws -> [SyncMachine.Work] {
        switch scope {
        case .only(let ids): return try ids.compactMap { try work(on: $0) }
        case .everything:
            return try db.rows(
                "SELECT id FROM document WHERE kind = ? OR shelved ORDER BY kind DESC, id",
                [DocumentKind.shelf.rawValue]
            )
            .compactMap { try work(on: try $0.identifier("id")) }
        case .pending:
            return try db.rows(
                """
                SELECT id FROM document WHERE replay > 0 OR id IN (SELECT document FROM operation)
                ORDER BY kind DESC, id
                """
            ).compactMap { try work(on: try $0.identifier("id")) }
        }
    }

    func work(on id: DocumentID) throws -> SyncMachine.Work? {
        guard let row = try row(id) else { return nil }
        let outbox = try pendingSize(of: id)
        let pushes = row.replay == nil && !row.isRefused
        return SyncMachine.Work(
            id: id, kind: row.kind, operations: pushes ? outbox.operations : 0,
            bytes: pushes ? outbox.bytes : 0)
    }

    func pendingSize(of id: DocumentID) throws -> (operations: Int, bytes: Int) {
        let row = try db.row(
            "SELECT count(*) AS operations, coalesce(sum(length(delta)), 0) AS bytes FROM operation WHERE document = ?",
            [id.blob])
        guard let row else { return (0, 0) }
        return (try row.decode(forColumn: "operations"), try row.decode(forColumn: "bytes"))
    }

    func pending(of id: DocumentID, limit: Int = .max) throws -> [PendingOperation] {
        try db.rows(
            "SELECT * FROM operation WHERE document = ? ORDER BY sequence LIMIT ?",
            [id.blob, limit]
        )
        .map(PendingOperation.init)
    }

    /// Whether operations on other documents can be sent under the replica id that they have. They
    /// have to be, before the device takes a new one: only then does the server tell the other life
    /// that their dots, and the ids of their items, are taken.
    func hasMoreToSend(than id: DocumentID) throws -> Bool {
        let others = try db.rows(
            "SELECT DISTINCT document FROM operation WHERE document != ? AND replica = ?",
            [id.blob, device.replica.rawValue.column])
        return try others.contains {
            guard let row = try row(try $0.identifier("document")) else { return false }
            return row.replay == nil && row.trouble == nil
        }
    }

    func delete(_ operation: PendingOperation) throws {
        try db.run("DELETE FROM operation WHERE sequence = ?", [operation.sequence])
    }

    /// Makes the part of a sync request about one document, and returns with it what has to be
    /// remembered until the answer.
    ///
    /// - Parameter returnBytes: how much may still be returned in this request.
    func part(for claim: SyncMachine.Claim, _ returnBytes: inout Int) throws
        -> (part: SyncRequest.Part, sent: SentPart)?
    {
        guard let row = try row(claim.id) else { return nil }
        let replaying = row.replay != nil
        let acknowledged = row.acknowledged.highest(of: device.replica)
        var sent = SentPart(
            acknowledged: row.acknowledged, acknowledgedCounter: acknowledged, replay: row.replay,
            trouble: row.trouble, wasRefused: row.wasRefused)
        var part = SyncRequest.Part(
            id: row.id, kind: row.kind, context: replaying ? Context() : row.context,
            acknowledgedCounter: acknowledged)
        if claim.attempt.isPull { return (part, sent) }
        if row.held != nil || row.isOffered && claim.operations == 0 {
            return try returnLost(row, part, sent, &returnBytes)
        }
        guard !replaying, claim.operations > 0 else { return (part, sent) }
        let operations = try claimed(claim)
        guard let last = operations.last else { return (part, sent) }
        var delta = Delta(kind: row.kind)
        for operation in operations { delta.merge(operation.delta) }
        sent.pushedThrough = last.dot.counter
        part.delta = delta
        return (part, sent)
    }

    /// Offers the server what it has lost, or returns it if the server has said that it takes it.
    /// That includes what waits in the outbox.
    private func returnLost(
        _ row: DocumentRow, _ part: SyncRequest.Part, _ sent: SentPart, _ returnBytes: inout Int
    ) throws -> (part: SyncRequest.Part, sent: SentPart) {
        var (part, sent) = (part, sent)
        part.isReturn = true
        // If there is no room, the device offers again, and returns it in the next request.
        guard let held = row.held, returnBytes > 0 else {
            part.delta = Delta(kind: row.kind)
            sent.returned = .offered
            return (part, sent)
        }
        let document = Document(
            kind: row.kind, context: row.context, entries: try EntryRow.loadAll(db, row.id))
        var returned = ReturnPart(of: document, lackedBy: held, bytesMax: returnBytes)
        if row.replay != nil {
            var waiting = Delta(kind: row.kind)
            for operation in try pending(of: row.id) { waiting.merge(operation.delta) }
            returned = ReturnPart(
                of: document, lackedBy: held, durable: row.acknowledged, waiting: waiting,
                bytesMax: returnBytes)
            // Nobody can tell what was acknowledged to which of the two.
            part.acknowledgedCounter = .max
        }
        part.context = row.context
        part.delta = returned.delta
        returnBytes -= returned.delta.encoded().count
        sent.returned = .made(lackedBy: held, isLast: returned.isLast)
        sent.changes = ReturnedChanges(
            in: returned.delta, lackedBy: held, durable: row.acknowledged)
        sent.pushedThrough = row.counter
        return (part, sent)
    }

    /// The oldest operations that fit into the request. A delta may count as several, because it
    /// covers the earlier operations that it replaced.
    private func claimed(_ claim: SyncMachine.Claim) throws -> [PendingOperation] {
        var taken: [PendingOperation] = []
        var room = UInt64(claim.operations)
        var bytes = 0
        for operation in try pending(of: claim.id, limit: claim.operations) {
            let weight = operation.delta.operationCount(of: operation.dot.replica)
            bytes += operation.delta.encoded().count
            guard taken.isEmpty || (weight <= room && bytes <= claim.bytes) else { break }
            room -= min(room, weight)
            taken.append(operation)
        }
        return taken
    }
}
