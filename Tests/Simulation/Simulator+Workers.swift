internal import Ring
internal import StorageReplica
internal import TestSupport

/// Workers that come and go, and the leases that they share.
///
/// Everything about leases is four times as fast as in reality, so that a history needs fewer
/// seconds. Nobody renews leases step by step: one lasts until its holder falls silent, and then for
/// a while.
extension Simulator {
    private static let haste: UInt64 = 4
    private static let leaseMilliseconds = 5_000 / haste
    private static let renewalMilliseconds = 1_500 / haste
    /// How long others see a worker that has fallen silent.
    private static let presenceMilliseconds = 6_000 / haste
    private static let announcementMilliseconds = 2_000 / haste
    private static let lookMilliseconds = 500 / haste
    /// How long a shard is left alone that its worker could not go on with.
    private static let restMilliseconds = 500 / haste
    private static let takeOverMilliseconds: UInt64 = 10

    /// The first workers share the shards as they would after some time.
    func beginWorkers() {
        for _ in 0..<schedule.workerCount { arrive() }
        let plan = LeasePlan(
            ring.table.shards, among: workers.map { .init($0.name, servers: ring.servers) },
            holders: [:])
        for (number, shard) in ring.table.shards.enumerated() {
            guard let worker = workers.first(where: { $0.name == plan.workers[shard.id] }) else {
                continue
            }
            shards[number].lease = Lease(holder: worker)
            own(number, worker, isFounded: false)
            shards[number].keep(ring.table)
        }
    }

    private func own(_ number: Int, _ worker: SimulatedWorker, isFounded: Bool = true) {
        let shard = shards[number]
        let isNew = worker.table.isNew(ring.shards[number].id) && bug != .newIsRestored
        let store = ShardTwin(
            shard.schema, knownBatch: shard.reportedBatch, isFounded: isFounded && !isNew, now: now,
            isBlind: bug == .keptMemory)
        if let stored = shard.schema.tables.placement { worker.note(stored) }
        dropLeftovers(of: number, by: worker.table)
        if shard.schema.isBehind { shard.wasBehind = true }
        // What the last owner has not finished is still in the stream.
        shard.stream = (shard.owner?.batch ?? []) + shard.stream
        shard.former = shard.owner
        shard.owner = Ownership(worker, store)
        shard.reportedBatch = store.lastBatch
    }

    func arrive() {
        workers.append(
            SimulatedWorker(
                workers.count + 1, seenFrom: now, changes.published ?? changes.decided[0]))
    }

    private func dice(_ salt: Int) -> SeededRandom {
        SeededRandom(seed: schedule.seed ^ now << 8 ^ UInt64(salt))
    }

    // MARK: - Looking at the ring

    /// Has every worker look at the ring soon, because something has changed.
    func stirWorkers() {
        for (number, worker) in workers.enumerated() where worker.isRunning && !worker.isWoken {
            worker.isWoken = true
            var dice = dice(number)
            plan(.lookAtRing(worker: number), in: UInt64(dice.below(Int(Self.lookMilliseconds))))
        }
    }

    func lookAtRing(_ number: Int) {
        let worker = workers[number]
        worker.isWoken = false
        guard worker.isRunning, worker.pausedUntil <= now else { return }
        renew(worker)
        exchangeTables(worker)
        let ids = worker.table.shards.map(\.id)
        let members = ids.map { shards[ring.number(of: $0)] }
        let holders = zip(ids, members).compactMap { id, shard in
            shard.lease.holder(at: now).map { (id, $0.name) }
        }
        let seen = workers.filter { $0 === worker || $0.isSeen.contains(now) }
        let unready = zip(ids, members).filter { $1.owner == nil || $1.schema.isBehind }.map(\.0)
        let duties = worker.core.look(
            at: .init(
                table: worker.table, shards: worker.table.shards,
                workers: seen.map { .init($0.name, servers: $0.isLeaving ? [] : reached) },
                holders: Dictionary(holders) { $1 }, unready: Set(unready)),
            isLeaving: worker.isLeaving, now: milliseconds * Self.haste)
        for (place, id) in ring.shards.map(\.id).enumerated() {
            if duties.givingBack.contains(id) || !ids.contains(id) { giveBack(place, by: worker) }
            if duties.taking.contains(id) { take(place, by: worker, number) }
        }
        if worker.isLeaving, !shards.contains(where: { $0.lease.holder === worker }) {
            worker.isRunning = false
            worker.isSeen = worker.isSeen.clamped(to: 0..<now)
            tell("\(worker.name) has stopped")
            stirWorkers()
        } else if worker.isLeaving
            || duties.planned.contains(where: { id in
                !holders.contains { $0.0 == id }
            })
        {
            // There is more to do.
            worker.isWoken = true
            plan(.lookAtRing(worker: number), in: Self.lookMilliseconds)
        }
    }

    /// Renews the leases in which the worker still believes, and learns which ones it has lost.
    private func renew(_ worker: SimulatedWorker) {
        for (number, shard) in shards.enumerated() {
            if shard.former?.worker === worker { shard.former = nil }
            let holder = shard.lease.holder(at: now)
            if holder === worker { shard.lease.endsAt = .max }
            guard let owner = shard.owner, owner.worker === worker else { continue }
            if owner.endsAt > now, holder == nil || holder === worker {
                shard.lease = Lease(holder: worker)
                owner.endsAt = .max
            } else {
                release(number, by: worker)
            }
        }
    }

    private func take(_ place: Int, by worker: SimulatedWorker, _ number: Int) {
        let shard = shards[place]
        // Redis has lost its leases, and perhaps somebody believes in this one.
        let isDoubtful = leasesPausedUntil > now && !shard.lease.isGivenBack
        guard shard.restsUntil <= now, !isDoubtful, reached.contains(ring.shards[place].server)
        else {
            return
        }
        shard.lease = Lease(holder: worker)
        plan(.takeOver(shard: place, worker: number), in: Self.takeOverMilliseconds)
    }

