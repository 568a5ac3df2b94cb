internal import Postgres

extension ShardMigrations {
    static let m0009Unlisted = Migration(
        name: "0009-unlisted",
        sql: """
            ALTER TABLE document ADD COLUMN unlisted_weight bigint NOT NULL DEFAULT 0;
            COMMENT ON COLUMN document.unlisted_weight IS 'the part of its weight that the entries of unlisted items take';
            ALTER TABLE entry ADD COLUMN left_at bigint;
            COMMENT ON COLUMN entry.left_at IS 'only of what has left a list: its last change, milliseconds since 1970; 0 while a late edit waits to be carried';
            -- Earlier releases stored records of retired and moved items. Compaction deletes all old ones
            -- of a list at once, so one of them is enough to have the list found.
            UPDATE entry SET left_at = (extract(epoch FROM now()) * 1000)::bigint WHERE ctid = ANY (ARRAY(
                SELECT found.ctid FROM document d, LATERAL (SELECT ctid FROM entry
                    WHERE document = d.id AND collection BETWEEN 4 AND 5 LIMIT 1) AS found
                WHERE d.kind = 0));
            CREATE INDEX entry_left ON entry (left_at) WHERE left_at IS NOT NULL;
            """)
}
