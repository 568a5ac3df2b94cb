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

    /// The shards without which the stage cannot end. None if its barrier is passed.
    var awaited: [ShardID] {
        let all = change.stage == .prepare ? table.targetShards.map(\.id).filter(table.isNew) : []
        return Set(all.filter { fenced[$0] == nil } + change.moves.flatMap(awaited(for:))).sorted()
    }

    private func awaited(for move: RingChange.Move) -> [ShardID] {
        let (old, new) = homes(of: move)
        let barrier = [old, new].flatMap { home in
            let open = home.filter { fenced[$0] == nil }
            return home.count - open.count < configuration.barrier ? open : []
        }
        let isUnfit = { (shard: ShardID) in !isFit(shard, in: move.partition) }
        switch change.stage {
        case .prepare, .readNew: return barrier
        case .writeBoth:
            let lacksSources = sources(of: move).count < configuration.reads
            return barrier + (lacksSources ? old.filter(isUnfit) : []) + [move.to].filter(isUnfit)
        case .useNew: return barrier + new.filter(isUnfit)
        case .cleanUp:
            return cleaners.contains(move.from) && fenced[move.from] == nil ? [move.from] : []
        }
    }

    private func homes(of move: RingChange.Move) -> (old: [ShardID], new: [ShardID]) {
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
        change.moves.reduce(into: [:]) { fill, move in
            if change.stage == .writeBoth { fill[move.partition] = sources(of: move) + [move.to] }
            if change.stage == .useNew { fill[move.partition] = homes(of: move).new }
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

    /// The shards that have to delete partitions. One that leaves the ring may be gone for good.
    var cleaners: [ShardID] {
        guard change.stage == .cleanUp else { return [] }
        let gone = absent.isEmpty ? [] : absent.subtracting(table.targetShards.map(\.id))
        return Set(change.moves.map(\.from)).subtracting(gone).sorted()
    }
}
