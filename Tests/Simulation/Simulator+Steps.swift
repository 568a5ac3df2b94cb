internal import Ring

/// What happens from outside.
extension Simulator {
    func take(_ step: Step) {
        switch step.deed {
        case .edit(let edit, let item, let device, let list):
            self.edit(edit, item: item, device, list, step)
        case .read(let device, let list): read(device, list, step: step.number)
        case .fault(let fault, let milliseconds):
            tell("FAULT   \(fault.words(milliseconds))")
            noteDisturbance(by: fault, for: milliseconds)
            suffer(fault, for: milliseconds)
        }
    }

    private func suffer(_ fault: Step.Fault, for milliseconds: UInt64) {
        switch fault {
        case .loss, .repetition, .slowness, .cut:
            network.suffer(fault, until: now + milliseconds)
        case .pause(let shard):
            if let owner = shards[shard].owner { pause(owner.worker, for: milliseconds) }
        case .crash(let shard, let isCommitted):
            guard let owner = shards[shard].owner else { return }
            kill(owner.worker, isCommitted: isCommitted)
            if milliseconds > 0 { plan(.arrive, in: milliseconds) }
        case .scale(let count): scale(to: count)
        case .restart(let router):
            routers[router] = started(router)
            changes.leader = 1 - router
        case .emptyRedis:
            redisEmptiedAt = now
            for shard in shards { shard.stream = [] }
            // Owners report their last batches again.
            for shard in shards { shard.reportedBatch = shard.owner?.store.lastBatch ?? 0 }
            if schedule.changesRing { (changes.published, changes.request) = (nil, nil) }
            forgetLeases()
        case .clock(let device, let seconds): clocks[device] = seconds * 1_000
        case .backup(let shard): shards[shard].backup = shards[shard].schema.tables
        case .restore(let shard): replace(shard, by: shards[shard].backup)
        case .empty(let shard): replace(shard, by: ShardTables())
        case .restoreAll(let losesRedis): restoreAll(losesRedis: losesRedis)
        case .change(let target, let groupSize): beginChange(to: target, groupSize: groupSize)
        case .pauseChange:
            steer(ChangeRequest.pause)
            plan(.resumeChange, in: milliseconds)
        case .cancelChange: steer(ChangeRequest.cancel)
        case .slowOrders:
            network.suffer(fault, until: now + milliseconds)
            changes.slowUntil = now + milliseconds
        case .rivals:
            changes.rivalsUntil = now + milliseconds
            plan(.look, in: 0)
        case .down(let shard):
            shards[shard].restsUntil = now + milliseconds
            if let owner = shards[shard].owner { release(shard, by: owner.worker) }
        case .death(let shard): die(ring.shards[shard].server, for: milliseconds)
        case .backUpRing: beginBackup(taking: milliseconds)
        }
    }

    /// - Parameter losesRedis: whether Redis loses its data as well. Then nothing else may be able to
    ///   tell, so the operator marks the shards.
    private func restoreAll(losesRedis: Bool) {
        haveLostData = true
        if losesRedis { suffer(.emptyRedis, for: 0) }
        for (number, shard) in shards.enumerated().prefix(ring.table.shards.count) {
            var tables = shard.backup
            if losesRedis { tables.markRestored(now: now) }
            replace(number, by: tables)
        }
    }

    /// The transaction under way is lost with the tables. The worker does not notice at once.
    private func replace(_ shard: Int, by tables: ShardTables) {
        shards[shard].schema.tables = tables
        shards[shard].wasReplaced = true
        shards[shard].owner?.batch = []
        plan(.inspect(shard: shard), in: Self.inspectionMilliseconds)
    }

    /// Ends all faults. Devices send what waits, and are answered.
    func heal() {
        tell("All faults are over")
        network.heal()
        changes.isHealed = true
        for worker in workers {
            worker.pausedUntil = 0
            wake(worker)
        }
        if !workers.contains(where: { $0.isRunning && !$0.isLeaving }) { scale(to: 1) }
        if !gateways.isEmpty { comeBack() }
    }
}

extension Step.Fault {
    /// The fault as a person would tell it.
    fileprivate func words(_ milliseconds: UInt64) -> String {
        let time = "for \(milliseconds) ms"
        switch self {
        case .loss(let percent): return "\(time) \(percent) % of all messages are lost"
        case .repetition(let percent): return "\(time) \(percent) % of all messages arrive twice"
        case .slowness(let most): return "\(time) a quarter of all messages take up to \(most) ms"
        case .cut(let node): return "\(time) nobody reaches \(node)"
        case .pause(let shard): return "\(time) the worker of \(Node.shard(shard)) stands still"
        case .crash(let shard, let isCommitted):
            let fate = isCommitted ? "after the commit under way" : "before its commit"
            let next =
                milliseconds > 0 ? "the next one comes after \(milliseconds) ms" : "none comes"
            return "the worker of \(Node.shard(shard)) dies \(fate); \(next)"
        case .scale(let count): return "there are to be \(count) workers"
        case .restart(let router): return "\(Node.router(router)) starts anew"
        case .emptyRedis: return "Redis loses all messages"
        case .clock(let device, let seconds):
            return "the clock of \(Node.device(device)) is now wrong by \(seconds) s"
        case .backup(let shard): return "\(Node.shard(shard)) is copied"
        case .restore(let shard): return "the tables of \(Node.shard(shard)) return to their copy"
        case .empty(let shard): return "the tables of \(Node.shard(shard)) lose all rows"
        case .restoreAll(let losesRedis):
            let rest = losesRedis ? ", and Redis loses its data" : ""
            return "the tables of all shards return to their copies\(rest)"
        case .change(let target, _): return "an operator asks for placement \(target + 1)"
        case .pauseChange: return "\(time) the change is paused"
        case .cancelChange: return "the change is cancelled"
        case .slowOrders: return "\(time) the coordinator's orders are slow"
        case .rivals: return "\(time) both routers coordinate"
        case .down(let shard): return "\(time) the server of \(Node.shard(shard)) is down"
        case .death(let shard):
            return "\(milliseconds > 0 ? time : "for good") the server of \(Node.shard(shard)) dies"
        case .backUpRing: return "a backup begins"
        }
    }
}
