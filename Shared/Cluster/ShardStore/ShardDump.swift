package import Postgres

/// Backing up a shard's schema with psql. A dump has the rows alone, as `COPY` statements; our own
/// migrations make the tables again. So no version of psql or of a server has to match another.
extension ShardSchema {
    /// The script with which psql prints the dump of a schema whose last migration is this one.
    package func dump(at migration: String) throws(PostgresError) -> String {
        """
        BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;
        \(Self.unhurried)
        SET LOCAL lock_timeout = '10s';
        SET LOCAL bytea_output = hex;
        SET LOCAL DateStyle = ISO;
        SET LOCAL row_security = off;
        SELECT format('SELECT %L', 'COPY ' || target || ' FROM stdin;'),
            'COPY ' || target || ' TO STDOUT', $$SELECT chr(92) || '.'$$
        FROM (
            SELECT format('%I.%I (%s)', '\(try SchemaName(name).rawValue)', wanted,
                string_agg(quote_ident(attname), ', ' ORDER BY attnum)) AS target
            FROM unnest(ARRAY['\(try Self.tables(at: migration).joined(separator: "', '"))']) AS wanted
            JOIN pg_attribute ON attrelid = format('%I.%I', '\(name)', wanted)::regclass
                AND attnum > 0 AND NOT attisdropped
            GROUP BY wanted ORDER BY wanted) AS tables \\gexec
        COMMIT;
        """
    }

    /// Makes the empty tables into which such a dump goes.
    package func emptyTables(at migration: String) throws(PostgresError) -> String {
        let schema = try SchemaName(name)
        return """
            \(Migrator.createLedger(schema))
            SET LOCAL search_path = \(schema.quoted);
            \(try Self.migrations(upTo: migration).map(\.sql).joined(separator: "\n"))
            TRUNCATE \(try Self.tables(at: migration).joined(separator: ", "));
            """
    }

    /// Hosts set these limits, and a large shard would exceed them.
    static let unhurried = """
        SET LOCAL statement_timeout = 0;
        SET LOCAL idle_in_transaction_session_timeout = 0;
        """

    private static func migrations(upTo name: String) throws(PostgresError) -> [Migration] {
        guard let last = ShardMigrations.all.firstIndex(where: { $0.name == name }) else {
            throw .misuse("this program does not know migration \(name): update it")
        }
        return Array(ShardMigrations.all[...last])
    }

    private static func tables(at migration: String) throws(PostgresError) -> [String] {
        var tables = ["migration"]
        let sql = try migrations(upTo: migration).map(\.sql).joined(separator: "\n")
        for step in sql.matches(of: /(CREATE|DROP) TABLE (\w+)/) {
            tables.removeAll { $0 == step.2 }
            if step.1 == "CREATE" { tables.append(String(step.2)) }
        }
        return tables
    }
}
