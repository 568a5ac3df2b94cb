import ListCRDT
import Logging
import Postgres
import Ring
import ShardStore
import TestSupport
import Testing

private let day: UInt64 = 24 * 3_600_000

@Suite("A shard with the entries of unlisted items")
struct UnlistedTests {
    private let list = DocumentID(high: 1, low: 2)

    private func write(_ payloads: [WritePayload], _ shard: ShardFixture) async throws {
        let results = try await shard.writer.apply(
            payloads.map { .init(document: list, payload: $0) })
        #expect(results.allSatisfy { $0.status == .committed })
    }

    private func due(before time: UInt64, in pool: PostgresPool) async throws -> [DocumentID] {
        try await UnlistedFinder(pool: pool).lists(leftBefore: time, after: .zero)
    }

    @Test("It knows their weight and their age, whether they come as operations or as state")
    func weightAndAge() async throws {
        try await ShardFixture.run { logged in
            let joined = try await logged.neighbour("s2")
            var device = Device(1)
            let (milk, added) = device.add("milk")
            try await write([added, device.add("tea").1], logged)
            try await write([device.unlist(milk)], logged)
            try await write(
                [WritePayload(kind: .list, operations: [], state: device.document.asDelta)], joined)
            let listed = device.document.entries.values.reduce(0) { $0 + $1.weight }
            let left = try #require(device.document.hidden[milk])
            let time = try #require(left.shown.latestStamp).milliseconds
            for shard in [logged, joined] {
                for cold in [false, true] {
                    #expect(try await shard.read(list, .listedWeight, cold: cold).weight == listed)
                    #expect(
                        try await shard.read(list, .context, cold: cold).weight == listed
                            + left.weight)
                }
                #expect(try await due(before: time, in: shard.pool) == [])
                #expect(try await due(before: time + 1, in: shard.pool) == [list])
                #expect(
                    try await UnlistedFinder(pool: shard.pool).lists(leftBefore: .max, after: list)
                        == [])
            }

            let deletion = device.remove(milk)
            try await write([deletion], logged)
            #expect(try await logged.read(list, .listedWeight, cold: true).weight == listed)
            #expect(try await due(before: .max, in: logged.pool) == [])
        }
    }

    @Test(
        "Their text leaves the log with the history, also if a device has returned the removal",
        arguments: [false, true])
    func pruned(isReturned: Bool) async throws {
        try await ShardFixture.run { shard in
            var device = Device(1)
            device.now = day
            let (milk, added) = device.add("milk")
            try await write([added, device.add("tea").1], shard)
            let backup = device.document.context
            var removal = device.unlist(milk)
            if isReturned {
                removal = WritePayload(
                    kind: .list, operations: [], state: device.document.delta(since: backup),
                    returned: .init(by: device.user, atMilliseconds: day))
            }
            try await write([removal], shard)
            _ = try await LogPruner(pool: shard.pool, memory: shard.memory).prune(
                keepingDays: 90, now: 100 * day)
            let log = try await shard.read(list, .log(device.document.context)).operations
            #expect(log.flatMap(\.delta.versions).map { $0.fields[.name]?.text } == ["tea"])
        }
    }

    @Test("A list with the records of an earlier release is found too")
    func migration() async throws {
        let postgres = try await PostgresServer.started(.init(fsync: false))
        let schema = ShardSchema(try #require(ShardID("s1")))
        let pool = PostgresPool(
            try schema.configuration(server: postgres.url), size: 1, logger: .init(label: "test"))
        try await pool.withConnection { connection in
            _ = try await Migrator.apply(
                Array(ShardMigrations.all.prefix(8)), schema: schema.name, on: connection)
            // The second is an account, whose collections have other meanings.
            for (id, kind) in [(list.hex, 0), (DocumentID(high: 2, low: 2).hex, 2)] {
                try await connection.execute(
                    """
                    INSERT INTO document (id, kind, partition, context) VALUES ('\\x\(id)', \(kind), 0, '');
                    INSERT INTO entry (document, collection, id, state) VALUES ('\\x\(id)', 4, '', '')
                    """)
            }
            _ = try await Migrator.apply(ShardMigrations.all, schema: schema.name, on: connection)
        }
        #expect(try await due(before: .max, in: pool) == [list])
        try await postgres.stop()
    }
}
