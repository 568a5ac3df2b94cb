package import ListCRDT
import Synchronization

/// The dots of one process for `UnloggedDocuments`. Its replica id outlives unconfirmed writes: each
/// one stays in the context of the documents that it wrote, and these have no counters that it would
/// have to know.
package final class UnloggedDots: Sendable {
    /// After so many it takes a new id, so that it need not remember more.
    private static let documentsMax = 100_000

    private struct Life {
        let replica = ReplicaID(rawValue: .random(in: ReplicaID.ofServers))
        var counters: [DocumentID: UInt64] = [:]
    }

    private let life = Mutex(Life())

    package init() {}

    package func next(_ count: Int, in document: DocumentID) -> [Dot] {
        life.withLock { life in
            if life.counters.count >= Self.documentsMax { life = Life() }
            let last = life.counters[document, default: 0]
            life.counters[document] = last + UInt64(count)
            return (0..<count).map { Dot(life.replica, last + 1 + UInt64($0)) }
        }
    }
}

extension ReplicaID {
    /// Ids in the upper half are for servers. They belong to no person, so no device can push
    /// operations under one of them.
    package static let ofServers: ClosedRange<UInt64> = (1 << 63)...(.max)
    /// The servers' replicas that edit nothing but the members, invitations and links of lists.
    package static let ofMemberEdits: ClosedRange<UInt64> =
        0xFFFE_0000_0000_0000...0xFFFE_FFFF_FFFF_FFFF
}
