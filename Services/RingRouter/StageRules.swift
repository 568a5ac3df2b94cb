internal import Ring

/// What must hold before a stage of a change may end, judged by the shards that have committed its
/// table and refuse older epochs. Pure.
struct StageRules {
    let table: PlacementTable
    let change: RingChange
    let configuration: QuorumConfiguration
    /// Those shards.
    let fenced: [ShardID: ShardStanding]
    /// Shards that have had no owner for a while.
    let absent: Set<ShardID>
    /// Shards that have been silent for so long, while the others answered, that they may be dead.
    let lost: Set<ShardID>

    private typealias Homes = (old: [ShardID], new: [ShardID])

    /// Whether every replica set of the group has a quorum.
    var isBarrierPassed: Bool { change.moves.allSatisfy { barrier(homes(of: $0)).isEmpty } }

    /// The shards without which the stage cannot end. None if its barrier is passed.
    var awaited: [ShardID] {
        switch change.stage {
        case .prepare: table.targetShards.map(\.id).filter { fenced[$0] == nil && table.isNew($0) }
        case .cleanUp: cleaners.filter { fenced[$0] == nil }
        case .writeBoth, .readNew, .useNew: Set(change.moves.flatMap(awaited(for:))).sorted()
        }
    }

    private func awaited(for move: RingChange.Move) -> [ShardID] {
        let homes = homes(of: move)
        if change.stage == .readNew { return barrier(homes) }
        let isUnfit = { (shard: ShardID) in !isFit(shard, in: move.partition) }
        let new = living(among: homes.new, move)
        guard change.stage == .writeBoth, new.contains(move.to) else {
            return barrier(homes) + new.filter(isUnfit)
        }
        let unfit = homes.old.filter(isUnfit)
        let lacksSources = homes.old.count - unfit.count < configuration.reads
        return barrier(homes) + (lacksSources ? unfit : []) + [move.to].filter(isUnfit)
    }

    private func barrier(_ homes: Homes) -> [ShardID] {
        func open(_ home: [ShardID]) -> [ShardID] {
            home.count { fenced[$0] != nil } < configuration.barrier
                ? home.filter { fenced[$0] == nil } : []
        }
        return open(homes.old) + open(homes.new)
    }

    /// The new home, without a shard that is lost. Moving a replica to such a shard would give up a
    /// living copy, so only a cancelled change does that: the ring is then as it would have been.
    private func living(among new: [ShardID], _ move: RingChange.Move) -> [ShardID] {
        new.filter {
            fenced[$0] != nil || !lost.contains($0) || $0 == move.to && !change.isCancelled
        }
    }

    private func homes(of move: RingChange.Move) -> Homes {
        let staying = table.home(of: move.partition).filter { $0 != move.from && $0 != move.to }
        return (staying + [move.from], staying + [move.to])
    }

    private func isFit(_ shard: ShardID, in partition: Partition) -> Bool {
        fenced[shard].map { !$0.behind.contains(partition) } ?? false
    }

    /// A read quorum of the old home. Those that stay are preferred: they have to be joined anyway.
    private func sources(of move: RingChange.Move) -> [ShardID] {
        let fit = homes(of: move).old.filter { isFit($0, in: move.partition) }
        return Array(fit.prefix(configuration.reads))
    }

    /// The shards whose copies have to become equal, after the barrier.
    var fill: [Partition: [ShardID]] {
        guard change.stage == .writeBoth || change.stage == .useNew else { return [:] }
        return change.moves.reduce(into: [:]) { fill, move in
            let new = living(among: homes(of: move).new, move)
            if change.stage == .writeBoth {
                fill[move.partition] = sources(of: move) + new.filter { $0 == move.to }
            }
            if change.stage == .useNew { fill[move.partition] = new }
        }
    }

    /// Newcomers that have to take returns from devices, and since when. They do if the old home may
    /// have lost a confirmed write, or devices could never give it back.
    var heirs: [ShardID: UInt64] {
        guard change.stage == .writeBoth else { return [:] }
        return change.moves.reduce(into: [:]) { heirs, move in
            let times = homes(of: move).old.compactMap { fenced[$0]?.returnsSince }
            guard times.count(where: { $0 == 0 }) < configuration.reads, let since = times.max(),
                since > fenced[move.to]?.returnsSince ?? 0
            else { return }
            heirs[move.to] = max(since, heirs[move.to] ?? 0)
        }
    }

    /// The shards that have to delete partitions. One that leaves the ring may be gone for good. One
    /// that is lost and comes back deletes them then.
    var cleaners: [ShardID] {
        guard change.stage == .cleanUp else { return [] }
        let gone: Set<ShardID> =
            absent.isEmpty ? [] : absent.subtracting(table.targetShards.map(\.id))
        let silent = lost.filter { fenced[$0] == nil }
        return Set(change.moves.map(\.from)).subtracting(gone.union(silent)).sorted()
    }
}
