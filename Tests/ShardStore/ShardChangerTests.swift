import ListCRDT
import Postgres
import Ring
import ShardStore
import Simulation
import Testing

@Suite("A shard while the ring changes")
struct ShardChangerTests {
    let shard: ShardID
    /// The tables of the first group of a change in which the shard is drained.
    let tables: [RingChange.Stage: PlacementTable]

    init() throws {
        shard = try #require(ShardID("s1"))
        let (before, after) = (try Self.table(of: [1, 2, 3]), try Self.table(of: [2, 3, 4]))
        let first = try #require(before.beginning(after))
        let group = sequence(first: first) { $0.advanced() }.prefix(5)
        tables = Dictionary(uniqueKeysWithValues: zip(RingChange.Stage.allCases, group))
    }

    /// Every partition on these shards. The balancer would take the threads from the other tests for
    /// so long that Postgres ends their transactions.
    private static func table(of numbers: [Int]) throws -> PlacementTable {
        var writer = ByteWriter()
        writer.raw([1, 1, 3, 3])
        for number in numbers {
            writer.string("s\(number)")
            writer.string("z\(number)")
        }
        return try PlacementTable(decoding: writer.bytes + (0..<768).map { UInt8($0 % 3) })
    }

    private func payload(_ stage: RingChange.Stage, _ order: ChangePayload.Order) throws
        -> ChangePayload
    {
        ChangePayload(try #require(tables[stage]), order)
    }

    private func count(_ table: String, _ fixture: ShardFixture) async throws -> Int64 {
        try await fixture.pool.query(Statement("count_\(table)", "SELECT count(*) FROM \(table)"))
            .rows[0][0].int()
    }

    @Test("It deletes what has left in portions, from its memory too, and nothing else")
    func cleanUp() async throws {
        let order = try payload(.cleanUp, .cleanUp)
        let ids = (1...600).map { DocumentID(high: 1, low: $0) }
        let leaving = ids.filter { order.leaving(shard).contains(Partition(of: $0)) }
        try await ShardFixture.run { fixture in
            var device = Device(1)
            let write = device.add("milk").1
            let requests = ids.map { ApplyRequest(document: $0, payload: write) }
            let twin = ShardTwin()
            _ = try (await fixture.writer.apply(requests), twin.apply(requests))
            let survey = ShardSurvey(pool: fixture.pool, memory: fixture.memory)
            _ = try await survey.answer(.sums, now: 0)
            let changer = ShardChanger(shard, pool: fixture.pool, memory: fixture.memory)
            #expect(try await changer.carryOut(payload(.useNew, .cleanUp), now: 0).hasMore == false)
            var portions = 0
            while try await changer.carryOut(order, now: 0).hasMore { portions += 1 }
            #expect(leaving.count > 32 && portions == (leaving.count + 31) / 32)
            for table in ["document", "entry", "operation"] {
                #expect(try await count(table, fixture) == Int64(ids.count - leaving.count))
            }
            _ = try twin.carryOut(order, at: shard, now: 0)
            #expect(try await survey.answer(.sums, now: 0) == twin.answer(.sums, now: 0))
            #expect(try await fixture.read(leaving[0], .context).context.isEmpty)
            _ = try await fixture.writer.apply([ApplyRequest(document: leaving[0], payload: write)])
            #expect(
                try await fixture.read(leaving[0], .whole, cold: true).delta?.entries.count == 1)
        }
    }

    @Test("Its vote and its table outlast its owner; a former owner commits neither")
    func vote() async throws {
        let (low, high) = (Ballot(round: 1, coordinator: 9), Ballot(round: 2, coordinator: 1))
        let proposal = Vote.Proposal(low, try #require(tables[.writeBoth]))
        try await ShardFixture.run { fixture in
            let first = ShardChanger(shard, pool: fixture.pool, memory: fixture.memory)
            let promised = try await first.carryOut(payload(.prepare, .promise(low)), now: 0)
            #expect(promised.vote?.promised == low && promised.vote?.isDoubtful == false)
            let accept = try payload(.prepare, .accept(proposal, owner: promised.owner))
            #expect(try ChangePayload(decoding: accept.encoded) == accept)
            #expect(try await first.carryOut(accept, now: 0).vote?.accepted == proposal)

            let second = ShardChanger(
                shard, pool: fixture.pool, memory: ShardMemory(try await fixture.takeOver()))
            await #expect(throws: ShardFailure.self) {
                try await first.carryOut(payload(.readNew, .fence), now: 0)
            }
            #expect(try await StoredPlacement(pool: fixture.pool).load() == tables[.prepare])
            let next = try await second.carryOut(payload(.prepare, .promise(high)), now: 0)
            #expect(next.vote?.accepted == proposal && next.vote?.isDoubtful == false)
            #expect(try ChangeResult(decoding: ChangeResult.done(next).encoded) == .done(next))

            try await second.doubtVote()
            let forgetful = try await second.carryOut(payload(.prepare, .promise(low)), now: 0)
            #expect(forgetful.vote?.accepted == nil && forgetful.vote?.isDoubtful == true)
        }
    }

    @Test("A newcomer takes returns for as long as the shards that were restored")
    func returns() async throws {
        try await ShardFixture.run { fixture in
            let changer = ShardChanger(shard, pool: fixture.pool, memory: fixture.memory)
            let order = try payload(.writeBoth, .takeReturns(since: 1_000))
            #expect(try await changer.carryOut(order, now: 2_000).returnsSince == 1_000)
            let next = ShardMemory(try await fixture.takeOver())
            #expect(
                next.takesReturns(now: 89 * 86_400_000) && !next.takesReturns(now: 91 * 86_400_000))
        }
    }
}
