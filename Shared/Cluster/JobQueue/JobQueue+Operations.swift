internal import Redis

// What people do with jobs. Each call returns the ids of the jobs that it changed.
extension JobQueue {
    /// Puts failed jobs back into the queue, with all their attempts.
    package func retryFailed(_ ids: [String]) async throws(JobQueueError) -> [String] {
        try await change(ids, Scripts.revive)
    }

    /// Lets delayed jobs be taken now.
    package func promote(_ ids: [String]) async throws(JobQueueError) -> [String] {
        try await change(ids, Scripts.promote)
    }

    /// Removes jobs, except those that a worker has, and the next one of a schedule: end that
    /// instead.
    package func remove(_ ids: [String]) async throws(JobQueueError) -> [String] {
        try await change(ids, Scripts.remove)
    }

    private func change(
        _ ids: [String], _ script: RedisScript
    ) async throws(JobQueueError) -> [String] {
        guard !ids.isEmpty else { return [] }
        guard ids.count <= Self.jobsPerCallMax else {
            throw .tooManyJobs(ids.count, max: Self.jobsPerCallMax)
        }
        return try await run(script, ids.map(RedisArgument.string)).strings()
    }

    /// Removes jobs that were completed, or that failed, at least so long ago. Returns how many; if
    /// that is `jobsPerCallMax`, there may be more.
    package func clean(
        _ state: JobState, olderThanMilliseconds age: UInt64
    ) async throws(JobQueueError) -> Int {
        guard state.isFinished else { return 0 }
        let latest = now() - min(age, now())
        let arguments: [RedisArgument] = [
            .string(state.rawValue), RedisArgument(latest), RedisArgument(Self.jobsPerCallMax),
        ]
        return Int(try await run(Scripts.clean, arguments).int ?? 0)
    }

    /// Lets no worker take a job until `resume()`. Those that are worked on go on.
    package func pause() async throws(JobQueueError) {
        _ = try await run(Scripts.pause, ["1"])
    }

    /// Lets workers take jobs again, also those that other clients have added meanwhile.
    package func resume() async throws(JobQueueError) {
        _ = try await run(Scripts.pause, ["0"])
    }
}

// What handlers report about their jobs.
extension JobQueue {
    /// Notes how far a job is, as JSON text. Returns false if there is no such job.
    @discardableResult
    package func report(progress: String, of id: String) async throws(JobQueueError) -> Bool {
        try await run(Scripts.progress, [.string(id), .string(progress)]).int == 1
    }

    /// Adds a line to a job's log. Returns false if there is no such job.
    @discardableResult
    package func log(_ line: String, of id: String) async throws(JobQueueError) -> Bool {
        try await run(Scripts.log, [.string(id), .string(line)]).int == 1
    }
}
