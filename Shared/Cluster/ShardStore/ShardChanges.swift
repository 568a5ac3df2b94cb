package import ListCRDT
package import Postgres

/// Reads the documents of a shard that have changed since an earlier reading: of lists only the head
/// and the members. It writes nothing, and the shard keeps nothing for it. Every change of a document
/// updates its row, and Postgres notes in each row which transaction wrote it.
package enum ShardChanges {
    /// How far a shard was read.
    package struct Position: Codable, Equatable, Sendable {
        /// The number of the shard's owner. Under another one the tables may be other ones.
        let owner: Int64
        let batch: Int64
        /// All earlier transactions had ended.
        let transaction: Int64

        package func hasWrites(since earlier: Position?) -> Bool {
            owner != earlier?.owner || batch != earlier?.batch
        }

        /// The first transaction whose rows have to be read, or nil for all. Rows have only 32 bits
        /// of a transaction's number, so distant ones cannot be compared.
        fileprivate func firstUnread(after earlier: Position?) -> Int64? {
            guard let earlier, earlier.owner == owner, earlier.batch <= batch,
                (0..<1 << 30).contains(transaction - earlier.transaction)
            else { return nil }
            return earlier.transaction & 0xFFFF_FFFF
        }
    }

    package struct Copy: Sendable {
        package let id: DocumentID
        /// It has the context of the whole document.
        package let document: Document
        /// Whether the whole document has no entry, also among those that were not read.
        package let isEmpty: Bool
    }

    private static let documentsMax = 200
    /// Only the parts of photos are so large among the documents of accounts.
    private static let accountEntryBytesMax = 16 << 10

    private static let position = Statement(
        "changes_position",
        """
        SELECT number, batch, txid_snapshot_xmin(txid_current_snapshot()), \(UnfinishedRestore.isMarked) FROM owner
        """)
    private static let changed = Statement(
        "changed_documents",
        """
        SELECT d.id, d.kind, d.context, d.empty, e.collections, e.ids, e.states
        FROM (SELECT id, kind, context, NOT EXISTS (SELECT FROM entry WHERE document = c.id OFFSET 0) AS empty
            FROM document c
            WHERE id > $1 AND CASE WHEN $2::bigint >= 0 AND age(xmin) > age(greatest($2::bigint, 0)::text::xid) THEN false
                ELSE kind <> \(DocumentKind.account.rawValue) OR NOT EXISTS (SELECT FROM entry
                    WHERE document = c.id AND octet_length(state) > \(accountEntryBytesMax) OFFSET 0) END
            ORDER BY id LIMIT \(documentsMax)) AS d,
        LATERAL (SELECT array_agg(collection::bigint) AS collections, array_agg(id) AS ids, array_agg(state) AS states
            FROM (SELECT * FROM entry WHERE document = d.id AND d.kind <> \(DocumentKind.list.rawValue)
                UNION ALL SELECT * FROM entry WHERE document = d.id AND d.kind = \(DocumentKind.list.rawValue)
                    AND collection = \(DocumentCollection.head.rawValue)
                UNION ALL SELECT * FROM entry WHERE document = d.id AND d.kind = \(DocumentKind.list.rawValue)
                    AND collection = \(DocumentCollection.members.rawValue)) AS wanted) AS e
        ORDER BY d.id
        """)

    /// Throws during a restore, when the shards hold the data of different times or servers.
    package static func position(_ connection: PostgresConnection) async throws -> Position {
        guard let row = try await connection.query(position).rows.first else {
            throw ShardFailure.corrupt("the owner table has no row")
        }
        if try row[3].bool() { throw UnfinishedRestore() }
        return Position(
            owner: try row[0].int(), batch: try row[1].int(), transaction: try row[2].int())
    }

    /// Passes on the changed documents, some at a time, and returns the position for the next reading.
    /// It may pass on unchanged ones too, and leaves out most photos.
    package static func read(
        since earlier: Position?, _ connection: PostgresConnection, each: ([Copy]) throws -> Void
    ) async throws -> Position {
        let now = try await position(connection)
        guard now.hasWrites(since: earlier) else { return now }
        let first = now.firstUnread(after: earlier) ?? -1
        var last = DocumentID.zero.bytes
        while true {
            let copies = try await connection.query(changed, .bytes(last), .int(first)).rows.map(
                copy)
            try each(copies)
            guard copies.count == documentsMax, let id = copies.last?.id else { return now }
            last = id.bytes
        }
    }

    private static func copy(_ row: PostgresRow) throws -> Copy {
        let (id, context) = try ShardRows.context(row, 0, 2)
        var entries: [EntryKey: Entry] = [:]
        if !row[4].isNull {
            let keys = zip(try row[4].intArray(), try row[5].bytesArray())
            for ((collection, bytes), state) in zip(keys, try row[6].bytesArray()) {
                guard let entry = EntryID(bytes: bytes) else {
                    throw ShardFailure.corrupt("an id is not 16 bytes")
                }
                let group = DocumentCollection(rawValue: UInt8(truncatingIfNeeded: collection))
                entries[EntryKey(group, entry)] = try Entry(decoding: state)
            }
        }
        let document = Document(
            kind: try ShardRows.kind(row, 1), context: context, entries: entries)
        return Copy(id: id, document: document, isEmpty: try row[3].bool())
    }
}
