internal import Chaos
internal import ListCRDT
internal import Ring

/// What `larder backup` has read so far.
struct SimulatedBackup {
    let table: PlacementTable
    /// What was confirmed when it began.
    let told: [Context]
    /// How long the dump of one shard takes.
    let milliseconds: UInt64
    var dumps: [ShardID: ShardTables] = [:]
}

/// What must hold while the ring changes.
extension Simulator {
    private func shard(_ id: ShardID) -> SimulatedShard { shards[ring.number(of: id)] }

    /// Looks at every read that any router could still begin, with any table that enough shards do not
    /// refuse. Each has to find all that was confirmed or shown.
    func checkEveryRead(of list: Int) {
        guard !schedule.restoresAll, violations.isEmpty, !changes.told[list].isEmpty else { return }
        let (document, partition) = (ring.lists[list], Partition(of: ring.lists[list]))
        let fences = shards.map { $0.newestTable.map { enforced($0).epoch } ?? 0 }
        for table in changes.decided {
            let isOpen = { (id: ShardID) in fences[self.ring.number(of: id)] <= table.epoch }
            let voters = table.home(of: partition).filter(isOpen)
            guard voters.count >= 2, table.secondHome(of: partition)?.count(where: isOpen) ?? 2 >= 2
            else { continue }
            let held = voters.map { shard($0).committed[document] ?? Context() }
            if let missed = Self.missedByTwo(of: held, changes.told[list]) {
                return report(
                    .lost(missed, holder: "could be missed by a read of epoch \(table.epoch)"))
            }
        }
    }

    /// What some two of these copies both lack. Nil if there is nothing.
    private static func missedByTwo(of copies: [Context], _ wanted: Context) -> Context? {
        for one in copies.indices {
            for other in copies.indices.dropFirst(one + 1) {
                let missed = wanted.subtracting(copies[one]).subtracting(copies[other])
                if !missed.isEmpty { return missed }
            }
        }
        return nil
    }

    /// A replica is deleted only when three others have what it may have had, or one was given up.
    func checkThreeCopies(of list: Int, deletedBy table: PlacementTable) {
        guard !schedule.restoresAll, table.epoch == ring.table.epoch,
            changes.toldBeforeUse.indices.contains(list)
        else { return }
        let document = ring.lists[list]
        for id in table.home(of: Partition(of: document)) where !mayBeGivenUp(id) {
            let lacking = changes.toldBeforeUse[list].subtracting(
                shard(id).committed[document] ?? Context())
            if !lacking.isEmpty {
                return report(.behind(lacking, holder: "at the clean-up, \(id)"))
            }
        }
    }

    func checkZones(of table: PlacementTable) {
        for move in table.change?.moves ?? [] {
            for home in [
                table.home(of: move.partition), table.secondHome(of: move.partition) ?? [],
            ]
            where Set(home.map { ring.shards[ring.number(of: $0)].zone }).count < home.count {
                return report(.misplaced("\(home) has two shards in one zone"))
            }
        }
    }

    /// The change has ended, and each list is on its three shards alone. A shard that was restored
    /// may have old copies, and no other may think that it was. One that was given up during
    /// the change has them until it is taken over again.
    func checkPlacement() {
        guard violations.isEmpty else { return }
        if ring.table.change != nil { return report(.unsettled("the change does not end")) }
        for id in ring.table.shards.map(\.id) where !shard(id).wasReplaced {
            let tables = shard(id).schema.tables
            if mayBeGivenUp(id), shard(id).takenOverIn < ring.table.epoch { continue }
            for (list, document) in ring.lists.enumerated()
            where !ring.homes[list].contains(ring.number(of: id))
                && tables.documents[document] != nil
            {
                return report(.misplaced("\(id) still has list \(list + 1)"))
            }
            if shard(id).wasBehind { return report(.misplaced("\(id) was taken for restored")) }
        }
    }

    // MARK: - Backups

    private var storedTable: PlacementTable {
        shards.compactMap(\.schema.tables.placement).max { $0.epoch < $1.epoch } ?? ring.table
    }

    func beginBackup(taking milliseconds: UInt64) {
        guard changes.backup == nil else { return }
        changes.backup = SimulatedBackup(
            table: storedTable, told: changes.told, milliseconds: milliseconds / 3)
        dumpNext()
    }

    /// Reads the next shard. After the last, the backup counts if the table is still the same.
    func dumpNext() {
        guard let backup = changes.backup else { return }
        if let next = backup.table.shards.first(where: { backup.dumps[$0.id] == nil })?.id {
            changes.backup?.dumps[next] = shard(next).schema.tables
            return plan(.dump, in: backup.milliseconds)
        }
        changes.backup = nil
        guard storedTable.epoch == backup.table.epoch || bug == .blindBackup,
            !shards.contains(where: \.wasReplaced)
        else { return }
        for (list, document) in ring.lists.enumerated() {
            let copies = backup.table.home(of: Partition(of: document)).compactMap {
                backup.dumps[$0]?.context(of: document)
            }
            if let missed = Self.missedByTwo(of: copies, backup.told[list]) {
                return report(.lost(missed, holder: "are in fewer than two dumps of a backup"))
            }
        }
    }
}
