import Bus
import Ring

/// Something that is wrong with the ring or the programs around it, and what to do about it.
package struct RingTrouble: Encodable, Equatable, Sendable {
    package let what: String
    package let todo: String

    /// Fuller than this, Redis may soon refuse writes.
    private static let fullnessMax = 0.9

    /// All that is wrong, the most important first.
    package static func all(in facts: RingFacts) -> [RingTrouble] {
        let ofMachines = facts.machineTroubles.map { RingTrouble(what: $0.what, todo: $0.todo) }
        return missingPrograms(facts) + ofMachines
            + [
                refusedConnections(facts), damage(facts), pausedQueue(facts), unservedShards(facts),
                failingCommits(facts),
                fullRedis(facts),
                eviction(facts), staleCopies(facts),
                noSurvey(facts),
            ].compactMap(\.self)
    }

    private static func refusedConnections(_ facts: RingFacts) -> RingTrouble? {
        InstanceFacts.trouble(ofConnections: facts.refusedConnections).map {
            RingTrouble(what: $0.what, todo: $0.todo)
        }
    }

    private static func damage(_ facts: RingFacts) -> RingTrouble? {
        InstanceFacts.trouble(ofDamage: facts.damagedShards).map {
            RingTrouble(what: $0.what, todo: $0.todo)
        }
    }

    private static func pausedQueue(_ facts: RingFacts) -> RingTrouble? {
        guard facts.isSyncPaused else { return nil }
        return RingTrouble(
            what: "The queue sync is paused: nobody sees changes as they happen.",
            todo: "Let it go on: larder jobs resume sync")
    }

    private static func missingPrograms(_ facts: RingFacts) -> [RingTrouble] {
        Instance.programs.filter { facts.instances(of: $0.role).isEmpty }.map {
            RingTrouble(what: "No \($0.role) runs: \($0.without).", todo: Instance.programAdvice)
        }
    }

    private static func unservedShards(_ facts: RingFacts) -> RingTrouble? {
        let shards = facts.unserved
        // Without any worker, more need not be said.
        if shards.isEmpty || facts.workers.isEmpty { return nil }
        let reached = facts.workers.reduce(into: Set<ServerID>()) { $0.formUnion($1.servers) }
        let away = Set(shards.map(\.server)).subtracting(reached).sorted().map { server in
            facts.servers[server].map { "\(server) (\($0))" } ?? server.name
        }
        let todo =
            away.isEmpty
            ? "A storage-replica takes over within ten seconds. If not, its log says why."
            : "No storage-replica can use the Postgres server of \(away.listed). Start it, or see their logs."
        return RingTrouble(
            what:
                "Nobody serves \(shards.map(\.id.name).listed): \(loss(of: shards, facts.table)).",
            todo: todo)
    }

    /// Says what it means for people that nobody serves these shards. A list needs two of the three
    /// shards that have it.
    private static func loss(of shards: [Shard], _ table: PlacementTable) -> String {
        let served = Set(table.shards.map(\.id)).subtracting(shards.map(\.id))
        let unusable = Partition.count - table.partitionsWithQuorum(among: served)
        if unusable == 0 { return "every list can be used, but some have only two copies" }
        let percent = max(1, unusable * 100 / Partition.count)
        return "\(percent)% of all lists can be neither read nor saved"
    }

    private static func failingCommits(_ facts: RingFacts) -> RingTrouble? {
        InstanceFacts.trouble(ofCommits: facts.failingCommits).map {
            RingTrouble(what: $0, todo: InstanceFacts.commitAdvice)
        }
    }

    private static func eviction(_ facts: RingFacts) -> RingTrouble? {
        RedisMemory.danger(ofPolicy: facts.redis.policy).map {
            RingTrouble(what: $0, todo: RedisMemory.policyAdvice)
        }
    }

    private static func fullRedis(_ facts: RingFacts) -> RingTrouble? {
        guard facts.redis.fullness >= fullnessMax else { return nil }
        return RingTrouble(
            what:
                "Redis is \(Int(facts.redis.fullness * 100))% full. Once it is, nothing is saved.",
            todo: "Give it more memory, and see below where messages wait.")
    }

    private static func staleCopies(_ facts: RingFacts) -> RingTrouble? {
        guard let report = facts.survey?.report else { return nil }
        if !report.shardsBehind.isEmpty {
            let shards = report.shardsBehind.map(\.name).listed
            return RingTrouble(
                what: "\(shards) lost data, as after a restored backup, and is being refilled.",
                todo: "Leave all other Postgres servers alone until that is done.")
        }
        let todo = "That mends itself. If it stays, the logs of ring-routers say why."
        if report.documentsBehind > 0 {
            return RingTrouble(
                what: "\(report.documentsBehind) documents lack a copy.", todo: todo)
        }
        // A shard that nobody serves has been told of already.
        let unseen = Set(report.shardsUnseen).subtracting(facts.unserved.map(\.id)).sorted()
        if !unseen.isEmpty {
            return RingTrouble(
                what: "Nobody knows what \(unseen.map(\.name).listed) may lack.", todo: todo)
        }
        guard report.isOver, report.partitionsLeft > 0 else { return nil }
        return RingTrouble(
            what: "Not all copies could be compared, so some may be missing.", todo: todo)
    }

    /// Copies are compared by ring-routers. One that has just started may not have done it yet.
    private static func noSurvey(_ facts: RingFacts) -> RingTrouble? {
        guard let start = facts.instances(of: "ring-router").map(\.sinceMilliseconds).min() else {
            return nil
        }
        let latest = max(start, facts.survey?.at ?? 0)
        let seconds = Double(facts.now - min(facts.now, latest)) / 1_000
        guard seconds > RingCopies.secondsMax else { return nil }
        return RingTrouble(
            what: "Nobody has compared the copies for \(Int(seconds)) s, so some may be missing.",
            todo: "The logs of the ring-routers say why.")
    }
}
