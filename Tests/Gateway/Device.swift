import GatewayHTTP
import GatewaySync
import ListCRDT
import SyncProtocol

/// A simulated device that edits documents locally, and syncs when a test tells it to.
struct Device {
    let caller: Caller
    let replica: ReplicaID
    var documents: [DocumentID: Document] = [:]
    private var pending: [DocumentID: Delta] = [:]
    private var counters: [DocumentID: UInt64] = [:]
    private var clock: HybridClock

    init(_ caller: Caller, replica: UInt32) {
        self.init(caller, as: ReplicaID(of: caller.user, random: replica))
    }

    init(_ caller: Caller, as replica: ReplicaID) {
        self.caller = caller
        self.replica = replica
        clock = HybridClock(replica: replica)
    }

    mutating func edit(_ id: DocumentID, _ key: EntryKey, _ changes: [FieldChange], now: UInt64) {
        operate(id) { document, dot, stamp in
            document.editCounting(key, changes, dot: dot, stamp: stamp)
        } at: {
            now
        }
    }

    mutating func remove(_ id: DocumentID, _ key: EntryKey) {
        operate(id) { document, dot, _ in
            document.remove(key, dot: dot)
        } at: {
            1
        }
    }

    private mutating func operate(
        _ id: DocumentID, _ body: (inout Document, Dot, Stamp) -> Delta, at now: () -> UInt64
    ) {
        counters[id, default: 0] += 1
        let dot = Dot(replica, counters[id] ?? 1)
        var delta = pending[id] ?? Delta(kind: .list)
        delta.merge(
            body(&documents[id, default: Document(kind: .list)], dot, clock.next(now: now())))
        pending[id] = delta
    }

    mutating func found(_ id: DocumentID, now: UInt64) {
        edit(id, .head, [.set(.name, .string("Groceries"))], now: now)
        edit(
            id, EntryKey(.members, caller.user),
            [.set(.role, .int(Role.owner.rawValue)), .set(.memberName, .string(caller.username))],
            now: now)
    }

    /// Takes everything that was pushed as acknowledged.
    mutating func forgetPushed() { pending = [:] }

    func request(_ ids: [DocumentID], kind: DocumentKind = .list) -> SyncRequest {
        SyncRequest(
            replica: replica,
            documents: ids.map {
                SyncRequest.Part(
                    id: $0, kind: kind, context: documents[$0]?.context ?? Context(),
                    delta: pending[$0])
            })
    }

    /// Syncs one list, and returns the list's part of the answer. If the status is `ok`, the device
    /// applies it.
    mutating func sync(_ id: DocumentID, with handler: SyncHandler) async -> SyncResponse.Part {
        let response = await handler.answer(request([id]), of: caller)
        guard let part = response.documents.first else { return .init(id: id, status: .invalid) }
        if part.status == .ok {
            pending[id] = nil
            if let delta = part.delta { documents[id, default: Document(kind: .list)].merge(delta) }
        }
        return part
    }
}

extension SyncHandler {
    func answer(_ request: SyncRequest, of caller: Caller) async -> SyncResponse {
        await withCheckedContinuation { continuation in
            answer(request, of: caller) { continuation.resume(returning: $0) }
        }
    }
}

extension Caller {
    static func test(_ number: UInt64, _ name: String) -> Caller {
        Caller(user: UserID(high: number << 32, low: 7), username: name)
    }
}
