package import ListCRDT
internal import SyncProtocol

/// Decides what a sync sends and when, until everything is exchanged or it is time to give up. It
/// is a pure value without clock, storage or network; `SyncEngine` does what it decides.
///
/// Pass each event to `handle(_:now:)`, and carry out all returned effects in their order before
/// the next call. `now` is in milliseconds of any monotonic clock. A document is in only one
/// request at a time, so that the answers about it come in order. Documents are sent in the order
/// in which they were added; one with many operations takes at most half of a request while others
/// wait.
package struct SyncMachine: Sendable {
    /// A document that has something to exchange.
    package struct Work: Hashable, Sendable {
        package var id: DocumentID
        package var kind: DocumentKind
        /// Number of operations to push. With 0 the device only asks for news.
        package var operations: Int
        /// Size of these operations.
        package var bytes: Int
        var attempt = SyncAttempt()

        package init(id: DocumentID, kind: DocumentKind, operations: Int = 0, bytes: Int = 0) {
            self.id = id
            self.kind = kind
            self.operations = operations
            self.bytes = bytes
        }
    }

    /// A document's share of one request: its oldest operations, up to a number and a size.
    package struct Claim: Hashable, Sendable {
        package var id: DocumentID
        package var operations: Int
        package var bytes: Int
        var attempt: SyncAttempt
    }

    package enum Verdict: Hashable, Sendable {
        case settled
        /// There is more to exchange right away.
        case more(Work)
        /// The server could not confirm the changes. Try again later.
        case unconfirmed(Work)
    }

    package enum Failure: Error, Hashable, Sendable {
        case unreachable(String)
        case busy(retryAfterSeconds: UInt32?)
        case unauthorised
        case refused(String)
    }

    package enum Event: Hashable, Sendable {
        case wanted([Work])
        case answered(batch: Int, [Verdict])
        case failed(batch: Int, Failure)
        case refreshed(Bool)
        /// The server could not say whether the session goes on.
        case notRefreshed(String)
        case woken
    }

    package enum Effect: Hashable, Sendable {
        case send(batch: Int, [Claim])
        case refreshSession
        case wake(atMilliseconds: UInt64)
        case finish(Outcome)
    }

    package enum Outcome: Hashable, Sendable {
        case complete
        /// Not everything was exchanged; the rest stays in the outbox. The text says why, for
        /// people.
        case unfinished(String)
        case signedOut
        case refused(String)
    }

    package struct Limits: Sendable {
        package var requestsInFlight = 4
        package var documents = SyncFormat.documentsMax
        package var operations = SyncFormat.operationsMax
        /// Most bytes of operations in a request. The rest of the body is for contexts.
        package var bytes = SyncFormat.requestBytesMax / 2
        /// How long a sync goes on without any progress.
        package var patienceMilliseconds: UInt64 = 0
        package var pauseMillisecondsMax: UInt64 = 5_000

        package init() {}
    }

    private struct Resting {
        var work: Work
        var until: UInt64
    }

    private let limits: Limits
    private var random: UInt64
    private var waiting: [Work] = []
    private var resting: [Resting] = []
    private var inFlight: [Int: [Work]] = [:]
    private var lastBatch = 0
    private var setbacks = 0
    private var reason = "The server has not confirmed everything yet."
    private var progressAt: UInt64
    private var pausedUntil: UInt64 = 0
    private var wakeAt: UInt64?
    private var refreshing = false
    /// The last request that was sent before the session was refreshed, or nil if no request has
    /// been refused for its access token. If a later one is refused too, the person has to log in.
    private var refreshedThrough: Int?
    private var finished = false

    /// - Parameter seed: randomises the pauses, so that devices do not come back all at once.
    package init(limits: Limits, seed: UInt64, now: UInt64) {
        self.limits = limits
        random = seed | 1
        progressAt = now
    }

    package mutating func handle(_ event: Event, now: UInt64) -> [Effect] {
        guard !finished else { return [] }
        switch event {
        case .wanted(let works): want(works)
        case .answered(let batch, let verdicts): settle(batch, verdicts, now)
        case .failed(let batch, let failure):
            waiting.insert(contentsOf: inFlight.removeValue(forKey: batch) ?? [], at: 0)
            if let effect = setBack(failure, of: batch, now) { return [effect] }
        case .refreshed(let succeeded):
            refreshing = false
            guard succeeded else { return finish(.signedOut) }
        case .notRefreshed(let why):
            (refreshing, refreshedThrough) = (false, nil)
            _ = setBack(.unreachable(why), of: lastBatch, now)
        case .woken: wakeAt = nil
        }
        return advance(now)
    }

    private mutating func want(_ works: [Work]) {
        let known = Set(
            waiting.map(\.id) + resting.map(\.work.id) + inFlight.values.joined().map(\.id))
        waiting.append(contentsOf: works.filter { !known.contains($0.id) })
    }

    private mutating func settle(_ batch: Int, _ verdicts: [Verdict], _ now: UInt64) {
        guard inFlight.removeValue(forKey: batch) != nil else { return }
        var unconfirmed: [Work] = []
        for verdict in verdicts {
            switch verdict {
            case .settled: break
            case .more(let work): waiting.append(work)
            case .unconfirmed(let work):
                unconfirmed.append(work)
                reason = work.attempt.reason ?? reason
            }
        }
        if unconfirmed.count < verdicts.count {
            setbacks = 0
            progressAt = now
            refreshedThrough = nil
        }
        guard !unconfirmed.isEmpty else { return }
        let until = now + pause()
        resting.append(contentsOf: unconfirmed.map { Resting(work: $0, until: until) })
    }

    private mutating func setBack(_ failure: Failure, of batch: Int, _ now: UInt64) -> Effect? {
        switch failure {
        case .unauthorised:
            if let refreshedThrough {
                return batch <= refreshedThrough ? nil : finish(.signedOut).first
            }
            refreshing = true
            refreshedThrough = lastBatch
            return .refreshSession
        case .refused(let why): return finish(.refused(why)).first
        case .unreachable(let why):
            reason = why
            pausedUntil = max(pausedUntil, now + pause())
        case .busy(let retryAfter):
            reason = "The server is busy."
            pausedUntil = max(pausedUntil, now + max(UInt64(retryAfter ?? 0) * 1_000, pause()))
        }
        return nil
    }

    /// The pause after a failure: exponential backoff, half of it fixed and half random.
    private mutating func pause() -> UInt64 {
        let full = min(limits.pauseMillisecondsMax, 200 << UInt64(min(setbacks, 10)))
        setbacks += 1
        random ^= random << 13
        random ^= random >> 7
        random ^= random << 17
        return full / 2 + random % (full / 2 + 1)
    }

    private mutating func advance(_ now: UInt64) -> [Effect] {
        waiting.append(contentsOf: resting.filter { $0.until <= now }.map(\.work))
        resting.removeAll { $0.until <= now }
        var effects: [Effect] = []
        while !refreshing, pausedUntil <= now, inFlight.count < limits.requestsInFlight,
            !waiting.isEmpty
        {
            effects.append(nextRequest())
        }
        if refreshing || (waiting.isEmpty && resting.isEmpty && !inFlight.isEmpty) {
            return effects
        }
        if waiting.isEmpty && resting.isEmpty { return finish(.complete) }
        return effects + rest(now)
    }

    /// Waits for the end of the next pause. Gives up if that is beyond the patience and no request
    /// is under way.
    private mutating func rest(_ now: UInt64) -> [Effect] {
        let ends =
            resting.map(\.until) + (pausedUntil > now && !waiting.isEmpty ? [pausedUntil] : [])
        guard let next = ends.min() else { return [] }
        if inFlight.isEmpty, next > progressAt + limits.patienceMilliseconds {
            return finish(.unfinished(reason))
        }
        if let wakeAt, wakeAt <= next { return [] }
        wakeAt = next
        return [.wake(atMilliseconds: next)]
    }

    private mutating func finish(_ outcome: Outcome) -> [Effect] {
        finished = true
        return [.finish(outcome)]
    }

    /// Fills one request with waiting documents.
    private mutating func nextRequest() -> Effect {
        var claims: [Claim] = []
        var taken: [Work] = []
        var operations = limits.operations
        var bytes = limits.bytes
        while claims.count < limits.documents, let work = waiting.first {
            let share = waiting.count > 1 ? 2 : 1
            let wanted = min(
                work.operations, work.attempt.portion ?? .max, limits.operations / share)
            let size = work.operations == 0 ? 0 : work.bytes / work.operations * wanted
            guard claims.isEmpty || (wanted <= operations && size <= bytes) else { break }
            let room = min(bytes, limits.bytes / share)
            claims.append(
                Claim(id: work.id, operations: wanted, bytes: room, attempt: work.attempt))
            taken.append(work)
            waiting.removeFirst()
            operations -= wanted
            bytes -= min(room, size)
        }
        lastBatch += 1
        inFlight[lastBatch] = taken
        return .send(batch: lastBatch, claims)
    }
}
