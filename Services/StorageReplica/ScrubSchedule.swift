package import Ring

/// Says when each shard is scrubbed next. A shard that it does not know is due at once. Pure.
package struct ScrubSchedule: Sendable {
    /// The pause after a pass is so many times as long as the pass, within `pauses`.
    private static let pauseFactor = 100
    private static let pauses = Duration.seconds(60)...Duration.seconds(7 * 86_400)

    private var due: [ShardID: ContinuousClock.Instant] = [:]

    package init() {}

    package func isDue(_ shard: ShardID, at now: ContinuousClock.Instant) -> Bool {
        due[shard].map { $0 <= now } ?? true
    }

    /// - Parameter length: nil if the pass was interrupted.
    package mutating func pause(
        _ shard: ShardID, afterPassOf length: Duration?, at now: ContinuousClock.Instant
    ) {
        let wanted = (length ?? .zero) * Self.pauseFactor
        due[shard] = now + min(max(wanted, Self.pauses.lowerBound), Self.pauses.upperBound)
    }

    package mutating func keep(only shards: Set<ShardID>) {
        due = due.filter { shards.contains($0.key) }
    }
}
