package import ListCRDT
package import Postgres

/// Finds the lists that a shard has in the trash, a page at a time.
package struct TrashFinder: Sendable {
    /// Lists whose heads are read at once. A head may have 64 KiB.
    package static let listsMax = 200

    private static let heads = Statement(
        "heads",
        """
        SELECT d.id, e.collection, e.id, e.state
        FROM (SELECT id FROM document WHERE id > $1 AND kind = \(DocumentKind.list.rawValue) ORDER BY id LIMIT $2) AS d
        LEFT JOIN LATERAL (SELECT * FROM entry
            WHERE document = d.id AND collection = \(DocumentCollection.head.rawValue) ORDER BY id LIMIT 1) AS e ON true
        ORDER BY d.id
        """)

    private let pool: PostgresPool

    package init(pool: PostgresPool) { self.pool = pool }

    /// Also returns the last list that it looked at, or nil if there are no more.
    package func trashed(after list: DocumentID) async throws(ShardFailure) -> (
        lists: [DocumentID], last: DocumentID?
    ) {
        do {
            let rows = try await pool.query(
                Self.heads, .bytes(list.bytes), .int(Int64(Self.listsMax))
            ).rows
            var (lists, last) = ([DocumentID](), list)
            for row in rows {
                last = try ShardRows.identifier(row, 0)
                // A copy that cannot be decoded must not hide the lists behind it.
                guard !row[3].isNull, let (key, head) = try? ShardRows.entry(row, from: 1) else {
                    continue
                }
                let document = Document(kind: .list, context: Context(), entries: [key: head])
                if document.trashed != nil { lists.append(last) }
            }
            return (lists, rows.count < Self.listsMax ? nil : last)
        } catch { throw ShardFailure(error) }
    }
}
