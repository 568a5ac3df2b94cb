internal import ListCRDT
package import Postgres
package import Ring

/// Carries out the orders of a change's coordinator. Each is a batch like one of writes: call it
/// from the same task as `ShardWriter`, so that all writes of older epochs are committed before it.
package final class ShardChanger {
    /// Documents that are deleted in one transaction, and their weight. It has at least one.
    private static let portion: (documents: Int64, bytes: Int64) = (32, 1 << 20)

    private let shard: ShardID
    private let pool: PostgresPool
    private let memory: ShardMemory

    package init(_ shard: ShardID, pool: PostgresPool, memory: ShardMemory) {
        (self.shard, self.pool, self.memory) = (shard, pool, memory)
    }

    /// To be called before a shard is served that was found in an older state: its vote may be older
    /// too.
    package func doubtVote() async throws {
        try await commit([(ChangeStatements.putVote, [.bytes(Vote(isDoubtful: true).encoded)])])
    }

    /// Deletes these partitions, before the shard is served.
    package func delete(_ partitions: [Partition]) async throws {
        var hasMore = !partitions.isEmpty
        while hasMore { hasMore = try await !commit([Self.deleting(partitions)]).rows.isEmpty }
    }

    /// Only for a shard that is not served yet, whose memory has no rows. Returns the last result.
    @discardableResult
    private func commit(_ steps: [(Statement, [PostgresParameter])]) async throws -> PostgresResult
    {
        let results = try await pool.pipeline([memory.hold] + steps)
        memory.committed(.fence, deleting: [], batch: try results[0].rows[0][0].int())
        return results[steps.count]
    }

    package func carryOut(_ payload: ChangePayload, now: UInt64) async throws(ShardFailure)
        -> ShardStanding
    {
        do {
            let vote = payload.isBallot ? try await vote(after: payload) : nil
            let leaving = payload.leaving(shard)
            var steps = [memory.hold, StoredPlacement.keeping(payload.table)]
            if let vote { steps.append((ChangeStatements.putVote, [.bytes(vote.encoded)])) }
            if case .takeReturns(let since) = payload.order {
                steps.append((ChangeStatements.takeReturns, [.int(Int64(clamping: since))]))
            }
            if !leaving.isEmpty { steps.append(Self.deleting(leaving)) }
            let results = try await pool.withConnection { [steps] in try await $0.pipeline(steps) }
            let deleted = leaving.isEmpty ? nil : results.last?.rows
            let gone = try deleted?.map { try ShardRows.context($0, 0, 1) } ?? []
            memory.committed(payload.order, deleting: gone, batch: try results[0].rows[0][0].int())
            var standing = memory.standing(now: now)
            (standing.vote, standing.hasMore) = (vote, !gone.isEmpty)
            return standing
        } catch {
            if case PostgresError.indefinite = error { memory.failedOrder() }
            throw ShardFailure(error)
        }
    }

    /// Only this owner writes the vote. If the schema is no longer its own, writing it fails.
    private func vote(after payload: ChangePayload) async throws -> Vote {
        // A batch whose outcome is unknown may still be committing a vote: its lock is waited for.
        let row = try await pool.pipeline([
            (ChangeStatements.lockOwner, [.int(memory.lastBatch)]), (ChangeStatements.vote, []),
        ])[1].rows.first
        let former = try row.map { try Vote(decoding: try $0[0].bytes()) } ?? Vote()
        return payload.vote(after: former, owner: memory.owner.number)
    }

    private static func deleting(_ partitions: [Partition]) -> (Statement, [PostgresParameter]) {
        let numbers = PostgresParameter.smallintArray(partitions.map { Int16($0.number) })
        return (ChangeStatements.delete, [numbers, .int(portion.documents), .int(portion.bytes)])
    }
}

private enum ChangeStatements {
    static let lockOwner = Statement(
        "lock_owner", "SELECT 1 FROM owner WHERE batch >= $1 FOR NO KEY UPDATE")
    static let vote = Statement("vote", "SELECT body FROM vote")
    static let putVote = Statement(
        "put_vote",
        "INSERT INTO vote (body) VALUES ($1) ON CONFLICT (single) DO UPDATE SET body = EXCLUDED.body"
    )
    static let takeReturns = Statement(
        "take_returns", "UPDATE owner SET restored = greatest(restored, $1::bigint)")
    /// Deletes at most $2 documents of the partitions $1, up to a weight of about $3, and returns
    /// them.
    static let delete = Statement(
        "delete_documents",
        """
        WITH portion AS (
            SELECT id FROM (
                SELECT id, sum(weight) OVER (ORDER BY id) - weight AS before
                FROM (SELECT id, weight FROM document WHERE partition = ANY($1::smallint[]) LIMIT $2) AS found
            ) AS weighed WHERE before < $3::bigint),
        entries AS (DELETE FROM entry WHERE document = ANY(ARRAY(SELECT id FROM portion))),
        operations AS (DELETE FROM operation WHERE document = ANY(ARRAY(SELECT id FROM portion)))
        DELETE FROM document WHERE id = ANY(ARRAY(SELECT id FROM portion)) RETURNING id, context
        """)
}
