package import ListCRDT
package import Postgres
internal import Ring

/// Finds the lists that are due for compaction, by an index that has only the entries which have left.
package struct UnlistedFinder: Sendable {
    package static let listsMax = 2_000

    /// `OFFSET 0` keeps the planner from going through all entries in the order of their documents.
    private static let lists = Statement(
        "unlisted",
        """
        SELECT DISTINCT document FROM (SELECT document FROM entry WHERE left_at < $1::bigint OFFSET 0) AS due
        WHERE document > $2 ORDER BY document LIMIT $3
        """)

    private let pool: PostgresPool

    package init(pool: PostgresPool) { self.pool = pool }

    /// In ascending order.
    package func lists(leftBefore milliseconds: UInt64, after list: DocumentID)
        async throws(ShardFailure) -> [DocumentID]
    {
        do {
            return try await pool.query(
                Self.lists, .int(Int64(clamping: milliseconds)), .bytes(list.bytes),
                .int(Int64(Self.listsMax))
            ).rows.map { try ShardRows.identifier($0, 0) }
        } catch { throw ShardFailure(error) }
    }
}

extension Entry {
    /// The column `left_at` of an entry of a list. Nil for what compaction leaves alone.
    func leftMilliseconds(at key: EntryKey) -> UInt64? {
        guard isUnlisted(at: key) || StoredRecord.collections.contains(key.collection) else {
            return nil
        }
        return needsCarrying ? 0 : shown.latestStamp?.milliseconds
    }
}
