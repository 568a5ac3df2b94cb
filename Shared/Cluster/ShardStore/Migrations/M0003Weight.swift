internal import Postgres

extension ShardMigrations {
    static let m0003Weight = Migration(
        name: "0003-weight",
        sql: """
            ALTER TABLE document ADD COLUMN weight bigint NOT NULL DEFAULT 0;
            COMMENT ON COLUMN document.weight IS 'about how many bytes of memory all its entries take';
            -- An entry takes some 400 bytes more in memory than it has here.
            UPDATE document d SET weight = known.weight
            FROM (SELECT document, sum(octet_length(state) + 400) AS weight FROM entry GROUP BY document) AS known
            WHERE d.id = known.document;
            """)
}
