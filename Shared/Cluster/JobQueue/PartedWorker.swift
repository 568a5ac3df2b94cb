package import Logging
internal import ServiceLifecycle

/// Works on a queue and on all its parts. Their metrics are those of the queue.
package struct PartedWorker: Service {
    private let workers: [JobWorker]

    /// - Parameter options: the parts share these limits on jobs, so that they need no more memory
    ///   together than the queue alone.
    package init(
        queue: PartedQueue, options: WorkerOptions, logger: Logger,
        handler: @escaping JobWorker.Handler
    ) {
        var shared = options
        shared.batchMax = max(1, options.batchMax / max(1, queue.parts.count))
        shared.inFlightMax = max(1, options.inFlightMax / max(1, queue.parts.count))
        workers = queue.all.map { member in
            let isPlain = member.keys == queue.plain.keys
            return JobWorker(
                queue: member, options: isPlain ? options : shared, logger: logger,
                metrics: (queue.plain.keys.queue, waitingIn: isPlain ? queue.all : []),
                handler: handler)
        }
    }

    package func run() async throws {
        try await withThrowingDiscardingTaskGroup { group in
            for worker in workers { group.addTask { try await worker.run() } }
        }
    }
}
