internal import ListCRDT
package import Postgres
package import Ring

/// Why a batch was not committed.
package enum ShardFailure: Error, Sendable {
    /// Another worker owns the shard. Nothing was written.
    case ownershipLost
    /// The schema contains bytes that cannot be decoded.
    case corrupt(String)
    /// Postgres failed. The error says whether the write may have happened.
    case postgres(PostgresError)
}

/// Applies batches of operations to a shard, one transaction each. Call it from one task only,
/// because the batches of a shard must not overlap.
package struct ShardWriter: Sendable {
    private let pool: PostgresPool
    private let memory: ShardMemory
    /// Most bytes of entries that a batch of several writes may read; a lone write may read more.
    /// Past this limit `apply` throws, and the caller should write fewer at once.
    private static let batchBytesMax: Int64 = 8 << 20

    package init(pool: PostgresPool, memory: ShardMemory) {
        self.pool = pool
        self.memory = memory
    }

    /// Commits a batch. The results are in the order of the requests: `committed`, or the reason
    /// why nothing of that request was applied.
    package func apply(_ requests: [ApplyRequest]) async throws(ShardFailure) -> [WriteResult] {
        do throws(ShardFailure) { return try await applyOnce(requests) } catch {
            guard error.isOfRows else { throw error }
            // The caches were wrong about which rows exist. They have forgotten these rows by now,
            // so the second attempt reads the tables.
            return try await applyOnce(requests)
        }
    }

    private func applyOnce(_ requests: [ApplyRequest]) async throws(ShardFailure) -> [WriteResult] {
        do {
            return try await pool.withConnection { connection in
                let known = Known(requests, memory)
                var (plan, batch) =
                    try await known.isAll
                    ? (known.plan, 0)
                    : load(
                        known, bytesMax: requests.count > 1 ? Self.batchBytesMax : .max,
                        on: connection)
                let repeated = plan.repeated(in: requests)
                if !repeated.isEmpty { plan.note(try await logged(of: repeated, on: connection)) }
                let outcomes = requests.map { plan.apply($0) }
                let steps = BatchColumns(plan).steps
                // If rows had to be read, `load` has opened a transaction, which ends here.
                // Otherwise the statements of one pipeline are one implicit transaction.
                let results = try await connection.pipeline(
                    known.isAll ? [memory.hold] + steps : steps + [(ShardStatements.commit, [])])
                if known.isAll { batch = try results[0].rows[0][0].int() }
                memory.committed(plan, batch: batch)
                return zip(requests, outcomes).map { request, outcome in
                    let context =
                        outcome == .committed ? plan.versions[request.document]?.context : nil
                    return WriteResult(outcome, context: context ?? Context())
                }
            }
        } catch {
            let isUncertain = if case PostgresError.indefinite = error { true } else { false }
            memory.failed(requests, isCertain: !isUncertain)
            throw ShardFailure(error)
        }
    }

    // MARK: - Reading what a batch needs

    /// What the caches have of the rows that a batch touches.
    private struct Known {
        var versions: [DocumentID: DocumentVersion]
        var entries: [ApplyPlan.EntryPlace: Entry]
        let documents: [DocumentID]
        let places: [ApplyPlan.EntryPlace]
        /// Documents of which all entries are needed.
        let joined: Set<DocumentID>

        init(_ requests: [ApplyRequest], _ memory: ShardMemory) {
            documents = Array(Set(requests.map(\.document)))
            places = ApplyPlan.places(of: requests)
            joined = ApplyPlan.joined(in: requests)
            versions = memory.versions.rows(of: documents)
            entries = memory.entries.rows(of: places)
        }

        var isAll: Bool {
            versions.count == documents.count && entries.count == places.count && joined.isEmpty
        }
        var plan: ApplyPlan { ApplyPlan(versions: versions, entries: entries) }
    }

    /// Opens the transaction and reads the rows that are not cached. Also returns the number of the
    /// batch.
    private func load(
        _ known: Known, bytesMax: Int64, on connection: PostgresConnection
    ) async throws -> (ApplyPlan, Int64) {
        var known = known
        let documents = known.documents.filter { known.versions[$0] == nil }.sorted()
        let places = known.places.filter { known.entries[$0] == nil }
        let joined = known.joined.sorted()
        let results = try await connection.pipeline(
            [
                (ShardStatements.begin, []), memory.hold,
                (ShardStatements.documents, [.bytesArray(documents.map(\.bytes))]),
                (ShardStatements.entries, PlaceColumns(places).parameters + [.int(bytesMax)]),
            ] + joined.map { (ShardStatements.wholeDocument, [.bytes($0.bytes)]) })
        for row in results[2].rows {
            let (id, version) = try ShardRows.version(row)
            known.versions[id] = version
        }
        for row in results[3].rows {
            if row[3].isNull { throw PostgresError.tooMuch(bytesMax: Int(bytesMax)) }
            let document = try ShardRows.identifier(row, 0)
            let (key, entry) = try ShardRows.entry(row, from: 1)
            known.entries[.init(document, key)] = entry
        }
        for (document, result) in zip(joined, results[4...]) {
            for row in result.rows {
                let (key, entry) = try ShardRows.entry(row, from: 0)
                known.entries[.init(document, key)] = entry
            }
        }
        return (known.plan, try results[1].rows[0][0].int())
    }
}

extension ShardWriter {
    /// Returns those of the given operations that the log contains exactly as given. This may be
    /// read before the transaction begins, because only this owner adds to the log and no row of it
    /// ever changes.
    fileprivate func logged(
        of operations: [(document: DocumentID, operation: LoggedOperation)],
        on connection: PostgresConnection
    ) async throws -> [(document: DocumentID, operation: LoggedOperation)] {
        let rows = operations.map(\.operation)
        let parameters: [PostgresParameter] = [
            .bytesArray(operations.map(\.document.bytes)),
            .intArray(rows.map { Int64(bitPattern: $0.dot.replica.rawValue) }),
            .intArray(rows.map { Int64(bitPattern: $0.dot.counter) }),
            .smallintArray(rows.map { Int16($0.key.collection.rawValue) }),
            .bytesArray(rows.map(\.key.id.bytes)),
            .bytesArray(rows.map(\.encodedDelta)),
        ]
        let results = try await connection.pipeline([(ShardStatements.logged, parameters)])
        return try results[0].rows.map { operations[Int(try $0[0].int()) - 1] }
    }
}

extension ShardMemory {
    /// Begins a batch. Fails if the tables are not those that this owner remembers.
    var hold: (Statement, [PostgresParameter]) {
        let last = batches
        return (
            ShardStatements.hold,
            [.int(owner.number), .int(last.lowerBound), .int(last.upperBound)]
        )
    }
}

extension ShardFailure {
    /// Whether the batch failed because a row to update was missing or a row to insert existed
    /// already. The caches were wrong then.
    fileprivate var isOfRows: Bool {
        guard case .postgres(.server(let sqlState, _)) = self else { return false }
        return sqlState == ShardStatements.rowsMissing || sqlState == ShardStatements.rowsThere
    }

    init(_ error: any Error) {
        switch error {
        case let failure as ShardFailure: self = failure
        case PostgresError.server(let sqlState, _) where sqlState == ShardStatements.notTheOwner:
            self = .ownershipLost
        case let error as PostgresError: self = .postgres(error)
        default: self = .corrupt("\(error)")
        }
    }
}
