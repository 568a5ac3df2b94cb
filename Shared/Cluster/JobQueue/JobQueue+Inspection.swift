internal import Redis

/// Where a job is. The values are the names that Bull gives its keys.
package enum JobState: String, CaseIterable, Sendable {
    /// Next to be taken.
    case waiting = "wait"
    /// To be taken when the queue is no longer paused.
    case paused
    /// Taken by a worker.
    case active
    case delayed
    /// To be taken when none without a priority waits.
    case prioritized
    /// Waits for jobs that another client has made its children.
    case waitingChildren = "waiting-children"
    case completed, failed

    var isList: Bool { self == .waiting || self == .paused || self == .active }
    var isFinished: Bool { self == .completed || self == .failed }
}

/// The number of jobs in each state.
package struct JobCounts: Sendable, Hashable {
    package let waiting, paused, active, delayed, prioritized, waitingChildren: Int
    package let completed, failed: Int

    package init(
        waiting: Int = 0, paused: Int = 0, active: Int = 0, delayed: Int = 0, prioritized: Int = 0,
        waitingChildren: Int = 0, completed: Int = 0, failed: Int = 0
    ) {
        self.waiting = waiting
        self.paused = paused
        self.active = active
        self.delayed = delayed
        self.prioritized = prioritized
        self.waitingChildren = waitingChildren
        self.completed = completed
        self.failed = failed
    }

    subscript(state: JobState) -> Int {
        switch state {
        case .waiting: waiting
        case .paused: paused
        case .active: active
        case .delayed: delayed
        case .prioritized: prioritized
        case .waitingChildren: waitingChildren
        case .completed: completed
        case .failed: failed
        }
    }
}

// Looking into the queue.
extension JobQueue {
    package func counts() async throws(JobQueueError) -> JobCounts {
        let reads = JobState.allCases.map {
            RedisCommand($0.isList ? "LLEN" : "ZCARD", .string(keys.key($0)))
        }
        let counts = try await pipeline(reads + [pauseQuestion]).map { Int($0.int ?? 0) }
        guard counts.count == reads.count + 1 else {
            throw .unexpectedReply("\(counts.count) counts")
        }
        let held = counts[8] == 1 ? counts[0] : 0
        return JobCounts(
            waiting: counts[0] - held, paused: counts[1] + held, active: counts[2],
            delayed: counts[3], prioritized: counts[4], waitingChildren: counts[5],
            completed: counts[6], failed: counts[7])
    }

    /// Whether somebody has paused the queue. Throws if Redis does not let this user see it.
    package func isPaused() async throws(JobQueueError) -> Bool {
        do { return try await redis.send(pauseQuestion).int == 1 } catch { throw .redis(error) }
    }

    private var pauseQuestion: RedisCommand {
        RedisCommand("HEXISTS", .string(keys.meta), "paused")
    }

    /// Returns a job; nil if it does not exist, or was finished and not kept.
    package func job(_ id: String) async throws(JobQueueError) -> Job? {
        try await jobs([id]).first
    }

    /// Returns a job's state; nil if it does not exist.
    package func state(of id: String) async throws(JobQueueError) -> JobState? {
        let looks = JobState.allCases.map {
            RedisCommand($0.isList ? "LPOS" : "ZSCORE", .string(keys.key($0)), .string(id))
        }
        let replies = try await pipeline(looks + [pauseQuestion])
        let state = zip(JobState.allCases, replies).first { $1.text != nil }?.0
        return state == .waiting && replies.last?.int == 1 ? .paused : state
    }

    /// Returns jobs in a state: of finished ones the newest first, of others those whose turn is
    /// next.
    package func jobs(
        _ state: JobState, limit: Int = 100, offset: Int = 0
    ) async throws(JobQueueError) -> [Job] {
        let last = offset + min(limit, Self.jobsPerCallMax) - 1
        guard offset >= 0, last >= offset else { return [] }
        var key = keys.key(state)
        if state == .waiting || state == .paused, try await isPaused() {
            guard state == .paused else { return [] }
            let exists = try await pipeline([RedisCommand("EXISTS", .string(keys.paused))])
            if exists.first?.int == 0 { key = keys.wait }
        }
        // The end of a list is its head.
        let (name, from, to) =
            state.isList
            ? ("LRANGE", -last - 1, -offset - 1)
            : (state.isFinished ? "ZREVRANGE" : "ZRANGE", offset, last)
        let range = RedisCommand(
            name, .string(key), RedisArgument(from), RedisArgument(to))
        let ids = try await pipeline([range]).first?.strings() ?? []
        return try await jobs(state.isList ? ids.reversed() : ids)
    }

    /// Returns the newest lines of a job's log, the newest last.
    package func log(of id: String, limit: Int = 1_000) async throws(JobQueueError) -> [String] {
        let range = RedisCommand(
            "LRANGE", .string(keys.log(id)), RedisArgument(-max(limit, 1)), RedisArgument(-1))
        return try await pipeline([range]).first?.strings() ?? []
    }

    private func jobs(_ ids: [String]) async throws(JobQueueError) -> [Job] {
        let reads = ids.map { id in
            RedisCommand(
                "HMGET", arguments: ([keys.job(id)] + Job.fields).map(RedisArgument.string))
        }
        return zip(ids, try await pipeline(reads)).compactMap { id, reply in
            Job(id: id, values: reply.array?.map(\.text) ?? [])
        }
    }

    func pipeline(_ commands: [RedisCommand]) async throws(JobQueueError) -> [RedisValue] {
        do {
            return try await redis.pipeline(commands)
        } catch {
            throw .redis(error)
        }
    }
}
