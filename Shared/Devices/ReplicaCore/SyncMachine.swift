package import ListCRDT
package import SyncProtocol

/// Decides what a sync sends and when, until everything is exchanged or it is time to give up. It
/// is a value without clock, storage or network.
///
/// The host tells it each event, and then does what `next(now:)` says until that is to wait or to
/// finish. `now` is in milliseconds of any monotonic clock. A document is in only one request at a
/// time, so that the answers about it come in order.
package struct SyncMachine: Sendable {
    package enum Step: Sendable {
        /// Pack it and call `packed`. Send it, store its answer, and call `stored` or `failed`.
        case exchange(Exchange)
        /// Wait for an event, but no longer than this.
        case wait(until: UInt64)
        /// A host that syncs by itself calls `want` again at `retryAt`, unless all is complete.
        case finish(Outcome, retryAt: UInt64)
    }

    package enum Failure: Error, Hashable, Sendable {
        case unreachable
        case busy(retryAfterSeconds: UInt32)
        /// The session has ended, and cannot be refreshed.
        case unauthorised
        /// Sending the same again at once does not help, or the device's storage has failed.
        case refused
        /// The answer came after that to a later request, which another tab has made.
        case outdated

        /// What an HTTP status other than 200 means.
        package init(status: UInt, retryAfterSeconds: UInt32) {
            let isBusy = status >= 500 || status == 429
            let otherwise: Failure = status == 401 ? .unauthorised : .refused
            self = isBusy ? .busy(retryAfterSeconds: retryAfterSeconds) : otherwise
        }
    }

    /// Unless it is complete, the rest stays in the outbox.
    package enum Outcome: Hashable, Sendable {
        case complete
        case unconfirmed
        /// The server keeps answering so, and that leads nowhere.
        case stalled(SyncStatus)
        case failed(Failure)
    }

    private struct Work {
        var attempt: SyncAttempt
        /// The number of the exchange that has it, or 0.
        var exchange = 0
        var restsUntil: UInt64 = 0
        /// Whether it was wanted again while it was under way.
        var isAgain = false
    }

    /// What is left then is mended by the next sync.
    private static let mendingRoundsMax = 12

    private let limits: SyncLimits
    private var random: UInt64
    private var works: [Work] = []
    private var (inFlight, lastExchange, setbacks, mendingRounds) = (0, 0, 0, 0)
    /// Lists that are synced when nothing else is due, and those that were ever sought.
    private var (mended, sought): ([DocumentID], [DocumentID]) = ([], [])
    private var setback = Outcome.unconfirmed
    private var (isFinished, hasFailed, hasCompleted) = (true, false, false)
    private var (progressAt, pausedUntil): (UInt64, UInt64) = (0, 0)

    /// - Parameter seed: randomises the pauses, so that devices do not come back all at once.
    package init(_ limits: SyncLimits, seed: UInt64) {
        self.limits = limits
        random = seed | 1
    }

    // MARK: Events

    /// Adds documents to the sync. After a finish it begins another at once, with what was left.
    package mutating func want(_ ids: [DocumentID], isPull: Bool = false, now: UInt64) {
        if isFinished {
            (isFinished, hasFailed, progressAt, pausedUntil) = (false, false, now, 0)
            (mendingRounds, sought) = (0, [])
            for index in works.indices { works[index].restsUntil = 0 }
        }
        for id in ids { add(id, isPull: isPull) }
    }

    /// Begins with the shortest pause again, because there is reason to hope for the server.
    package mutating func hurry() {
        setbacks = 0
        for index in works.indices { works[index].attempt.idleRounds = 0 }
    }

    /// Takes back what did not fit. Returns whether there is a request to send.
    package mutating func packed(_ exchange: Exchange) -> Bool {
        for attempt in exchange.attempts.dropFirst(exchange.lookedAt) {
            if let index = index(of: attempt.id) { works[index].exchange = 0 }
        }
        if exchange.parts.isEmpty { end(exchange) }
        return !exchange.parts.isEmpty
    }

    /// The writes of an answer are stored.
    ///
    /// - Parameters:
    ///   - edited: the lists that the host has edited in the same transaction, to end moves or to mend.
    ///   - missing: those on which it has looked for a moved item in vain.
    package mutating func stored(
        _ exchange: Exchange, edited: [DocumentID] = [], missing: [DocumentID] = [], now: UInt64
    ) {
        var (resting, isProgress, outcome) = ([DocumentID](), false, Outcome.unconfirmed)
        for part in exchange.parts {
            let attempt = part.attempt
            guard let index = index(of: attempt.id) else { continue }
            let isStalled =
                attempt.verdict == .more && attempt.idleRounds > SyncAttempt.idleRoundsMax
            if isStalled { outcome = .stalled(attempt.refusal) }
            let rests = isStalled || attempt.verdict == .unconfirmed
            if rests { resting.append(attempt.id) } else { isProgress = true }
            guard attempt.verdict != .settled || works[index].isAgain else { continue }
            works.remove(at: index)
            works.append(Work(attempt: attempt))
        }
        end(exchange)
        if isProgress { (setbacks, progressAt) = (0, now) }
        if !resting.isEmpty {
            setback = outcome
            let until = now + pause()
            for id in resting { if let index = index(of: id) { works[index].restsUntil = until } }
        }
        for id in exchange.found where index(of: id) == nil { add(id, isPull: exchange.isPull) }
        mended += edited
        for id in missing where !sought.contains(id) {
            sought.append(id)
            mended.append(id)
        }
    }

    package mutating func failed(_ exchange: Exchange, _ failure: Failure, now: UInt64) {
        for index in works.indices where works[index].exchange == exchange.number {
            works[index].exchange = 0
            let sent = exchange.parts.first { $0.before.id == works[index].attempt.id }?.sent
            guard hasCompleted, let pushed = sent?.pushedThrough else { continue }
            works[index].attempt.unansweredThrough = max(
                works[index].attempt.unansweredThrough, pushed)
        }
        end(exchange)
        if failure == .outdated { return }
        var wait = pause()
        if case .busy(let seconds) = failure { wait = max(wait, UInt64(seconds) * 1_000) }
        pausedUntil = max(pausedUntil, now + wait)
        if hasFailed { return }
        (setback, hasFailed) = (.failed(failure), failure == .refused || failure == .unauthorised)
    }

    /// The pause after a setback: exponential backoff, half of it fixed and half random.
    package mutating func pause() -> UInt64 {
        let full = min(limits.longestPause, limits.firstPause << UInt64(min(setbacks, 10)))
        setbacks += 1
        random ^= random << 13
        random ^= random >> 7
        random ^= random << 17
        return full / 2 + random % (full / 2 + 1)
    }

    // MARK: Steps

    package mutating func next(now: UInt64) -> Step {
        if hasFailed { return finish(setback, pausedUntil) }
        var due = dueAt
        if inFlight == 0, due > now, !mended.isEmpty, mendingRounds < Self.mendingRoundsMax {
            for id in mended { add(id, isPull: false) }
            (mended, mendingRounds, due) = ([], mendingRounds + 1, dueAt)
        }
        if inFlight >= limits.requestsInFlight { return .wait(until: .max) }
        if due <= now { return .exchange(nextExchange(now)) }
        if inFlight > 0 { return .wait(until: due) }
        if works.isEmpty { return finish(.complete, .max) }
        let isPatient = due - progressAt <= limits.patience && due <= limits.deadline
        return isPatient ? .wait(until: due) : finish(setback, due)
    }

    /// When the next request may be sent.
    private var dueAt: UInt64 {
        var soonest = UInt64.max
        for work in works where work.exchange == 0 { soonest = min(soonest, work.restsUntil) }
        return max(soonest, pausedUntil)
    }

    private mutating func nextExchange(_ now: UInt64) -> Exchange {
        (inFlight, lastExchange) = (inFlight + 1, lastExchange + 1)
        var attempts: [SyncAttempt] = []
        for index in works.indices
        where works[index].exchange == 0 && works[index].restsUntil <= now
            && attempts.count < limits.documents
        {
            (works[index].exchange, works[index].isAgain) = (lastExchange, false)
            attempts.append(works[index].attempt)
        }
        return Exchange(
            number: lastExchange, attempts: attempts, limits: limits,
            timeoutMilliseconds: min(limits.requestTimeout, max(limits.deadline, now) - now))
    }

    private mutating func finish(_ outcome: Outcome, _ retryAt: UInt64) -> Step {
        (isFinished, hasCompleted) = (true, hasCompleted || outcome == .complete)
        return .finish(outcome, retryAt: retryAt)
    }

    /// `high` is compared inline, which is ten times as fast among thousands of lists.
    private func index(of id: DocumentID) -> Int? {
        works.firstIndex { $0.attempt.id.high == id.high && $0.attempt.id == id }
    }

    private mutating func add(_ id: DocumentID, isPull: Bool) {
        guard let index = index(of: id) else {
            return works.append(Work(attempt: SyncAttempt(id: id, isPull: isPull)))
        }
        works[index].isAgain = true
        if !isPull { works[index].attempt.isPull = false }
    }

    /// Forgets the documents that an exchange still has.
    private mutating func end(_ exchange: Exchange) {
        inFlight -= 1
        works.removeAll { $0.exchange == exchange.number }
    }
}
