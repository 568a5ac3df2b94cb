package import ListCRDT

/// A question about one document: the payload of `read` and `fetch`.
package struct ReadPayload: Sendable, Equatable {
    /// What a reader wants to know.
    package enum What: Sendable, Equatable {
        /// Everything that a copy with this context lacks, joined into one delta. An empty context
        /// asks for the whole document.
        case missing(since: Context)
        /// The same as single operations, which another shard needs for its log. What the log does
        /// not have as single operations is in the answer's delta.
        case operations(since: Context)
        /// Only head and members, which tell who may do what.
        case access
        /// Head, members and these entries.
        case entries([EntryKey])
        /// Head, members and the newest operations, at most this many.
        case history(limit: Int)
        /// The newest `historyMax` operations among these, for reading a whole log in pages. It includes
        /// those that are older than the history; see `LogPruner`.
        case log(Context)
        /// Only the context.
        case context
        /// The same, but the answer's weight is without the entries of unlisted items.
        case listedWeight

        /// Everything.
        package static let whole = What.missing(since: Context())
    }

    /// Entries that one read may name.
    package static let entriesMax = 1_000
    package static let historyMax = 1_000

    /// The kind that the document is expected to have. The question is refused if it has another.
    package var kind: DocumentKind
    package var what: What

    package init(_ kind: DocumentKind, _ what: What) {
        self.kind = kind
        self.what = what
    }
}

extension ReadPayload {
    package var encoded: [UInt8] {
        var writer = ByteWriter()
        writer.byte(kind.rawValue)
        writer.byte(what.code)
        switch what {
        case .missing(let context), .operations(let context), .log(let context):
            writer.bytes(context.encoded())
        case .entries(let keys):
            writer.varint(UInt64(keys.count))
            for key in keys {
                writer.byte(key.collection.rawValue)
                writer.fixed64(key.id.high)
                writer.fixed64(key.id.low)
            }
        case .history(let limit): writer.varint(UInt64(limit))
        case .access, .context, .listedWeight: break
        }
        return writer.bytes
    }

    package init(decoding payload: [UInt8]) throws(DecodingFailure) {
        var reader = ByteReader(payload)
        let code = try reader.byte()
        guard let kind = DocumentKind(rawValue: code) else { throw .unknownKind(code) }
        self.init(kind, try What(from: &reader))
        guard reader.atEnd else { throw .trailingBytes }
    }
}

extension ReadPayload.What {
    fileprivate var code: UInt8 {
        switch self {
        case .missing: 0
        case .operations: 1
        case .access: 2
        case .entries: 3
        case .history: 4
        case .context: 5
        case .log: 6
        case .listedWeight: 7
        }
    }

    fileprivate init(from reader: inout ByteReader) throws(DecodingFailure) {
        switch try reader.byte() {
        case 0: self = .missing(since: try Context(decoding: try reader.bytes()))
        case 1: self = .operations(since: try Context(decoding: try reader.bytes()))
        case 2: self = .access
        case 3: self = .entries(try Self.keys(&reader))
        case 4: self = .history(limit: try Self.limit(&reader))
        case 5: self = .context
        case 6: self = .log(try Context(decoding: try reader.bytes()))
        case 7: self = .listedWeight
        default: throw .malformed(.tag)
        }
    }

    private static func limit(_ reader: inout ByteReader) throws(DecodingFailure) -> Int {
        let limit = try reader.varint()
        guard limit <= UInt64(ReadPayload.historyMax) else { throw .tooLarge }
        return Int(limit)
    }

    private static func keys(_ reader: inout ByteReader) throws(DecodingFailure) -> [EntryKey] {
        let count = try reader.varint()
        guard count <= UInt64(ReadPayload.entriesMax) else { throw .tooLarge }
        var keys: [EntryKey] = []
        for _ in 0..<count {
            let collection = DocumentCollection(rawValue: try reader.byte())
            keys.append(
                EntryKey(collection, EntryID(high: try reader.fixed64(), low: try reader.fixed64()))
            )
        }
        return keys
    }
}

/// The answer to a read: the payload of `answer` and `fetched`.
package struct ReadResult: Sendable, Equatable {
    package enum Status: UInt8, Sendable {
        case found = 0
        /// Two of three shards could not be reached in time.
        case unreachable = 1
        /// The sender's placement table is older than the shard's. Fetch the newest one and ask
        /// again.
        case staleEpoch = 2
        case refused = 3
        /// Only some of the operations that were asked for, because all of them are too much for
        /// one answer. The answer contains nothing else.
        case partly = 4
        /// Like `found`, but the shard may lack operations that it once acknowledged, because its
        /// server returned to an older state. Its answer does not count as a vote.
        case behind = 5
    }

    package var status: Status
    /// The context of the whole document, whichever part was asked for. Empty if there is no such
    /// document.
    package var context: Context
    /// The weight of the whole document in bytes; see `ListLimits.weight`.
    package var weight: Int
    package var delta: Delta?
    /// In place of `delta`, for a router that only passes it on.
    package var encodedDelta: [UInt8]?
    /// Single operations, if those were asked for. A history begins with the newest.
    package var operations: [LoggedOperation]
    /// Set if a history lacks operations that are too old to be kept: it has all since this time,
    /// in milliseconds since 1970.
    package var knownSinceMilliseconds: UInt64 = 0

    package init(
        _ status: Status, context: Context = Context(), weight: Int = 0, delta: Delta? = nil,
        operations: [LoggedOperation] = []
    ) {
        self.status = status
        self.context = context
        self.weight = weight
        self.delta = delta
        self.operations = operations
    }

    package var encoded: [UInt8] {
        var writer = ByteWriter()
        writer.byte(status.rawValue)
        writer.bytes(context.encoded())
        writer.varint(UInt64(max(0, weight)))
        writer.bytes(encodedDelta ?? delta?.encoded() ?? [])
        LoggedOperation.encode(operations, into: &writer)
        let returned = Context(operations.filter(\.isReturned).map(\.dot))
        if knownSinceMilliseconds > 0 || !returned.isEmpty { writer.varint(knownSinceMilliseconds) }
        if !returned.isEmpty { writer.bytes(returned.encoded()) }
        return writer.bytes
    }

    /// - Parameter deltaBytesMax: a longer delta is left in `encodedDelta`.
    package init(decoding payload: [UInt8], deltaBytesMax: Int = .max) throws(DecodingFailure) {
        var reader = ByteReader(payload)
        guard let status = Status(rawValue: try reader.byte()) else { throw .malformed(.shape) }
        self.init(status, context: try Context(decoding: try reader.bytes()))
        weight = Int(clamping: try reader.varint())
        let bytes = try reader.bytes()
        if bytes.count > deltaBytesMax {
            encodedDelta = bytes
        } else if !bytes.isEmpty {
            delta = try Delta(decoding: bytes)
        }
        operations = try LoggedOperation.decode(from: &reader)
        if !reader.atEnd { knownSinceMilliseconds = try reader.varint() }
        if !reader.atEnd {
            let returned = try Context(decoding: try reader.bytes())
            for index in operations.indices {
                operations[index].isReturned = returned.contains(operations[index].dot)
            }
        }
        guard reader.atEnd else { throw .trailingBytes }
    }
}
