internal import GRDB
package import ListCRDT
internal import ReplicaCore
internal import SyncProtocol

/// A sync request, and what has to be remembered until its answer arrives.
struct PackedRequest {
    var request: SyncRequest
    var sent: [DocumentID: SentPart]
    var works: [SyncMachine.Work]
    /// When the request was made: milliseconds since 1970, by this device's clock.
    var at: UInt64
}

/// What `SyncEngine` needs from the store.
extension ReplicaStore {
    func work(in scope: SyncScope, isPull: Bool) async throws -> [SyncMachine.Work] {
        let works = try await read { db in try ReplicaWriter(db, wallClock: 0).work(in: scope) }
        guard isPull else { return works }
        return works.map { work in
            var pull = SyncMachine.Work(id: work.id, kind: work.kind)
            pull.attempt.isPull = true
            return pull
        }
    }

    func pack(_ claims: [SyncMachine.Claim]) async throws -> PackedRequest {
        let now = wallClock()
        return try await read { db in
            let writer = try ReplicaWriter(db, wallClock: 0)
            var packed = PackedRequest(
                request: SyncRequest(replica: writer.device.replica, documents: []), sent: [:],
                works: [], at: now)
            var returnBytes = ReturnPart.bytesMax
            for claim in claims {
                guard let (part, sent) = try writer.part(for: claim, &returnBytes),
                    var work = try writer.work(on: claim.id)
                else {
                    continue
                }
                work.attempt = claim.attempt
                packed.request.documents.append(part)
                packed.sent[claim.id] = sent
                packed.works.append(work)
            }
            return packed
        }
    }

    /// Applies all answers in one transaction. A document without an answer counts as not
    /// confirmed.
    func apply(_ response: SyncResponse, to packed: PackedRequest) async throws
        -> (verdicts: [SyncMachine.Verdict], returned: ReturnedChanges)
    {
        let clocks = ClockReading(
            server: response.serverTimeMilliseconds, asked: packed.at, device: wallClock())
        return try await edit { writer in
            let answers = Dictionary(response.documents.map { ($0.id, $0) }) { first, _ in first }
            let verdicts = try packed.works.map { work -> SyncMachine.Verdict in
                guard let answer = answers[work.id], let sent = packed.sent[work.id] else {
                    return .unconfirmed(work)
                }
                return try writer.apply(
                    answer, of: sent, from: packed.request.replica, clocks: clocks,
                    attempt: work.attempt)
            }
            return (try writer.patient(verdicts), writer.returned)
        }
    }

    /// Applies a change that arrived over the live connection.
    package func join(_ delta: Delta, into list: DocumentID) async throws {
        try await edit { writer in try writer.join(delta, into: list) }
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

    func refusedCount() async throws -> Int {
        try await read { db in try Int.fetchOne(db, sql: "SELECT count(*) FROM setAside") ?? 0 }
    }

    func acknowledgedCount() async throws -> Int {
        try await read { db in try Int.fetchOne(db, sql: "SELECT acknowledged FROM device") ?? 0 }
    }

    func noteSynced() async throws {
        let now = wallClock()
        try await edit { writer in try writer.db.run("UPDATE device SET syncedAt = ?", [now.column])
        }
    }
}
