internal import ListCRDT
package import Postgres
internal import Ring

/// Removes old operations from a shard's log, so that Postgres does not grow with every edit.
///
/// Only the history loses something by that. Whoever lacks one of these operations gets the
/// document's state instead (`FetchPlan`), and copies are compared without their logs. So every
/// shard is pruned by its owner alone, whatever the other homes do.
///
/// The versions that a list had when its history begins stay, with the time 0, until what has replaced
/// them is pruned. Otherwise yesterday's removal of a year-old item could not be reverted. The versions
/// of items that had left the list do not stay, so that their text goes with the history.
package struct LogPruner: Sendable {
    /// Operations that are removed at once. This takes some milliseconds.
    package static let operationsMax = 1_000
    private static let dayMilliseconds: UInt64 = 24 * 3_600 * 1_000

    private let pool: PostgresPool
    private let memory: ShardMemory

    package init(pool: PostgresPool, memory: ShardMemory) {
        self.pool = pool
        self.memory = memory
    }

    /// Removes some of the operations that were taken in more than so many days ago. Returns how
    /// many; if that is `operationsMax`, there may be more.
    package func prune(keepingDays days: Int, now: UInt64) async throws(ShardFailure) -> Int {
        let today = now / Self.dayMilliseconds
        let first = today - min(today, UInt64(max(0, days)))
        do {
            // The horizon comes first, in a transaction of its own: the owner's row is needed by
            // every batch of writes. If the worker ends in between, the history claims to know less
            // than it does, and never more.
            let noted = try await pool.query(
                ShardStatements.putHorizon, .int(memory.owner.number), .int(memory.lastBatch),
                .int(Int64(first * Self.dayMilliseconds)))
            guard !noted.rows.isEmpty else { throw ShardFailure.ownershipLost }
            let expired = try await pool.query(
                ShardStatements.expired, .int(Int64(first)), .int(Int64(Self.operationsMax)))
            let steps = try Self.steps(for: expired)
            _ = try await pool.withConnection { try await $0.pipeline(steps) }
            return expired.rows.count
        } catch { throw ShardFailure(error) }
    }

    private static func steps(for expired: PostgresResult) throws -> [(
        Statement, [PostgresParameter]
    )] {
        var kept = LogRanges()
        var removed = LogRanges()
        for row in expired.rows {
            let (dot, key) = (try ShardRows.dot(row), try ShardRows.key(row))
            let (document, bytes) = (try row[4].bytes(), try row[5].bytes())
            let delta = bytes.isEmpty ? nil : try EntryDelta(decoding: bytes)
            removed.add(delta?.replaced ?? Context(), of: key, in: document)
            if let delta, delta.versions.first?.dot == dot, !delta.isUnlisted(at: key),
                !StoredRecord.collections.contains(key.collection)
            {
                kept.add(Context(dot), of: key, in: document)
            } else {
                removed.add(Context(dot), of: key, in: document)
            }
        }
        return [
            (ShardStatements.prune, removed.parameters),
            (ShardStatements.keepExpired, kept.parameters),
        ]
    }
}

private struct LogRanges {
    private var (documents, entries): ([[UInt8]], [[UInt8]]) = ([], [])
    private var ranges: [(replica: ReplicaID, range: ClosedRange<UInt64>)] = []

    var parameters: [PostgresParameter] {
        [.bytesArray(documents), .bytesArray(entries)] + ShardRows.columns(of: ranges)
    }

    mutating func add(_ dots: Context, of key: EntryKey, in document: [UInt8]) {
        ranges += dots.ranges
        documents += repeatElement(document, count: dots.rangeCount)
        entries += repeatElement(key.id.bytes, count: dots.rangeCount)
    }
}
