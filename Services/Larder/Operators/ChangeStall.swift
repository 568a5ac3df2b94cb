import Bus
import Ring

/// Says once why a change of the ring stands still, and what ends that.
struct ChangeStall {
    /// Shorter waits are usual.
    private static let patience = Duration.seconds(3)

    private var awaited: [String] = []
    /// Nil once it was told.
    private var since: ContinuousClock.Instant?

    mutating func news(_ shards: [String], in table: PlacementTable) -> String? {
        if shards != awaited { (awaited, since) = (shards, shards.isEmpty ? nil : .now) }
        guard let began = since, began.duration(to: .now) >= Self.patience else { return nil }
        since = nil
        let places = table.listedShards.filter { shards.contains($0.id.name) }
        return
            "The change waits for \(places.map { "\($0.id) on \($0.server)" }.listed). Where it can, it goes on without a silent server after \(RingChange.patienceMilliseconds / 1_000) s. Otherwise start that server, or run larder ring cancel."
    }
}
