internal import ListCRDT
internal import Ring
internal import ShardStore

/// A shard: its tables, its stream of messages, and its lease in Redis.
final class SimulatedShard {
    let schema = ShardSchemaTwin()
    var backup = ShardTables()
    /// Messages that nobody has begun to process.
    var stream: [Message] = []
    var lease = Lease()
    /// The worker that has taken the shard over.
    var owner: Ownership?
    /// The one before it, if it was not told of that.
    var former: Ownership?
    /// Until then nobody takes it, because its owner could not go on with it.
    var restsUntil: UInt64 = 0
    /// The last batch that an owner has reported to Redis.
    var reportedBatch: Int64 = 0
    /// Everything that the shard has ever committed of each list, whatever was lost later,
    /// until it was told to delete it.
    var committed: [DocumentID: Context] = [:]
    /// Likewise the newest placement table.
    private(set) var newestTable: PlacementTable?
    /// The newest epoch that its owner knew when it took the shard over.
    var takenOverIn: UInt64 = 0
    /// Whether its tables were ever restored or emptied, and whether an owner ever thought so.
    var wasReplaced = false
    var wasBehind = false

    func keep(_ table: PlacementTable) {
        schema.tables.keep(table)
        if table.epoch > newestTable?.epoch ?? 0 { newestTable = table }
    }

    /// Commits the transaction under way, and returns what to answer to each write.
    ///
    /// - Parameter now: decides whether the shard takes what devices return.
    func commit(_ owner: Ownership, now: UInt64) throws(ShardFailure) -> [(Message, WriteResult)] {
        var refused: [(Message, WriteResult)] = []
        var writes: [Message] = []
        var requests: [ApplyRequest] = []
        for write in owner.batch where write.kind != .change {
            guard let payload = try? WritePayload(decoding: write.part.payload),
                payload.returned == nil || owner.store.takesReturns(now: now)
            else {
                refused.append((write, WriteResult(.refused)))
                continue
            }
            writes.append(write)
            requests.append(
                ApplyRequest(
                    document: write.part.document, payload: payload, isMend: write.kind == .mend))
        }
        owner.batch = []
        if requests.isEmpty { return refused }
        let results = try owner.store.apply(requests)
        for (write, result) in zip(writes, results) {
            committed[write.part.document, default: Context()].formUnion(result.context)
        }
        return refused + zip(writes, results)
    }
}

/// What Redis knows of a shard's lease.
struct Lease {
    var holder: SimulatedWorker?
    /// Never, while the holder renews it.
    var endsAt = UInt64.max
    /// Whether the last holder gave it back, and so does not believe in it any more.
    var isGivenBack = false

    func holder(at now: UInt64) -> SimulatedWorker? { endsAt > now ? holder : nil }
}

/// What a worker has of a shard that it took over.
final class Ownership {
    let worker: SimulatedWorker
    let store: ShardTwin
    /// The writes of the transaction under way. They leave the stream only after its commit, so
    /// that the next worker finds them if this one dies.
    var batch: [Message] = []
    var batchNumber = 0
    /// When the lease runs out, as the worker knows it.
    var endsAt = UInt64.max
    /// Whether the worker is to give the shard back after the transaction under way.
    var isEnding = false

    init(_ worker: SimulatedWorker, _ store: ShardTwin) {
        self.worker = worker
        self.store = store
    }
}
