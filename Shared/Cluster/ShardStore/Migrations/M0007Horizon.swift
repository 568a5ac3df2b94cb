internal import Postgres

extension ShardMigrations {
    static let m0007Horizon = Migration(
        name: "0007-horizon",
        sql: """
            ALTER TABLE owner ADD COLUMN horizon bigint NOT NULL DEFAULT 0;
            COMMENT ON COLUMN owner.horizon IS 'operations taken in before this time are removed from the log, milliseconds since 1970; 0 while it has all';
            -- Finds what is to be removed. By days, because an index on the time itself would fit
            -- the order of a history, and Postgres might read the logs of all documents for one.
            CREATE INDEX operation_day ON operation ((at / 86400000));
            -- Each day a ninetieth of the log goes. By default its room would be used again only
            -- once a fifth of the table is free.
            ALTER TABLE operation SET (autovacuum_vacuum_scale_factor = 0.02);
            """)
}
