package import Postgres

/// Removes old operations from a shard's log, so that Postgres does not grow with every edit.
///
/// Only the history loses something by that. Whoever lacks one of these operations gets the
/// document's state instead (`FetchPlan`), and copies are compared without their logs. So every
/// shard is pruned by its owner alone, whatever the other homes do.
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
            let removed = try await pool.query(
                ShardStatements.prune, .int(Int64(first)), .int(Int64(Self.operationsMax)))
            return Int(try removed.rows.first?[0].int() ?? 0)
        } catch { throw ShardFailure(error) }
    }
}
