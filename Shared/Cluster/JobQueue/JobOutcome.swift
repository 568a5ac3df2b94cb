/// The outcome of a job, as its worker reports it.
package enum JobOutcome: Sendable, Hashable {
    /// The job is done. The result is JSON text.
    case completed(result: String)
    /// This attempt failed. While attempts are left, the job is tried again after its backoff, or
    /// after the wait given here. Then it fails for good.
    case retry(reason: String, afterMilliseconds: UInt64? = nil)
    /// The job can never succeed, so it fails now, even if attempts are left.
    case failed(reason: String)

    package static let completed = JobOutcome.completed(result: "null")
}

/// Proof that a worker has taken a job. When the same job is taken again, it gets another token.
package struct JobTicket: Sendable, Hashable {
    package let id: String
    /// The value of the job's lock.
    package let token: String

    package init(id: String, token: String) {
        self.id = id
        self.token = token
    }
}

/// An outcome in the form in which the exchange script records it.
package struct JobFinish: Sendable, Hashable {
    package enum Kind: String, Sendable {
        case completed, failed
        /// Failed because no attempts are left.
        case exhausted
        /// To be tried again: after a delay, or at once, behind the jobs that wait or before them.
        case delayed, waiting, ahead
        /// Returned unfinished, in front of the jobs that wait. This does not count as an attempt.
        case released
    }

    package let ticket: JobTicket
    package let kind: Kind
    package private(set) var attemptsMade: Int
    /// The result as JSON, or the reason of the failure.
    package private(set) var text = ""
    package private(set) var stackTrace = "[]"
    package private(set) var delayMilliseconds: UInt64 = 0
    package private(set) var retention = Retention.all

    /// - Parameter chance: a random number in 0 ..< 1, for the jitter of the backoff.
    package init(_ job: Job, _ ticket: JobTicket, _ outcome: JobOutcome, chance: Double) {
        let attempt = job.attemptsMade + 1
        switch outcome {
        case .completed(let result):
            self.init(job, ticket, .completed)
            text = result
            retention = job.options.removeOnComplete
        case .retry(let reason, let wait) where attempt < job.options.attempts:
            let wait = wait ?? job.options.backoff.wait(afterAttempt: attempt, chance: chance)
            let atOnce: Kind = job.options.lifo ? .ahead : .waiting
            self.init(job, ticket, wait > 0 ? .delayed : atOnce, reason: reason)
            delayMilliseconds = wait
        case .retry(let reason, _):
            self.init(job, ticket, .exhausted, reason: reason)
        case .failed(let reason):
            self.init(
                job, ticket, attempt < job.options.attempts ? .failed : .exhausted, reason: reason)
        }
        attemptsMade = attempt
    }

    /// Returns a job unfinished to the queue.
    package init(releasing job: Job, _ ticket: JobTicket) {
        self.init(job, ticket, .released)
    }

    private init(_ job: Job, _ ticket: JobTicket, _ kind: Kind, reason: String? = nil) {
        self.ticket = ticket
        self.kind = kind
        attemptsMade = job.attemptsMade
        guard let reason else { return }
        text = reason
        stackTrace = job.stackTraceJSON(adding: reason)
        retention = job.options.removeOnFail
    }
}
