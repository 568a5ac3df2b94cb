/// Decides what a worker does next. A pure value: it does no input or output itself.
///
/// Pass it events with `handle(_:now:)`, then carry out what `effects(now:)` returns, in order. It
/// starts at most one exchange, one wait, one renewal and one recovery at a time. An exchange
/// records outcomes and takes new jobs in one call to Redis. Outcomes that arrive during an
/// exchange go with the next one, so batches form under load while a lone job is not delayed. A
/// wait ends with an exchange of its own; while it lasts, others take no jobs. `now` is in
/// milliseconds and must never decrease.
package struct WorkerCore: ~Copyable, Sendable {
    package enum Event: Sendable {
        /// `chance` is a random number in 0 ..< 1, for the jitter of the job's backoff.
        case finished(JobTicket, JobOutcome, chance: Double)
        case exchanged(ExchangeReply)
        case exchangeFailed(mayHaveHappened: Bool)
        /// The wait for the queue's marker ended, with the marker or at its time limit, and so did
        /// its exchange.
        case waited(ExchangeReply)
        /// The wait was cut short. It may have taken jobs.
        case waitFailed
        case renewed(lost: [JobTicket])
        case renewalFailed
        case recoveryEnded
        case close
    }

    package enum Effect: Sendable, Equatable {
        case exchange(Exchange, pauseMilliseconds: UInt64)
        /// Wait for the queue's marker, which appears when there is work, and then exchange.
        case wait(Exchange, milliseconds: UInt64, pauseMilliseconds: UInt64)
        case renew([JobTicket])
        case recover
        /// Pass these to the handler.
        case hand([HeldJob])
        /// Another worker has taken these or will take them. Their outcome here does not count.
        case reportLost([Job])
        case stop
    }

    private enum Phase: Sendable { case running, closing(untilMilliseconds: UInt64), stopped }
    private enum Stage: Sendable {
        case inHand
        /// The handler still has it, but its lock is lost.
        case lost
        /// Its outcome waits to be sent, or is being sent.
        case handedIn
    }
    private struct Held: Sendable {
        let job: Job
        let number: UInt64
        var stage: Stage
    }

    private let limits: WorkerLimits
    private let identity: String
    private var phase = Phase.running
    private var outbox: [Effect] = []

    private var held: [JobTicket: Held] = [:]
    private var heldNumber: UInt64 = 0
    /// How many jobs the handler has.
    private var inHandCount = 0
    private var gathered: [JobFinish] = []

    /// The exchange under way.
    private var sending: Exchange?
    private var exchangeNumber: UInt64 = 0
    /// The tokens of exchanges that got no answer. They may have taken jobs, so the next ones repeat
    /// these tokens and ask for them.
    private var unanswered: [String] = []
    private var exchangeFailures: UInt64 = 0

    /// There may be jobs in the queue that the latest exchange did not see.
    private var mayHoldWork = true
    /// The exchange with which the wait under way will end.
    private var waiting: Exchange?
    private var waitFailures: UInt64 = 0
    private var dueInMilliseconds: UInt64?

    private var isRenewing = false
    private var renewAt: UInt64
    private var isRecovering = false
    private var recoverAt: UInt64

    /// - Parameter identity: unique among all workers.
    package init(identity: String, limits: WorkerLimits, now: UInt64) {
        self.identity = identity
        self.limits = limits
        renewAt = now + limits.lockMilliseconds / 3
        recoverAt = now
    }

    package mutating func handle(_ event: Event, now: UInt64) {
        switch event {
        case .finished(let ticket, let outcome, let chance): handIn(ticket, outcome, chance)
        case .exchanged(let reply): settle(reply)
        case .exchangeFailed(let mayHaveHappened): retain(mayHaveHappened, now)
        case .waited(let reply): waited(reply)
        case .waitFailed:
            unanswered += waiting.map { [$0.token] } ?? []
            (waiting, waitFailures, mayHoldWork) = (nil, waitFailures + 1, true)
        case .renewed(let lost):
            isRenewing = false
            lose(lost)
        case .renewalFailed:
            isRenewing = false
            renewAt = now + limits.lockMilliseconds / 8
        case .recoveryEnded: isRecovering = false
        case .close:
            guard case .running = phase else { return }
            phase = .closing(untilMilliseconds: now + limits.closeMilliseconds)
        }
    }

    package mutating func effects(now: UInt64) -> [Effect] {
        if case .stopped = phase { return [] }
        releaseAfterDeadline(now)
        var effects = outbox
        outbox = []
        if let exchange = nextExchange() {
            effects.append(.exchange(exchange, pauseMilliseconds: pause(after: exchangeFailures)))
        }
        if let wait = nextWait() { effects.append(wait) }
        if let renewal = nextRenewal(now) { effects.append(renewal) }
        if let recovery = nextRecovery(now) { effects.append(recovery) }
        if case .closing(let deadline) = phase, held.isEmpty, sending == nil, unanswered.isEmpty,
            waiting == nil || now >= deadline
        {
            phase = .stopped
            effects.append(.stop)
        }
        return effects
    }
}

