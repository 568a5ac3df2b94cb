package import ListCRDT
package import Ring
internal import Synchronization

/// What the owner of a shard remembers of its tables. It never outlives what it remembers: every
/// batch of writes and every read of rows checks that the tables are still those of this owner, and
/// that no batch is missing. If not, another worker has the shard, or its server was restored to an
/// older state. Then the shard has to be taken over anew, with a new memory.
package final class ShardMemory: Sendable {
    private struct Standing {
        /// The number of the last batch. Several numbers are possible while it is not known whether
        /// a batch was committed.
        var batches: ClosedRange<Int64>
        var sums = PartitionSums()
        var behind: Set<Partition>
        /// When the shard, or one that it has a partition of, was restored; 0 if devices have nothing
        /// to return.
        var restoredMilliseconds: UInt64
    }

    /// For this long after a restore, devices may return what the shard has lost.
    private static let returnsMilliseconds: UInt64 = 90 * 24 * 3_600 * 1_000

    package let owner: ShardOwner
    package let versions: VersionCache
    package let entries: EntryCache
    private let standing: Mutex<Standing>

    package init(_ owner: ShardOwner) {
        self.owner = owner
        versions = VersionCache()
        entries = EntryCache()
        standing = Mutex(
            Standing(
                batches: owner.batch...owner.batch, behind: owner.behind,
                restoredMilliseconds: owner.restoredMilliseconds))
    }

    /// - Parameter bytesMax: about how much memory rows may take that were used lately.
    package func limitCaches(to bytesMax: Int) {
        versions.limit(to: bytesMax / 5)
        entries.limit(to: bytesMax / 5 * 4)
    }

    /// The number of the last batch that is known to be committed.
    package var lastBatch: Int64 { standing.withLock { $0.batches.lowerBound } }

    /// Which numbers the last batch may have.
    package var batches: ClosedRange<Int64> { standing.withLock { $0.batches } }

    /// Whether the shard may lack operations of this document that it once acknowledged.
    package func isBehind(_ document: DocumentID) -> Bool {
        standing.withLock { $0.behind.contains(Partition(of: document)) }
    }

    /// Whether devices may return what the shard has lost.
    package func takesReturns(now: UInt64) -> Bool { returnsSince(now: now) > 0 }

    private func returnsSince(now: UInt64) -> UInt64 {
        let restored = standing.withLock { $0.restoredMilliseconds }
        return now - min(now, restored) < Self.returnsMilliseconds ? restored : 0
    }

    /// To be called once the tables say the same.
    package func takeReturns(since: UInt64) {
        standing.withLock { $0.restoredMilliseconds = since }
    }

    /// Remembers what a batch changed.
    package func committed(_ plan: ApplyPlan, batch: Int64) {
        versions.keep(plan.versions)
        entries.keep(plan.entries)
        committed(plan.sumChanges, batch: batch)
    }

    private func committed(_ changes: [SumChange], batch: Int64) {
        standing.withLock { standing in
            // If a batch before this one was uncertain, nobody knows whether the sums contain it.
            if standing.batches.count > 1 { standing.sums = PartitionSums() }
            standing.batches = batch...batch
            standing.sums.add(changes, of: batch)
        }
    }

    /// Forgets the rows that a failed batch touched.
    ///
    /// - Parameter isCertain: whether nothing of the batch was committed. Otherwise it may have
    ///   been.
    package func failed(_ requests: [ApplyRequest], isCertain: Bool) {
        versions.forget(requests.map(\.document))
        entries.forget(ApplyPlan.places(of: requests))
        if isCertain { return }
        // Loose dots may have changed any entry of its document.
        if !ApplyPlan.joined(in: requests).isEmpty { entries.forgetAll() }
        standing.withLock { standing in
            standing.batches = standing.batches.lowerBound...standing.batches.upperBound + 1
            standing.sums = PartitionSums()
        }
    }

    // MARK: - Changes of the ring

    package func standing(now: UInt64) -> ShardStanding {
        ShardStanding(owner: owner.number, behind: behind, returnsSince: returnsSince(now: now))
    }

    /// Remembers what a coordinator's order changed.
    package func committed(
        _ order: ChangePayload.Order, deleting gone: [(DocumentID, Context)], batch: Int64
    ) {
        if case .takeReturns(let since) = order {
            standing.withLock { $0.restoredMilliseconds = max($0.restoredMilliseconds, since) }
        }
        let documents = Set(gone.map(\.0))
        versions.forget(documents)
        if !gone.isEmpty { entries.forget { documents.contains($0.document) } }
        let changes = gone.map {
            SumChange(partition: Partition(of: $0), difference: 0 &- DocumentMark.hash($0, $1))
        }
        committed(changes, batch: batch)
    }

    /// After an order that may have been committed, and may have deleted any document.
    func failedOrder() {
        versions.forgetAll()
        entries.forgetAll()
        failed([], isCertain: false)
    }

    // MARK: - Surveys

    /// What the shard has, or nil while that is not known. `beginSums` changes that.
    package var sums: ShardSums? {
        standing.withLock { standing in
            standing.sums.all.map {
                ShardSums(owner: owner.number, sums: $0, behind: standing.behind)
            }
        }
    }

    /// To be called before the tables are read for `endSums`.
    package func beginSums() { standing.withLock { $0.sums.begin() } }

    /// - Parameter batch: the last batch that the sums contain.
    package func endSums(_ sums: [UInt64], batch: Int64) {
        standing.withLock { $0.sums.end(sums, batch: batch) }
    }

    /// Partitions in which the shard may lack operations that it once acknowledged.
    package var behind: Set<Partition> { standing.withLock { $0.behind } }

    /// To be called once the tables say the same.
    package func areWhole(_ partitions: Set<Partition>) {
        standing.withLock { $0.behind.subtract(partitions) }
    }
}

/// For each partition the sum of its documents' hashes (`DocumentMark.hash`). Adding up all
/// documents takes a while, in which batches go on: their changes are kept, and those that were not
/// read yet are added at the end.
struct PartitionSums {
    private enum State {
        case unknown
        case reading([(batch: Int64, changes: [SumChange])])
        /// Contains this batch and all before it, and those that were added since.
        case known([UInt64], batch: Int64)
    }

    private var state = State.unknown

    var all: [UInt64]? { if case .known(let sums, _) = state { sums } else { nil } }

    mutating func begin() { state = .reading([]) }

    mutating func end(_ sums: [UInt64], batch: Int64) {
        guard case .reading(let later) = state else { return }
        state = .known(sums, batch: batch)
        for each in later { add(each.changes, of: each.batch) }
    }

    mutating func add(_ changes: [SumChange], of batch: Int64) {
        switch state {
        case .unknown: break
        // The state is put away meanwhile, so that the arrays are not copied.
        case .reading(var later):
            state = .unknown
            later.append((batch, changes))
            state = .reading(later)
        case .known(var sums, let read):
            guard batch > read else { return }
            state = .unknown
            for change in changes { sums[Int(change.partition.number)] &+= change.difference }
            state = .known(sums, batch: read)
        }
    }
}

/// By how much a batch changed the sum of a partition.
package struct SumChange: Sendable {
    package var partition: Partition
    package var difference: UInt64
}
