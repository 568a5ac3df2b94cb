internal import Postgres

extension ShardMigrations {
    static let m0006Returns = Migration(
        name: "0006-returns",
        sql: """
            ALTER TABLE owner ADD COLUMN restored bigint NOT NULL DEFAULT 0;
            COMMENT ON COLUMN owner.restored IS 'when the schema was last found in an older state, milliseconds since 1970; 0 for never. For a while after that, devices may give back what it lacks';
            ALTER TABLE operation ADD COLUMN returned boolean NOT NULL DEFAULT false;
            COMMENT ON COLUMN operation.returned IS 'given back by a device of the author, who need not have made it. Its delta does not tell what it replaced';
            """)
}