    func takeOver(_ number: Int, by worker: SimulatedWorker) {
        let shard = shards[number]
        guard worker.isRunning, shard.lease.holder(at: now) === worker else { return }
        guard worker.pausedUntil <= now else {
            let place = workers.firstIndex { $0 === worker } ?? 0
            return plan(.takeOver(shard: number, worker: place), in: worker.pausedUntil - now)
        }
        own(number, worker)
        tell("\(worker.name) owns \(Node.shard(number))")
        plan(.look, in: Self.routerLookMilliseconds)
        stirWorkers()
        if shard.schema.isBehind {
            tell("\(Node.shard(number)) knows that it is behind")
            if !isSurveyed { readSoon(listsOf: number) }
        }
        work(number)
    }

    // MARK: - Giving back

    private func giveBack(_ number: Int, by worker: SimulatedWorker) {
        guard let owner = shards[number].owner, owner.worker === worker else { return }
        owner.isEnding = true
        if owner.batch.isEmpty { release(number, by: worker) }
    }

    func release(_ number: Int, by worker: SimulatedWorker) {
        let shard = shards[number]
        tell("\(worker.name) no longer owns \(Node.shard(number))")
        shard.stream = (shard.owner?.batch ?? []) + shard.stream
        shard.owner = nil
        if shard.lease.holder === worker { shard.lease = Lease(isGivenBack: true) }
        plan(.look, in: Self.routerLookMilliseconds)
        stirWorkers()
    }

    /// The worker finds other tables than it remembers, and has the shard taken over anew.
    func giveUp(_ number: Int) {
        guard let owner = shards[number].owner else { return }
        tell("\(owner.worker.name) finds that the tables of \(Node.shard(number)) are not its own")
        shards[number].restsUntil = now + Self.restMilliseconds
        release(number, by: owner.worker)
        plan(.stir, in: Self.restMilliseconds)
    }

    // MARK: - Coming and going

    /// The worker says nothing more to Redis. After a while its leases run out, and then nobody sees
    /// it.
    private func fallSilent(_ worker: SimulatedWorker) {
        var dice = dice(workers.count)
        let (lease, presence) = (
            now + Self.leaseMilliseconds - UInt64(dice.below(Int(Self.renewalMilliseconds))),
            now + Self.presenceMilliseconds - UInt64(dice.below(Int(Self.announcementMilliseconds)))
        )
        for shard in shards where shard.lease.holder === worker {
            shard.lease.endsAt = min(shard.lease.endsAt, lease)
            if shard.owner?.worker === worker { shard.owner?.endsAt = shard.lease.endsAt }
        }
        worker.isSeen = worker.isSeen.clamped(to: 0..<presence)
        plan(.stir, in: lease - now)
        plan(.stir, in: presence - now)
        plan(.look, in: lease - now)
    }

    func pause(_ worker: SimulatedWorker, for milliseconds: UInt64) {
        worker.pausedUntil = max(worker.pausedUntil, now + milliseconds)
        fallSilent(worker)
        plan(.wake(worker: workers.firstIndex { $0 === worker } ?? 0), in: milliseconds)
    }

    /// A worker that stood still goes on, and learns soon what it has lost.
    func wake(_ worker: SimulatedWorker) {
        guard worker.isRunning, worker.pausedUntil <= now else { return }
        worker.isSeen = min(worker.isSeen.lowerBound, now)..<UInt64.max
        renew(worker)
        for (number, shard) in shards.enumerated() where shard.owner?.worker === worker {
            work(number)
        }
        stirWorkers()
    }

    /// - Parameter isCommitted: whether the transactions under way are committed, though nobody
    ///   hears of it.
    func kill(_ worker: SimulatedWorker, isCommitted: Bool) {
        worker.isRunning = false
        fallSilent(worker)
        for shard in shards {
            guard let owner = shard.owner, owner.worker === worker else { continue }
            // Whatever was under way is still in the stream, so that the next worker does it again.
            shard.stream = owner.batch + shard.stream
            if isCommitted { _ = try? shard.commit(owner, now: now) }
            shard.owner = nil
        }
    }

    /// Redis has lost all leases. Those who believe in theirs renew them at once.
    func forgetLeases() {
        for shard in shards { shard.lease = Lease() }
        for (number, worker) in workers.enumerated() where worker.isRunning {
            var dice = dice(number)
            let delay = UInt64(dice.below(Int(Self.announcementMilliseconds)))
            worker.isSeen = (now + delay)..<max(worker.isSeen.upperBound, now + delay)
        }
        leasesPausedUntil = now + Self.leaseMilliseconds
        stirWorkers()
        plan(.stir, in: Self.leaseMilliseconds)
    }

    /// Whether every shard is served by the worker that should.
    var areShardsShared: Bool {
        let ids = ring.table.shards.map(\.id)
        let holders = ids.compactMap { id in
            shards[ring.number(of: id)].owner.map { (id, $0.worker.name) }
        }
        let plan = LeasePlan(
            ring.table.shards,
            among: workers.filter(\.isRunning).map { .init($0.name, servers: ring.servers) },
            holders: Dictionary(holders) { $1 })
        return holders.count == ids.count && plan.moves.isEmpty
    }

    /// Starts workers, or tells the oldest ones to stop, until so many are left.
    func scale(to count: Int) {
        let staying = workers.filter { $0.isRunning && !$0.isLeaving }
        for _ in staying.count..<max(count, staying.count) { arrive() }
        for worker in staying.dropLast(count) { worker.isLeaving = true }
        stirWorkers()
    }
}
