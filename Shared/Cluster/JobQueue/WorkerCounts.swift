internal import Metrics

/// A worker's metrics, labelled with the queue's name.
struct WorkerCounts: Sendable {
    let taken, completed, retried, failed, lost, recovered: Counter
    /// How many jobs are in the queue that somebody should take.
    let waiting: Gauge

    init(queue: String) {
        func counter(_ what: String) -> Counter {
            Counter(label: "larder_jobs_\(what)_total", dimensions: [("queue", queue)])
        }
        taken = counter("taken")
        completed = counter("completed")
        retried = counter("retried")
        failed = counter("failed")
        lost = counter("lost")
        recovered = counter("recovered")
        waiting = Gauge(label: "larder_jobs_waiting", dimensions: [("queue", queue)])
    }

    func note(_ exchange: Exchange, _ reply: ExchangeReply) {
        taken.increment(by: reply.jobs.count)
        for (finish, isRecorded) in zip(exchange.finishes, reply.recorded) where isRecorded {
            switch finish.kind {
            case .completed: completed.increment()
            case .failed, .exhausted: failed.increment()
            case .delayed, .waiting, .ahead: retried.increment()
            case .released: break
            }
        }
    }
}
