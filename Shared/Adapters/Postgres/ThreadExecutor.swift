import Dispatch
import Foundation
import Synchronization

/// An executor that runs one actor on a thread of its own, so that blocking there delays only this
/// actor.
///
/// The thread starts with the first job and ends after the executor is released.
final class ThreadExecutor: SerialExecutor {
    private let queue: Queue

    init(name: String) {
        queue = Queue(name: name)
    }

    deinit {
        queue.finish()
    }

    func enqueue(_ job: consuming ExecutorJob) {
        queue.add(UnownedJob(job), executor: asUnownedSerialExecutor())
    }

    func asUnownedSerialExecutor() -> UnownedSerialExecutor {
        UnownedSerialExecutor(ordinary: self)
    }

    /// Shared by the executor and its thread, so that the thread does not keep the executor alive.
    private final class Queue: Sendable {
        private struct State {
            var jobs: [(UnownedJob, UnownedSerialExecutor)] = []
            var isStarted = false
            var isFinished = false
        }

        private let name: String
        private let state = Mutex(State())
        private let wake = DispatchSemaphore(value: 0)

        init(name: String) {
            self.name = name
        }

        func add(_ job: UnownedJob, executor: UnownedSerialExecutor) {
            let mustStart = state.withLock { state in
                state.jobs.append((job, executor))
                defer { state.isStarted = true }
                return !state.isStarted
            }
            wake.signal()
            if mustStart { start() }
        }

        func finish() {
            state.withLock { $0.isFinished = true }
            wake.signal()
        }

        private func start() {
            let thread = Thread { [self] in
                while runWaitingJobs() { wake.wait() }
            }
            thread.name = name
            thread.start()
        }

        /// Runs all waiting jobs. False when no more can come.
        private func runWaitingJobs() -> Bool {
            while true {
                let (jobs, isFinished) = state.withLock { state in
                    defer { state.jobs.removeAll() }
                    return (state.jobs, state.isFinished)
                }
                if jobs.isEmpty { return !isFinished }
                for (job, executor) in jobs { job.runSynchronously(on: executor) }
            }
        }
    }
}
