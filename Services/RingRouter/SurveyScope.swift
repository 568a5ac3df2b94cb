internal import Ring

/// Which copies a survey makes equal, and how fast.
struct SurveyScope {
    let table: PlacementTable
    /// The shards to compare in each partition, if it is not all homes.
    private let chosen: [Partition: [ShardID]]?

    /// Every partition on its home shards.
    init(_ table: PlacementTable) { (self.table, chosen) = (table, nil) }

    /// What a change of the ring needs.
    init(_ table: PlacementTable, filling chosen: [Partition: [ShardID]]) {
        (self.table, self.chosen) = (table, chosen)
    }

    var isFill: Bool { chosen != nil }
    var shards: [ShardID] {
        chosen.map { Set($0.values.joined()).sorted() } ?? table.shards.map(\.id)
    }

    /// Documents that are joined together: shards read and write them in one batch, which costs a
    /// fraction of doing it one by one. A fill's batches come often, so edits must not wait long
    /// behind one.
    var joinsMax: Int { isFill ? 16 : 64 }
    /// After that the survey rests for so many times as long as it took, so that people who use
    /// their lists hardly notice. The busier the ring is, the longer it rests. A fill rests less,
    /// because an operator waits for it.
    var restFactor: UInt64 { isFill ? 2 : 8 }

    /// The usual survey leaves a shard without a vote to the change, unless that shard is behind:
    /// it must not be called whole because the others are equal.
    func compared(in partition: Partition, _ sums: [ShardID: ShardSums]) -> [ShardID] {
        if let chosen { return chosen[partition] ?? [] }
        var holders = table.holders(of: partition)
        if holders.count > table.replicas, let outsider = holders.last,
            sums[outsider]?.behind.contains(partition) != true
        {
            holders.removeLast()
        }
        return holders
    }
}
