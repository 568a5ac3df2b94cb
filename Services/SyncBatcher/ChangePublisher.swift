package import Bus
package import JobQueue
import ListCRDT
package import Logging
import Metrics
import Redis
package import Ring

/// Announces committed changes: to bridges by ZeroMQ, and to people and caches by Redis streams.
package struct ChangePublisher: Sendable {
    private let sender: BusSender
    private let bridges: Bridges
    private let logger: Logger
    private let onInteractiveEdit: @Sendable () -> Void
    private let onAnnounced: @Sendable (LiveChange) -> Void
    private let dropped = Counter(label: "larder_live_changes_dropped_total")
    private let untold = Counter(label: "larder_stream_changes_dropped_total")

    package init(
        sender: BusSender, bridges: Bridges, logger: Logger,
        onInteractiveEdit: @escaping @Sendable () -> Void = {},
        onAnnounced: @escaping @Sendable (LiveChange) -> Void = { _ in }
    ) {
        self.onAnnounced = onAnnounced
        self.onInteractiveEdit = onInteractiveEdit
        self.sender = sender
        self.bridges = bridges
        self.logger = logger
    }

    /// Announces the changes of several jobs together, and finishes the jobs.
    package func handle(_ jobs: [TakenJob]) {
        var changes: [LiveChange] = []
        let outcomes = jobs.map { taken -> JobOutcome in
            do throws(DecodingFailure) {
                let job = try SyncJob(json: taken.job.data)
                if !job.isBackground { onInteractiveEdit() }
                announce(job)
                changes += job.changes
                return .completed
            } catch {
                logger.error(
                    "A job cannot be decoded",
                    metadata: [
                        "queue": "\(taken.queue)", "job": "\(taken.job.id)", "error": "\(error)",
                    ])
                return .failed(reason: "the job cannot be decoded: \(error)")
            }
        }
        for (taken, outcome) in zip(jobs, outcomes) { taken.finish(outcome) }
        changes.forEach(onAnnounced)
    }

    private func announce(_ job: SyncJob) {
        let lost = bridges.publish(job)
        if lost > 0 { dropped.increment(by: lost) }
        if !sender.post(job.changes.flatMap(commands)) { untold.increment(by: job.changes.count) }
    }

    private func commands(of change: LiveChange) -> [RedisCommand] {
        let touches = ChangeWords.touches(change.delta)
        var commands: [RedisCommand] = [
            .xadd(
                Keys.changes,
                [
                    ("kind", "change"), ("document", .string(Words.hex([change.document]))),
                    ("by", .string(change.username)),
                    ("what", .string(ChangeWords.describe(change.delta))),
                    ("touches", .string(touches)),
                    ("dots", .string(describe(change.dots))),
                    ("at", .string(String(change.atMilliseconds))),
                    ("trace", .string(hexDigits(change.trace))),
                ])
        ]
        // Loose dots may end the versions of a member.
        let touchesAccess =
            change.delta.touches(.head) || change.delta.touches(.members)
            || !change.delta.loose.isEmpty
        if touchesAccess {
            commands.append(
                .xadd(
                    Keys.access,
                    [
                        ("kind", "access"), ("document", .string(change.document.hex)),
                        ("by", .string(change.username)), ("touches", .string(touches)),
                        ("trace", .string(hexDigits(change.trace))),
                    ]))
        }
        return commands
    }

    /// Formats dots as `4f3a…:7-9 …`: the first digits of a replica's id, and its counters.
    private func describe(_ dots: Context) -> String {
        dots.ranges.map { replica, range in
            let counters =
                range.count == 1 ? "\(range.lowerBound)" : "\(range.lowerBound)-\(range.upperBound)"
            return "\(hexDigits(replica.rawValue).prefix(8)):\(counters)"
        }.joined(separator: " ")
    }
}
