internal import ListCRDT
package import Postgres
internal import Synchronization

/// Removes from a shard's log what it has of deleted lists, whatever its age: all operations of a list
/// that has no entry left, and the versions of places that were taken off a shelf, which have the
/// list's name.
///
/// It goes through all documents instead of reacting to a deletion. So it does not matter whether the
/// shard got the deletion as operations or as state, how late, or under which release.
package final class LogEraser: Sendable {
    /// Documents that are looked at in one step.
    package static let documentsMax = 500

    /// The next $2 documents after the id $1, and whether each is a shelf or an empty list.
    private static let page = Statement(
        "erasable",
        """
        SELECT id, CASE WHEN kind = \(DocumentKind.shelf.rawValue) OR kind = \(DocumentKind.list.rawValue)
            AND (SELECT true FROM entry WHERE document = d.id LIMIT 1) IS NULL THEN kind END::bigint
        FROM document d WHERE id > $1 ORDER BY id LIMIT $2
        """)
    /// Removes at most $3 operations whose entry is gone. Removals hold no text and have the stamp 0.
    /// They stay in the log of a shelf, so that a device can repeat one whose answer it has missed.
    private static let erase = Statement(
        "erase",
        """
        WITH erased AS (DELETE FROM operation WHERE ctid = ANY (ARRAY(SELECT found.ctid
            FROM unnest($1::bytea[], $2::bigint[]) AS d(id, kind),
            LATERAL (SELECT ctid FROM operation o WHERE document = d.id
                AND (d.kind = \(DocumentKind.list.rawValue) OR stamp <> 0)
                AND (SELECT true FROM entry e
                    WHERE (e.document, e.collection, e.id) = (o.document, o.collection, o.entry)) IS NULL
                OFFSET 0) AS found
            LIMIT $3)) RETURNING 1)
        SELECT count(*) FROM erased
        """)

    /// The last document that the present pass is done with.
    private let position = Mutex(DocumentID.zero)

    package init() {}

    /// Returns how many operations it has removed, and whether that has ended a pass over all documents.
    /// Only the shard's owner may call it.
    package func step(in pool: PostgresPool) async throws(ShardFailure) -> (count: Int, isEnd: Bool)
    {
        do {
            let after = position.withLock { $0 }
            let rows = try await pool.query(
                Self.page, .bytes(after.bytes), .int(Int64(Self.documentsMax))
            ).rows
            let erasable = rows.filter { !$0[1].isNull }
            let erased = try await pool.query(
                Self.erase, .bytesArray(try erasable.map { try $0[0].bytes() }),
                .intArray(try erasable.map { try $0[1].int() }),
                .int(Int64(LogPruner.operationsMax)))
            let count = Int(try erased.rows[0][0].int())
            if count == LogPruner.operationsMax { return (count, false) }
            let isEnd = rows.count < Self.documentsMax
            let next = isEnd ? .zero : try ShardRows.identifier(rows[rows.count - 1], 0)
            position.withLock { $0 = next }
            return (count, isEnd)
        } catch { throw ShardFailure(error) }
    }
}
