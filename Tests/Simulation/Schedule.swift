/// Who takes part, by number from 0.
package enum Node: Hashable, Sendable, CustomStringConvertible {
    case device(Int), router(Int), shard(Int)

    package var description: String {
        switch self {
        case .device(let number): "device \(number + 1)"
        case .router(let number): "router \(number + 1)"
        case .shard(let number): "s\(number + 1)"
        }
    }
}

/// One thing that happens from outside: a person does something, or something breaks.
package struct Step: Hashable, Sendable {
    package enum Edit: Hashable, Sendable { case add, rename, check, acquire, remove }

    package enum Fault: Hashable, Sendable {
        /// The network loses so many of 100 messages.
        case loss(percent: Int)
        /// The network delivers so many of 100 messages twice, the second time much later.
        case repetition(percent: Int)
        /// Every fourth message takes up to this long.
        case slowness(milliseconds: Int)
        /// Nothing reaches this node and nothing comes from it.
        case cut(Node)
        /// The worker of a shard stands still, and then goes on as if nothing had been.
        case pause(shard: Int)
        /// The worker of a shard dies, and after a while a new one comes, or none if that takes no
        /// time. The transactions under way are lost, or committed and nobody hears of it.
        case crash(shard: Int, isCommitted: Bool)
        /// From now on there are to be so many workers.
        case scale(workers: Int)
        /// A router forgets all requests under way.
        case restart(router: Int)
        /// Redis loses its data: all messages that wait or are on their way.
        case emptyRedis
        /// The clock of a device jumps, to so many seconds before or after the true time.
        case clock(device: Int, seconds: Int)
        /// The tables of a shard are copied, for `restore`.
        case backup(shard: Int)
        /// The tables of a shard become those of the last backup, under its running worker.
        case restore(shard: Int)
        /// The tables of a shard lose all rows, likewise.
        case empty(shard: Int)
        /// The tables of all shards become those of their last backups, or lose all rows without
        /// one. What they have lost has to come back from devices.
        case restoreAll(losesRedis: Bool)
        /// An operator asks for one of `RingLayout.targets`.
        case change(target: Int, groupSize: Int)
        case pauseChange
        case cancelChange
        /// A coordinator's orders take long, and so do some writes. The other router reads the
        /// table only when a shard refuses it. So routers differ in their epochs for longer.
        case slowOrders
        /// Both routers believe that it is their turn to coordinate.
        case rivals
        /// The shard's server does not answer, so nobody owns it.
        case down(shard: Int)
        /// The server of this shard dies with all its shards: for good, if that takes no time.
        case death(shard: Int)
        /// An operator backs up one shard after the other.
        case backUpRing
    }

    package enum Deed: Hashable, Sendable {
        /// - Parameter item: which of the items that the device shows.
        case edit(Edit, item: Int, device: Int, list: Int)
        case read(device: Int, list: Int)
        case fault(Fault, milliseconds: UInt64)
    }

    /// Names the step, also in a schedule from which others were left out.
    package let number: Int
    package let atMilliseconds: UInt64
    package let deed: Deed
}

/// All that happens from outside in one history. Whatever else is random, such as how long a
/// message takes, follows from the seed and from the step that the message belongs to. So leaving
/// out a step changes little of the rest.
package struct Schedule: Hashable, Sendable {
    static let deviceCount = 3
    static let routerCount = 2

    package private(set) var seed: UInt64
    /// How many workers there are at the beginning.
    let workerCount: Int
    /// From then on nothing is broken.
    let healsAtMilliseconds: UInt64
    /// In the order of time.
    package private(set) var steps: [Step]

    /// - Parameter deeds: what happens, each after so many milliseconds.
    package init(
        seed: UInt64, _ deeds: [(atMilliseconds: UInt64, deed: Step.Deed)],
        healsAtMilliseconds: UInt64 = 4_500, workers: Int = 5
    ) {
        self.seed = seed
        workerCount = workers
        self.healsAtMilliseconds = healsAtMilliseconds
        let order = deeds.indices.sorted {
            (deeds[$0].atMilliseconds, $0) < (deeds[$1].atMilliseconds, $1)
        }
        steps = order.enumerated().map { number, place in
            Step(
                number: number, atMilliseconds: deeds[place].atMilliseconds,
                deed: deeds[place].deed)
        }
    }

    /// Whether all servers lose data at once.
    var restoresAll: Bool { steps.contains(where: \.deed.restoresAll) }

    /// Whether the ring has the balancer's own tables. Otherwise it is `RingLayout.sparse`.
    var movesAllPartitions: Bool { seed / 2 % 400 == 201 }

    var changesRing: Bool {
        steps.contains { if case .fault(.change, _) = $0.deed { true } else { false } }
    }

    var hasDeath: Bool {
        steps.contains { if case .fault(.death, _) = $0.deed { true } else { false } }
    }

    func has(_ fault: Step.Fault) -> Bool {
        steps.contains { if case .fault(fault, _) = $0.deed { true } else { false } }
    }

    func without(_ range: Range<Int>) -> Schedule {
        var less = self
        less.steps.removeSubrange(range.clamped(to: steps.indices))
        return less
    }

    /// The same steps with other delays. Whether the ring is surveyed during the faults also
    /// follows from the seed, by its last bit, and stays as it is.
    func reseeded(_ number: UInt64) -> Schedule {
        var other = self
        other.seed = seed &+ 2 * number
        return other
    }
}
