package import ListCRDT

/// Operations on one document to store: the payload of `write`, `apply` and `mend`.
package struct WritePayload: Sendable, Equatable {
    package var kind: DocumentKind
    package var operations: [LoggedOperation]
    /// A part of the document's state, which makes up for operations that no log has any more as
    /// they were. In a mend, in what a device returns, and in documents that keep no log.
    package var state: Delta?
    /// Set if a device returns `state`. Only shards that were restored take it.
    package var returned: Return?

    /// Who returned a part of a document, and when.
    package struct Return: Sendable, Equatable {
        package var by: UserID
        package var atMilliseconds: UInt64

        package init(by user: UserID, atMilliseconds: UInt64) {
            by = user
            self.atMilliseconds = atMilliseconds
        }
    }

    package init(
        kind: DocumentKind, operations: [LoggedOperation], state: Delta? = nil,
        returned: Return? = nil
    ) {
        self.kind = kind
        self.operations = operations
        self.state = state
        self.returned = returned
    }

    /// All operations that the deltas contain.
    package var dots: Context {
        operations.reduce(into: Context()) { $0.formUnion($1.delta.covered) }
    }

    package var encoded: [UInt8] {
        var writer = ByteWriter()
        writer.byte(kind.rawValue)
        LoggedOperation.encode(operations, into: &writer)
        if let state { writer.bytes(state.encoded()) }
        if let returned {
            writer.fixed64(returned.by.high)
            writer.fixed64(returned.by.low)
            writer.varint(returned.atMilliseconds)
        }
        return writer.bytes
    }

    /// How many operations an encoded payload has, without decoding them.
    package static func operationCount(in payload: [UInt8]) throws(DecodingFailure) -> Int {
        var reader = ByteReader(payload)
        _ = try reader.byte()
        return Int(try LoggedOperation.heading(from: &reader).count)
    }

    package init(decoding payload: [UInt8]) throws(DecodingFailure) {
        var reader = ByteReader(payload)
        guard let kind = DocumentKind(rawValue: try reader.byte()) else { throw .malformed(.shape) }
        self.init(kind: kind, operations: try LoggedOperation.decode(from: &reader))
        if !reader.atEnd { state = try Delta(decoding: try reader.bytes()) }
        if !reader.atEnd {
            let user = UserID(high: try reader.fixed64(), low: try reader.fixed64())
            returned = Return(by: user, atMilliseconds: try reader.varint())
        }
        guard reader.atEnd else { throw .trailingBytes }
    }
}

/// What became of a write: the payload of `written` and `applied`.
package struct WriteResult: Sendable, Equatable {
    package enum Status: UInt8, Sendable, CaseIterable {
        /// Committed by this shard (`applied`), or by two of three (`written`).
        case committed = 0
        /// Not known to be committed, although it may be. Send it again.
        case unconfirmed = 1
        /// The sender's placement table is older than the shard's. Fetch the newest one and send
        /// again.
        case staleEpoch = 2
        /// The write cannot be decoded or cannot be applied, for example because the document is of
        /// another kind. Sending it again does not help.
        case refused = 3
        /// The shard has another operation with one of these dots, so the replica has a clone.
        /// Nothing of the write was stored.
        case staleReplica = 4
    }

    package var status: Status
    /// The document's context after the commit; empty unless committed.
    package var context: Context
    /// The operations that only some of the committing shards had. They may not be durable, so
    /// `context` lacks them.
    package var partial: Context

    package init(_ status: Status, context: Context = Context(), partial: Context = Context()) {
        self.status = status
        self.context = context
        self.partial = partial
    }

    /// Joins the contexts with which the shards of a quorum have committed a write.
    package init(committedAt contexts: [Context]) {
        let first = contexts.first ?? Context()
        let others = contexts.filter { $0 != first }
        let common = others.reduce(first) { $0.intersection($1) }
        let all = others.reduce(first) { $0.union($1) }
        self.init(
            .committed, context: common,
            partial: others.isEmpty ? Context() : all.subtracting(common))
    }

    /// What any of the committing shards had. Since quorums overlap, that includes every operation
    /// that was confirmed before this write began.
    package var seen: Context { partial.isEmpty ? context : context.union(partial) }

    /// Whether the write was refused for good. Nothing of it was stored, and sending it again does
    /// not help.
    package var isRefusal: Bool { status == .refused || status == .staleReplica }

    package var encoded: [UInt8] {
        var writer = ByteWriter()
        writer.byte(status.rawValue)
        writer.bytes(context.encoded())
        if !partial.isEmpty { writer.bytes(partial.encoded()) }
        return writer.bytes
    }

    package init(decoding payload: [UInt8]) throws(DecodingFailure) {
        var reader = ByteReader(payload)
        guard let status = Status(rawValue: try reader.byte()) else { throw .malformed(.shape) }
        self.init(status, context: try Context(decoding: try reader.bytes()))
        if !reader.atEnd { partial = try Context(decoding: try reader.bytes()) }
        guard reader.atEnd else { throw .trailingBytes }
    }
}
