package import Bus
internal import GatewayHTTP
package import JobQueue
package import ListCRDT
package import Logging
internal import Metrics
internal import Observability
package import Redis
package import Ring
internal import ServiceLifecycle
internal import Synchronization

/// Puts the reads and writes of large syncs on the queue `bulk`, and waits for their answers.
///
/// An answer is nil if no sync-batcher gave it in time, none runs, or the queue is paused or
/// refuses the job. The caller then asks the ring itself; being asked twice does it no harm.
package final class BulkOutbox: Service {
    /// How long it is believed that the queue is served, or that it is not.
    private static let lookInterval = Duration.milliseconds(500)
    /// The payloads of one job. A job with a single request may have more.
    private static let jobBytesMax = 128 << 10

    /// One large sync.
    package struct Turn: Sendable {
        package let username: String
        let untilMilliseconds = BusClock.now + BulkJob.waitMilliseconds
    }

    /// What requests must have in common to share a job.
    private struct Heading: Hashable {
        let username: String
        let kind: MessageKind
        let patienceMilliseconds: UInt64
    }

    private struct State {
        var unqueued: [(heading: Heading, parts: [MessagePart])] = []
        /// Unanswered requests by account: the bytes of each id's payload.
        var open: [String: [UInt64: Int]] = [:]
        var bytes = 0
    }

    /// The most documents and changed entries that a sync may have together without being bulk.
    let smallSyncMax: Int
    private let queue: BatcherQueue
    private let instances: Instances
    private let requests: RequestClient
    private let logger: Logger
    private let state = Mutex(State())
    private let alarm = DeadlineTimer()
    private let relayed = Counter(
        label: "larder_bulk_requests_total", dimensions: [("way", "queue")])
    private let bypassed = Counter(
        label: "larder_bulk_requests_total", dimensions: [("way", "direct")])

    package init(smallSyncMax: Int, redis: RedisClient, requests: RequestClient, logger: Logger)
        throws(JobQueueError)
    {
        self.smallSyncMax = smallSyncMax
        queue = try BatcherQueue(BulkJob.queue, redis: redis, logger: logger)
        instances = Instances(redis: redis)
        self.requests = requests
        self.logger = logger
    }

    /// Calls `then` once with the answers, in order.
    package func ask(
        _ kind: MessageKind, _ questions: [(document: DocumentID, payload: [UInt8])],
        trace: UInt64, patienceMilliseconds: UInt64, in turn: Turn,
        then: @escaping @Sendable ([[UInt8]?]) -> Void
    ) {
        let heading = Heading(
            username: turn.username, kind: kind, patienceMilliseconds: patienceMilliseconds)
        let asked = Mutex<[UInt64]>([])
        requests.ask(questions.count, deadlineMilliseconds: turn.untilMilliseconds) { ids in
            let parts = zip(ids, questions).map { id, question in
                MessagePart(
                    id: id, document: question.document, trace: trace,
                    deadlineMilliseconds: turn.untilMilliseconds, payload: question.payload)
            }
            asked.withLock { $0 = ids }
            guard BusClock.now < turn.untilMilliseconds, take(parts, heading) else { return false }
            alarm.set(at: 0)
            return true
        } then: { [self] answers in
            close(asked.withLock { $0 }, of: turn.username)
            let missing = answers.count { $0 == nil }
            relayed.increment(by: answers.count - missing)
            bypassed.increment(by: missing)
            then(answers)
        }
    }

    private func take(_ parts: [MessagePart], _ heading: Heading) -> Bool {
        let bytes = parts.reduce(0) { $0 + $1.payload.count }
        return state.withLock { state in
            guard state.bytes + bytes <= GatewayLimits.bulkBytesWaitingMax else { return false }
            state.bytes += bytes
            for part in parts {
                state.open[heading.username, default: [:]][part.id] = part.payload.count
            }
            state.unqueued.append((heading, parts))
            return true
        }
    }

    private func close(_ ids: [UInt64], of username: String) {
        state.withLock { state in
            for id in ids { state.bytes -= state.open[username]?.removeValue(forKey: id) ?? 0 }
            if state.open[username]?.isEmpty == true { state.open[username] = nil }
        }
    }

    /// Start it before the server, so that it stops after the last sync was answered.
    package func run() async {
        async let _ = queue.watch.run()
        await cancelWhenGracefulShutdown { [self] in
            var (isServed, believedUntil) = (false, ContinuousClock.now)
            while await alarm.wait() {
                guard state.withLock({ !$0.open.isEmpty || !$0.unqueued.isEmpty }) else { continue }
                if believedUntil <= .now {
                    isServed = await isQueueServed()
                    believedUntil = .now + Self.lookInterval
                }
                if isServed { await enqueue() } else { giveUpAll() }
                alarm.set(atNext: Self.lookInterval)
            }
        }
    }

    private func isQueueServed() async -> Bool {
        do {
            guard try await !queue.plain.isPaused() else { return false }
            return try await !instances.live(role: "sync-batcher").isEmpty
        } catch {
            logger.debug("The queue bulk is out of reach", metadata: ["error": "\(error)"])
            return false
        }
    }

    private func giveUpAll() {
        let ids = state.withLock { state in
            state.unqueued = []
            return state.open.values.flatMap(\.keys).sorted()
        }
        requests.giveUp(ids)
    }

    /// An account's jobs go to the same queue, where their priorities count.
    private func enqueue() async {
        let jobs = state.withLock { Self.jobs(from: &$0, sender: requests.instance) }
        for share in queue.divide(jobs, subject: { Array($0.job.username.utf8) }) {
            await add(share.work, to: share.queue)
        }
    }

    private func add(_ jobs: [(job: BulkJob, priority: UInt64)], to queue: JobQueue) async {
        for start in stride(from: 0, to: jobs.count, by: GatewayLimits.bulkJobsAtOnceMax) {
            let some = jobs[start...].prefix(GatewayLimits.bulkJobsAtOnceMax)
            do {
                _ = try await queue.add(
                    some.map { job, priority in
                        let options = JobOptions(
                            removeOnComplete: .none, removeOnFail: .newest(20), priority: priority)
                        return NewJob(name: BulkJob.name, data: try job.json(), options: options)
                    })
            } catch {
                logger.warning("Large syncs cannot be queued", metadata: ["error": "\(error)"])
                requests.giveUp(some.flatMap { $0.job.envelope.parts.map(\.id) })
            }
        }
    }

    /// A job's priority is the number of its account's requests that are ahead of it. So accounts
    /// take turns in the queue as well, when it has more than the sync-batchers can hold.
    private static func jobs(from state: inout State, sender: String) -> [(
        job: BulkJob, priority: UInt64
    )] {
        var order: [Heading] = []
        var parts: [Heading: [MessagePart]] = [:]
        var ahead: [String: Int] = [:]
        for (heading, more) in state.unqueued {
            if parts[heading] == nil { order.append(heading) }
            parts[heading, default: []] += more
            ahead[heading.username, default: state.open[heading.username]?.count ?? 0] -= more.count
        }
        state.unqueued = []
        return order.flatMap { heading in
            let all = Envelope(
                kind: heading.kind, from: sender, epoch: 0, parts: parts[heading] ?? [])
            return all.divided(bytesMax: jobBytesMax).map { envelope in
                defer { ahead[heading.username, default: 0] += envelope.parts.count }
                let job = BulkJob(
                    username: heading.username, envelope: envelope,
                    patienceMilliseconds: heading.patienceMilliseconds)
                return (job, UInt64(clamping: ahead[heading.username] ?? 0))
            }
        }
    }
}
