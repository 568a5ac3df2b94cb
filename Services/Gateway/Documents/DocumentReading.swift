package import GatewayHTTP
package import ListCRDT
package import Ring

/// A document, or the requested part of it, as confirmed by two of its three shards.
package struct DocumentReading: Sendable {
    package var document: Document
    /// The context (all operations seen) of the whole document. Empty if there is no such document.
    package var context: Context
    /// Weight of the whole document in bytes, see `ListLimits.weight`.
    package var weight = 0

    package var exists: Bool { !context.isEmpty }

    /// The weight that compaction can bring a list down to, as far as its entries were read.
    package var listedWeight: Int {
        document.hidden.reduce(weight) { $0 - $1.value.unlistedWeight(at: $1.key) }
    }
}

extension DocumentReading {
    /// That of a document which does not exist.
    package init(absent kind: DocumentKind) {
        self.init(document: Document(kind: kind), context: Context())
    }

    /// A document of another kind than `kind` is treated as if it did not exist.
    ///
    /// - Parameter known: an earlier state, if the shards were only asked for what is new since then.
    package init(
        _ result: ReadResult, _ kind: DocumentKind, after known: Document? = nil
    ) throws(APIError) {
        self.init(absent: kind)
        switch result.status {
        case .unreachable, .staleEpoch, .partly, .behind: throw .notConfirmed
        case .refused: break
        case .found:
            (context, weight) = (result.context, result.weight)
            if let known { document = known }
            if let delta = result.delta { document.merge(delta) }
        }
    }
}
