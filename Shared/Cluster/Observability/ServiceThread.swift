package import NIOCore
internal import NIOPosix

/// The one thread on which a program's tasks and connections run.
///
/// Connections wake tasks, and tasks write to connections, many thousand times a second. On one
/// thread each of these is a function call. Between a thread pool and event loops each would be a
/// switch of threads, which costs more than the work itself. To use more cores, run the program
/// several times. Work that blocks or computes for long has threads of its own: Postgres
/// connections, ZeroMQ, the hashing of passwords, and large requests (`RequestExecutor`).
package final class ServiceThread: TaskExecutor {
    package static let shared = ServiceThread()

    let lag = LoopLag()
    private let group: MultiThreadedEventLoopGroup
    package let loop: any EventLoop

    private init() {
        group = MultiThreadedEventLoopGroup(numberOfThreads: 1, metricsDelegate: lag)
        loop = group.next()
    }

    package func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        loop.execute { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }

    /// Runs `work` on this thread after `duration`. Call the returned function to cancel it.
    package func schedule(after duration: Duration, _ work: @escaping @Sendable () -> Void)
        -> @Sendable () -> Void
    {
        let alarm = loop.scheduleTask(in: TimeAmount(duration), work)
        return { alarm.cancel() }
    }

    /// Like `Task.sleep`, but with a timer on this thread, so that no other thread is woken. For
    /// code that sleeps many times a second.
    package func sleep(for duration: Duration) async throws(CancellationError) {
        let alarm = loop.scheduleTask(in: TimeAmount(duration)) {}
        await withTaskCancellationHandler {
            // This throws only if the timer was cancelled.
            try? await alarm.futureResult.get()
        } onCancel: {
            alarm.cancel()
        }
        if Task.isCancelled { throw CancellationError() }
    }

    /// Sleeps until the clock shows a whole multiple of `interval`. What looks at something again
    /// and again should sleep like this: then all such loops wake together, and an idle program
    /// wakes once a second instead of once for each of them.
    package func sleep(untilNext interval: Duration) async throws(CancellationError) {
        try await sleep(for: Self.pause(untilNext: interval))
    }

    /// How long it takes until the clock shows a whole multiple of `interval`.
    package static func pause(untilNext interval: Duration) -> Duration {
        let step = UInt64(max(TimeAmount(interval).nanoseconds, 1))
        return .nanoseconds(step - NIODeadline.now().uptimeNanoseconds % step)
    }
}
