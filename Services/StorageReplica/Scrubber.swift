import Bus
import Logging
import Metrics
import Postgres
import Ring
import ServiceLifecycle
import ShardStore
import Synchronization

/// Scrubs this worker's shards one after the other, again and again, and reports the damaged ones.
/// It needs no lease, because damage may be what keeps a shard from being taken over.
final class Scrubber: Service {
    /// During a pass it works a tenth of the time.
    private static let slowdown = 9
    private static let tick = Duration.seconds(2)

    private struct State {
        var ring: [Shard] = []
        var own: Set<ShardID> = []
        var schedule = ScrubSchedule()
        var damaged: [ShardID: ShardScrub.Damage] = [:]
        var progress = ScrubProgress()
    }

    private let zones: ZoneList
    private let facts: OwnFacts
    private let logger: Logger
    private let state = Mutex(State())
    private let damagedCount = Gauge(label: "larder_shards_damaged")
    private let passes = Counter(label: "larder_shard_scrubs_total")

    init(zones: ZoneList, facts: OwnFacts, logger: Logger) {
        (self.zones, self.facts, self.logger) = (zones, facts, logger)
    }

    func follow(_ own: Set<ShardID>, of ring: [Shard]) {
        state.withLock { state in
            (state.own, state.ring) = (own, ring)
            state.progress.keep(only: own)
            state.schedule.keep(only: own)
            state.damaged = state.damaged.filter { each in ring.contains { $0.id == each.key } }
        }
    }

    func run() async {
        await cancelWhenGracefulShutdown {
            await withTaskGroup { group in
                group.addTask {
                    while (try? await Task.sleep(for: Self.tick)) != nil { await self.scrubDue() }
                }
                while (try? await Task.sleep(for: Self.tick)) != nil { await self.confirmAll() }
            }
        }
    }

    private func scrubDue() async {
        let due = state.withLock { state in
            state.ring.filter {
                state.own.contains($0.id) && state.damaged[$0.id] == nil
                    && state.schedule.isDue($0.id, at: .now)
            }
        }
        for shard in due {
            let began = ContinuousClock.now
            var took: Duration?
            state.withLock { $0.progress.begin(shard.id, at: began) }
            if await examine(shard, { try await $0.run() }) {
                state.withLock { $0.progress.finish(shard.id) }
                passes.increment()
                took = began.duration(to: .now)
            }
            state.withLock { state in
                // A damaged shard stays due, so it is scrubbed as soon as it is repaired.
                guard state.damaged[shard.id] == nil else { return }
                state.schedule.pause(shard.id, afterPassOf: took, at: .now)
            }
        }
    }

    /// A damage is reported until it is gone, even if another worker has taken the shard.
    private func confirmAll() async {
        let (ring, damaged) = state.withLock { ($0.ring, $0.damaged) }
        for shard in ring {
            if let damage = damaged[shard.id] {
                await examine(shard) { try await $0.confirm(damage) }
            }
        }
        let reasons = state.withLock { $0.damaged.map { ($0.key.name, $0.value.reason) } }
        damagedCount.record(reasons.count)
        facts.note { $0.damagedShards = Dictionary(uniqueKeysWithValues: reasons) }
        let unfinished = state.withLock { $0.progress.unfinished(at: .now) }
        facts.note { $0.unfinishedScrubs = unfinished }
    }

    /// Notes what `body` finds. Returns false if the shard could not be read.
    @discardableResult
    private func examine(_ shard: Shard, _ body: (ShardScrub) async throws -> ShardScrub.Damage?)
        async -> Bool
    {
        guard let url = zones.url(of: shard.server) else { return false }
        do {
            let connection = PostgresConnection(
                try ShardScrub.configuration(ShardSchema(shard.id), server: url), logger: logger)
            let damage = try await body(ShardScrub(connection, slowdown: Self.slowdown))
            let wasKnown = state.withLock { state in
                defer { state.damaged[shard.id] = damage }
                return state.damaged[shard.id] != nil
            }
            if let damage, !wasKnown {
                logger.error(
                    "The shard is damaged. Run: larder shards rebuild \(shard.id)",
                    metadata: ["shard": "\(shard.id)", "reason": "\(damage.reason)"])
            }
            return true
        } catch {
            if !Task.isCancelled {
                state.withLock { $0.progress.interrupt(shard.id, reason: "\(error)") }
                logger.warning(
                    "The scrub was interrupted",
                    metadata: ["shard": "\(shard.id)", "error": "\(error)"])
            }
            return false
        }
    }
}
