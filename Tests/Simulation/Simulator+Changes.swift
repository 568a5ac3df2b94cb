internal import Chaos
internal import ListCRDT
internal import Ring
internal import RingRouter
internal import ShardStore
internal import TestSupport

/// What Redis, operators and the simulator itself know of changes of the ring.
struct Changes {
    /// Every table that was decided, oldest first.
    var decided: [PlacementTable]
    /// The one in Redis.
    var published: PlacementTable?
    var request: ChangeRequest?
    /// An operator's last request, also if Redis has lost it.
    var asked: ChangeRequest?
    /// The router that has the turn to coordinate. Until `rivalsUntil` the other believes so too.
    var leader = 0
    var rivalsUntil: UInt64 = 0
    /// Until then the other does not look at the table.
    var slowUntil: UInt64 = 0
    var isLookPlanned = false
    var lookCount = 0
    var isHealed = false
    /// Of each list, everything that a router has confirmed or shown.
    var told: [Context]
    /// The same at the time when the present group began to use only its new replica sets.
    var toldBeforeUse: [Context] = []
    var provocationCount = 0
    var backup: SimulatedBackup?

    init(_ ring: RingLayout) {
        (decided, published) = ([ring.table], ring.table)
        told = ring.lists.map { _ in Context() }
    }
}

/// How changes of the ring are asked for, and how tables get around.
extension Simulator {
    // MARK: - Operators

    /// Asks for this target, unless it has a shard that was drained.
    func beginChange(to target: Int, groupSize: Int) {
        guard let table = changes.published else { return }
        let drained = Set(changes.decided.flatMap(\.shards)).subtracting(table.shards)
        guard drained.isDisjoint(with: ring.targets[target].shards),
            let first = table.beginning(ring.targets[target], groupSize: groupSize)
        else { return }
        post(.begin(first))
    }

    func steer(_ request: (UInt64) -> ChangeRequest) {
        if let change = changes.published?.change { post(request(change.firstEpoch)) }
    }

    func post(_ request: ChangeRequest) {
        (changes.request, changes.asked) = (request, request)
        plan(.look, in: 1)
    }

    // MARK: - Routers

    /// Routers read the table and the request. They do so again and again while there is a change.
    func lookAtChanges() {
        guard schedule.changesRing else { return }
        if changes.isHealed, let change = changes.published?.change, change.isPaused {
            changes.request = .resume(change: change.firstEpoch)
        }
        // `larder ring` repeats its request until it sees the change begin. Nobody else looks for a
        // first table that was decided and never announced.
        if changes.isHealed, changes.request == nil, let published = changes.published,
            published.change == nil, published.epoch < ring.table.epoch
        {
            changes.request = changes.asked
        }
        for router in routers.indices {
            let isLeader = router == changes.leader
            if let table = changes.published, isLeader || changes.slowUntil <= now {
                feed(.placement(table), to: router)
            }
            feed(
                .lead(
                    isLeader || changes.rivalsUntil > now, request: isLeader ? changes.request : nil
                ),
                to: router)
        }
        let isBusy =
            ring.table.change != nil || changes.published?.epoch != ring.table.epoch
            || changes.slowUntil > now
            || routers.contains { $0.core.needsCoordinator(for: changes.request) }
        guard isBusy, !changes.isLookPlanned else { return }
        changes.isLookPlanned = true
        plan(.lookAgain, in: Self.routerLookMilliseconds)
    }

    func lookAgain() {
        changes.isLookPlanned = false
        changes.lookCount += 1
        // A shard that is behind holds the change up until a survey has made it whole.
        if changes.isHealed, changes.lookCount % 8 == 0 { plan(.survey(router: 0), in: 0) }
        // The turn goes to a router that wants it.
        if !routers[changes.leader].core.needsCoordinator(for: changes.request) {
            changes.leader = 1 - changes.leader
        }
        plan(.look, in: 0)
    }

