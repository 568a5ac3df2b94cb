internal import Postgres

extension ShardMigrations {
    static let m0008Vote = Migration(
        name: "0008-vote",
        sql: """
            CREATE TABLE vote (
                single boolean PRIMARY KEY DEFAULT true CHECK (single),
                body bytea NOT NULL
            );
            COMMENT ON TABLE vote IS 'what the shard has promised and accepted about the next placement table';
            """)
}
