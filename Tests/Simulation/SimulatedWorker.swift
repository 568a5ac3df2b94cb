internal import Ring
internal import StorageReplica

/// A storage worker. `WorkerCore` decides which shards it takes and gives back.
final class SimulatedWorker {
    let name: String
    var core: WorkerCore
    /// False once it has died or stopped.
    var isRunning = true
    /// Whether it is to stop, once others have its shards.
    var isLeaving = false
    /// From when to when others see it. It ends some time after the worker has fallen silent.
    var isSeen: Range<UInt64>
    /// Until then it stands still.
    var pausedUntil: UInt64 = 0
    /// Whether it is about to look at the ring.
    var isWoken = false
    /// The newest table that it knows.
    private(set) var table: PlacementTable

    init(_ number: Int, seenFrom time: UInt64, _ table: PlacementTable) {
        self.table = table
        name = "worker \(number)"
        core = WorkerCore(name)
        isSeen = time..<UInt64.max
    }

    func note(_ other: PlacementTable) { if other.epoch > table.epoch { table = other } }
}
