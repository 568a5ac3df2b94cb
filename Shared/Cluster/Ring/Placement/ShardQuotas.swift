/// Determines how many replicas of partitions each shard stores.
///
/// A home spreads over as many zones as possible: with N replicas and Z zones at most `perHome` = N
/// − min(N, Z) + 1 of them lie in one zone. So a zone with n shards can store at most 256 ·
/// min(perHome, n) replicas.
///
/// Within these limits the 256 · N replicas are spread evenly. If the even share of a zone exceeds
/// its limit, the zone is full and stores exactly its limit. What is left is shared evenly by the
/// shards of all other zones. In each such group every shard stores ⌊mean⌋ or ⌈mean⌉ replicas. If
/// no zone is full, that is ⌊256 N / S⌋ or ⌈256 N / S⌉ for all S shards.
struct ShardQuotas {
    /// Shards that share evenly: each stores `floor` replicas, and `extra` of them store one more.
    struct Group: Equatable {
        let members: [Int]
        let floor: Int
        let extra: Int
    }

    /// The most replicas of one home that may lie in one zone.
    let perHome: Int
    /// Zone number of each shard, in the shards' order.
    let zoneOfShard: [Int]
    let zoneCount: Int
    private(set) var groups: [Group] = []
    /// The most replicas that each zone can store.
    private let capacity: [Int]

    init(shards: [Shard], replicas: Int) {
        var zones: [Zone] = []
        for zone in shards.map(\.zone).sorted() where zones.last != zone { zones.append(zone) }
        let zoneOfShard = shards.map { shard in zones.firstIndex(of: shard.zone) ?? 0 }
        let perHome = replicas - min(replicas, zones.count) + 1
        let sizes = zones.indices.map { zone in zoneOfShard.count { $0 == zone } }
        self.perHome = perHome
        self.zoneOfShard = zoneOfShard
        zoneCount = zones.count
        capacity = sizes.map { Partition.count * min(perHome, $0) }
        level(total: Partition.count * replicas, sizes: sizes)
    }

    private mutating func level(total: Int, sizes: [Int]) {
        var open = Array(sizes.indices)
        var remaining = total
        while !open.isEmpty {
            let members = open.reduce(0) { $0 + sizes[$1] }
            let full = open.filter { sizes[$0] * remaining > capacity[$0] * members }
            if full.isEmpty { return share(remaining, among: open) }
            for zone in full {
                share(capacity[zone], among: [zone])
                remaining -= capacity[zone]
            }
            open.removeAll(where: full.contains)
        }
    }

    private mutating func share(_ total: Int, among zones: [Int]) {
        let members = zoneOfShard.indices.filter { zones.contains(zoneOfShard[$0]) }
        groups.append(
            Group(members: members, floor: total / members.count, extra: total % members.count))
    }

    /// The fewest replicas that must be copied to fulfil the quotas, if the shards now store
    /// `held`. These are the replicas that shards lack of `floor`, and those of `extra` that cannot
    /// go to shards which already have one more.
    func minimumMoves(held: [Int]) -> Int {
        groups.reduce(0) { sum, group in
            let lacking = group.members.reduce(0) { $0 + max(0, group.floor - held[$1]) }
            let free = (0..<zoneCount).reduce(0) { $0 + freeExtras(in: $1, of: group, held: held) }
            return sum + lacking + max(0, group.extra - free)
        }
    }

    private func freeExtras(in zone: Int, of group: Group, held: [Int]) -> Int {
        let members = group.members.filter { zoneOfShard[$0] == zone }
        return min(
            members.count { held[$0] > group.floor }, capacity[zone] - members.count * group.floor)
    }

    /// Whether shards that store `held` replicas fulfil their quotas.
    func allow(held: [Int]) -> Bool {
        groups.allSatisfy { group in
            let beyond = group.members.map { held[$0] - group.floor }
            return beyond.allSatisfy { $0 == 0 || $0 == 1 } && beyond.reduce(0, +) == group.extra
        }
    }
}
