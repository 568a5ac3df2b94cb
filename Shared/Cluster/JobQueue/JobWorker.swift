package import Logging
internal import Metrics
internal import Observability
internal import Redis
internal import ServiceLifecycle

/// A service that takes jobs from a queue in batches, passes them to a handler, and records their
/// outcomes.
///
/// `WorkerCore` decides what to do, and this class does it. At graceful shutdown it takes no more
/// jobs, waits for those that the handler still has, and returns the rest to the queue. It recovers
/// by itself when Redis was away or has lost its data. Start the Redis client before the worker, so
/// that it stops after it.
package final class JobWorker: Service {
    /// Receives a batch of jobs. It may return before they are finished, and may have several
    /// batches at once.
    package typealias Handler = @Sendable ([TakenJob]) async -> Void

    /// How often the waiting jobs are counted for the metrics.
    private static let listingInterval = Duration.seconds(60)

    let queue: JobQueue
    private let options: WorkerOptions
    private let limits: WorkerLimits
    private let handler: Handler
    private let onLost: @Sendable (Job) -> Void
    private let logger: Logger
    private let mailbox: WorkerMailbox
    private let counts: WorkerCounts
    private let counted: [JobQueue]

    /// - Parameter onLost: called for each job that another worker has taken over or will take
    ///   over. Its outcome here does not count.
    /// - Parameter metrics: their label, and whose waiting jobs they show. By default the queue's.
    package init(
        queue: JobQueue, options: WorkerOptions, logger: Logger,
        metrics: (label: String, waitingIn: [JobQueue])? = nil,
        onLost: @escaping @Sendable (Job) -> Void = { _ in },
        handler: @escaping Handler
    ) {
        self.queue = queue
        self.options = options
        self.handler = handler
        self.onLost = onLost
        limits = WorkerLimits(options)
        var logger = logger
        logger[metadataKey: "queue"] = "\(queue.keys.queue)"
        self.logger = logger
        let identity = String(UInt64.random(in: .min ... .max), radix: 16)
        mailbox = WorkerMailbox(identity: identity, limits: limits)
        counts = WorkerCounts(queue: metrics?.label ?? queue.keys.queue)
        counted = metrics?.waitingIn ?? [queue]
    }

    /// For handlers that work on one job at a time. All jobs that the worker holds are worked on
    /// concurrently.
    package convenience init(
        queue: JobQueue, options: WorkerOptions, logger: Logger,
        onLost: @escaping @Sendable (Job) -> Void = { _ in },
        each work: @escaping @Sendable (Job) async -> JobOutcome
    ) {
        self.init(queue: queue, options: options, logger: logger, onLost: onLost) { jobs in
            await withDiscardingTaskGroup { group in
                for taken in jobs {
                    group.addTask {
                        taken.finish(await RequestExecutor.run { await work(taken.job) })
                    }
                }
            }
        }
    }

    /// May be called only once. When cancelled, it leaves its jobs as a crash would: other workers
    /// find them after their locks have run out.
    package func run() async throws {
        let connection = queue.redis.dedicatedConnection(
            named: "queue-\(queue.keys.queue)",
            clientName: queue.keys.clientName(worker: options.name))
        await withGracefulShutdownHandler {
            await withDiscardingTaskGroup { group in
                group.addTask { await self.beat() }
                group.addTask { await self.countWaiting() }
                if options.hasPythonName { group.addTask { await self.stayListed() } }
                mailbox.wake()
                loop: for await _ in mailbox.wakes {
                    for effect in mailbox.effects() {
                        if effect == .stop { break loop }
                        group.addTask { await self.carryOut(effect, connection) }
                    }
                }
                group.cancelAll()
            }
        } onGracefulShutdown: {
            self.mailbox.tell(.close)
        }
    }

    /// Wakes the loop regularly, so that the core notices when something is due.
    private func beat() async {
        let interval = Duration.milliseconds(limits.beatMilliseconds)
        while (try? await ServiceThread.shared.sleep(untilNext: interval)) != nil {
            mailbox.wake()
        }
    }

    /// Shows in the metrics how many jobs wait, until cancelled.
    private func countWaiting() async {
        if counted.isEmpty { return }
        repeat {
            if let count = try? await waitingCount() { counts.waiting.record(count) }
        } while (try? await ServiceThread.shared.sleep(untilNext: options.countInterval)) != nil
    }

    private func waitingCount() async throws(RedisError) -> Int64 {
        var count: Int64 = 0
        for keys in counted.map(\.keys) {
            count += try await queue.redis.poll([
                RedisCommand("LLEN", .string(keys.wait)),
                RedisCommand("LLEN", .string(keys.paused)),
                RedisCommand("ZCARD", .string(keys.prioritized)),
            ]).compactMap(\.int).reduce(0, +)
        }
        return count
    }

    /// Keeps a second connection open, until cancelled. Bull's clients find workers by the names of
    /// connections, and disagree on those. Using it now and then makes it follow a failover.
    private func stayListed() async {
        let connection = queue.redis.dedicatedConnection(
            named: "listing", clientName: queue.keys.plainClientName(worker: options.name))
        repeat {
            do {
                _ = try await connection.send(RedisCommand("EXISTS", .string(queue.keys.meta)))
            } catch { logger.debug("the worker is not listed: \(error)") }
        } while (try? await ServiceThread.shared.sleep(untilNext: Self.listingInterval)) != nil
    }

    private func carryOut(_ effect: WorkerCore.Effect, _ connection: DedicatedConnection) async {
        switch effect {
        case .exchange(let exchange, let pause): await carryOut(exchange, after: pause)
        case .wait(let exchange, let milliseconds, let pause):
            await wait(milliseconds, for: exchange, after: pause, connection)
        case .renew(let tickets): await renew(tickets)
        case .recover: await recover()
        case .hand(let jobs): await hand(jobs)
        case .reportLost(let jobs): report(lost: jobs)
        case .stop: break
        }
    }
}

