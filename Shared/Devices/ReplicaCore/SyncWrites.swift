package import ListCRDT
package import SyncProtocol

/// What an answer changes on a device. The host stores all of it in one transaction, in the order
/// of the properties.
package struct SyncWrites: Sendable {
    /// With a new replica id, the counters of all documents become 0.
    package internal(set) var device: StoredDevice
    package internal(set) var documents: [DocumentWrites] = []
    /// What the server had lost, and has taken back from this device.
    package internal(set) var returned = ReturnedChanges()

    package var deliveredCount: Int { documents.reduce(0) { $0 + $1.deliveredCount } }
}

package struct DocumentWrites: Sendable {
    package internal(set) var standing: Standing
    /// Operations that the server does not take. Their author is shown them, with `refusal`.
    package internal(set) var setAside: [PendingOperation] = []
    /// Those of them that the host makes again once there is room, with `ListEditor.retry`.
    package internal(set) var waitingForRoom: [PendingOperation] = []
    package internal(set) var refusal = SyncStatus.invalid
    /// To be merged into the document.
    package internal(set) var joined: Delta?
    /// All operations that leave the outbox.
    package internal(set) var removed: [PendingOperation] = []
    /// Replaces the entries, and fills the outbox again. Moves follow their copies to the new dots.
    package internal(set) var redone: Replay.Redone?
    /// How many of the removed operations are durable.
    package internal(set) var deliveredCount = 0
    /// Whether the server has told all that it has of the document.
    package internal(set) var isCurrent = false
    /// Whether the host is to ask for the `MoveEnding` of what is on its way here. Not while a server
    /// that refuses the list may yet take it back.
    package internal(set) var endsMoves = false
}
