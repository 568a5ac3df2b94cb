package import Bus
package import Ring

/// What Redis tells of a ring and of the programs that run. `RingTrouble`, `ShardMove` and
/// `RingLimit` judge it.
package struct RingFacts: Sendable {
    package struct ServedShard: Sendable {
        package let shard: Shard
        /// The worker that has the shard's lease. Nil if nobody has it.
        package var owner: String?
        /// Since when the owner serves the shard, in milliseconds since 1970. Nil while it is still
        /// taking it over.
        package var sinceMilliseconds: UInt64?
        /// Messages that the owner has not dealt with.
        package var backlog: Int64 = 0
        /// Partitions in which it may lack operations that it once acknowledged.
        package var partitionsBehind = 0

        init(_ shard: Shard) { self.shard = shard }
    }

    /// When this was so, in milliseconds since 1970.
    package let now: UInt64
    package let table: PlacementTable
    package var shards: [ServedShard]
    package var instances: [Instance] = []
    /// Shard → why Postgres has refused its last commit.
    package var failingCommits: [String: String] = [:]
    /// Shard → what its scrub has found.
    package var damagedShards: [String: String] = [:]
    /// Instance → which of its connections Redis refuses.
    package var refusedConnections: [String: String] = [:]
    package var machineTroubles: [MachineChecks.Trouble] = []
    package var survey: (report: SurveyReport, at: UInt64)?
    package var redis = RedisMemory(usedBytes: 0, limitBytes: 0)
    /// Reads and writes that no ring-router has dealt with.
    package var requestsWaiting: Int64 = 0
    /// Jobs with committed changes that no sync-batcher has taken.
    package var jobsWaiting = 0
    /// Whether somebody has paused that queue.
    package var isSyncPaused = false
    /// Each Postgres server as host:port, as far as the operator has named them.
    package var servers: [ServerID: String] = [:]
    /// The shards without which a change of the ring cannot go on.
    package var awaited: [ShardID] = []

    /// A ring that nobody serves.
    package init(_ table: PlacementTable, now: UInt64) {
        self.table = table
        self.now = now
        shards = table.listedShards.map(ServedShard.init)
    }

    func instances(of role: String) -> [Instance] { instances.filter { $0.role == role } }

    /// The storage workers, with the servers that they reach.
    var workers: [LeasePlan.Worker] {
        instances(of: "storage-replica").map { LeasePlan.Worker($0.name, servers: $0.servers) }
    }

    var zones: Set<Zone> { Set(table.shards.map(\.zone)) }
    var unserved: [Shard] { shards.filter { $0.owner == nil }.map(\.shard) }
}