// These methods handle events.
extension WorkerCore {
    private mutating func handIn(_ ticket: JobTicket, _ outcome: JobOutcome, _ chance: Double) {
        guard let job = held[ticket] else { return }
        switch job.stage {
        case .inHand: give(back: ticket, JobFinish(job.job, ticket, outcome, chance: chance))
        case .lost:
            held[ticket] = nil
            inHandCount -= 1
        case .handedIn: break
        }
    }

    private mutating func give(back ticket: JobTicket, _ finish: JobFinish) {
        held[ticket]?.stage = .handedIn
        inHandCount -= 1
        gathered.append(finish)
    }

    private mutating func settle(_ reply: ExchangeReply) {
        guard let exchange = sending else { return }
        (sending, exchangeFailures) = (nil, 0)
        unanswered.removeAll { $0 == exchange.token }
        // If a wait is under way, it will find the jobs that this exchange has left.
        mayHoldWork = mayHoldWork || reply.more && waiting == nil
        dueInMilliseconds = reply.dueInMilliseconds
        var lost: [Job] = []
        for (finish, isRecorded) in zip(exchange.finishes, reply.recorded) {
            guard let job = held.removeValue(forKey: finish.ticket), !isRecorded else { continue }
            lost.append(job.job)
        }
        if !lost.isEmpty { outbox.append(.reportLost(lost)) }
        accept(reply.jobs, takenBy: exchange)
    }

    private mutating func waited(_ reply: ExchangeReply) {
        guard let exchange = waiting else { return }
        (waiting, waitFailures) = (nil, 0)
        // The exchange bears the time at which the wait began. What has come due since then only
        // another one takes.
        mayHoldWork = mayHoldWork || reply.more || reply.jobs.isEmpty
        dueInMilliseconds = reply.dueInMilliseconds
        accept(reply.jobs, takenBy: exchange)
    }

    /// Accepts jobs that were taken. During a stop they are returned to the queue. Jobs marked to
    /// fail do so without reaching the handler.
    private mutating func accept(_ jobs: [Job], takenBy exchange: Exchange) {
        var toHand: [HeldJob] = []
        for job in jobs {
            let taken = HeldJob(job: job, ticket: JobTicket(id: job.id, token: exchange.token))
            held[taken.ticket] = Held(job: taken.job, number: heldNumber, stage: .inHand)
            heldNumber += 1
            inHandCount += 1
            if let reason = taken.job.deferredFailure {
                give(
                    back: taken.ticket,
                    JobFinish(taken.job, taken.ticket, .failed(reason: reason), chance: 0))
            } else if case .running = phase {
                toHand.append(taken)
            } else {
                give(back: taken.ticket, JobFinish(releasing: taken.job, taken.ticket))
            }
        }
        if !toHand.isEmpty { outbox.append(.hand(toHand)) }
    }

