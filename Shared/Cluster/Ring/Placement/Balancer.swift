/// Makes placement tables. The same input gives the same table on every run and every machine.
///
/// A table has these properties, the most important first:
///
/// 1. A home has distinct shards, in as many zones as possible.
/// 2. Each shard stores as many replicas as its quota says (see `ShardQuotas`).
/// 3. As few replicas as possible move.
/// 4. Shards come first in about equally many homes, and then second.
/// 5. Any two shards share about equally many homes, so that the load of a dead shard falls on all
///    others alike.
///
/// The first three are solved exactly, as one minimum-cost flow. First places are as even as the
/// homes found allow. Pairs are improved by exchanges that move nothing more.
package enum Balancer {
    /// The numbers of copies for which `ShardQuotas` spreads homes over the zones correctly. More
    /// copies would also need a lower bound for each zone.
    package static let replicasAllowed = 1...3
    /// The encoded table has one byte for a shard.
    package static let shardsMax = 255

    package static func founding(
        _ shards: [Shard], replicas: Int = 3, epoch: UInt64 = 1
    ) throws(BalancerError) -> PlacementTable {
        let sorted = try checked(shards, replicas: replicas)
        return place(
            on: sorted, former: FormerHomes(shards: sorted), replicas: replicas, epoch: epoch)
    }

    /// The next table after `table`, for a ring that now has these shards. It moves as few replicas
    /// as possible.
    package static func rebalanced(
        _ table: PlacementTable, to shards: [Shard]
    ) throws(BalancerError) -> PlacementTable {
        let sorted = try checked(shards, replicas: table.replicas)
        let former = FormerHomes(shards: sorted, table: table)
        return place(on: sorted, former: former, replicas: table.replicas, epoch: table.epoch + 1)
    }

    private static func checked(_ shards: [Shard], replicas: Int) throws(BalancerError) -> [Shard] {
        guard replicasAllowed.contains(replicas) else { throw .replicasNotAllowed(replicas) }
        guard shards.count >= replicas else {
            throw .tooFewShards(have: shards.count, need: replicas)
        }
        guard shards.count <= shardsMax else {
            throw .tooManyShards(have: shards.count, limit: shardsMax)
        }
        let sorted = shards.sorted { $0.id < $1.id }
        for (shard, next) in zip(sorted, sorted.dropFirst()) where shard.id == next.id {
            throw .duplicateShard(shard.id)
        }
        return sorted
    }

    private static func place(
        on shards: [Shard], former: FormerHomes, replicas: Int, epoch: UInt64
    ) -> PlacementTable {
        let quotas = ShardQuotas(shards: shards, replicas: replicas)
        var homes = HomeNetwork(quotas: quotas, former: former, replicas: replicas).homes()
        PairSpreading.improve(&homes, quotas: quotas, former: former)
        PreferenceOrder.arrange(&homes, shardCount: shards.count, former: former)
        return PlacementTable(
            epoch: epoch, shards: shards, replicas: replicas,
            slots: homes.joined().map(UInt8.init(truncatingIfNeeded:))
        )
    }
}

/// Why no table can be made for these shards. The operator has to correct it; nothing was changed.
package enum BalancerError: Error, Hashable, Sendable, CustomStringConvertible {
    case tooFewShards(have: Int, need: Int)
    case tooManyShards(have: Int, limit: Int)
    case duplicateShard(ShardID)
    case replicasNotAllowed(Int)

    package var description: String {
        switch self {
        case .tooFewShards(let have, let need):
            "\(have) shards cannot hold \(need) copies: add \(need - have) or more"
        case .tooManyShards(let have, let limit):
            "\(have) shards are more than a ring's limit of \(limit)"
        case .duplicateShard(let shard): "shard \(shard) is named twice"
        case .replicasNotAllowed(let replicas):
            "\(replicas) replicas: a ring keeps 1 to 3 copies of a document"
        }
    }
}

/// The homes of all partitions before a change, as indices into the list of shards after it. Shards
/// that have left are missing.
struct FormerHomes {
    /// The home of each partition, in order of preference.
    let homes: [[Int]]
    private let shardCount: Int
    private var isHome: [Bool]

    /// For a new ring, which has no former homes.
    init(shards: [Shard]) {
        homes = Array(repeating: [], count: Partition.count)
        shardCount = shards.count
        isHome = Array(repeating: false, count: Partition.count * shards.count)
    }

    init(shards: [Shard], table: PlacementTable) {
        let indices = table.shards.map { old in shards.firstIndex { $0.id == old.id } }
        homes = (0..<Partition.count).map {
            table.homeIndices(of: $0).compactMap { indices[Int($0)] }
        }
        shardCount = shards.count
        isHome = Array(repeating: false, count: Partition.count * shards.count)
        for (partition, home) in homes.enumerated() {
            for shard in home { isHome[partition * shardCount + shard] = true }
        }
    }

    func contains(_ shard: Int, _ partition: Int) -> Bool { isHome[partition * shardCount + shard] }
}
