internal import ListCRDT
internal import Postgres
internal import Ring

/// Decodes rows of a shard's tables. Throws if a row does not hold what the schema promises.
enum ShardRows {
    struct Corrupt: Error { var what: String }

    static func identifier(_ row: PostgresRow, _ column: Int) throws -> Identifier {
        guard let id = Identifier(bytes: try row[column].bytes()) else {
            throw Corrupt(what: "an id is not 16 bytes")
        }
        return id
    }

    static func kind(_ row: PostgresRow, _ column: Int) throws -> DocumentKind {
        guard let kind = DocumentKind(rawValue: UInt8(truncatingIfNeeded: try row[column].int()))
        else { throw Corrupt(what: "a document is of no known kind") }
        return kind
    }

    static func context(_ row: PostgresRow, _ id: Int, _ context: Int) throws
        -> (DocumentID, Context)
    {
        (try identifier(row, id), try Context(decoding: try row[context].bytes()))
    }

    static func version(_ row: PostgresRow) throws -> (DocumentID, DocumentVersion) {
        let (id, context) = try context(row, 0, 2)
        return (
            id,
            DocumentVersion(
                kind: try kind(row, 1), context: context, weight: Int(try row[3].int()),
                unlistedWeight: Int(try row[4].int()))
        )
    }

    /// Reads the columns collection, id and state, starting at `column`.
    static func entry(_ row: PostgresRow, from column: Int) throws -> (EntryKey, Entry) {
        let key = EntryKey(
            DocumentCollection(rawValue: UInt8(truncatingIfNeeded: try row[column].int())),
            try identifier(row, column + 1))
        return (key, try Entry(decoding: try row[column + 2].bytes()))
    }

    /// Decodes rows of the log, in their order. Version 0.1.0 wrote some rows without a delta: such
    /// an operation shares the delta of the one that covers it. If that one is not among the rows,
    /// the operation is left out, because it says nothing alone.
    static func operations(_ rows: PostgresRows) throws -> [LoggedOperation] {
        let read = try rows.map { (row: $0, bytes: try $0[6].bytes()) }
        var whole: [EntryKey: [EntryDelta]] = [:]
        var deltas: [EntryDelta?] = []
        for (row, bytes) in read {
            let delta = bytes.isEmpty ? nil : try EntryDelta(decoding: bytes)
            if let delta { whole[try key(row), default: []].append(delta) }
            deltas.append(delta)
        }
        return try zip(read, deltas).compactMap { each, delta in
            let dot = try dot(each.row)
            if let delta { return try operation(each.row, dot, delta, each.bytes) }
            let shared = try whole[key(each.row)]?.first { $0.covered.contains(dot) }
            return try shared.map { try operation(each.row, dot, $0, nil) }
        }
    }

    /// The arrays `replica`, `low` and `high`.
    static func columns(of ranges: [(replica: ReplicaID, range: ClosedRange<UInt64>)])
        -> [PostgresParameter]
    {
        [
            .intArray(ranges.map { Int64(bitPattern: $0.replica.rawValue) }),
            .intArray(ranges.map { Int64(bitPattern: $0.range.lowerBound) }),
            .intArray(ranges.map { Int64(bitPattern: $0.range.upperBound) }),
        ]
    }

    static func dot(_ row: PostgresRow) throws -> Dot {
        Dot(
            ReplicaID(rawValue: UInt64(bitPattern: try row[0].int())),
            UInt64(bitPattern: try row[1].int()))
    }

    static func key(_ row: PostgresRow) throws -> EntryKey {
        EntryKey(
            DocumentCollection(rawValue: UInt8(truncatingIfNeeded: try row[2].int())),
            try identifier(row, 3))
    }

    /// Reads the columns replica, counter, collection, entry, author, at, delta and returned.
    private static func operation(
        _ row: PostgresRow, _ dot: Dot, _ delta: EntryDelta, _ encoded: [UInt8]?
    ) throws -> LoggedOperation {
        var operation = LoggedOperation(
            dot: dot, key: try key(row), author: try identifier(row, 4),
            atMilliseconds: UInt64(bitPattern: try row[5].int()), delta: delta,
            encodedDelta: encoded)
        operation.isReturned = try row[7].bool()
        return operation
    }
}