    /// Keeps the outcomes of a failed exchange for the next one. When a stop has exceeded its time
    /// limit, it drops them instead.
    private mutating func retain(_ mayHaveHappened: Bool, _ now: UInt64) {
        guard let exchange = sending else { return }
        sending = nil
        gathered.insert(contentsOf: exchange.finishes, at: 0)
        if mayHaveHappened, !exchange.isRepeated { unanswered.append(exchange.token) }
        exchangeFailures += 1
        mayHoldWork = true
        if case .closing(let deadline) = phase, now >= deadline {
            (held, unanswered, gathered) = ([:], [], [])
        }
    }

    private mutating func lose(_ tickets: [JobTicket]) {
        let lost = tickets.compactMap { held[$0]?.stage == .inHand ? $0 : nil }
        guard !lost.isEmpty else { return }
        for ticket in lost { held[ticket]?.stage = .lost }
        outbox.append(.reportLost(lost.compactMap { held[$0]?.job }))
    }

    private mutating func releaseAfterDeadline(_ now: UInt64) {
        guard case .closing(let deadline) = phase, now >= deadline, inHandCount > 0 else { return }
        for (ticket, job) in inOrder where job.stage != .handedIn {
            if job.stage == .lost {
                held[ticket] = nil
                inHandCount -= 1
            } else {
                give(back: ticket, JobFinish(releasing: job.job, ticket))
            }
        }
    }
}

// These methods choose the effects.
extension WorkerCore {
    private var inOrder: [(key: JobTicket, value: Held)] {
        held.sorted { $0.value.number < $1.value.number }
    }

    private var room: Int {
        if case .running = phase {
            min(limits.batchMax, limits.inFlightMax - inHandCount)
        } else {
            0
        }
    }

    private func pause(after failures: UInt64) -> UInt64 {
        failures == 0 ? 0 : min(25 << min(failures, 10), limits.pauseMillisecondsMax)
    }

    private mutating func nextExchange() -> Exchange? {
        let take = waiting == nil ? room : 0
        guard sending == nil, mayHoldWork && take > 0 || !gathered.isEmpty || !unanswered.isEmpty
        else { return nil }
        let exchange = Exchange(
            finishes: Array(gathered.prefix(limits.finishesMax)), take: take,
            token: unanswered.first ?? newToken(), isRepeated: !unanswered.isEmpty)
        gathered.removeFirst(exchange.finishes.count)
        sending = exchange
        mayHoldWork = take == 0 && mayHoldWork
        return exchange
    }

    private mutating func newToken() -> String {
        exchangeNumber += 1
        return "\(identity):\(exchangeNumber)"
    }

    private mutating func nextWait() -> Effect? {
        guard case .running = phase, waiting == nil, sending == nil, !mayHoldWork, room > 0 else {
            return nil
        }
        let exchange = Exchange(finishes: [], take: room, token: newToken())
        waiting = exchange
        let wait = min(dueInMilliseconds ?? limits.idleMilliseconds, limits.idleMilliseconds)
        return .wait(
            exchange, milliseconds: max(wait, 1), pauseMilliseconds: pause(after: waitFailures))
    }

    /// Renews the locks of all jobs except those whose outcome is just being sent: they may be
    /// finished before the renewal arrives.
    private mutating func nextRenewal(_ now: UInt64) -> Effect? {
        guard !isRenewing, now >= renewAt else { return nil }
        renewAt = now + limits.lockMilliseconds / 3
        let leaving = Set(sending?.finishes.map(\.ticket) ?? [])
        let tickets = inOrder.filter { $0.value.stage != .lost && !leaving.contains($0.key) }.map(
            \.key)
        guard !tickets.isEmpty else { return nil }
        isRenewing = true
        return .renew(tickets)
    }

    private mutating func nextRecovery(_ now: UInt64) -> Effect? {
        guard case .running = phase, !isRecovering, now >= recoverAt else { return nil }
        recoverAt = now + limits.stalledMilliseconds
        isRecovering = true
        return .recover
    }
}
