package import ListCRDT
package import Postgres
package import Ring

/// Reads a shard's rows for people, beside its owner. It writes nothing, and finds every row by an
/// index, so that its cost does not grow with the shard.
///
/// Contexts, states and deltas stay encoded: one that is damaged must not hide the other rows.
package struct ShardInspector: Sendable {
    package struct Table: Encodable, Sendable {
        package let name: String
        /// As Postgres last estimated it. Nil if it has not yet.
        package let rows: Int64?
        package let bytes: Int64
    }

    package struct DocumentRow: Sendable {
        package let id: DocumentID
        package let kind: DocumentKind?
        package let partition, weight: Int64
        package let context: [UInt8]
        /// The state of its head, if it has one.
        package let head: [UInt8]?
    }

    package struct EntryRow: Sendable {
        package let document: DocumentID
        package let kind: DocumentKind?
        package let key: EntryKey
        package let state: [UInt8]
    }

    package struct OperationRow: Sendable {
        package let document: DocumentID
        package let kind: DocumentKind?
        package let dot: Dot
        package let key: EntryKey
        package let author: UserID
        package let atMilliseconds: UInt64
        /// Empty if version 0.1.0 wrote it as part of a later operation.
        package let delta: [UInt8]
    }

    private let connection: PostgresConnection

    /// - Parameter connection: has the configuration of the shard's `ShardSchema`.
    package init(_ connection: PostgresConnection) { self.connection = connection }

    private func rows(_ name: String, _ sql: String, _ parameters: PostgresParameter...)
        async throws -> [PostgresRow]
    {
        try await connection.pipeline([(Statement("inspect_\(name)", sql), parameters)])
            .flatMap(\.rows)
    }

    // MARK: The schema

    package func tables() async throws -> [Table] {
        let sql = """
            SELECT relname::text, reltuples::bigint, pg_total_relation_size(oid) FROM pg_class
            WHERE relkind = 'r' AND relnamespace = to_regnamespace(current_schema()) ORDER BY 1
            """
        return try await rows("tables", sql).map { row in
            let count = try row[1].int()
            return Table(
                name: try row[0].text(), rows: count < 0 ? nil : count, bytes: try row[2].int())
        }
    }

    package func migrations() async throws -> [(name: String, atMilliseconds: UInt64)] {
        let sql = """
            SELECT name, (extract(epoch FROM applied_at) * 1000)::bigint FROM migration ORDER BY name
            """
        return try await rows("migrations", sql).map {
            (try $0[0].text(), UInt64(clamping: try $0[1].int()))
        }
    }

    package func owner() async throws -> (
        instance: String, number: Int64, batch: Int64, partitionsBehind: Int64,
        restoredMilliseconds: Int64, horizonMilliseconds: Int64
    )? {
        let sql =
            "SELECT instance, number, batch, octet_length(behind), restored, horizon FROM owner"
        return try await rows("owner", sql).first.map { row in
            (
                try row[0].text(), try row[1].int(), try row[2].int(), try row[3].int(),
                try row[4].int(), try row[5].int()
            )
        }
    }

    package func placement() async throws -> PlacementTable? {
        try await rows("placement", "SELECT body FROM placement").first.map {
            try PlacementTable(decoding: try $0[0].bytes())
        }
    }

    package func vote() async throws -> Vote? {
        try await rows("vote", "SELECT body FROM vote").first.map {
            try Vote(decoding: try $0[0].bytes())
        }
    }

    // MARK: Pages, in the order of the primary keys

    package func documents(in ids: ClosedRange<DocumentID>, after: DocumentID?, limit: Int)
        async throws -> [DocumentRow]
    {
        let sql = """
            SELECT id, kind, partition, weight, context,
                (SELECT state FROM entry e WHERE (e.document, e.collection, e.id) = (d.id, 0, $4))
            FROM document d WHERE id > $1 AND id <= $2 ORDER BY id LIMIT $3
            """
        return try await rows(
            "documents", sql, .bytes(after?.bytes ?? Self.justBefore(ids.lowerBound)),
            .bytes(ids.upperBound.bytes), .int(Int64(limit)), .bytes(EntryKey.head.id.bytes)
        ).map { row in
            DocumentRow(
                id: try ShardRows.identifier(row, 0), kind: try Self.kind(row[1]),
                partition: try row[2].int(), weight: try row[3].int(), context: try row[4].bytes(),
                head: try row[5].optionalBytes())
        }
    }

    package func entries(
        in ids: ClosedRange<DocumentID>, after: (document: DocumentID, key: EntryKey)?, limit: Int
    ) async throws -> [EntryRow] {
        let sql = """
            SELECT \(Self.entryColumns) FROM entry r
            WHERE (document, collection, id) > ($1, $2, $3) AND document <= $4
            ORDER BY document, collection, id LIMIT $5
            """
        return try await rows(
            "entries", sql, .bytes((after?.document ?? ids.lowerBound).bytes),
            .smallint(after.map { Int16($0.key.collection.rawValue) } ?? -1),
            .bytes(after?.key.id.bytes ?? []), .bytes(ids.upperBound.bytes), .int(Int64(limit))
        ).map(Self.entry)
    }

    package func operations(
        in ids: ClosedRange<DocumentID>, after: (document: DocumentID, dot: Dot)?, limit: Int
    ) async throws -> [OperationRow] {
        let sql = """
            SELECT \(Self.operationColumns) FROM operation r
            WHERE (document, replica, counter) > ($1, $2, $3) AND document <= $4
            ORDER BY document, replica, counter LIMIT $5
            """
        return try await rows(
            "operations", sql, .bytes((after?.document ?? ids.lowerBound).bytes),
            .int(after.map { Int64(bitPattern: $0.dot.replica.rawValue) } ?? .min),
            .int(Int64(bitPattern: after?.dot.counter ?? 0)), .bytes(ids.upperBound.bytes),
            .int(Int64(limit))
        ).map(Self.operation)
    }

    // MARK: One document

    /// A number for each entry, which differs if its state does.
    package func digests(of document: DocumentID) async throws -> [EntryKey: Int64] {
        let sql = """
            SELECT collection, id, ('x' || left(encode(sha256(state), 'hex'), 16))::bit(64)::bigint
            FROM entry WHERE document = $1
            """
        return try await rows("digests", sql, .bytes(document.bytes)).reduce(into: [:]) {
            $0[try Self.key($1, 0)] = try $1[2].int()
        }
    }

    package func entries(of document: DocumentID, _ keys: [EntryKey]) async throws -> [EntryRow] {
        let sql = """
            SELECT \(Self.entryColumns)
            FROM unnest($2::smallint[], $3::bytea[]) AS wanted (collection, id)
            JOIN entry r USING (collection, id) WHERE document = $1
            """
        return try await rows(
            "chosen", sql, .bytes(document.bytes),
            .smallintArray(keys.map { Int16($0.collection.rawValue) }),
            .bytesArray(keys.map(\.id.bytes))
        ).map(Self.entry)
    }

    package func newestOperations(of document: DocumentID, limit: Int) async throws
        -> [OperationRow]
    {
        // Without the offset, Postgres may sort by an index that spans all documents.
        let sql = """
            SELECT \(Self.operationColumns)
            FROM (SELECT * FROM operation WHERE document = $1 OFFSET 0) r
            ORDER BY at DESC, replica DESC, counter DESC LIMIT $2
            """
        return try await rows("newest", sql, .bytes(document.bytes), .int(Int64(limit)))
            .map(Self.operation)
    }
}

