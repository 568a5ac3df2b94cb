import Accounts
import Bus
import ListCRDT
import Observability
import Ring
import Synchronization

/// Reads lists and subscriptions from the ring, and deletes subscriptions.
final class RingDocuments: UnloggedDocuments {
    private static let patienceMilliseconds: UInt64 = 5_000
    /// After writing to so many documents it goes on as a new replica, and forgets their counters.
    private static let documentsMax = 100_000

    private struct Life {
        /// In the half of the ids that belongs to no person.
        let replica = ReplicaID(rawValue: .random(in: (1 << 63)...(.max)))
        var counters: [DocumentID: UInt64] = [:]
    }

    private let ring: RequestClient
    private let life = Mutex(Life())

    init(ring: RequestClient) { self.ring = ring }

    func read(_ id: DocumentID, entries keys: [EntryKey]?) async -> Document? {
        await read(id, ReadPayload(.account, keys.map { .entries($0) } ?? .whole))
    }

    func list(_ id: DocumentID, _ what: ReadPayload.What) async throws -> Document {
        guard let document = await read(id, ReadPayload(.list, what)) else {
            throw NotificationFailure("too few shards have answered")
        }
        return document
    }

    func dots(_ count: Int, in id: DocumentID) -> [Dot] {
        life.withLock { life in
            if life.counters.count >= Self.documentsMax { life = Life() }
            let last = life.counters[id, default: 0]
            life.counters[id] = last + UInt64(count)
            return (0..<UInt64(count)).map { Dot(life.replica, last + $0 + 1) }
        }
    }

    func write(_ delta: Delta, to id: DocumentID) async -> Bool {
        let payload = WritePayload(kind: delta.kind, operations: [], state: delta)
        let answer = await ask(.write, id, payload.encoded)
        return answer.flatMap { try? WriteResult(decoding: $0) }?.status == .committed
    }

    /// A document of another kind counts as empty.
    private func read(_ id: DocumentID, _ question: ReadPayload) async -> Document? {
        guard let answer = await ask(.read, id, question.encoded),
            let result = try? ReadResult(decoding: answer),
            [.found, .refused].contains(result.status)
        else { return nil }
        var document = Document(kind: question.kind)
        if let delta = result.delta { document.merge(delta) }
        return document
    }

    /// The wait can be cancelled, so that a silent ring does not keep the program from stopping.
    private func ask(_ kind: MessageKind, _ id: DocumentID, _ payload: [UInt8]) async -> [UInt8]? {
        let arrival = OneShot<[UInt8]?>()
        ring.ask(
            kind, id, payload, trace: 0,
            deadlineMilliseconds: BusClock.now + Self.patienceMilliseconds
        ) { arrival.settle(.success($0)) }
        return try? await arrival.value()
    }
}

/// Why an attempt at a job has failed. Operators read it, so it has no endpoint.
struct NotificationFailure: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}
