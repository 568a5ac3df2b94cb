package import Postgres

/// Marks a Postgres database while only some shards of the ring are restored. No worker serves its
/// shards then: they would answer that lists do not exist. The mark is an empty schema, since the
/// shards' own may not exist yet.
package struct UnfinishedRestore: Error, CustomStringConvertible {
    private static let schema = "larder_unfinished_restore"

    /// An expression that is true in a marked database.
    package static let isMarked = "to_regnamespace('\(schema)') IS NOT NULL"

    package init() {}

    package var description: String {
        "a restore has not finished. If it was interrupted, run it again"
    }

    package static func mark(_ connection: PostgresConnection) async throws {
        try await quietly("CREATE SCHEMA IF NOT EXISTS \(schema)", connection)
    }

    package static func unmark(_ connection: PostgresConnection) async throws {
        try await quietly("DROP SCHEMA IF EXISTS \(schema)", connection)
    }

    private static func quietly(_ statement: String, _ connection: PostgresConnection) async throws
    {
        try await connection.execute(
            "BEGIN; SET LOCAL client_min_messages = warning; \(statement); COMMIT")
    }
}
