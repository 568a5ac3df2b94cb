package import Postgres
package import Ring

/// The Postgres schema that holds a shard's tables. It is named after the shard and is on the
/// shard's Postgres server.
package struct ShardSchema: Sendable {
    /// Connections of a shard's owner: one for writes, the others for reads.
    package static let connections = 3

    package let shard: ShardID
    package let name: String

    package init(_ shard: ShardID) {
        self.shard = shard
        name = "shard_" + shard.name.replacing("-", with: "_")
    }

    /// Nil if this is not the name of a shard's schema.
    package init?(name: String) {
        guard let shard = ShardID(String(name.dropFirst(6)).replacing("_", with: "-")),
            ShardSchema(shard).name == name
        else { return nil }
        self.init(shard)
    }

    /// The configuration of connections to this schema on the server with the given address.
    package func configuration(server url: String) throws(PostgresError) -> PostgresConfiguration {
        // The statements name tables without their schema.
        try Self.configuration(server: url, [("search_path", name)])
    }

    /// The same for connections that look at several schemas.
    package static func configuration(server url: String, _ more: [(String, String)] = [])
        throws(PostgresError) -> PostgresConfiguration
    {
        var configuration = try PostgresConfiguration(url: url)
        configuration.settings = settings + more
        return configuration
    }

    private static var settings: [(String, String)] {
        [
            // If a worker freezes in the middle of a transaction, its lock would keep the next
            // owner out. The server ends such a transaction.
            ("idle_in_transaction_session_timeout", "3s"),
            // Rows are always found by their keys. Without this, a plan that was made while a table
            // was small reads the whole table, and stays in use when the table has grown: batches
            // that edit a list of 10,000 items took three times as long.
            ("enable_seqscan", "off"), ("enable_hashjoin", "off"), ("enable_mergejoin", "off"),
            // Plans made for the actual arrays of a batch are no better than generic ones, and
            // making one takes as long as reading a few rows.
            ("plan_cache_mode", "force_generic_plan"),
            // Compiling a statement takes longer than running any of these. It would happen because
            // `enable_seqscan = off` makes the scan of a table without an index look expensive.
            ("jit", "off"),
        ]
    }
}
