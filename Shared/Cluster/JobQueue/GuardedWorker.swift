package import Logging
internal import Redis
internal import ServiceLifecycle

/// Runs a worker once Redis lets it use its queue, and keeps the queue's schedules set.
///
/// It is for queues that the Redis users of an earlier release know nothing of. During a rolling
/// upgrade Redis still has those users.
package struct GuardedWorker: Service {
    private static let retryPause = Duration.seconds(2)
    private static let refusedPause = Duration.seconds(30)
    /// Schedules are set again this often, in case Redis has lost them.
    private static let scheduleInterval = Duration.seconds(600)

    private let worker: JobWorker
    private let schedules: [JobSchedule]
    private let logger: Logger

    package init(_ worker: JobWorker, schedules: [JobSchedule] = [], logger: Logger) {
        self.worker = worker
        self.schedules = schedules
        var logger = logger
        logger[metadataKey: "queue"] = "\(worker.queue.keys.queue)"
        self.logger = logger
    }

    package func run() async throws {
        guard await cancelWhenGracefulShutdown({ await awaitRights() }) else { return }
        try await withThrowingTaskGroup { group in
            group.addTask { await keepSchedules() }
            try await worker.run()
            group.cancelAll()
        }
    }

    /// False if the task was cancelled.
    private func awaitRights() async -> Bool {
        var isTold = false
        while true {
            do throws(JobQueueError) {
                _ = try await worker.queue.isPaused()
                return true
            } catch {
                if case .redis(let refusal) = error, refusal.code == "NOPERM" {
                    if !isTold {
                        logger.warning("The queue's jobs wait until Redis has this release's users")
                    }
                    isTold = true
                } else {
                    logger.debug("The queue is out of reach", metadata: ["error": "\(error)"])
                }
            }
            guard (try? await Task.sleep(for: Self.retryPause)) != nil else { return false }
        }
    }

    private func keepSchedules() async {
        guard !schedules.isEmpty else { return }
        var pause: Duration
        repeat {
            do {
                for schedule in schedules { try await worker.queue.keep(schedule) }
                pause = Self.scheduleInterval
            } catch {
                if Task.isCancelled { return }
                logger.warning("Schedules are yet to be set", metadata: ["error": "\(error)"])
                pause = Self.refusedPause
            }
        } while (try? await Task.sleep(for: pause)) != nil
    }
}