extension ShardInspector {
    private static let kindColumn = "(SELECT kind FROM document d WHERE d.id = r.document)"
    private static let entryColumns = "document, \(kindColumn), collection, id, state"
    private static let operationColumns =
        "document, \(kindColumn), collection, entry, replica, counter, author, at, delta"

    /// Bytes that sort before this id, and not before any lower one.
    private static func justBefore(_ id: DocumentID) -> [UInt8] {
        guard id != .zero else { return [] }
        return DocumentID(high: id.low == 0 ? id.high - 1 : id.high, low: id.low &- 1).bytes
    }

    private static func kind(_ value: PostgresValue) throws -> DocumentKind? {
        try value.optionalInt().flatMap(UInt8.init(exactly:)).flatMap(DocumentKind.init(rawValue:))
    }

    private static func key(_ row: PostgresRow, _ column: Int) throws -> EntryKey {
        EntryKey(
            DocumentCollection(rawValue: UInt8(truncatingIfNeeded: try row[column].int())),
            try ShardRows.identifier(row, column + 1))
    }

    private static func entry(_ row: PostgresRow) throws -> EntryRow {
        EntryRow(
            document: try ShardRows.identifier(row, 0), kind: try kind(row[1]),
            key: try key(row, 2), state: try row[4].bytes())
    }

    private static func operation(_ row: PostgresRow) throws -> OperationRow {
        let replica = ReplicaID(rawValue: UInt64(bitPattern: try row[4].int()))
        return OperationRow(
            document: try ShardRows.identifier(row, 0), kind: try kind(row[1]),
            dot: Dot(replica, UInt64(bitPattern: try row[5].int())), key: try key(row, 2),
            author: try ShardRows.identifier(row, 6),
            atMilliseconds: UInt64(clamping: try row[7].int()), delta: try row[8].bytes())
    }
}
