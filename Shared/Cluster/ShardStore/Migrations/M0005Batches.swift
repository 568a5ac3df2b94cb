internal import Postgres

extension ShardMigrations {
    static let m0005Batches = Migration(
        name: "0005-batches",
        sql: """
            ALTER TABLE owner ADD COLUMN batch bigint NOT NULL DEFAULT 0,
                ADD COLUMN behind bytea NOT NULL DEFAULT '';
            COMMENT ON COLUMN owner.batch IS 'grows with every batch; if it is lower than it was, the schema was restored';
            COMMENT ON COLUMN owner.behind IS 'partitions that may lack acknowledged operations, a byte each';
            -- Every batch leaves an old version of the row until it can be cleaned up, which a long
            -- snapshot such as that of pg_dump prevents. By its batch the newest is found at once.
            ALTER TABLE owner DROP CONSTRAINT owner_pkey;
            CREATE INDEX owner_batch ON owner (batch);

            DROP FUNCTION hold(bigint);
            CREATE OR REPLACE FUNCTION hold(expected bigint, low bigint, high bigint) RETURNS bigint LANGUAGE plpgsql AS $$
            DECLARE begun bigint;
            BEGIN
                UPDATE owner SET batch = batch + 1
                    WHERE number = expected AND batch BETWEEN low AND high RETURNING batch INTO begun;
                IF NOT FOUND THEN
                    RAISE EXCEPTION 'another worker owns this shard, or it was restored' USING ERRCODE = 'LD001';
                END IF;
                RETURN begun;
            END $$;
            COMMENT ON FUNCTION hold IS 'begins a batch: fails unless the owner and the last batch are as expected, and keeps others out until the transaction ends';

            -- Surveys read the documents of one partition.
            CREATE INDEX document_partition ON document (partition, id);
            -- Surveys find out what other shards lack.
            DROP TABLE hint;
            """)
}
