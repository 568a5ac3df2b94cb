/// Says which shards store each partition. These shards are the home of the partition. The table is
/// explicit, and always sent as a whole.
///
/// Only `Balancer`, the steps of a `RingChange` and the decoder make tables. All ensure that
/// `shards` are distinct and sorted by id, and that a home has `replicas` distinct shards.
package struct PlacementTable: Hashable, Sendable {
    /// Grows by one with every change. Of two tables the one with the higher epoch is in force.
    package internal(set) var epoch: UInt64
    /// Sorted by id. During a change, those before it and those after it.
    package let shards: [Shard]
    /// How many shards a home has, that is, how many copies of a document there are.
    package let replicas: Int
    /// The homes of all partitions one after the other, as `replicas` indices into `shards` each.
    /// The preferred shard comes first.
    var slots: [UInt8]
    /// The highest number that a shard had before the last change ended. A drained server may still
    /// have its schemas, so no number is given twice.
    var retiredNumber = 0
    /// The change that is under way.
    package internal(set) var change: RingChange?

    init(epoch: UInt64, shards: [Shard], replicas: Int, slots: [UInt8]) {
        self.epoch = epoch
        self.shards = shards
        self.replicas = replicas
        self.slots = slots
    }

    /// The shards in the order for people.
    package var listedShards: [Shard] { shards.sorted { $0.id.isListed(before: $1.id) } }

    /// The home of a partition, the preferred shard first. These shards vote in reads.
    package func home(of partition: Partition) -> [ShardID] {
        homeIndices(of: Int(partition.number)).map { shards[Int($0)].id }
    }

    /// All shards that take a partition's writes: its home, and one more while a replica moves.
    package func holders(of partition: Partition) -> [ShardID] {
        home(of: partition) + (outsider(of: partition).map { [$0.shard] } ?? [])
    }

    /// The same as `holders(of:).contains(shard)`, without an allocation.
    func isHolder(_ shard: ShardID, of partition: Partition) -> Bool {
        homeIndices(of: Int(partition.number)).contains { shards[Int($0)].id == shard }
            || outsider(of: partition)?.shard == shard
    }

    /// The second replica set of a partition that is written twice. Whatever is confirmed or shown
    /// needs a quorum of these shards as well.
    package func secondHome(of partition: Partition) -> [ShardID]? {
        outsider(of: partition).map { outsider in
            home(of: partition).map { $0 == outsider.counterpart ? outsider.shard : $0 }
        }
    }

    /// The shard that takes a partition's writes without a vote, and the one that has its vote.
    private func outsider(of partition: Partition) -> (shard: ShardID, counterpart: ShardID)? {
        guard let change, let move = change.move(of: partition) else { return nil }
        switch change.stage {
        case .writeBoth: return (move.to, move.from)
        case .readNew: return (move.from, move.to)
        case .prepare, .useNew, .cleanUp: return nil
        }
    }

    /// The partitions in whose home `shard` is, ascending. Searches the whole table.
    package func partitions(of shard: ShardID) -> [Partition] {
        guard let index = index(of: shard) else { return [] }
        return Partition.all.filter { homeIndices(of: Int($0.number)).contains(UInt8(index)) }
    }

    /// The shards that share documents with `shard`. Searches the whole table.
    package func neighbours(of shard: ShardID) -> Set<ShardID> {
        guard let index = index(of: shard) else { return [] }
        var indices: Set<UInt8> = []
        for partition in 0..<Partition.count {
            let home = homeIndices(of: partition)
            if home.contains(UInt8(index)) { indices.formUnion(home) }
        }
        var found = Set(indices.map { shards[Int($0)].id })
        for move in change?.moves ?? [] {
            if let second = secondHome(of: move.partition), second.contains(shard) {
                found.formUnion(second)
            }
        }
        return found.subtracting([shard])
    }

    func homeIndices(of partition: Int) -> ArraySlice<UInt8> {
        slots[partition * replicas..<(partition + 1) * replicas]
    }

    func index(of shard: ShardID) -> Int? {
        shards.firstIndex { $0.id == shard }
    }
}
