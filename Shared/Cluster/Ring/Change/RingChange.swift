/// A change of the placement that is under way. It is part of the table, so whoever has the table
/// can go on with it.
///
/// Replicas move in groups. All moves of a group pass the stages together, an epoch for each.
package struct RingChange: Hashable, Sendable {
    /// Partitions that move at once. A cancelled change takes back no more than these unfinished.
    package static let groupSize = 32
    /// How long a change waits for a shard that it can do without. Workers restart sooner.
    package static let patienceMilliseconds: UInt64 = 15_000

    package enum Stage: UInt8, Sendable, CaseIterable {
        /// New shards make their schemas. Nothing moves yet.
        case prepare
        /// Writes need quorums of both replica sets, and the old one is read. The newcomer is
        /// filled.
        case writeBoth
        /// The same, but the new one is read.
        case readNew
        /// Only the new replica set is used.
        case useNew
        /// The shard that has left deletes the partition.
        case cleanUp
    }

    /// One replica of a partition goes from one shard to another.
    package struct Move: Hashable, Sendable {
        package let partition: Partition
        package let from: ShardID
        package let to: ShardID
    }

    /// The epoch of the change's first table, which names it.
    package let firstEpoch: UInt64
    let groupSize: Int
    /// The homes before and after it, as in `PlacementTable.slots`. Cancelling exchanges them.
    var origin: [UInt8]
    var target: [UInt8]
    package internal(set) var stage = Stage.prepare
    /// Those of the present group, by partition.
    package internal(set) var moves: [Move] = []
    package internal(set) var isPaused = false
    package internal(set) var isCancelled = false

    /// A binary search, since every request asks.
    func move(of partition: Partition) -> Move? {
        var range = moves.indices
        while !range.isEmpty {
            let middle = range.lowerBound + range.count / 2
            if moves[middle].partition == partition { return moves[middle] }
            let isLater = moves[middle].partition < partition
            range = isLater ? (middle + 1)..<range.upperBound : range.lowerBound..<middle
        }
        return nil
    }
}

/// Each step returns the table of the next epoch.
extension PlacementTable {
    /// Begins the change to the homes of `target`. Nil if another change is under way, or if the
    /// two tables do not fit into one.
    package func beginning(_ target: PlacementTable, groupSize: Int = RingChange.groupSize)
        -> PlacementTable?
    {
        let all = (shards + target.shards.filter { !shards.contains($0) }).sorted { $0.id < $1.id }
        guard change == nil, target.replicas == replicas, all.count <= Balancer.shardsMax,
            Set(all.map(\.id)).count == all.count
        else { return nil }
        var next = PlacementTable(
            epoch: epoch + 1, shards: all, replicas: replicas, slots: slots(slots, among: all))
        next.retiredNumber = retiredNumber
        next.change = RingChange(
            firstEpoch: next.epoch, groupSize: min(max(groupSize, 1), Partition.count),
            origin: next.slots, target: target.slots(target.slots, among: all))
        return next
    }

    /// The next stage, the next group, or the end. Only once the present stage's work is done.
    package func advanced() -> PlacementTable {
        guard let change else { return self }
        var next = self
        next.epoch += 1
        switch change.stage {
        case .prepare, .cleanUp:
            let group = Partition.all.lazy.compactMap { nextMove(of: $0) }.prefix(change.groupSize)
            if group.isEmpty { return next.finished() }
            next.change?.moves = Array(group)
            next.change?.stage = .writeBoth
        case .writeBoth: next.read(change.moves)
        case .readNew: next.change?.stage = .useNew
        case .useNew: next.change?.stage = .cleanUp
        }
        return next
    }

    package func paused(_ isPaused: Bool) -> PlacementTable {
        var next = self
        next.epoch += 1
        next.change?.isPaused = isPaused
        return next
    }

    /// Turns towards the placement from before the change.
    ///
    /// While both replica sets are written, the old one has everything. Reading it is then the
    /// second stage of the opposite move. A group that is further on ends, and moves back later.
    package func cancelled() -> PlacementTable {
        var next = paused(false)
        guard let change else { return next }
        next.change?.isCancelled = true
        next.change?.origin = change.target
        next.change?.target = change.origin
        if change.stage == .writeBoth || change.stage == .readNew {
            next.read(change.moves.map { .init(partition: $0.partition, from: $0.to, to: $0.from) })
        }
        return next
    }

    /// Gives the votes to the shards that these moves go to.
    private mutating func read(_ moves: [RingChange.Move]) {
        change?.moves = moves
        change?.stage = .readNew
        for move in moves {
            guard let from = index(of: move.from), let to = index(of: move.to),
                let place = homeIndices(of: Int(move.partition.number)).firstIndex(of: UInt8(from))
            else { continue }
            slots[place] = UInt8(to)
        }
    }

    /// The newcomer replaces the shard of its own zone, if the home has one. So no home ever has
    /// two shards in a zone.
    private func nextMove(of partition: Partition) -> RingChange.Move? {
        let home = homeIndices(of: Int(partition.number))
        guard let wanted = change?.target[home.indices],
            let to = wanted.first(where: { !home.contains($0) }).map({ shards[Int($0)] })
        else { return nil }
        let leaving = home.filter { !wanted.contains($0) }.map { shards[Int($0)] }
        return (leaving.first { $0.zone == to.zone } ?? leaving.first).map {
            RingChange.Move(partition: partition, from: $0.id, to: to.id)
        }
    }

    private func finished() -> PlacementTable {
        let staying = targetShards
        var last = PlacementTable(
            epoch: epoch, shards: staying, replicas: replicas,
            slots: slots(change?.target ?? slots, among: staying))
        last.retiredNumber = highestNumber
        return last
    }

    /// The same homes, as indices into another list of shards.
    private func slots(_ slots: [UInt8], among others: [Shard]) -> [UInt8] {
        let places = shards.map { UInt8(others.firstIndex(of: $0) ?? 0) }
        return slots.map { places[Int($0)] }
    }

    // MARK: - What a change means

    var highestNumber: Int { shards.compactMap(\.id.number).reduce(retiredNumber, max) }

    /// The shards that the ring has once the change has ended.
    package var targetShards: [Shard] {
        guard let change else { return shards }
        return shards.indices.filter { change.target.contains(UInt8($0)) }.map { shards[$0] }
    }

    /// Whether the shard has never had anything. Its empty schema is then no sign of a restore.
    package func isNew(_ shard: ShardID) -> Bool {
        change?.stage == .prepare && partitions(of: shard).isEmpty
    }

    /// The partitions of which the shard is to keep nothing.
    package func partitions(foreignTo shard: ShardID) -> [Partition] {
        Partition.all.filter { !isHolder(shard, of: $0) && change?.move(of: $0) == nil }
    }

    /// How many replicas the change moves, and how many of them are read at their new place.
    package var progress: (done: Int, total: Int) {
        guard let change else { return (0, 0) }
        func distance(_ from: [UInt8]) -> Int {
            change.target.indices.count { place in
                let first = place - place % replicas
                return !from[first..<(first + replicas)].contains(change.target[place])
            }
        }
        let total = distance(change.origin)
        return (max(0, total - distance(slots)), total)
    }

    /// All moves that are still to begin, in their order.
    package var plannedMoves: [RingChange.Move] {
        var (table, moves): (PlacementTable, [RingChange.Move]) = (self, [])
        while table.change != nil {
            table = table.advanced()
            if let change = table.change, change.stage == .writeBoth { moves += change.moves }
        }
        return moves
    }
}
