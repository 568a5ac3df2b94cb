internal import Chaos
internal import ListCRDT
internal import Ring
internal import ShardStore

/// Servers that die, and the operator who gets rid of them.
extension Simulator {
    /// After this time routers go on without a shard.
    static let silenceMilliseconds: UInt64 = 2_000
    /// After a fault, a shard may need a new owner, and a router has to ask again.
    private static let recoveryMilliseconds: UInt64 = 1_000
    private static let operatorMilliseconds: UInt64 = 1_000

    /// The servers that answer.
    var reached: Set<ServerID> {
        guard let death, death.until > now else { return ring.servers }
        return ring.servers.subtracting([death.server])
    }

    /// Whether the injected faults can have silenced a shard for so long that a change goes on without it.
    /// The routers are not asked, or one that gives up too early would excuse itself.
    func mayBeGivenUp(_ id: ShardID) -> Bool {
        schedule.hasDeath
            && disturbedMilliseconds[ring.number(of: id)] ?? 0 >= Self.silenceMilliseconds
    }

    func noteDisturbance(by fault: Step.Fault, for milliseconds: UInt64) {
        for number in shards.indices {
            let isHit =
                switch fault {
                case .death(let shard): ring.shards[shard].server == ring.shards[number].server
                case .cut(.shard(let shard)), .down(let shard): shard == number
                case .pause(let shard), .crash(let shard, _):
                    shards[shard].owner?.worker === shards[number].owner?.worker
                case .loss, .slowness, .cut(.router), .emptyRedis: true
                default: false
                }
            let isLasting =
                switch fault {
                case .death, .crash: milliseconds == 0
                default: false
                }
            guard isHit else { continue }
            disturbedMilliseconds[number, default: 0] +=
                (isLasting ? Self.silenceMilliseconds : milliseconds) + Self.recoveryMilliseconds
        }
    }

    func die(_ server: ServerID, for milliseconds: UInt64) {
        death = (server, milliseconds == 0 ? .max : now + milliseconds)
        for (number, shard) in shards.enumerated() where ring.shards[number].server == server {
            shard.former = nil
            if let owner = shard.owner { release(number, by: owner.worker) }
            shard.lease = Lease(isGivenBack: true)
        }
        plan(.look, in: Self.routerLookMilliseconds)
        plan(milliseconds == 0 ? .operate : .stir, in: milliseconds)
    }

    /// The operator cancels a change only if it waits to move something to the dead server. Once no
    /// change is under way, they drain that server.
    func operate() {
        guard let server = death?.server else { return }
        let dead = ring.table.shards.filter { $0.server == server }.map(\.id)
        if changes.isHealed, let table = changes.published, table.epoch == ring.table.epoch {
            if let change = table.change {
                let isStuck =
                    dead.contains(where: table.isNew)
                    || change.moves.contains { dead.contains($0.to) }
                if isStuck, !change.isCancelled { steer(ChangeRequest.cancel) }
            } else if !dead.isEmpty {
                drain(dead, from: table)
            } else if changes.request?.applied(to: table) == nil {
                return
            }
        }
        plan(.operate, in: Self.operatorMilliseconds)
    }

    private func drain(_ dead: [ShardID], from table: PlacementTable) {
        guard let target = try? ring.replacing(dead, in: table),
            let first = table.beginning(target, groupSize: Partition.count)
        else { return report(.unsettled("the dead server cannot be drained")) }
        tell("An operator drains \(dead)")
        post(.begin(first))
    }

    /// What `OwnedShard` does with the partitions that have moved away meanwhile.
    func dropLeftovers(of number: Int, by table: PlacementTable) {
        let shard = shards[number]
        let leftovers = shard.schema.tables.owner.leftovers(of: ring.shards[number].id, by: table)
        shard.takenOverIn = table.epoch
        guard !leftovers.isEmpty, bug != .noLeftovers else { return }
        for (document, _) in shard.schema.tables.delete(leftovers) {
            shard.committed[document] = nil
        }
        for list in ring.lists.indices { checkEveryRead(of: list) }
    }
}
