package import Postgres
package import Ring

/// Each shard's own copy of the placement table, which says where documents are stored. It survives
/// the loss of Redis.
package struct StoredPlacement: Sendable {
    private let pool: PostgresPool

    package init(pool: PostgresPool) { self.pool = pool }

    package func load() async throws(ShardFailure) -> PlacementTable? {
        do {
            return try await pool.withConnection { connection in
                let results = try await connection.pipeline([(ShardStatements.placement, [])])
                return try results[0].rows.first.map {
                    try PlacementTable(decoding: try $0[0].bytes())
                }
            }
        } catch { throw ShardFailure(error) }
    }

    /// Stores the table unless a newer one is stored already.
    package func keep(_ table: PlacementTable) async throws(ShardFailure) {
        do {
            _ = try await pool.withConnection { try await $0.pipeline([Self.keeping(table)]) }
        } catch { throw ShardFailure(error) }
    }

    static func keeping(_ table: PlacementTable) -> (Statement, [PostgresParameter]) {
        (
            ShardStatements.putPlacement,
            [.int(Int64(bitPattern: table.epoch)), .bytes(table.encoded())]
        )
    }

    /// The newest table that any shard on a server has, also a drained one. Nil if none has any.
    package static func newest(on server: PostgresConnection) async throws -> PlacementTable? {
        let schemas = try await server.query(ShardStatements.schemas).rows.compactMap {
            ShardSchema(name: try $0[0].text())?.name
        }
        var newest: PlacementTable?
        var damage: PostgresError?
        for schema in schemas {
            do {
                let found = try await server.query(
                    Statement(
                        "body_of_\(schema)", "SELECT body FROM \(schema).placement WHERE epoch > $1"
                    ),
                    .int(Int64(bitPattern: newest?.epoch ?? 0)))
                if let row = found.rows.first {
                    newest = try PlacementTable(decoding: try row[0].bytes())
                }
            } catch let error as PostgresError where error.isDamage { damage = error }
        }
        // Another shard's copy will do. The scrub reports the damaged one.
        if newest == nil, let damage { throw damage }
        return newest
    }
}
