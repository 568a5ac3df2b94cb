internal import ListCRDT
internal import ReplicaCore
package import SyncProtocol

/// Sends sync requests to the server.
package protocol SyncTransport: Sendable {
    func exchange(_ request: SyncRequest, timeout: Duration) async throws(SyncMachine.Failure)
        -> SyncResponse
    /// Returns false if the person has to log in again, and throws if that is not known.
    func refreshSession() async throws -> Bool
}

/// Runs a sync between a store and a server. `SyncMachine` decides what is sent and when; this type
/// does it. Only one sync at a time runs on a data folder.
package struct SyncEngine: Sendable {
    package struct Report: Sendable {
        package var outcome: SyncMachine.Outcome
        /// How many operations of this device became durable on two of three shards.
        package var acknowledged: Int
        /// How many operations still wait.
        package var pending: Int
        /// How many operations the server has refused for good during this sync.
        package var refused = 0
        /// How many changes the server had lost and has taken back from this device, and when the
        /// oldest was made (see `ReturnedChanges`).
        package var returned: UInt64 = 0
        package var returnedSinceMilliseconds: UInt64?
        /// The names of the items that were to be moved, and stay on their list.
        package var stayed: [String] = []
    }

    /// Longest time for one request, unless the whole sync has to end earlier.
    static let requestPatience = Duration.seconds(30)

    /// What is left then is mended by the next sync.
    private static let mendingRoundsMax = 12

    private let store: ReplicaStore
    private let transport: any SyncTransport
    private let clock = ContinuousClock()
    private let start = ContinuousClock.now

    package init(store: ReplicaStore, transport: any SyncTransport) {
        self.store = store
        self.transport = transport
    }

    /// - Parameters:
    ///   - isPull: whether it only fetches news, and leaves the outbox to a later sync. A list
    ///     that the news make it mend is pushed all the same.
    ///   - patience: how long it goes on without any progress.
    ///   - limit: the longest it may take altogether; nil for no limit while there is progress.
    ///   - progress: called now and then with the number of operations that still wait.
    package func run(
        _ scope: SyncScope, isPull: Bool = false, patience: Duration, limit: Duration? = nil,
        progress: @escaping @Sendable (Int) -> Void = { _ in }
    ) async throws -> Report {
        guard let lock = try await store.folder.lock("sync", patience: limit ?? patience) else {
            let pending = try await store.pendingCount()
            return Report(
                outcome: .unfinished("Another larder is syncing."), acknowledged: 0,
                pending: pending)
        }
        defer { _ = lock }
        let before = try await store.acknowledgedCount()
        let refusedBefore = try await store.refusedCount()
        let deadline = limit.map { clock.now + $0 }
        var (outcome, returned) = try await drive(
            scope, isPull: isPull, patience, deadline, progress)
        var (stayed, sought): ([String], Set<DocumentID>) = ([], [])
        for _ in 0..<Self.mendingRoundsMax {
            let settled = try await store.settle()
            let lists = settled.changed.union(settled.sought.subtracting(sought))
            sought.formUnion(settled.sought)
            stayed += settled.stayed
            guard outcome == .complete, !lists.isEmpty else { break }
            let more = try await drive(.only(lists.sorted()), patience, deadline, progress)
            outcome = more.0
            returned.add(more.1)
        }
        if outcome == .complete, !isPull { try await store.noteSynced() }
        return Report(
            outcome: outcome, acknowledged: try await store.acknowledgedCount() - before,
            pending: try await store.pendingCount(),
            refused: max(0, try await store.refusedCount() - refusedBefore),
            returned: returned.count,
            returnedSinceMilliseconds: returned.sinceMilliseconds, stayed: stayed)
    }

    private enum Step: Sendable {
        case machine(SyncMachine.Event)
        case answered(batch: Int, [SyncMachine.Verdict], ReturnedChanges, shelf: Bool)
    }

    private func drive(
        _ scope: SyncScope, isPull: Bool = false, _ patience: Duration,
        _ deadline: ContinuousClock.Instant?,
        _ progress: @escaping @Sendable (Int) -> Void
    ) async throws -> (SyncMachine.Outcome, ReturnedChanges) {
        var limits = SyncMachine.Limits()
        limits.patienceMilliseconds = patience.milliseconds
        var returned = ReturnedChanges()
        var machine = SyncMachine(limits: limits, seed: .random(in: 1...(.max)), now: now)
        let work = try await store.work(in: scope, isPull: isPull)
        var wanted = Set(work.map(\.id))
        var effects = machine.handle(.wanted(work), now: now)
        return try await withThrowingTaskGroup(of: Step.self) { group in
            defer { group.cancelAll() }
            while true {
                for effect in effects {
                    if case .finish(let outcome) = effect { return (outcome, returned) }
                    group.addTask { try await carryOut(effect, deadline) }
                }
                guard let step = try await group.next() else { return (.complete, returned) }
                effects = []
                switch step {
                case .machine(let event): effects = machine.handle(event, now: now)
                case .answered(let batch, let verdicts, let taken, let shelf):
                    returned.add(taken)
                    if shelf, scope == .everything {
                        let found = try await store.work(in: scope, isPull: isPull).filter {
                            wanted.insert($0.id).inserted
                        }
                        effects = machine.handle(.wanted(found), now: now)
                    }
                    effects += machine.handle(.answered(batch: batch, verdicts), now: now)
                    progress(try await store.pendingCount())
                }
            }
        }
    }

    private func carryOut(_ effect: SyncMachine.Effect, _ deadline: ContinuousClock.Instant?)
        async throws -> Step
    {
        switch effect {
        case .send(let batch, let claims): return try await exchange(batch, claims, deadline)
        case .refreshSession:
            do { return .machine(.refreshed(try await transport.refreshSession())) } catch {
                return .machine(.notRefreshed(DeviceError(explaining: error).description))
            }
        case .wake(let at):
            try await Task.sleep(for: .milliseconds(at - min(at, now)))
            return .machine(.woken)
        case .finish: return .machine(.woken)
        }
    }

    private func exchange(
        _ batch: Int, _ claims: [SyncMachine.Claim], _ deadline: ContinuousClock.Instant?
    ) async throws -> Step {
        let packed = try await store.pack(claims)
        let timeout = min(
            Self.requestPatience,
            deadline.map { max(.zero, $0 - clock.now) } ?? Self.requestPatience)
        do throws(SyncMachine.Failure) {
            let response = try await transport.exchange(packed.request, timeout: timeout)
            return try await answered(batch, packed, response)
        } catch {
            return .machine(.failed(batch: batch, error))
        }
    }

    private func answered(
        _ batch: Int, _ packed: PackedRequest, _ response: SyncResponse
    ) async throws(SyncMachine.Failure) -> Step {
        do {
            let (verdicts, returned) = try await store.apply(response, to: packed)
            return .answered(
                batch: batch, verdicts, returned,
                shelf: packed.request.documents.contains { $0.kind == .shelf })
        } catch {
            throw .refused("The answer could not be stored: \(error)")
        }
    }

    private var now: UInt64 { (clock.now - start).milliseconds }
}

extension Duration {
    package var milliseconds: UInt64 {
        let (seconds, attoseconds) = components
        return UInt64(
            max(0, min(seconds, .max / 1_001) * 1_000 + attoseconds / 1_000_000_000_000_000))
    }
}
