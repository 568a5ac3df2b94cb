package import Postgres

/// What a shard remembers of its backups.
///
/// These are comments on its schema and tables. A backup is also made before an upgrade, when the
/// schema is that of an earlier release, so they cannot depend on a migration.
///
/// | On | Comment |
/// |---|---|
/// | the schema | `Backed up at 1797562800000, to another disk at 0`, in milliseconds since 1970 |
/// | `owner` | the marks of the folders, separated by spaces |
/// | `document` | the server's id |
/// | `placement` | the `Lineage`, once the server was restored |
package struct BackupNotes: Equatable, Sendable {
    private static let lastPattern = "^Backed up at ([0-9]{1,18})"
    private static let elsewherePattern = "to another disk at ([0-9]{1,18})$"

    /// Tells this server's backups from others in the same folder. It is drawn for the first backup,
    /// and a restore keeps it. So a server that has lost its data counts as another one.
    package var server: String?
    package var lastMilliseconds: UInt64?
    /// When the last backup to another disk was made: 0 for never, and nil if that is not known.
    package var elsewhereMilliseconds: UInt64?
    /// Marks of the folders that have got backups, the most recent first.
    package var folders: [UInt64]
    /// Nil if the server was never restored.
    package var lineage: Lineage?

    package init(
        server: String? = nil, lastMilliseconds: UInt64? = nil,
        elsewhereMilliseconds: UInt64? = nil, folders: [UInt64] = [], lineage: Lineage? = nil
    ) {
        self.server = server
        self.lastMilliseconds = lastMilliseconds
        self.elsewhereMilliseconds = elsewhereMilliseconds
        self.folders = folders
        self.lineage = lineage
    }

    /// Queries of the two times, for all shards of a server.
    package static let lastOfServer = newest(lastPattern)
    package static let elsewhereOfServer = newest(elsewherePattern)

    private static func newest(_ pattern: String) -> String {
        """
        SELECT max(substring(obj_description(oid, 'pg_namespace') FROM '\(pattern)')::bigint)
        FROM pg_namespace WHERE starts_with(nspname::text, 'shard_')
        """
    }

    private static let query = Statement(
        "backup_notes",
        """
        SELECT obj_description('document'::regclass, 'pg_class'),
            substring(times FROM '\(lastPattern)')::bigint,
            substring(times FROM '\(elsewherePattern)')::bigint,
            coalesce(obj_description('owner'::regclass, 'pg_class'), ''),
            coalesce(obj_description('placement'::regclass, 'pg_class'), '')
        FROM obj_description(current_schema()::regnamespace, 'pg_namespace') AS times
        """)

    /// - Parameter connection: one to the shard's schema, as for the other functions.
    package static func read(_ connection: PostgresConnection) async throws -> BackupNotes {
        let row = try await connection.query(query).rows[0]
        func time(_ column: Int) throws -> UInt64? {
            row[column].isNull ? nil : UInt64(clamping: try row[column].int())
        }
        return BackupNotes(
            server: row[0].isNull ? nil : try row[0].text(), lastMilliseconds: try time(1),
            elsewhereMilliseconds: try time(2),
            folders: try row[3].text().split(separator: " ").compactMap { UInt64($0) },
            lineage: Lineage(text: try row[4].text()))
    }

    /// Gives the shard this server id unless it has one. Several machines may make their first
    /// backups at the same time.
    package static func offer(
        server: String, to schema: ShardSchema, _ connection: PostgresConnection
    ) async throws {
        let name = try SchemaName(schema.name)
        try await connection.execute(
            """
            BEGIN;
            \(Migrator.lock(name));
            DO $$ BEGIN
                IF obj_description('\(name.quoted).document'::regclass, 'pg_class') IS NULL THEN
                    \(try comment(server: server, name));
                END IF;
            END $$;
            COMMIT
            """)
    }

    package func write(to schema: ShardSchema, _ connection: PostgresConnection) async throws {
        let name = try SchemaName(schema.name)
        let marks = folders.map(String.init).joined(separator: " ")
        var statements = [
            "BEGIN", Migrator.lock(name), "COMMENT ON TABLE \(name.quoted).owner IS '\(marks)'",
        ]
        if let server { statements.append(try Self.comment(server: server, name)) }
        if let lineage {
            statements.append(
                "COMMENT ON TABLE \(name.quoted).placement IS '\(try lineage.text())'")
        }
        if let lastMilliseconds {
            let elsewhere = elsewhereMilliseconds.map { ", to another disk at \($0)" } ?? ""
            statements.append(
                "COMMENT ON SCHEMA \(name.quoted) IS 'Backed up at \(lastMilliseconds)\(elsewhere)'"
            )
        }
        try await connection.execute((statements + ["COMMIT"]).joined(separator: ";\n"))
    }

    /// An id may come from a backup's manifest, so it is checked before it becomes SQL.
    private static func comment(server: String, _ schema: SchemaName) throws -> String {
        guard server.allSatisfy(\.isHexDigit) else {
            throw PostgresError.misuse("a server's id has only hexadecimal digits")
        }
        return "COMMENT ON TABLE \(schema.quoted).document IS '\(server)'"
    }
}
