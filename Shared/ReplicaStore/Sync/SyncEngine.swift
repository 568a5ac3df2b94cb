internal import ListCRDT
internal import ReplicaCore
internal import SyncProtocol

/// Runs a sync between a store and a server. `SyncMachine` decides what is sent and when; this type
/// does it. Only one sync at a time runs on a data folder.
package struct SyncEngine: Sendable {
    package struct Report: Sendable {
        package var outcome: SyncOutcome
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
        var limits = SyncLimits()
        limits.patience = patience.milliseconds
        limits.deadline = limit.map { now + $0.milliseconds } ?? .max
        limits.followsShelf = scope == .everything
        var machine = SyncMachine(limits, seed: .random(in: 1...(.max)))
        machine.want(try await store.documents(in: scope), isPull: isPull, now: now)
        var tally = Tally()
        let outcome = try await drive(&machine, &tally, progress)
        if outcome == .complete, !isPull { try await store.noteSynced() }
        return Report(
            outcome: SyncOutcome(outcome, why: tally.why),
            acknowledged: try await store.acknowledgedCount() - before,
            pending: try await store.pendingCount(),
            refused: max(0, try await store.refusedCount() - refusedBefore),
            returned: tally.returned.count,
            returnedSinceMilliseconds: tally.returned.sinceMilliseconds, stayed: tally.stayed)
    }

    private struct Tally {
        var returned = ReturnedChanges()
        var stayed: [String] = []
        var why = ""
    }

    private enum Event: Sendable {
        case stored(StoredAnswer)
        case failed(Exchange, SyncFailure)
        case refreshed(SyncFailure?)
        case woken
    }

    private func drive(
        _ machine: inout SyncMachine, _ tally: inout Tally, _ progress: (Int) -> Void
    ) async throws -> SyncMachine.Outcome {
        try await withThrowingTaskGroup(of: Event.self) { group in
            defer { group.cancelAll() }
            while true {
                switch machine.next(now: now) {
                case .finish(let outcome, _): return outcome
                case .exchange(let planned):
                    let exchange = try await store.pack(planned)
                    if machine.packed(exchange) { group.addTask { await send(exchange) } }
                case .refreshSession: group.addTask { await refreshSession() }
                case .wait(let until):
                    if until != .max { group.addTask { try await sleep(until: until) } }
                    switch try await group.next() {
                    case .stored(let answer):
                        tally.returned.add(answer.returned)
                        tally.stayed += answer.settled.stayed
                        machine.stored(
                            answer.exchange, edited: answer.settled.changed.sorted(),
                            missing: answer.settled.sought.sorted(), now: now)
                        progress(try await store.pendingCount())
                    case .failed(let exchange, let failure):
                        if failure.kind != .unauthorised { tally.why = failure.why }
                        machine.failed(exchange, failure.kind, now: now)
                    case .refreshed(let failure):
                        tally.why = failure?.why ?? tally.why
                        machine.refreshed(failure?.kind, now: now)
                    case .woken, nil: break
                    }
                }
            }
        }
    }

    private func send(_ exchange: Exchange) async -> Event {
        do {
            let response = try await transport.exchange(
                exchange.request, timeout: .milliseconds(exchange.timeoutMilliseconds))
            return .stored(try await store.store(response, to: exchange))
        } catch {
            return .failed(
                exchange,
                error as? SyncFailure ?? .refused("The answer could not be stored: \(error)"))
        }
    }

    private func refreshSession() async -> Event {
        do { return .refreshed(try await transport.refreshSession() ? nil : .unauthorised) } catch {
            return .refreshed(.unreachable(DeviceError(explaining: error).description))
        }
    }

    private func sleep(until: UInt64) async throws -> Event {
        try await Task.sleep(for: .milliseconds(until - min(until, now)))
        return .woken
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
