package import Observability

/// The limits and intervals of a worker.
package struct WorkerOptions: Sendable {
    /// The worker's name in dashboards.
    package var name: String
    /// Most jobs taken in one call, from 1 to 1,000. The handler gets them as one batch.
    package var batchMax: Int
    /// Most jobs that the handler may have at once, at least 1.
    package var inFlightMax: Int
    /// How long a job stays locked for this worker if the lock is not renewed. It is renewed before
    /// half of that time is over.
    package var lockDuration = Duration.seconds(30)
    /// How often the queue is searched for jobs whose worker disappeared; one worker does it for
    /// all. Such a job is found at most two intervals after its lock has run out.
    package var stalledInterval = Duration.seconds(30)
    /// How many times a job may lose its worker and be taken again. After one more time it fails.
    package var stalledCountMax = 3
    /// How long a graceful stop waits for jobs to be finished. The rest are returned to the queue.
    package var closeDuration = Duration.seconds(10)
    /// How long an idle worker waits to be woken before it checks the queue by itself.
    package var idleDuration = Duration.seconds(15)
    /// Whether it keeps a second connection, by whose name Bull's client for Python lists it.
    package var hasPythonName = false
    /// How often the waiting jobs are counted for the metrics.
    var countInterval = Duration.seconds(10)

    package init(name: String, batchMax: Int = 64, inFlightMax: Int = 256) {
        self.name = name
        self.batchMax = min(max(batchMax, 1), 1_000)
        self.inFlightMax = max(inFlightMax, 1)
    }

    /// For a worker of this service.
    package init(_ context: ServiceContext, batchMax: Int, inFlightMax: Int) {
        self.init(name: context.identity.instance, batchMax: batchMax, inFlightMax: inFlightMax)
        hasPythonName = context.options.pythonWorkerNames
    }

    /// The same for jobs that may wait minutes after a crash. Such a worker asks Redis less while
    /// it is idle, and still takes new jobs at once.
    package var unhurried: WorkerOptions {
        var options = self
        (options.stalledInterval, options.idleDuration) = (.seconds(120), .seconds(60))
        options.countInterval = .seconds(30)
        return options
    }
}

extension Duration {
    /// Whole milliseconds; 0 if negative.
    var wholeMilliseconds: UInt64 {
        let (seconds, attoseconds) = components
        return seconds < 0
            ? 0 : UInt64(seconds) * 1_000 + UInt64(max(attoseconds, 0) / 1_000_000_000_000_000)
    }
}
