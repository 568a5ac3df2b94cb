package import Logging
internal import ServiceLifecycle

/// Runs a worker whose jobs are due by the clock that all services share, and keeps its queue's
/// schedules set.
package struct ScheduledWorker: Service {
    private static let clockPause = Duration.milliseconds(200)
    private static let retryPause = Duration.seconds(2)
    /// Schedules are set again this often, in case Redis has lost them.
    private static let scheduleInterval = Duration.seconds(600)

    private let worker: JobWorker
    private let schedules: [JobSchedule]
    private let logger: Logger
    private let isClockSet: @Sendable () -> Bool

    /// - Parameter isClockSet: nothing starts before it holds. By this machine's own clock, jobs
    ///   could run early.
    package init(
        _ worker: JobWorker, schedules: [JobSchedule], logger: Logger,
        isClockSet: @escaping @Sendable () -> Bool
    ) {
        self.worker = worker
        self.schedules = schedules
        self.isClockSet = isClockSet
        var logger = logger
        logger[metadataKey: "queue"] = "\(worker.queue.keys.queue)"
        self.logger = logger
    }

    package func run() async throws {
        guard await cancelWhenGracefulShutdown({ await awaitClock() }) else { return }
        try await withThrowingTaskGroup { group in
            group.addTask { await keepSchedules() }
            try await worker.run()
            group.cancelAll()
        }
    }

    /// False if the task was cancelled.
    private func awaitClock() async -> Bool {
        while !isClockSet() {
            guard (try? await Task.sleep(for: Self.clockPause)) != nil else { return false }
        }
        return true
    }

    private func keepSchedules() async {
        var isFailing = false
        var pause: Duration
        repeat {
            do {
                for schedule in schedules { try await worker.queue.keep(schedule) }
                isFailing = false
            } catch {
                if Task.isCancelled { return }
                if !isFailing {
                    logger.warning("Schedules are yet to be set", metadata: ["error": "\(error)"])
                }
                isFailing = true
            }
            pause = isFailing ? Self.retryPause : Self.scheduleInterval
        } while (try? await Task.sleep(for: pause)) != nil
    }
}