extension JobWorker {
    private func carryOut(_ exchange: Exchange, after pause: UInt64) async {
        var mayHaveHappened = false
        do {
            if pause > 0 { try await Task.sleep(for: .milliseconds(pause)) }
            let reply = try await queue.exchange(exchange, options)
            mayHaveHappened = true
            try await complete(exchange, reply)
            mailbox.tell(.exchanged(reply))
        } catch {
            logger.warning("jobs cannot be exchanged, trying again: \(error)")
            let isOpen = (error as? JobQueueError)?.mayHaveHappened ?? false
            mailbox.tell(.exchangeFailed(mayHaveHappened: mayHaveHappened || isOpen))
        }
    }

    private func complete(_ exchange: Exchange, _ reply: ExchangeReply) async throws {
        for run in reply.patternRuns { try await follow(run) }
        counts.note(exchange, reply)
        for trouble in reply.troubles {
            logger.error("a finished job's parent was not told, and may wait: \(trouble)")
        }
    }

    /// Adds the next job of a schedule. If that fails, the exchange is repeated, and returns the same
    /// jobs.
    private func follow(_ run: PatternRun) async throws(JobQueueError) {
        do throws(JobQueueError) { try await queue.follow(run) } catch {
            guard case .invalidSchedule = error else { throw error }
            logger.error(
                "a schedule has ended, because its next job cannot be added: \(error)",
                metadata: ["schedule": "\(run.schedule)"])
        }
    }

    private func wait(
        _ milliseconds: UInt64, for exchange: Exchange, after pause: UInt64,
        _ connection: DedicatedConnection
    ) async {
        do {
            if pause > 0 { try await Task.sleep(for: .milliseconds(pause)) }
            let reply = try await queue.exchange(
                exchange, options, afterMarkerWithin: milliseconds, on: connection)
            try await complete(exchange, reply)
            mailbox.tell(.waited(reply))
        } catch {
            logger.debug("the wait for jobs ended: \(error)")
            mailbox.tell(.waitFailed)
        }
    }

    private func renew(_ tickets: [JobTicket]) async {
        do {
            var lost: [JobTicket] = []
            for start in stride(from: 0, to: tickets.count, by: limits.finishesMax) {
                let part = tickets[start..<min(start + limits.finishesMax, tickets.count)]
                lost += try await queue.renew(Array(part), options)
            }
            mailbox.tell(.renewed(lost: lost))
        } catch {
            logger.warning("locks of jobs cannot be renewed, trying again: \(error)")
            mailbox.tell(.renewalFailed)
        }
    }

    private func recover() async {
        do {
            let ids = try await queue.recoverStalled(options)
            counts.recovered.increment(by: ids.count)
            if !ids.isEmpty {
                logger.warning(
                    "jobs whose worker vanished wait again", metadata: ["jobs": "\(ids)"])
            }
        } catch {
            logger.warning("jobs whose worker vanished cannot be looked for: \(error)")
        }
        mailbox.tell(.recoveryEnded)
    }

    private func hand(_ jobs: [HeldJob]) async {
        await handler(jobs.map { TakenJob($0, of: queue.keys.queue, mailbox) })
    }

    private func report(lost jobs: [Job]) {
        counts.lost.increment(by: jobs.count)
        for job in jobs {
            logger.warning("a job was lost to another worker", metadata: ["job": "\(job.id)"])
            onLost(job)
        }
    }
}
