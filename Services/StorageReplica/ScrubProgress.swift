package import Ring

/// Finds the shards whose scrub does not come to an end. Pure.
package struct ScrubProgress: Sendable {
    private static let interruptionsMax = 3
    private static let hoursMax = 48

    private struct Pass {
        let began: ContinuousClock.Instant
        var interruptions = 0
        var reason = ""
    }

    private var passes: [ShardID: Pass] = [:]

    package init() {}

    /// Another attempt at an interrupted pass keeps the time of the first.
    package mutating func begin(_ shard: ShardID, at now: ContinuousClock.Instant) {
        if passes[shard] == nil { passes[shard] = Pass(began: now) }
    }

    package mutating func interrupt(_ shard: ShardID, reason: String) {
        passes[shard]?.interruptions += 1
        passes[shard]?.reason = reason
    }

    package mutating func finish(_ shard: ShardID) { passes[shard] = nil }

    package mutating func keep(only shards: Set<ShardID>) {
        passes = passes.filter { shards.contains($0.key) }
    }

    /// As `InstanceFacts.unfinishedScrubs`.
    package func unfinished(at now: ContinuousClock.Instant) -> [String: String] {
        var reasons: [String: String] = [:]
        for (shard, pass) in passes {
            if pass.interruptions >= Self.interruptionsMax {
                reasons[shard.name] = "It is interrupted again and again: \(pass.reason)"
            } else if now - pass.began > .seconds(Self.hoursMax * 3_600) {
                reasons[shard.name] = "It has run for more than \(Self.hoursMax) hours."
            }
        }
        return reasons
    }
}
