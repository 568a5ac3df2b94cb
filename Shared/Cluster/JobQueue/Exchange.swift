/// One call of the exchange script, which records outcomes and takes new jobs.
package struct Exchange: Sendable, Hashable {
    package let finishes: [JobFinish]
    package let take: Int
    package let token: String
    /// Whether an earlier call with this token got no answer.
    package let isRepeated: Bool

    package init(finishes: [JobFinish], take: Int, token: String, isRepeated: Bool = false) {
        self.finishes = finishes
        self.take = take
        self.token = token
        self.isRepeated = isRepeated
    }
}

package struct ExchangeReply: Sendable {
    /// For each outcome, whether it was recorded. It was not if the job had been lost.
    package let recorded: [Bool]
    package let jobs: [Job]
    /// Whether more jobs wait.
    package let more: Bool
    /// If no job can be taken now, how long until one can: a delayed one is due, or a limit ends.
    package let dueInMilliseconds: UInt64?
    /// Jobs for which `follow` has to be called before they end.
    package let patternRuns: [PatternRun]
    /// Why parents of finished jobs could not be told.
    package let troubles: [String]

    package init(
        recorded: [Bool] = [], jobs: [Job] = [], more: Bool = false,
        dueInMilliseconds: UInt64? = nil, patternRuns: [PatternRun] = [],
        troubles: [String] = []
    ) {
        self.recorded = recorded
        self.jobs = jobs
        self.more = more
        self.dueInMilliseconds = dueInMilliseconds
        self.patternRuns = patternRuns
        self.troubles = troubles
    }
}

/// A job and the proof that this worker has taken it.
package struct HeldJob: Sendable, Equatable {
    package let job: Job
    package let ticket: JobTicket

    package init(job: Job, ticket: JobTicket) {
        self.job = job
        self.ticket = ticket
    }
}

/// A worker's options in the form that its core uses, and limits that cannot be chosen.
package struct WorkerLimits: Sendable {
    let batchMax, inFlightMax: Int
    let lockMilliseconds, stalledMilliseconds, closeMilliseconds, idleMilliseconds: UInt64
    /// Most outcomes in one exchange, and most renewals in one call.
    let finishesMax = 1_000
    /// The longest pause between attempts while Redis fails.
    let pauseMillisecondsMax: UInt64 = 2_000

    package init(_ options: WorkerOptions) {
        batchMax = options.batchMax
        inFlightMax = options.inFlightMax
        lockMilliseconds = max(options.lockDuration.wholeMilliseconds, 8)
        stalledMilliseconds = max(options.stalledInterval.wholeMilliseconds, 8)
        closeMilliseconds = options.closeDuration.wholeMilliseconds
        idleMilliseconds = max(options.idleDuration.wholeMilliseconds, 1)
    }

    /// How often the core is asked although nothing happened: six times within its shortest
    /// interval.
    var beatMilliseconds: UInt64 {
        max(min(lockMilliseconds, stalledMilliseconds, closeMilliseconds, 30_000) / 6, 1)
    }
}
