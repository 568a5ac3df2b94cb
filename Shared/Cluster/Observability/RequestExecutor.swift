internal import Dispatch
internal import NIOCore
internal import Synchronization

/// Runs one request, with its child tasks: on the event loop until it meets much data, and on a
/// background thread from then on. So small requests switch no threads, and wait for no large one.
///
/// Sizes are weights: about the bytes that the data takes in memory, which is 500 for a usual item.
package final class RequestExecutor: TaskExecutor {
    /// Work on this much takes a few milliseconds.
    package static let loopWeightMax = 128 << 10
    /// Heavier work has a thread of its own, so that a long list does not wait for the longest.
    private static let mediumWeightMax = 2 << 20
    private static let medium = DispatchQueue(label: "medium requests")
    private static let large = DispatchQueue(label: "large requests")

    @TaskLocal private static var current: RequestExecutor?

    private let weight: Atomic<Int>

    private init(weight: Int) { self.weight = Atomic(weight) }

    /// - Parameter weight: as far as it is known at the start.
    package static func run<Result>(
        weight: Int = 0, _ request: () async throws -> Result
    ) async rethrows -> Result {
        let executor = RequestExecutor(weight: weight)
        defer { withExtendedLifetime(executor) {} }
        return try await $current.withValue(executor) {
            try await withTaskExecutorPreference(executor, operation: request)
        }
    }

    /// To be called before the current request works on more data. Does nothing outside `run`.
    package static func add(weight: Int) async {
        guard let (old, new) = current?.weight.add(weight, ordering: .relaxed) else { return }
        // Another task of the request may have added its weight while this one waited on the loop.
        let present = ServiceThread.shared.loop.inEventLoop ? nil : queue(for: old)
        guard present !== queue(for: new) else { return }
        // Only this thread is sure to resume the task after it has suspended. After `Task.yield`
        // it sometimes goes on where it is.
        await withCheckedContinuation { task in execute(on: present) { task.resume() } }
    }

    /// For work without a task. Light work is done before this returns.
    package static func dispatch(weight: Int, _ work: @escaping @Sendable () -> Void) {
        if let queue = queue(for: weight) { queue.async(execute: work) } else { work() }
    }

    package static func weight(ofEncoded bytes: Int) -> Int { 8 * bytes }

    private static func queue(for weight: Int) -> DispatchQueue? {
        weight <= loopWeightMax ? nil : weight <= mediumWeightMax ? medium : large
    }

    package func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        Self.execute(on: Self.queue(for: weight.load(ordering: .relaxed))) {
            job.runSynchronously(on: self.asUnownedTaskExecutor())
        }
    }

    private static func execute(on queue: DispatchQueue?, _ work: @escaping @Sendable () -> Void) {
        if let queue { queue.async(execute: work) } else { ServiceThread.shared.loop.execute(work) }
    }
}
