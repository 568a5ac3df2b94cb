package import ListCRDT
package import Postgres

/// Finds the lists that a shard has in the trash, or that have entries but maybe no members, a page at a time.
package struct TrashFinder: Sendable {
    /// Lists whose heads are read at once. A head may have 64 KiB.
    package static let listsMax = 200
    /// If none of so many entries among the members is a person, the gateway has to look.
    private static let membersMax = 20

    private static let heads = Statement(
        "heads",
        """
        SELECT d.id, e.collection, e.id, e.state, d.any_entry
        FROM (SELECT id, (SELECT true FROM entry WHERE entry.document = document.id LIMIT 1) AS any_entry
            FROM document WHERE id > $1 AND kind = \(DocumentKind.list.rawValue) ORDER BY id LIMIT $2) AS d
        LEFT JOIN LATERAL (SELECT * FROM entry
            WHERE document = d.id AND collection = \(DocumentCollection.head.rawValue)
            UNION ALL (SELECT * FROM entry
            WHERE document = d.id AND collection = \(DocumentCollection.members.rawValue) LIMIT \(membersMax))) AS e ON true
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
            var found: [DocumentID: [EntryKey: Entry]] = [:]
            var withEntries: Set<DocumentID> = []
            for row in rows {
                let id = try ShardRows.identifier(row, 0)
                found[id] = found[id] ?? [:]
                if !row[4].isNull { withEntries.insert(id) }
                // A copy that cannot be decoded must not hide the lists behind it.
                if !row[3].isNull, let (key, entry) = try? ShardRows.entry(row, from: 1) {
                    found[id]?[key] = entry
                }
            }
            let lists = found.filter { id, entries in
                let document = Document(kind: .list, context: Context(), entries: entries)
                return document.trashed != nil
                    || withEntries.contains(id) && document.list.accounts.isEmpty
            }
            return (lists.keys.sorted(), found.count < Self.listsMax ? nil : found.keys.max())
        } catch { throw ShardFailure(error) }
    }
}