    func decide(_ table: PlacementTable) {
        if let other = changes.decided.first(where: { $0.epoch == table.epoch }) {
            if other != table { report(.misplaced("two tables have epoch \(table.epoch)")) }
            return
        }
        let stage = table.change.map { "\($0.stage)\($0.isCancelled ? ", cancelled" : "")" }
        changes.decided.append(table)
        if ring.table.change?.stage == .readNew, table.change?.stage != .readNew {
            changes.toldBeforeUse = changes.told
        }
        ring.follow(table)
        tell("EPOCH \(table.epoch): \(stage ?? "the change has ended"); \(homesInWords)")
        checkZones(of: table)
        for list in ring.lists.indices { checkEveryRead(of: list) }
        provoke()
    }

    private var homesInWords: String {
        ring.lists.map { "\(ring.table.holders(of: Partition(of: $0)))" }.joined(separator: " ")
    }

    /// An epoch is short, so few steps of a schedule would fall into it. After a restore, devices
    /// are rather to come back when the change is over.
    private func provoke() {
        guard !schedule.restoresAll else { return }
        var dice = SeededRandom(seed: schedule.seed ^ ring.table.epoch << 40)
        for _ in 0..<dice.below(4) {
            changes.provocationCount += 1
            let device = dice.below(devices.count)
            let deed: Step.Deed =
                dice.below(4) == 0
                ? .read(device: device, list: 0) : .edit(.add, item: 0, device: device, list: 0)
            let step = Step(
                number: 1 << 21 + changes.provocationCount, atMilliseconds: milliseconds, deed: deed
            )
            plan(.step(step), in: UInt64(dice.below(dice.below(2) == 0 ? 30 : 300)))
        }
    }

    // MARK: - Workers

    /// What `PlacementKeeper` does: the newer of the worker's table and Redis' wins.
    func exchangeTables(_ worker: SimulatedWorker) {
        guard schedule.changesRing else { return }
        let stored = changes.published == nil ? shards.compactMap(\.schema.tables.placement) : []
        for table in stored + [changes.published].compactMap(\.self) { worker.note(table) }
        publish(worker.table)
        for shard in shards where shard.owner?.worker === worker { shard.keep(worker.table) }
    }

    private func publish(_ table: PlacementTable) {
        guard table.epoch > changes.published?.epoch ?? 0 else { return }
        changes.published = table
        stirWorkers()
    }

    /// The table by which a shard refuses requests, if it knows this one.
    func enforced(_ table: PlacementTable) -> PlacementTable {
        guard let open = bug?.stagesWithoutBarrier, !open.isEmpty else { return table }
        return changes.decided.last { each in
            each.epoch <= table.epoch && each.change.map { !open.contains($0.stage) } ?? true
        } ?? table
    }

    /// What `ShardOrders` does.
    func obey(_ order: Message, at number: Int, _ owner: Ownership) throws(ShardFailure)
        -> ChangeResult?
    {
        guard let payload = try? ChangePayload(decoding: order.part.payload) else { return nil }
        let (shard, id) = (shards[number], ring.shards[number].id)
        if owner.worker.table.epoch > payload.table.epoch { return .newer(owner.worker.table) }
        publish(payload.table)
        owner.worker.note(payload.table)
        if bug == .noMajority, payload.isBallot {
            shard.schema.tables.vote = Bug.vote(for: payload)
        }
        let standing = try owner.store.carryOut(payload, at: id, now: now)
        shard.keep(payload.table)
        let leaving = payload.leaving(id)
        for (list, document) in ring.lists.enumerated()
        where leaving.contains(Partition(of: document)) {
            guard shard.committed.removeValue(forKey: document) != nil else { continue }
            checkThreeCopies(of: list, deletedBy: payload.table)
            checkEveryRead(of: list)
        }
        guard bug == .noHeirs else { return .done(standing) }
        var silent = ShardStanding(owner: standing.owner, behind: standing.behind, returnsSince: 0)
        (silent.vote, silent.hasMore) = (standing.vote, standing.hasMore)
        return .done(silent)
    }
}
