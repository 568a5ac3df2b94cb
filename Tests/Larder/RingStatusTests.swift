import Bus
import Larder
import Ring
import Testing

@Suite("What an operator is told about the ring")
struct RingStatusTests {
    /// Six shards in three zones with a worker each, and two of every other program, on two hosts.
    private let healthy: RingFacts
    private let zones: [Zone]

    init() throws {
        let zones = try (1...3).map { try #require(Zone("z\($0)")) }
        let shards = try (1...6).map {
            Shard(id: try #require(ShardID("s\($0)")), zone: zones[($0 - 1) % 3])
        }
        var facts = RingFacts(try Balancer.founding(shards), now: 100_000)
        for role in ["gateway", "sync-batcher", "ring-router", "bridge"] {
            facts.instances += (1...2).map { Self.instance($0, of: role) }
        }
        facts.instances += (1...3).map {
            Self.instance(
                $0, of: "storage-replica", Instance.workerAddress(Set(zones.map(ServerID.init))))
        }
        for index in facts.shards.indices {
            facts.shards[index].owner = "storage-replica-\(index % 3 + 1)"
            facts.shards[index].sinceMilliseconds = 1
        }
        var survey = SurveyReport()
        survey.isOver = true
        facts.survey = (survey, 99_000)
        (self.zones, healthy) = (zones, facts)
    }

    private static func instance(_ number: Int, of role: String, _ address: String = "")
        -> Instance
    {
        Instance(
            name: "\(role)-\(number)", role: role, address: address, sinceMilliseconds: 1,
            host: "host-\(number % 2)")
    }

    private func troubles(_ change: (inout RingFacts) -> Void) -> [String] {
        var facts = healthy
        change(&facts)
        return RingTrouble.all(in: facts).map { "\($0.what) \($0.todo)" }
    }

    private func limits(_ change: (inout RingFacts) -> Void) -> [String] {
        var facts = healthy
        change(&facts)
        return RingLimit.all(in: facts)
    }

    @Test("Of a ring that is well nothing is told")
    func well() {
        #expect(troubles { _ in } == [])
        #expect(limits { _ in } == [])
        #expect(ShardMove.all(in: healthy) == [])
    }

    @Test("A server that nobody reaches is named, and what it means for people")
    func serverAway() {
        let told = troubles { facts in
            for index in [0, 3] { facts.shards[index].owner = nil }
            for index in facts.instances.indices
            where facts.instances[index].role == "storage-replica" {
                facts.instances[index].address = "z2,z3"
            }
            facts.servers = [ServerID(zones[0]): "db1:5432"]
        }
        #expect(told.count == 1)
        for part in ["s1 and s4", "every list can be used", "z1 (db1:5432)"] {
            #expect(told.first?.contains(part) == true, "\(told)")
        }
    }

    @Test("Lists of which two shards are away are counted, and somebody is to take these shards")
    func twoAway() {
        var facts = healthy
        for index in [0, 1] { facts.shards[index].owner = nil }
        let told = RingTrouble.all(in: facts).map(\.what)
        #expect(told.count == 1)
        #expect(told.first?.contains("% of all lists can be neither read nor saved") == true)
        let moves = ShardMove.all(in: facts)
        #expect(moves.map(\.shard) == ["s1", "s2"])
        #expect(moves.map(\.to) == ["storage-replica-1", "storage-replica-2"])
    }

    @Test("A program that is missing, full memory, and copies that are behind or unknown are wrong")
    func otherTroubles() {
        func expect(_ beginning: String, _ change: (inout RingFacts) -> Void) {
            let told = troubles(change)
            #expect(told.count == 1 && told[0].hasPrefix(beginning), "\(told)")
        }
        expect("No gateway runs") { facts in facts.instances.removeAll { $0.role == "gateway" } }
        expect("Redis is 95% full") { $0.redis = RedisMemory(usedBytes: 95, limitBytes: 100) }
        expect("The queue sync is paused") { $0.isSyncPaused = true }
        expect("7 documents lack a copy") { $0.survey?.report.documentsBehind = 7 }
        expect("Nobody has compared the copies for 70 s") { $0.survey?.at = 30_000 }
    }

    @Test("A router that has just started need not have compared the copies yet")
    func firstSurvey() {
        let told = troubles { facts in
            facts.survey = nil
            for index in facts.instances.indices {
                facts.instances[index].sinceMilliseconds = 99_000
            }
        }
        #expect(told == [])
    }

    @Test("What a small set-up cannot promise is told, and is not wrong")
    func smallSetup() {
        let small = { (facts: inout RingFacts) in
            facts.instances.removeAll { $0.name.hasSuffix("-2") }
            facts.servers = Dictionary(
                uniqueKeysWithValues: zones.map { (ServerID($0), "db1:5432") })
        }
        let told = limits(small).joined(separator: "\n")
        for part in [
            "One Postgres server has all copies", "All programs run on host-1",
            "2 storage-replicas serve 3 zones", "One gateway and ring-router",
            "One sync-batcher and bridge",
        ] {
            #expect(told.contains(part), "\(told)")
        }
        #expect(troubles(small) == [])
    }
}
