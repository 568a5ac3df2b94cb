package import ListCRDT
internal import SyncProtocol

/// What a device stores about itself.
package struct StoredDevice: Sendable {
    package var replica: ReplicaID
    /// The time of the latest stamp that it has seen or given, as in `Stamp.time`.
    package var stamp: UInt64
    /// Milliseconds to add to its clock to get the server's time; 0 while its clock is right.
    package var clockOffset: Int64

    package init(replica: ReplicaID, stamp: UInt64 = 0, clockOffset: Int64 = 0) {
        self.replica = replica
        self.stamp = stamp
        self.clockOffset = clockOffset
    }

    package var clock: HybridClock {
        var clock = HybridClock(replica: replica)
        clock.observe(Stamp(time: stamp, replica: replica))
        return clock
    }

    /// The corrected time, in milliseconds since 1970.
    package func now(wallClock: UInt64) -> UInt64 {
        UInt64(clamping: Int64(clamping: wallClock) + clockOffset)
    }
}

/// Rows that the host is to read, as `StoredDocument`.
package struct Need: Hashable, Sendable {
    /// Nil for every document with operations in the outbox.
    package let id: DocumentID?
    /// How many of the oldest operations.
    package let operations: Int
    package var withEntries = false
}

/// The rows of one document.
package struct StoredDocument: Sendable {
    package var standing: Standing
    /// Whether the stored members make this person an owner or an editor.
    package var isEditor: Bool
    package var isTrashed: Bool
    /// A guest's copy lacks the list's past, so it is never returned. If the server has lost data,
    /// the device continues from the server's document, with its outbox.
    package var isGuest = false
    /// The number of operations in the outbox, and the oldest of them.
    package var waiting = 0
    package var operations: [PendingOperation] = []
    package var entries: [EntryKey: Entry]?

    package init(_ standing: Standing, isEditor: Bool = false, isTrashed: Bool = false) {
        (self.standing, self.isEditor, self.isTrashed) = (standing, isEditor, isTrashed)
    }

    /// Whether a sync has something to do about it, other than asking for news.
    package var isDue: Bool { !standing.isRefused && (waiting > 0 || standing.replay != nil) }

    package var mayEdit: Bool { isEditor && standing.trouble != .forbidden }

    /// Whether this device may edit the list by itself, as to carry a late edit.
    package var isMendable: Bool { isEditor && !isTrashed && standing.trouble == nil }

    var isOffered: Bool { standing.isOffered && !isGuest }

    /// How many operations may be pushed now.
    var pushable: Int { standing.replay == nil && !standing.isRefused ? waiting : 0 }

    /// The fewest that are pushed together. The server creates a list only if its head and its
    /// owner come at once.
    var pushedMin: Int { standing.acknowledged.isEmpty ? 2 : 1 }

    var document: Document {
        Document(kind: standing.kind, context: standing.context, entries: entries ?? [:])
    }

    /// Whether the delta leaves the list without members. A server cannot tell a list that it has
    /// purged from one that it has lost, so it answers its founder's offer with the deletion.
    func isPurged(by delta: Delta) -> Bool {
        var after = document
        after.merge(delta)
        for (key, _) in after.entries where key.collection == .members { return false }
        return standing.kind == .list
    }

    /// Operations of a replica id that the device has given up need new dots before they are sent.
    mutating func notice(_ replica: ReplicaID) {
        guard let oldest = operations.first, oldest.dot.replica != replica else { return }
        standing.replay = standing.replay ?? .findingOut
    }
}

extension Delta {
    init(_ kind: DocumentKind, joining operations: [PendingOperation]) {
        self.init(kind: kind)
        for operation in operations { merge(operation.delta) }
    }
}
