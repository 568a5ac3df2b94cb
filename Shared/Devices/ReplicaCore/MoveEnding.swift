package import ListCRDT

/// What becomes of an entry that is moved to another list. The server takes or refuses each list's
/// changes by themselves, so the entry is at first only hidden. It is removed when its copies are
/// durable, and shown again if they will not be.
package enum MoveEnding: UInt8, Sendable {
    case underWay, arrived
    /// The entry stays, for this reason.
    case targetRefuses, targetIsTrashed, sourceRefuses

    /// - Parameters:
    ///   - copies: the operations that make the entry on `target`.
    ///   - areWaiting: whether any of them is in the outbox.
    package init(
        copies: [Dot], areWaiting: Bool, from source: StoredDocument, to target: StoredDocument
    ) {
        let standing = target.standing
        self =
            if areWaiting, !standing.isRefused {
                .underWay
            } else if !copies.allSatisfy({ standing.acknowledged.contains($0) }) {
                .targetRefuses
            } else if target.isTrashed {
                .targetIsTrashed
            } else {
                source.mayEdit ? .arrived : .sourceRefuses
            }
    }
}
