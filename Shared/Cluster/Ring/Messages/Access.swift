package import ListCRDT

/// What decides who may do what with a document, as two of its three shards reported it: its head
/// (the entry with a list's name) and its members. Gateways remember it for a short time.
package struct Access: Sendable, Equatable {
    /// Only the document's head and members.
    package let document: Document
    /// The context (all operations seen) of the whole document. Empty if there is no such document.
    package var context: Context
    /// Weight of the whole document in bytes, see `ListLimits.weight`. Later pushes are added in
    /// full, so it may be too high.
    package var weight: Int
    /// The latest time for which this is known to be true, in milliseconds since 1970.
    package var asOfMilliseconds: UInt64

    package init(document: Document, context: Context, weight: Int = 0, asOfMilliseconds: UInt64) {
        self.document = document
        self.context = context
        self.weight = weight
        self.asOfMilliseconds = asOfMilliseconds
    }

    package var exists: Bool { !context.isEmpty }
}

/// The result of looking up a document's access.
package enum AccessLookup: Sendable, Equatable {
    case found(Access)
    /// The document is of another kind than the one asked for.
    case otherKind
    case unreachable

    /// - Parameter result: the answer to a read of `ReadPayload.What.access`.
    /// - Parameter askedAt: when the question was asked, in milliseconds since 1970.
    package init(_ result: ReadResult, _ kind: DocumentKind, askedAt: UInt64) {
        switch result.status {
        case .unreachable, .staleEpoch, .partly, .behind: self = .unreachable
        case .refused: self = .otherKind
        case .found:
            var document = Document(kind: kind)
            if let delta = result.delta { document.merge(delta) }
            self = .found(
                Access(
                    document: document, context: result.context, weight: result.weight,
                    asOfMilliseconds: askedAt))
        }
    }
}
