import Metrics
import Synchronization

/// Whether Postgres refuses a shard's commits although it answers, as it does with a full disk.
final class CommitWatch: Sendable {
    /// A shard to which nobody writes is not blamed for ever.
    private static let memory = Duration.seconds(300)

    /// For the alert: on a full disk, small commits may succeed between the refused ones.
    private let refusals = Counter(label: "larder_shard_commits_refused_total")
    private let refusal = Mutex<(reason: String, at: ContinuousClock.Instant)?>(nil)

    func committed() { refusal.withLock { $0 = nil } }

    func refused(_ reason: String) {
        refusals.increment()
        refusal.withLock { $0 = (reason, .now) }
    }

    /// Nil unless the last commit was refused.
    var failure: String? {
        refusal.withLock { $0.flatMap { .now - $0.at < Self.memory ? $0.reason : nil } }
    }
}
