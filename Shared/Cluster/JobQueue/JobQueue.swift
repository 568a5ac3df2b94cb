internal import Foundation
package import Redis

/// A job queue in Redis. Its keys have the layout of BullMQ v5, so Bull's own clients and
/// dashboards can read it and work on it.
package struct JobQueue: Sendable {
    package enum Events: Sendable {
        /// Writes the events that Bull's `QueueEvents` read, to `bull:<queue>:events`: about four
        /// entries for each job.
        case all
        /// Writes no events. This is faster, for queues that nobody follows.
        case none
    }

    /// Most jobs in one call.
    package static let jobsPerCallMax = 1_000
    package static let usualBytesMax = 64 << 20

    /// About how many bytes a job takes in Redis besides its data.
    private static let jobOverhead = 512

    package let keys: QueueKeys
    let redis: RedisClient
    private let events: Events
    private let bytesMax: Int
    let optionsRead = OptionsRead()
    /// Returns the time in milliseconds since 1970.
    let now: @Sendable () -> UInt64

    /// - Parameter name: must not be empty or contain `:`.
    /// - Parameter bytesMax: limits the size of all unfinished jobs together. Only their number is
    ///   known, so a job is refused if that many jobs of its own size would exceed the limit. As
    ///   the queue fills, large jobs are therefore refused first.
    package init(
        redis: RedisClient, name: String, events: Events = .all, bytesMax: Int = usualBytesMax,
        now: @escaping @Sendable () -> UInt64 = Self.systemTime
    ) throws(JobQueueError) {
        guard let keys = QueueKeys(queue: name, isInCluster: redis.isCluster) else {
            throw .invalidQueueName(name)
        }
        self.keys = keys
        self.redis = redis
        self.events = events
        self.bytesMax = bytesMax
        self.now = now
    }

    package static let systemTime: @Sendable () -> UInt64 = {
        UInt64(Date().timeIntervalSince1970 * 1_000)
    }

    /// Adds jobs in one call, either all or none, and returns their ids in order. A job whose own
    /// id exists already is not added again. If deduplication keeps a job out, the id is that of
    /// the job which is there.
    ///
    /// After an indefinite error the jobs may have been added. Those with ids of their own can
    /// safely be added again.
    package func add(_ jobs: [NewJob]) async throws(JobQueueError) -> [String] {
        guard !jobs.isEmpty else { return [] }
        guard jobs.count <= Self.jobsPerCallMax else {
            throw .tooManyJobs(jobs.count, max: Self.jobsPerCallMax)
        }
        if let job = jobs.first(where: { !$0.hasValidID }) { throw .invalidJobID(job.id ?? "") }
        let jobBytes = jobs.reduce(0) { $0 + $1.data.utf8.count } / jobs.count + Self.jobOverhead
        var arguments = [RedisArgument(max(1, bytesMax / jobBytes))]
        arguments.reserveCapacity(jobs.count * 5 + 1)
        var shared = (options: JobOptions(), json: JobOptions().json)
        for job in jobs {
            if job.options != shared.options { shared = (job.options, job.options.json) }
            arguments += [
                .string(job.id ?? ""), .string(job.name), .string(job.data), .string(shared.json),
                job.options.isSpecial ? "" : RedisArgument(job.options.delayMilliseconds),
            ]
        }
        return try await run(Scripts.add, arguments).strings()
    }

    package func add(_ job: NewJob) async throws(JobQueueError) -> String {
        try await add([job]).first ?? ""
    }

    /// The first arguments of all scripts.
    var head: [RedisArgument] {
        [.string(keys.base), RedisArgument(now()), events == .all ? "1" : "0"]
    }

    /// Runs a script with the keys and first arguments that all scripts share.
    func run(_ script: RedisScript, _ arguments: [RedisArgument]) async throws(JobQueueError)
        -> RedisValue
    {
        do {
            return try await redis.run(script, keys: keys.forScripts, arguments: head + arguments)
        } catch {
            throw error.code == "FULL" ? .full : .redis(error)
        }
    }
}
