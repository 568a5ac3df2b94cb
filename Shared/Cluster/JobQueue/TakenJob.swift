internal import Synchronization

/// A job that this worker has taken. The worker renews the job's lock until it is finished.
///
/// If the last reference to it is gone before `finish(_:)` was called, this counts as a failed
/// attempt, and the job is tried again.
package final class TakenJob: Sendable {
    package let job: Job
    /// The name of its queue, which may be a part of another.
    package let queue: String
    private let ticket: JobTicket
    private let mailbox: WorkerMailbox
    private let isFinished = Atomic(false)

    init(_ held: HeldJob, of queue: String, _ mailbox: WorkerMailbox) {
        self.queue = queue
        job = held.job
        ticket = held.ticket
        self.mailbox = mailbox
    }

    deinit { finish(.retry(reason: "the worker let go of the job without an outcome")) }

    /// Reports the outcome of the job. Only the first call has an effect. Outcomes of several jobs
    /// are sent to Redis together. If another worker has taken over the job meanwhile, the outcome
    /// does not count, and the worker's `onLost` is called.
    package func finish(_ outcome: JobOutcome) {
        guard !isFinished.exchange(true, ordering: .relaxed) else { return }
        mailbox.tell(.finished(ticket, outcome, chance: .random(in: 0..<1)))
    }
}
