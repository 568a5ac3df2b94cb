internal import ListCRDT
package import Postgres

/// All SQL statements on a shard's schema. They name tables without the schema, which the
/// connection's search path adds.
package enum ShardStatements {
    // MARK: Transactions

    package static let begin = Statement("begin", "BEGIN")
    package static let beginSnapshot = Statement(
        "begin_snapshot", "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY")
    package static let commit = Statement("commit", "COMMIT")
    package static let rollback = Statement("rollback", "ROLLBACK")

    /// An expression that makes its transaction's commit wait for the disk. `off` is the default at
    /// some hosts; every other value waits already, and some for standbys too.
    private static let durably = """
        CASE WHEN current_setting('synchronous_commit') = 'off'
            THEN set_config('synchronous_commit', 'on', true) END
        """

    // MARK: Ownership

    /// Begins a batch and returns its number. Fails unless the owner's number is still $1 and the
    /// last batch had a number from $2 to $3, and locks the owner's row until the transaction ends.
    /// So a worker that takes the shard over waits for the transactions under way, and those that
    /// begin later fail. It also makes this owner's next batch wait for one whose outcome is
    /// unknown because the connection was lost.
    package static let hold = Statement("hold", "SELECT hold($1, $2, $3), \(durably)")
    /// The SQLSTATE with which `hold` fails.
    package static let notTheOwner = "LD001"
    /// If the last batch had a lower number than $2, the schema was restored, and all partitions
    /// ($3) are behind. So they are if the schema is new and the ring is not ($4), or if the schema
    /// comes from a backup (`ShardSchema.endReplacement`). Either is noted with the time. Taking
    /// over counts as a batch. The owner gets its number, which no earlier owner can have had,
    /// whatever was restored.
    package static let takeOver = Statement(
        "take_over",
        """
        UPDATE owner SET number = greatest(number, batch, $2::bigint) + 1,
            batch = greatest(number, batch, $2::bigint) + 1, instance = $1,
            behind = CASE WHEN batch < $2 OR number = 0 AND $4 THEN $3::bytea ELSE behind END,
            restored = CASE WHEN batch < $2 OR number = 0 AND $4
                THEN (extract(epoch FROM now()) * 1000)::bigint ELSE restored END
        RETURNING number, batch, behind, restored, \(durably)
        """)
    /// Finds nothing if the last batch has a lower number than $1.
    package static let owner = Statement(
        "owner", "SELECT number, batch, horizon FROM owner WHERE batch >= $1")
    /// Notes that only the partitions $2 are still behind, unless there is another owner than $1.
    package static let putBehind = Statement(
        "put_behind", "UPDATE owner SET behind = $2 WHERE number = $1 RETURNING number")

    /// Notes since when the shard takes returns, unless there is another owner than $1.
    package static let putRestored = Statement(
        "put_restored", "UPDATE owner SET restored = $2 WHERE number = $1 RETURNING number")

    // MARK: Documents

    package static let documents = Statement(
        "documents",
        "SELECT id, kind, context, weight, unlisted_weight FROM document WHERE id = ANY($1)")
    /// The given entries. If they have more than $4 bytes together, every `state` is NULL, and the
    /// caller has to ask for fewer.
    package static let entries = Statement(
        "entries",
        """
        SELECT document, collection, id, CASE WHEN bytes <= $4::bigint THEN state END FROM (
            SELECT e.document, e.collection, e.id, e.state, sum(octet_length(e.state)) OVER () AS bytes
            FROM unnest($1::bytea[], $2::smallint[], $3::bytea[]) AS wanted(document, collection, id)
            JOIN entry e USING (document, collection, id)) AS found
        """)
    /// The same for entries of one document, without the size limit.
    package static let entriesOf = Statement(
        "entries_of",
        """
        SELECT e.collection, e.id, e.state
        FROM unnest($1::bytea[], $2::smallint[], $3::bytea[]) AS wanted(document, collection, id)
        JOIN entry e USING (document, collection, id)
        """)
    /// All entries, in the order of the encoded form.
    package static let wholeDocument = Statement(
        "whole_document",
        "SELECT collection, id, state FROM entry WHERE document = $1 ORDER BY collection, id")
    /// The head and the members of a document. The two collections are queried separately: for a
    /// set of collections the planner expects most of the document and reads all of it.
    package static let access = Statement(
        "access",
        """
        SELECT collection, id, state FROM entry WHERE document = $1 AND collection = \(DocumentCollection.head.rawValue)
        UNION ALL
        SELECT collection, id, state FROM entry WHERE document = $1 AND collection = \(DocumentCollection.members.rawValue)
        """)
    /// The operations of a document within disjoint ranges of dots, without those that devices
    /// returned: they do not tell everything that a reader has to know. The last column is the
    /// running total of bytes; the result ends with the operation that takes it past $5.
    ///
    /// `OFFSET 0` keeps each range a search of its own. Where most logs are short, the planner would
    /// read the document's whole log and filter it.
    package static let operations = Statement(
        "operations",
        """
        SELECT * FROM (
            SELECT o.replica, o.counter, o.collection, o.entry, o.author, o.at, o.delta, o.returned,
                sum(octet_length(o.delta)) OVER (ORDER BY o.replica, o.counter) AS bytes
            FROM unnest($2::bigint[], $3::bigint[], $4::bigint[]) AS wanted(replica, low, high),
            LATERAL (SELECT * FROM operation WHERE document = $1 AND replica = wanted.replica
                AND counter BETWEEN wanted.low AND wanted.high AND NOT returned OFFSET 0) AS o) AS found
        WHERE bytes - octet_length(delta) <= $5::bigint ORDER BY replica, counter
        """)
    /// Finds which of the given operations the log contains exactly as given, and returns their
    /// positions. A stored delta of another length is not even read.
    static let logged = Statement(
        "logged",
        """
        SELECT given.number
        FROM unnest($1::bytea[], $2::bigint[], $3::bigint[], $4::smallint[], $5::bytea[], $6::bytea[])
            WITH ORDINALITY AS given(document, replica, counter, collection, entry, delta, number)
        JOIN operation o USING (document, replica, counter, collection, entry, delta)
        """)
    /// The newest operations of a document: at most $2 and at most $3 bytes, but at least one.
    package static let history = newest(
        "history", of: "* FROM operation WHERE document = $1 AND at > 0")
    /// The same among the given dots.
    static let log = newest(
        "log",
        of: """
            o.* FROM unnest($4::bigint[], $5::bigint[], $6::bigint[]) AS wanted(origin, low, high),
            LATERAL (SELECT * FROM operation WHERE document = $1 AND replica = wanted.origin
                AND counter BETWEEN wanted.low AND wanted.high AND delta <> '' OFFSET 0) AS o
            """)

    private static func newest(_ name: String, of selection: String) -> Statement {
        let order = "ORDER BY at DESC, stamp DESC, replica, counter DESC"
        return Statement(
            name,
            """
            SELECT replica, counter, collection, entry, author, at, delta, returned FROM (
                SELECT *, sum(octet_length(delta)) OVER (\(order)) AS bytes
                FROM (SELECT \(selection) \(order) LIMIT $2) AS newest) AS found
            WHERE bytes <= $3::bigint OR bytes = octet_length(delta) \(order)
            """)
    }

    // MARK: Writes of a batch

    // There are no upserts, because an upsert looks for each row and locks it first. The owner of a
    // shard knows which rows exist. If it is wrong, the batch fails and is tried again with what
    // the tables say. Arrays are unnested in select lists: in `FROM`, each would be copied first.

    /// SQLSTATEs of a batch that was wrong about the rows. The schema's function `expect_rows`
    /// refuses an update that misses rows; an insert of an existing row is a duplicate key.
    package static let (rowsMissing, rowsThere) = ("LD002", "23505")

    /// Updates exactly $5 documents, or fails with `rowsMissing`.
    package static let changeDocuments = Statement(
        "change_documents",
        """
        WITH changed AS (
            UPDATE document d SET context = fresh.context, weight = fresh.weight, unlisted_weight = fresh.unlisted
            FROM (SELECT unnest($1::bytea[]), unnest($2::bytea[]), unnest($3::bigint[]), unnest($4::bigint[]))
                AS fresh(id, context, weight, unlisted)
            WHERE d.id = fresh.id RETURNING 1)
        SELECT expect_rows(count(*), $5::bigint) FROM changed
        """)
    package static let addDocuments = Statement(
        "add_documents",
        """
        INSERT INTO document (id, kind, partition, context, weight, unlisted_weight)
        SELECT * FROM unnest($1::bytea[], $2::smallint[], $3::smallint[], $4::bytea[], $5::bigint[], $6::bigint[])
        """)
    /// Updates exactly $6 entries, or fails with `rowsMissing`. In $5, -1 stands for NULL.
    package static let changeEntries = Statement(
        "change_entries",
        """
        WITH changed AS (
            UPDATE entry e SET state = fresh.state, left_at = nullif(fresh.left_at, -1)
            FROM (SELECT unnest($1::bytea[]), unnest($2::smallint[]), unnest($3::bytea[]), unnest($4::bytea[]),
                unnest($5::bigint[])) AS fresh(document, collection, id, state, left_at)
            WHERE e.document = fresh.document AND e.collection = fresh.collection AND e.id = fresh.id RETURNING 1)
        SELECT expect_rows(count(*), $6::bigint) FROM changed
        """)
    package static let addEntries = Statement(
        "add_entries",
        """
        INSERT INTO entry (document, collection, id, state, left_at)
        SELECT document, collection, id, state, nullif(left_at, -1)
        FROM (SELECT unnest($1::bytea[]), unnest($2::smallint[]), unnest($3::bytea[]), unnest($4::bytea[]),
            unnest($5::bigint[])) AS fresh(document, collection, id, state, left_at)
        """)
    package static let dropEntries = Statement(
        "drop_entries",
        """
        DELETE FROM entry e USING unnest($1::bytea[], $2::smallint[], $3::bytea[]) AS gone(document, collection, id)
        WHERE e.document = gone.document AND e.collection = gone.collection AND e.id = gone.id
        """)
    /// Adds operations to the log. Their documents had not seen these dots, so no row can exist yet
    /// and there is no need to handle conflicts.
    package static let addOperations = Statement(
        "add_operations",
        """
        INSERT INTO operation (document, replica, counter, collection, entry, stamp, author, at, delta)
        SELECT unnest($1::bytea[]), unnest($2::bigint[]), unnest($3::bigint[]), unnest($4::smallint[]),
            unnest($5::bytea[]), unnest($6::bigint[]), unnest($7::bytea[]), unnest($8::bigint[]), unnest($9::bytea[])
        """)
    /// The same for operations that a device has returned.
    package static let addReturned = Statement(
        "add_returned",
        """
        INSERT INTO operation (document, replica, counter, collection, entry, stamp, author, at, delta, returned)
        SELECT *, true FROM unnest($1::bytea[], $2::bigint[], $3::bigint[], $4::smallint[], $5::bytea[],
            $6::bigint[], $7::bytea[], $8::bigint[], $9::bytea[])
        """)

    // MARK: Pruning

    /// Notes that operations taken in before the time $3 are removed from the log. Finds nothing if
    /// there is another owner than $1, or if the last batch has a lower number than $2.
    static let putHorizon = Statement(
        "put_horizon",
        """
        UPDATE owner SET horizon = greatest(horizon, $3::bigint) WHERE number = $1 AND batch >= $2 RETURNING number
        """)
    /// At most $2 operations from before the day $1, by the index `operation_day`. Only those of lists
    /// come with their delta, unless it is larger than any item's.
    static let expired = Statement(
        "expired",
        """
        SELECT replica, counter, collection, entry, document, CASE
            WHEN octet_length(delta) <= 65536 AND (SELECT kind FROM document WHERE id = o.document) = 0
            THEN delta ELSE '' END
        FROM operation o WHERE at / 86400000 BETWEEN 1 AND $1::bigint - 1 ORDER BY at / 86400000 LIMIT $2
        """)
    static let prune = Statement("prune", "DELETE FROM operation WHERE \(isAmongRanges)")
    static let keepExpired = Statement(
        "keep_expired", "UPDATE operation SET at = 0 WHERE \(isAmongRanges)")
    private static let isAmongRanges = """
        ctid = ANY (ARRAY(SELECT o.ctid
            FROM unnest($1::bytea[], $2::bytea[], $3::bigint[], $4::bigint[], $5::bigint[])
                AS r(document, entry, replica, low, high),
            LATERAL (SELECT ctid FROM operation WHERE document = r.document AND entry = r.entry
                AND replica = r.replica AND counter BETWEEN r.low AND r.high OFFSET 0) AS o))
        """

    // MARK: Surveys

    /// The next $3 documents of all partitions, after the id $2 in the partition $1.
    package static let contexts = Statement(
        "contexts",
        """
        SELECT partition, id, context FROM document WHERE (partition, id) > ($1::smallint, $2::bytea)
        ORDER BY partition, id LIMIT $3
        """)
    /// The next $3 documents of the partition $1 after the id $2.
    package static let marks = Statement(
        "marks",
        """
        SELECT id, kind, context FROM document WHERE partition = $1::smallint AND id > $2 ORDER BY id LIMIT $3
        """)

    // MARK: Placement

    /// The schemas of all shards on a server.
    package static let schemas = Statement(
        "schemas",
        "SELECT schemaname::text FROM pg_tables WHERE tablename = 'placement' ORDER BY 1")
    package static let placement = Statement("placement", "SELECT body FROM placement")
    package static let putPlacement = Statement(
        "put_placement",
        """
        INSERT INTO placement AS mine (epoch, body) VALUES ($1, $2)
        ON CONFLICT (single) DO UPDATE SET epoch = EXCLUDED.epoch, body = EXCLUDED.body WHERE mine.epoch < EXCLUDED.epoch
        RETURNING \(durably)
        """)

    // MARK: For operators

    package static let lastMigration = Statement(
        "last_migration", "SELECT max(name COLLATE \"C\") FROM migration")
    package static let counts = Statement(
        "counts",
        """
        SELECT (SELECT count(*) FROM document), (SELECT count(*) FROM entry),
            (SELECT count(*) FROM operation)
        """)
    /// The next $2 documents after the id $1, in the order of their ids. Each comes with one
    /// SHA-256 digest of its kind, context and entries, by which copies are compared.
    package static let digests = Statement(
        "digests",
        """
        SELECT d.id, sha256(d.kind::text::bytea || d.context || coalesce(
            (SELECT string_agg(sha256(e.collection::text::bytea || e.id || e.state), ''::bytea ORDER BY e.collection, e.id)
             FROM entry e WHERE e.document = d.id), ''::bytea))
        FROM document d WHERE d.id > $1 ORDER BY d.id LIMIT $2
        """)
}
