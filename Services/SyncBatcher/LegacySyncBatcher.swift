import ArgumentParser
import JobQueue
import ListCRDT
import Logging
import Metrics
import Observability
import Ring

/// The sync-batcher's options of version 0.1.0.
struct LegacyBatcherOptions: ParsableArguments {
    private static let jobsOption = LegacyOption(
        "--jobs-in-hand", variable: "LARDER_JOBS_IN_HAND",
        reason: "the limit is twice --batch-jobs")

    @Option(help: LegacyBatcherOptions.jobsOption.help) var jobsInHand: String?

    func warn(_ logger: Logger) { Self.jobsOption.warn(ifGiven: jobsInHand, logger) }
}

/// The jobs and the batch metric of version 0.1.0.
struct LegacyBatches: Sendable {
    private let documents = Recorder(label: "larder_batch_documents")

    /// Whether a gateway of 0.1.0 left this job in the queue. Nobody waits for it, so it is
    /// dropped, as 0.1.0 did past a job's deadline: devices resend unacknowledged pushes.
    func isAbandonedPush(_ job: Job) -> Bool { job.name == "push" }

    func record(_ batch: [LiveChange]) { documents.record(Set(batch.map(\.document)).count) }
}
