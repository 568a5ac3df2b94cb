package import Postgres
package import Ring

/// Makes a worker the owner of a shard's schema by raising the owner number. The previous owner can
/// no longer commit, however late it wakes up: every write transaction checks the number, and
/// taking over waits for the transactions under way.
package struct ShardOwner: Sendable {
    package let number: Int64
    /// The number of the last batch. It never goes back, unless the schema was restored.
    package let batch: Int64
    /// Partitions in which the shard may lack operations that it once acknowledged.
    package let behind: Set<Partition>
    /// When the schema was last found in an older state, in milliseconds since 1970; 0 for never.
    package let restoredMilliseconds: UInt64

    package init(
        number: Int64, batch: Int64, behind: Set<Partition>, restoredMilliseconds: UInt64 = 0
    ) {
        self.number = number
        self.batch = batch
        self.behind = behind
        self.restoredMilliseconds = restoredMilliseconds
    }

    /// - Parameters:
    ///   - knownBatch: the last batch that anybody has heard of. If the schema is older, all its
    ///     partitions are behind.
    ///   - isFounded: whether the ring exists already. Then a new schema is behind as well.
    package static func takeOver(
        _ pool: PostgresPool, instance: String, knownBatch: Int64 = 0, isFounded: Bool = false
    ) async throws(ShardFailure) -> ShardOwner {
        do {
            let result = try await pool.query(
                ShardStatements.takeOver, .text(instance), .int(knownBatch),
                .bytes(Partition.all.map(\.number)), .bool(isFounded))
            guard let row = result.rows.first else {
                throw ShardFailure.corrupt("the owner table has no row")
            }
            return ShardOwner(
                number: try row[0].int(), batch: try row[1].int(),
                behind: Set(try row[2].bytes().map(Partition.init(number:))),
                restoredMilliseconds: UInt64(clamping: try row[3].int()))
        } catch { throw ShardFailure(error) }
    }

    /// The partitions that may have moved away while the shard was gone. None if it was restored:
    /// what it has of them may then be the last copy.
    package func leftovers(of shard: ShardID, by table: PlacementTable) -> [Partition] {
        let mayHaveAny = table.epoch > 1 && behind.isEmpty && restoredMilliseconds == 0
        return mayHaveAny ? table.partitions(foreignTo: shard) : []
    }

    /// Throws unless the tables are this owner's and have the batch that was asked for. Returns
    /// their last batch.
    ///
    /// - Parameter result: what `ShardStatements.owner` has read.
    @discardableResult
    package func check(_ result: PostgresResult) throws -> Int64 {
        guard let row = result.rows.first, try row[0].int() == number else {
            throw ShardFailure.ownershipLost
        }
        return try row[1].int()
    }
}
