internal import ListCRDT
package import Postgres
package import Ring

/// Answers a survey's questions about all documents of a shard.
package struct ShardSurvey: Sendable {
    /// Documents in one answer.
    private static let marksMax = 4_096
    /// Documents that are added up at once. The thread does nothing else meanwhile.
    private static let contextsMax = 1_000

    private let pool: PostgresPool
    private let memory: ShardMemory

    package init(pool: PostgresPool, memory: ShardMemory) {
        self.pool = pool
        self.memory = memory
    }

    /// Returns nil if there is nothing to answer.
    package func answer(_ question: SurveyPayload, now: UInt64) async throws(ShardFailure)
        -> SurveyResult?
    {
        do {
            switch question {
            case .sums:
                if memory.sums == nil { try await addUp() }
                return memory.sums.map(SurveyResult.sums) ?? .unknown
            case .marks(let partition, let document):
                return try await marks(partition, after: document)
            case .whole(let partitions, let owner):
                if owner == memory.owner.number { try await note(whole: partitions) }
                return nil
            case .takesReturns: return .takesReturns(memory.takesReturns(now: now))
            case .refilled(let owner):
                if owner == memory.owner.number { try await takeReturns(since: 0) }
                return nil
            }
        } catch { throw ShardFailure(error) }
    }

    /// Adds up all documents in one snapshot, while batches go on.
    private func addUp() async throws {
        memory.beginSums()
        try await pool.withConnection { connection in
            let begun = try await connection.pipeline([
                (ShardStatements.beginSnapshot, []),
                (ShardStatements.owner, [.int(memory.lastBatch)]),
            ])
            let batch = try memory.owner.check(begun[1])
            var sums = Array(repeating: 0 as UInt64, count: Partition.count)
            var (last, count): ((partition: Int16, document: DocumentID), Int)
            (last, count) = ((0, .zero), Self.contextsMax)
            while count == Self.contextsMax {
                let found = try await connection.query(
                    ShardStatements.contexts, .smallint(last.partition),
                    .bytes(last.document.bytes), .int(Int64(Self.contextsMax)))
                count = found.rows.count
                for row in found.rows {
                    let (id, context) = try ShardRows.context(row, 1, 2)
                    last = (Int16(try row[0].int()), id)
                    sums[Int(last.partition)] &+= DocumentMark.hash(id, context)
                }
            }
            _ = try await connection.pipeline([(ShardStatements.commit, [])])
            memory.endSums(sums, batch: batch)
        }
    }

    private func marks(_ partition: Partition, after document: DocumentID) async throws
        -> SurveyResult
    {
        let found = try await pool.query(
            ShardStatements.marks, .smallint(Int16(partition.number)), .bytes(document.bytes),
            .int(Int64(Self.marksMax)))
        let marks = try found.rows.map { row in
            let (id, context) = try ShardRows.context(row, 0, 2)
            return DocumentMark(id, try ShardRows.kind(row, 1), context)
        }
        return .marks(marks, isEnd: marks.count < Self.marksMax)
    }

    /// - Parameter since: in milliseconds since 1970; 0 to take none.
    package func takeReturns(since: UInt64) async throws(ShardFailure) {
        do {
            let noted = try await pool.query(
                ShardStatements.putRestored, .int(memory.owner.number), .int(Int64(clamping: since))
            )
            guard !noted.rows.isEmpty else { throw ShardFailure.ownershipLost }
            memory.takeReturns(since: since)
        } catch { throw ShardFailure(error) }
    }

    private func note(whole partitions: Set<Partition>) async throws {
        let behind = memory.behind.subtracting(partitions)
        let noted = try await pool.query(
            ShardStatements.putBehind, .int(memory.owner.number),
            .bytes(behind.sorted().map(\.number)))
        guard !noted.rows.isEmpty else { throw ShardFailure.ownershipLost }
        memory.areWhole(partitions)
    }
}
