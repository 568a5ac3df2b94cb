/// Sees to it that any two shards share about equally many homes. The reads of a dead shard fall on
/// those that share homes with it, and should not fall on a few.
///
/// It exchanges a replica of one partition for a replica of another as long as that lowers the sum
/// of squared pair counts, for at most 12 rounds. An exchange leaves the number of replicas of
/// every shard as it was, leaves each home in as many zones as possible, and never adds a move.
struct PairSpreading {
    private static let roundsMax = 12

    private var homes: [[Int]]
    private var partitionsOfShard: [[Int]]
    /// How many homes two shards share: a symmetric matrix of `shardCount` × `shardCount`.
    private var shared: [Int]
    private let shardCount: Int
    private let zoneOfShard: [Int]
    private let perHome: Int
    private let former: FormerHomes

    static func improve(_ homes: inout [[Int]], quotas: ShardQuotas, former: FormerHomes) {
        var spreading = PairSpreading(homes: homes, quotas: quotas, former: former)
        var rounds = 0
        while rounds < roundsMax, spreading.improveOnce() { rounds += 1 }
        homes = spreading.homes
    }

    private init(homes: [[Int]], quotas: ShardQuotas, former: FormerHomes) {
        self.homes = homes
        zoneOfShard = quotas.zoneOfShard
        perHome = quotas.perHome
        self.former = former
        shardCount = quotas.zoneOfShard.count
        partitionsOfShard = Array(repeating: [], count: shardCount)
        shared = Array(repeating: 0, count: shardCount * shardCount)
        for (partition, home) in homes.enumerated() {
            for shard in home {
                partitionsOfShard[shard].append(partition)
                for other in home where other != shard { shared[shard * shardCount + other] += 1 }
            }
        }
    }

    private mutating func improveOnce() -> Bool {
        var improved = false
        for partition in 0..<Partition.count {
            for shard in homes[partition] where exchange(shard, of: partition) { improved = true }
        }
        return improved
    }

    /// Tries to replace `shard` in the home of `partition` by another shard, whose place in some
    /// other home `shard` takes.
    private mutating func exchange(_ shard: Int, of partition: Int) -> Bool {
        for other in 0..<shardCount {
            // Only looks further if this half of the exchange helps by itself. Nearly every
            // exchange that helps has such a half, and each half is tried first at some point.
            guard !addsMove(partition, from: shard, to: other),
                fits(other, partition, insteadOf: shard)
            else {
                continue
            }
            let gain = change(partition, from: shard, to: other)
            guard gain < 0 else { continue }
            for second in partitionsOfShard[other] {
                guard !addsMove(second, from: other, to: shard),
                    fits(shard, second, insteadOf: other)
                else { continue }
                let common = homes[partition].count { $0 != shard && homes[second].contains($0) }
                guard gain + change(second, from: other, to: shard) < 2 * common else { continue }
                replace(shard, by: other, in: partition)
                replace(other, by: shard, in: second)
                return true
            }
        }
        return false
    }

    private func addsMove(_ partition: Int, from shard: Int, to other: Int) -> Bool {
        former.contains(shard, partition) && !former.contains(other, partition)
    }

    private func fits(_ shard: Int, _ partition: Int, insteadOf leaving: Int) -> Bool {
        let zone = zoneOfShard[shard]
        var sameZone = 0
        for member in homes[partition] {
            if member == shard { return false }
            if member != leaving, zoneOfShard[member] == zone { sameZone += 1 }
        }
        return sameZone < perHome
    }

    /// Half the change of the sum of squares if a home has `other` instead of `shard`.
    private func change(_ partition: Int, from shard: Int, to other: Int) -> Int {
        var sum = 0
        for member in homes[partition] where member != shard {
            sum += shared[other * shardCount + member] - shared[shard * shardCount + member] + 1
        }
        return sum
    }

    private mutating func replace(_ shard: Int, by other: Int, in partition: Int) {
        for member in homes[partition] where member != shard {
            adjust(shard, member, by: -1)
            adjust(other, member, by: 1)
        }
        homes[partition].removeAll { $0 == shard }
        homes[partition].append(other)
        partitionsOfShard[shard].removeAll { $0 == partition }
        partitionsOfShard[other].append(partition)
    }

    private mutating func adjust(_ shard: Int, _ other: Int, by amount: Int) {
        shared[shard * shardCount + other] += amount
        shared[other * shardCount + shard] += amount
    }
}
