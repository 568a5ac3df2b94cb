package import ListCRDT
package import SyncProtocol

/// What a device stores about a document, apart from its entries and its outbox.
package struct Standing: Hashable, Sendable {
    package let id: DocumentID
    package let kind: DocumentKind
    /// All operations that the stored document contains, this device's own included.
    package var context = Context()
    /// All operations that the server ever reported as durable on two of three shards.
    package var acknowledged = Context()
    /// The highest counter that this device's current replica id has used in this document.
    package var counter: UInt64 = 0
    /// If set, the next sync fetches the whole document before anything else, for this reason.
    package var replay: Replay.Reason?
    /// Why the server refuses the document. `notConfirmed` is different: the server takes changes,
    /// but has lost operations that were durable.
    package var trouble: SyncStatus?
    /// Whether a push was refused, and after that the server showed that it has all that was
    /// durable. The next refusal counts.
    package var wasRefused = false
    /// What the server still has of the document, if it has lost some and takes it back.
    package var held: Context?

    package init(id: DocumentID, kind: DocumentKind) {
        self.id = id
        self.kind = kind
    }

    /// Whether the server takes no changes of the document for now. The device then only asks for
    /// it.
    package var isRefused: Bool {
        trouble != nil && (replay == nil ? trouble != .notConfirmed : replay == .findingOut)
    }

    /// Whether the device offers the server what it has lost. Who has to find out about a clone
    /// first needs the whole document, so only a server that tells nothing of it gets the offer.
    var isOffered: Bool {
        guard replay != nil else { return trouble != nil }
        return replay == .findingOut && (trouble == .gone || trouble == .forbidden)
    }

    /// The next free dot. The document may already contain later dots of this replica id, made by
    /// a clone, so these are skipped too.
    package func nextDot(of replica: ReplicaID) -> Dot {
        Dot(replica, max(counter, context.highest(of: replica)) + 1)
    }

    mutating func takeWhole(_ reason: Replay.Reason, after refusal: SyncStatus? = nil) {
        (replay, trouble, held) = (reason, refusal, nil)
    }

    mutating func note(_ status: SyncStatus) {
        (trouble, held) = (status, nil)
        if replay != .findingOut { replay = nil }
    }
}
