internal import ListCommands
internal import ListCRDT
package import ReplicaCore
internal import SyncProtocol

/// Runs a sync between a store and a server. `SyncMachine` decides what is sent and when; this type
/// does it. Only one sync at a time runs on a data folder.
package struct SyncEngine: Sendable {
    package struct Report: Sendable {
        package var outcome = SyncOutcome.unfinished("Another larder is syncing.")
        /// How many operations of this device became durable on two of three shards.
        package var acknowledged = 0
        /// How many operations still wait.
        package var pending = 0
        /// How many operations the server has refused during this sync.
        package var refused = 0
        /// What the server had lost, and has taken back from this device.
        package var returned = ReturnedChanges()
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
    ///     that it edits because of the news is pushed all the same.
    ///   - patience: how long it goes on without any progress.
    ///   - limit: the longest it may take altogether; nil for no limit while there is progress.
    ///   - progress: called now and then with the number of operations that still wait, or were refused.
    package func run(
        _ scope: SyncScope, isPull: Bool = false, patience: Duration, limit: Duration? = nil,
        progress: @escaping @Sendable (Int) -> Void = { _ in }
    ) async throws -> Report {
        guard let lock = try await store.folder.lock("sync", patience: limit ?? patience) else {
            return Report(pending: try await store.pendingCount())
        }
        defer { _ = lock }
        var limits = SyncLimits()
        limits.patience = patience.milliseconds
        limits.deadline = limit.map { now + $0.milliseconds } ?? .max
        limits.followsShelf = scope == .everything
        var machine = SyncMachine(limits, seed: .random(in: 1...(.max)))
        machine.want(try await store.documents(in: scope), isPull: isPull, now: now)
        var report = try await drive(&machine, adding: Report(), progress)
        try await store.endWaitingOfLostLists()
        for list in isPull ? [] : try await store.listsWaitingForRoom()
        where report.outcome == .complete {
            let left = min(limits.requestTimeout, limits.deadline - min(limits.deadline, now))
            guard await transport.hasRoom(in: list, timeout: .milliseconds(left)) else { continue }
            try await store.retryRefused(in: list)
            machine.want([list], now: now)
            report = try await drive(&machine, adding: report, progress)
            // What was refused and then taken in the same sync does not count.
            report.refused = min(report.refused, try await store.status().refused.count)
        }
        if report.outcome == .complete, !isPull { try await store.noteSynced() }
        report.pending = try await store.pendingCount()
        return report
    }

    private enum Event: Sendable {
        case stored(Exchange, SyncWrites, SyncFollowUp)
        case failed(Exchange, SyncFailure)
        case woken
    }

    private func drive(
        _ machine: inout SyncMachine, adding earlier: Report, _ progress: (Int) -> Void
    ) async throws
        -> Report
    {
        try await withThrowingTaskGroup(of: Event.self) { group in
            defer { group.cancelAll() }
            var report = earlier
            var lastFailure: SyncFailure?
            while true {
                switch machine.next(now: now) {
                case .finish(let outcome, _):
                    report.outcome = SyncOutcome(outcome, lastFailure: lastFailure)
                    return report
                case .exchange(let planned):
                    let exchange = try await store.pack(planned)
                    if machine.packed(exchange) { group.addTask { await send(exchange) } }
                case .wait(let until):
                    if until != .max { group.addTask { try await sleep(until: until) } }
                    switch try await group.next() {
                    case .stored(let exchange, let writes, let followUp):
                        report.acknowledged += writes.deliveredCount
                        report.refused += writes.documents.flatMap(\.setAside).count(
                            where: \.intent.isToldIfRefused)
                        report.returned.add(writes.returned)
                        report.stayed += followUp.refusedMoves.map(\.name)
                        machine.stored(
                            exchange, edited: followUp.editedLists,
                            missing: followUp.missingLists, now: now)
                        progress(try await store.pendingCount() + report.refused)
                    case .failed(let exchange, let failure):
                        lastFailure = failure
                        machine.failed(exchange, failure.kind, now: now)
                    case .woken, nil: break
                    }
                }
            }
        }
    }

    private func send(_ sent: Exchange) async -> Event {
        do {
            let response = try await transport.exchange(
                sent.request, timeout: .milliseconds(sent.timeoutMilliseconds))
            let (exchange, writes, followUp) = try await store.store(response, to: sent)
            return .stored(exchange, writes, followUp)
        } catch {
            return .failed(
                sent, error as? SyncFailure ?? .refused("The answer could not be stored: \(error)"))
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
