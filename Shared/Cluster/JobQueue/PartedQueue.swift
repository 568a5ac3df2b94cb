package import Redis

/// A queue that has parts in a cluster, each a queue of its own. To operators it is one queue, in
/// which the id of a part's job begins with the part's name: `sync.part-2of6:17`.
package struct PartedQueue: Sendable {
    /// The queue with the plain name. It takes the jobs while the parts cannot be used.
    package let plain: JobQueue
    /// Empty unless Redis is a cluster.
    package let parts: [JobQueue]

    var all: [JobQueue] { [plain] + parts }

    /// - Parameter hasParts: false for a queue that stays in one piece in a cluster too.
    package init(
        redis: RedisClient, name: String, hasParts: Bool = true, events: JobQueue.Events = .all
    ) throws(JobQueueError) {
        plain = try JobQueue(redis: redis, name: name, events: events)
        let endings = hasParts && redis.isCluster ? ClusterParts.endings : []
        parts = try endings.map { ending throws(JobQueueError) in
            // Each of three primaries has two parts.
            try JobQueue(
                redis: redis, name: "\(name).\(ending)", events: events,
                bytesMax: JobQueue.usualBytesMax / 2)
        }
    }

    /// Sorts work into the queues that take it. What has the same subject stays together, in order.
    package func divide<Work>(_ work: [Work], usingParts: Bool, subject: (Work) -> [UInt8])
        -> [(queue: JobQueue, work: [Work])]
    {
        guard usingParts, !parts.isEmpty else { return work.isEmpty ? [] : [(plain, work)] }
        var shares = parts.map { (queue: $0, work: [Work]()) }
        for one in work { shares[ClusterParts.index(for: subject(one))].work.append(one) }
        return shares.filter { !$0.work.isEmpty }
    }

    /// Whether it or any part is paused.
    package func isPaused() async throws(JobQueueError) -> Bool {
        for queue in all where try await queue.isPaused() { return true }
        return false
    }

    /// Whether the plain queue is paused and some part is not, as a tool leaves them that knows no
    /// parts. `pause()` and `resume()` never do. Throws unless this user may see all parts.
    package func isPausedAlone() async throws(JobQueueError) -> Bool {
        let wasPaused = try await plain.isPaused()
        var isAnyOpen = false
        for part in parts where try await !part.isPaused() { isAnyOpen = true }
        // Asked again, since `resume()` may have run meanwhile.
        return wasPaused && isAnyOpen ? try await plain.isPaused() : false
    }

    package func pause() async throws(JobQueueError) {
        for queue in parts + [plain] { try await queue.pause() }
    }

    package func resume() async throws(JobQueueError) {
        for queue in all { try await queue.resume() }
    }

    package func counts() async throws(JobQueueError) -> JobCounts {
        var each: [JobCounts] = []
        for queue in all { each.append(try await queue.counts()) }
        func sum(_ state: JobState) -> Int { each.reduce(0) { $0 + $1[state] } }
        return JobCounts(
            waiting: sum(.waiting), paused: sum(.paused), active: sum(.active),
            delayed: sum(.delayed), prioritized: sum(.prioritized),
            waitingChildren: sum(.waitingChildren), completed: sum(.completed), failed: sum(.failed)
        )
    }

    /// Of finished jobs the newest come first. Others come part by part, in their turn.
    package func jobs(_ state: JobState, limit: Int, offset: Int) async throws(JobQueueError)
        -> [Job]
    {
        guard !parts.isEmpty, limit > 0, offset >= 0 else {
            return try await plain.jobs(state, limit: limit, offset: offset)
        }
        let limit = min(limit, JobQueue.jobsPerCallMax)
        var (found, skipped) = ([Job](), offset)
        if state.isFinished {
            let reach = min(offset, JobQueue.jobsPerCallMax) + limit
            for queue in all { found += try await jobs(state, of: queue, limit: reach, offset: 0) }
            found.sort { $0.finishedMilliseconds ?? 0 > $1.finishedMilliseconds ?? 0 }
            return Array(found.dropFirst(offset).prefix(limit))
        }
        for queue in all where found.count < limit {
            let count = try await queue.counts()[state]
            if skipped < count {
                found += try await jobs(
                    state, of: queue, limit: limit - found.count, offset: skipped)
            }
            skipped = max(0, skipped - count)
        }
        return found
    }

    private func jobs(_ state: JobState, of queue: JobQueue, limit: Int, offset: Int)
        async throws(JobQueueError) -> [Job]
    {
        try await queue.jobs(state, limit: limit, offset: offset).map { job in
            var job = job
            job.id = prefix(of: queue) + job.id
            return job
        }
    }

    /// Returns a job with its state and its log; nil if it does not exist.
    package func find(_ id: String) async throws(JobQueueError)
        -> (job: Job, state: JobState, log: [String])?
    {
        let (queue, own) = locate(id)
        guard let state = try await queue.state(of: own), var job = try await queue.job(own) else {
            return nil
        }
        job.id = id
        return (job, state, try await queue.log(of: own))
    }

    /// Calls `change` for each queue with the ids that are its own, and returns those it changed.
    package func change(
        _ ids: [String], by change: (JobQueue, [String]) async throws -> [String]
    ) async rethrows -> [String] {
        var changed: [String] = []
        for queue in all {
            let own = ids.map(locate).filter { $0.queue.keys == queue.keys }.map(\.id)
            changed += try await change(queue, own).map { prefix(of: queue) + $0 }
        }
        return changed
    }

    /// Removes all jobs that were completed, or that failed, at least so long ago. Returns how many.
    package func clean(_ state: JobState, olderThanMilliseconds age: UInt64)
        async throws(JobQueueError) -> Int
    {
        var removed = 0
        for queue in all {
            var count: Int
            repeat {
                count = try await queue.clean(state, olderThanMilliseconds: age)
                removed += count
            } while count == JobQueue.jobsPerCallMax
        }
        return removed
    }

    private func prefix(of queue: JobQueue) -> String {
        queue.keys == plain.keys ? "" : "\(queue.keys.queue):"
    }

    private func locate(_ id: String) -> (queue: JobQueue, id: String) {
        let queue = parts.first { id.hasPrefix(prefix(of: $0)) } ?? plain
        return (queue, String(id.dropFirst(prefix(of: queue).count)))
    }
}
