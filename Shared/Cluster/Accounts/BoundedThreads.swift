import Dispatch
import Synchronization

/// Runs long computations on threads of its own, so that they do not block Swift's cooperative
/// pool. Both the running and the waiting ones are bounded, and the queue is fair: a job whose
/// askers have nothing running goes first, and one asker may hold at most a quarter of the waiting
/// places.
package final class BoundedThreads: Sendable {
    private final class Job: Sendable {
        let askers: [String]
        let work: @Sendable () -> Void

        init(for askers: [String], _ work: @escaping @Sendable () -> Void) {
            (self.askers, self.work) = (askers, work)
        }
    }

    private struct State {
        var running: [Job] = []
        var waiting: [Job] = []
    }

    private let state = Mutex(State())
    private let queue: DispatchQueue
    private let runningMax: Int
    private let waitingMax: Int

    init(label: String, runningMax: Int, waitingMax: Int) {
        queue = DispatchQueue(label: label, attributes: .concurrent)
        self.runningMax = runningMax
        self.waitingMax = waitingMax
    }

    /// Returns the result of `work`, or nil at once if the queue is full.
    ///
    /// - Parameter askers: those for whom the work is done (an address, a user name). The job
    ///   counts towards the share of each of them.
    package func run<Result: Sendable>(
        for askers: [String], _ work: @escaping @Sendable () -> Result
    ) async -> Result? {
        await withCheckedContinuation { continuation in
            let accepted = submit(for: askers) { continuation.resume(returning: work()) }
            if !accepted { continuation.resume(returning: nil) }
        }
    }

    private func submit(for askers: [String], _ work: @escaping @Sendable () -> Void) -> Bool {
        let job = Job(for: askers, work)
        let (accepted, startsNow) = state.withLock { state in
            if state.running.count < runningMax {
                state.running.append(job)
                return (true, true)
            }
            let hasPlace = askers.allSatisfy { asker in
                state.waiting.count { $0.askers.contains(asker) } < max(1, waitingMax / 4)
            }
            guard hasPlace, state.waiting.count < waitingMax else { return (false, false) }
            state.waiting.append(job)
            return (true, false)
        }
        if startsNow { start(job) }
        return accepted
    }

    private func start(_ job: Job) {
        queue.async { [self] in
            job.work()
            if let next = next(after: job) { start(next) }
        }
    }

    private func next(after job: Job) -> Job? {
        state.withLock { state in
            state.running.removeAll { $0 === job }
            guard !state.waiting.isEmpty else { return nil }
            let busy = Set(state.running.flatMap(\.askers))
            let next = state.waiting.remove(
                at: state.waiting.firstIndex { busy.isDisjoint(with: $0.askers) } ?? 0)
            state.running.append(next)
            return next
        }
    }
}
