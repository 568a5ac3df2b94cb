import Bus
import Redis
import ReplicaStore
import Ring

/// How far a change of the ring is, as JSON and as text.
struct ChangeProgress: Encodable {
    enum State: String, Encodable { case moving, paused, cancelling, ended }

    let state: State
    let epoch: UInt64
    let stage: String?
    /// Replicas of partitions that have moved, and all that have to.
    let moved: Int
    let moves: Int
    /// Shards without which it cannot go on.
    let awaited: [String]

    init(_ table: PlacementTable, awaited: [ShardID]) {
        state =
            table.change.map { $0.isPaused ? .paused : $0.isCancelled ? .cancelling : .moving }
            ?? .ended
        epoch = table.epoch
        stage = table.change.map { "\($0.stage)" }
        (moved, moves) = table.progress
        self.awaited =
            state == .ended || state == .paused
            ? [] : awaited.sorted { $0.isListed(before: $1) }.map(\.name)
    }

    init(_ table: PlacementTable, _ redis: RedisClient) async throws {
        self.init(table, awaited: try await ChangeBoard(redis: redis).awaited() ?? [])
    }

    var words: String {
        let waiting = awaited.isEmpty ? "" : " It waits for \(awaited.listed)."
        let share = "\(moved) of \(moves) partition copies have moved."
        switch state {
        case .moving: return "The ring is changing: \(share)\(waiting)"
        case .paused: return "A change of the ring is paused: \(share) larder ring resume goes on."
        case .cancelling:
            return
                "A change of the ring is being taken back: \(moves - moved) partition copies are left.\(waiting)"
        case .ended: return "No change of the ring is under way."
        }
    }
}
