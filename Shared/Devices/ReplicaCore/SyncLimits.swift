internal import SyncProtocol

/// How much a `SyncMachine` sends at once, and how long it tries. Times are in milliseconds.
package struct SyncLimits: Sendable {
    package var requestsInFlight = 4
    package var documents = SyncFormat.documentsMax
    package var operations = SyncFormat.operationsMax
    /// A request is full with so many bytes. Its last document may exceed that.
    package var bytes = SyncFormat.requestBytesMax / 2
    /// How long a sync goes on without any progress.
    package var patience: UInt64 = 0
    /// When it ends in any case, by the machine's clock.
    package var deadline = UInt64.max
    package var requestTimeout: UInt64 = 30_000
    package var firstPause: UInt64 = 200
    package var longestPause: UInt64 = 5_000
    /// Whether the lists that the shelf's news name are synced too.
    package var followsShelf = true

    package init() {}

    /// A page runs its transactions one by one, and an edit on the screen waits while an answer is
    /// stored. So requests are small. It tells of each setback at once, and tries again for ever.
    package static var browser: SyncLimits {
        var limits = SyncLimits()
        (limits.requestsInFlight, limits.operations, limits.bytes) = (1, 200, 400_000)
        (limits.firstPause, limits.longestPause) = (1_000, 15_000)
        return limits
    }
}
