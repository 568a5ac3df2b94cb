import ListCRDT
import Postgres
import Ring
import ShardStore
import Testing

@Suite("What a shard reads in Postgres")
struct QueryCostTests {
    private let list = DocumentID(high: 1, low: 2)

    /// So the planner expects every list to have three operations.
    private static let shortLogs = """
        INSERT INTO operation (document, replica, counter, collection, entry, stamp, author, at, delta)
        SELECT sha256(list::text::bytea), 1, counter, 1, '', 0, '', 0, ''
        FROM generate_series(1, 3000) AS list, generate_series(1, 3) AS counter;
        ANALYZE operation
        """
    private static let rowsRead = Statement(
        "rows_read", "SELECT pg_stat_get_xact_tuples_returned('operation_pkey'::regclass)")

    @Test("The news of a long log cost their own rows, also where most lists have short ones")
    func news() async throws {
        try await ShardFixture.run { shard in
            try await shard.pool.withConnection { try await $0.execute(Self.shortLogs) }
            var device = Device(1)
            let writes = (1...500).map {
                ApplyRequest(document: list, payload: device.add("item \($0)").1)
            }
            _ = try await shard.writer.apply(writes)
            let last: [PostgresParameter] = [
                .bytes(list.bytes), .intArray([1]), .intArray([499]), .intArray([500]),
                .int(1 << 20),
            ]
            let results = try await shard.pool.pipeline([
                (Self.rowsRead, []), (ShardStatements.operations, last), (Self.rowsRead, []),
            ])
            #expect(try results[1].rows.map { try $0[1].int() } == [499, 500])
            #expect(try results[2].rows[0][0].int() - results[0].rows[0][0].int() == 2)
        }
    }
}
