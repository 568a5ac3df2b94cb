internal import Bus
internal import JobQueue
internal import Logging
internal import Redis

/// The gateway's side of a queue that sync-batchers work on: where its jobs go.
struct BatcherQueue: Sendable {
    let plain: JobQueue
    /// To be run while jobs are added.
    let watch: PartsWatch
    private let queue: PartedQueue

    init(_ name: String, redis: RedisClient, logger: Logger) throws(JobQueueError) {
        let queue = try PartedQueue(redis: redis, name: name, events: .none)
        (self.queue, plain) = (queue, queue.plain)
        // So a tool that pauses only the plain queue holds up all new jobs.
        watch = PartsWatch(of: name, redis: redis, logger: logger) {
            try await !queue.isPausedAlone()
        }
    }

    func divide<Work>(_ work: [Work], subject: (Work) -> [UInt8])
        -> [(queue: JobQueue, work: [Work])]
    {
        queue.divide(work, usingParts: watch.usesParts, subject: subject)
    }
}
