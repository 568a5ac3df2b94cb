internal import Redis
package import Ring

/// The Redis keys that services share, except those of the job queue, which begin with `bull:`.
/// Log-in sessions, rate limits and username claims have keys of their own, in the module Accounts.
package enum Keys {
    /// Stream: requests to the ring, that is, writes and reads of documents.
    package static let ring = "larder:ring"
    /// The streams that take its place in a cluster. See `PartsWatch`.
    package static let ringParts = ClusterParts.endings.map { "\(ring):\($0)" }
    package static let ringGroup = "routers"
    package static let shardGroup = "owner"
    /// Stream: one readable entry for each committed change, for people and tools.
    package static let changes = "larder:changes"
    /// Stream: the changes that bridges passed on, for traces. See `Delivery`.
    package static let deliveries = "larder:deliveries"
    /// Stream: documents whose head (such as a list's name) or members changed, so that gateways
    /// discard their cached access rights.
    package static let access = "larder:access"
    /// Stream: which lists were opened or closed at which bridge. The current state is in
    /// `open(_:)`.
    package static let presence = "larder:presence"
    /// Stream: events of the ring, such as new placement tables, leases and repairs.
    package static let events = "larder:events"
    /// Stream: entries of other streams that could not be decoded.
    package static let dead = "larder:dead"
    /// Hash with `epoch` and `body`: the placement table, which says which shards hold a document.
    /// Only a table with a higher epoch may replace it.
    package static let placement = "larder:placement"
    /// Hash: shard → what its owner last reported, see `ShardReport`.
    package static let shards = "larder:shards"
    /// Exists for as long as a lease lasts after Redis got a placement table anew. It may have lost
    /// its data before, and with it leases in which their holders still believe.
    package static let leasePause = "larder:leases:pause"
    /// Hash: what the latest survey of the ring has found.
    package static let survey = "larder:survey"
    /// Exists while a router surveys the ring.
    package static let surveyTurn = "larder:survey:turn"
    /// Exists for a moment after a survey. Only what cannot wait begins another one meanwhile.
    package static let surveyPause = "larder:survey:pause"
    /// What an operator asks of the coordinator of changes, as a `ChangeRequest`.
    package static let changeRequest = "larder:change:request"
    /// Exists while a backup needs the placement table to stay as it is.
    package static let changeHold = "larder:change:hold"
    /// The router that coordinates a change of the ring.
    package static let changeTurn = "larder:change:turn"
    /// The shards that it waits for.
    package static let changeAwaited = "larder:change:awaited"
    /// Hash: instance → role, start time, address.
    package static let instances = "larder:instances"
    /// Sorted set: the lists of whose edits somebody wants to be notified, by when that was renewed.
    package static let watchedLists = "larder:notify:lists"

    /// Whether a stream carries requests to the ring.
    package static func isRing(_ stream: String) -> Bool {
        stream == ring || ringParts.contains(stream)
    }

    /// Sorted set: what was added and assigned in a watched list since its last notification.
    package static func news(of list: String) -> String { "larder:notify:news:\(list)" }
    /// Exists for a week after an assignment was noted, so that it is told once.
    package static func assignment(of item: String, at time: UInt64) -> String {
        "larder:notify:assigned:\(item):\(time)"
    }
    /// The same for the move of an item back to a list that it has been on.
    package static func move(of item: String, at time: UInt64) -> String {
        "larder:notify:moved:\(item):\(time)"
    }
    package static let shardPrefix = "larder:shard:"
    package static func shard(_ shard: ShardID) -> String { shardPrefix + shard.name }
    /// The worker that owns the shard. Empty for a while after it gave the shard back.
    package static func lease(_ shard: ShardID) -> String { "larder:lease:\(shard.name)" }
    package static func reply(_ instance: String) -> String { "larder:reply:\(instance)" }
    /// Hash for each bridge: list → who has it open there. It expires unless the bridge renews it.
    package static func open(_ bridge: String) -> String { "larder:open:\(bridge)" }
    /// The name of the instance's machine or container. It expires unless the instance renews it.
    package static func alive(_ instance: String) -> String { "larder:alive:\(instance)" }
}
