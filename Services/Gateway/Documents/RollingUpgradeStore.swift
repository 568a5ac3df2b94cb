internal import Bus
internal import GatewayHTTP
package import ListCRDT
package import Logging
package import Redis
package import Ring
internal import Synchronization

/// Holds back the writes that a service of the last release would misread, for as long as one runs.
///
/// Gateways, bridges and sync-batchers of 0.6.0 take every entry of an item for listed, and know no
/// withdrawn share. Its gateways also do not see how far a chore has come, and their next tick would count
/// from the wrong date. Its storage-replicas would not note the entry for compaction and quotas.
///
/// A write that is still held after its patience is answered as not confirmed, so its sender repeats it.
/// This only serves the rolling upgrade, so each release names its own predecessor here, or deletes it.
package struct RollingUpgradeStore: DocumentStore {
    private static let lastRelease = "0.6."
    private static let readersOfItems: Set<String> = [
        "gateway", "bridge", "sync-batcher", "storage-replica",
    ]
    private static let pause = Duration.milliseconds(100)

    /// Shared with the stores of bulk syncs.
    private final class Progress: Sendable {
        /// An upgrade is never taken back, so Redis is not asked again.
        let isOver = Atomic(false)
    }

    private var store: any DocumentStore
    private let redis: RedisClient
    private let logger: Logger
    private let patience: Duration
    private let progress = Progress()

    package init(
        _ store: any DocumentStore, redis: RedisClient, logger: Logger, patience: Duration? = nil
    ) {
        self.store = store
        self.redis = redis
        self.logger = logger
        self.patience = patience ?? .milliseconds(GatewayLimits.writePatienceMilliseconds)
    }

    package func read(_ document: DocumentID, _ question: ReadPayload, trace: UInt64) async
        -> ReadResult
    {
        await store.read(document, question, trace: trace)
    }

    package func bulkStore(size: Int, username: String) -> (any DocumentStore)? {
        guard let bulk = store.bulkStore(size: size, username: username) else { return nil }
        var guarded = self
        guarded.store = bulk
        return guarded
    }

    package func write(_ submission: Submission, then: @escaping @Sendable ([WriteResult]) -> Void)
    {
        guard !progress.isOver.load(ordering: .relaxed),
            submission.writes.contains(where: { !Self.roles(misreading: $0.delta).isEmpty })
        else { return store.write(submission, then: then) }
        Task {
            let roles = submission.writes.map { Self.roles(misreading: $0.delta) }
            let outdated = await waitForUpgrade(of: Set(roles.joined()))
            let passes = roles.map { $0.isDisjoint(with: outdated) }
            var passing = submission
            passing.writes = zip(submission.writes, passes).filter { $1 }.map { $0.0 }
            var results = (passing.writes.isEmpty ? [] : await store.write(passing)).makeIterator()
            then(passes.map { ($0 ? results.next() : nil) ?? WriteResult(.unconfirmed) })
        }
    }

    private static func roles(misreading delta: Delta) -> Set<String> {
        var roles: Set<String> = []
        for (_, change) in delta.entries {
            for version in change.versions {
                let fields = version.fields
                // The copy of a moved item waits too, or the item would be on both lists meanwhile.
                let isMoved = fields[.visited] != nil
                if isMoved || fields.isWithdrawn || !Entry(versions: [version]).isListed {
                    return readersOfItems
                }
                if fields[.progress]?.text != nil { roles = ["gateway"] }
            }
        }
        return roles
    }

    /// Returns those of the roles that may still have an instance of the last release.
    private func waitForUpgrade(of roles: Set<String>) async -> Set<String> {
        let deadline = ContinuousClock.now + patience
        do {
            while true {
                let outdated = try await rolesOfLastRelease().intersection(roles)
                if outdated.isEmpty { return [] }
                guard ContinuousClock.now < deadline else {
                    logger.notice(
                        "A write has to wait until these services are upgraded",
                        metadata: ["services": "\(outdated.sorted().joined(separator: ", "))"])
                    return outdated
                }
                try await Task.sleep(for: Self.pause)
            }
        } catch {
            logger.warning("The services' versions are unknown", metadata: ["error": "\(error)"])
            return roles
        }
    }

    private func rolesOfLastRelease() async throws -> Set<String> {
        let readers = try await Instances(redis: redis).live().filter {
            Self.readersOfItems.contains($0.role)
        }
        let facts = try await InstanceFacts.read(of: readers, redis)
        let outdated = readers.filter {
            facts[$0.name]?.version.hasPrefix(Self.lastRelease) == true
        }
        if outdated.isEmpty { progress.isOver.store(true, ordering: .relaxed) }
        return Set(outdated.map(\.role))
    }
}
