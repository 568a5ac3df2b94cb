internal import Postgres

extension ShardMigrations {
    static let m0004ExpectRows = Migration(
        name: "0004-expect-rows",
        sql: """
            CREATE FUNCTION expect_rows(changed bigint, expected bigint) RETURNS void LANGUAGE plpgsql AS $$
            BEGIN
                IF changed <> expected THEN
                    RAISE EXCEPTION 'found % of % rows to change', changed, expected USING ERRCODE = 'LD002';
                END IF;
            END $$;
            COMMENT ON FUNCTION expect_rows IS 'fails, and with it the transaction, unless as many rows were changed as the owner knows';
            """)
}
