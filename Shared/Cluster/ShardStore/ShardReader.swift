internal import ListCRDT
package import Postgres
package import Ring

/// Answers questions about the documents of a shard. What the cached versions can answer needs no
/// query; the rest of a batch is read in one snapshot. That takes two round trips if the
/// documents' versions decide which rows are needed, and otherwise one.
package struct ShardReader: Sendable {
    private typealias Step = (Statement, [PostgresParameter])

    private static let commit: Step = (ShardStatements.commit, [])
    /// Most bytes of the log that answer one question. If more is missing, a device gets the whole
    /// document and another shard gets the log in parts.
    static let logBytesMax = 8 << 20
    static let historyBytesMax = 4 << 20
    /// Most bytes of all answers to a batch of several questions; a lone question may have a longer
    /// answer. Past this limit `fetch` throws, and the caller should ask fewer at once.
    static let batchBytesMax = 16 << 20

    private let pool: PostgresPool
    private let memory: ShardMemory?

    /// - Parameter memory: what the shard's owner remembers. Nil for somebody who only looks.
    package init(pool: PostgresPool, memory: ShardMemory?) {
        self.pool = pool
        self.memory = memory
    }

    /// Returns the answers in the order of the requests.
    package func fetch(_ requests: [FetchRequest]) async throws(ShardFailure) -> [ReadResult] {
        try await fetch(requests, weightMax: .max).map { $0 ?? ReadResult(.refused) }
    }

    /// The same, with nil for each request whose rows would weigh more.
    package func fetch(_ requests: [FetchRequest], weightMax: Int) async throws(ShardFailure)
        -> [ReadResult?]
    {
        var answers = requests.map {
            FetchPlan.fromMemory($0.question, memory?.versions[$0.document])
        }
        let open = answers.indices.filter { answers[$0] == nil }
        if open.isEmpty { return answers }
        for (index, var answer) in zip(
            open, try await read(open.map { (requests[$0], nil) }, weightMax))
        {
            if case .incomplete(let found) = answer {
                answer = try await read([(requests[index], found)], weightMax)[0]
            }
            if case .complete(let result) = answer { answers[index] = result }
        }
        return answers
    }

    /// - Parameter requests: each with what an earlier, incomplete answer has found.
    private func read(
        _ requests: [(request: FetchRequest, found: [LoggedOperation]?)], _ weightMax: Int
    )
        async throws(ShardFailure) -> [FetchPlan.Answer?]
    {
        let documents = Set(requests.map(\.request.document))
        let needs = requests.compactMap { FetchPlan.fixedNeed(of: $0.request.question.what) }
        let isFixed =
            needs.count == requests.count
            && requests.allSatisfy { FetchPlan.weight(ofFixed: $0.request.question) <= weightMax }
        func plans(_ versions: [DocumentID: DocumentVersion]) -> [FetchPlan?] {
            requests.map { request, found in
                let plan = FetchPlan(request.question, versions[request.document], after: found)
                return plan.weight > weightMax ? nil : plan
            }
        }
        func steps(_ needs: [FetchPlan.Need]) -> [[Step]] {
            zip(requests, needs).map { FetchRows.steps($1, $0.request.document) }
        }
        let bytesMax = requests.count > 1 ? Self.batchBytesMax : .max
        do {
            let (plans, counts, results, horizon) = try await pool.withConnection { connection in
                let opening = opening(documents)
                if isFixed {
                    let steps = steps(needs)
                    let results = try await connection.pipeline(
                        opening + steps.flatMap(\.self) + [Self.commit], resultBytesMax: bytesMax)
                    let (versions, horizon) = try versions(in: results)
                    let rest = Array(results.dropFirst(opening.count))
                    return (plans(versions), steps.map(\.count), rest, horizon)
                }
                let (versions, horizon) = try versions(in: await connection.pipeline(opening))
                let plans = plans(versions)
                let weight = plans.reduce(0) { $0 + ($1?.wholeWeight ?? 0) }
                if weight > bytesMax {
                    _ = try await connection.pipeline([Self.commit])
                    throw PostgresError.tooMuch(bytesMax: bytesMax)
                }
                let steps = steps(plans.map { $0?.need ?? .nothing })
                let results = try await connection.pipeline(
                    steps.flatMap(\.self) + [Self.commit], resultBytesMax: bytesMax)
                return (plans, steps.map(\.count), results, horizon)
            }
            var next = 0
            return try zip(plans, counts).map { plan, count in
                defer { next += count }
                guard let plan else { return nil }
                var rows = try FetchRows.decoded(results[next..<(next + count)], plan.need)
                rows.horizonMilliseconds = horizon
                return plan.answer(rows)
            }
        } catch { throw ShardFailure(error) }
    }

    /// Opens a snapshot and reads the versions of these documents, and the horizon of the log.
    private func opening(_ documents: Set<DocumentID>) -> [Step] {
        [
            (ShardStatements.beginSnapshot, []),
            (ShardStatements.owner, [.int(memory?.lastBatch ?? 0)]),
            (ShardStatements.documents, [.bytesArray(documents.sorted().map(\.bytes))]),
        ]
    }

    /// Decodes the results of `opening`. Throws if the tables are not those that the owner remembers.
    private func versions(in results: [PostgresResult]) throws
        -> ([DocumentID: DocumentVersion], horizon: UInt64)
    {
        try memory?.owner.check(results[1])
        let versions = try results[2].rows.reduce(into: [DocumentID: DocumentVersion]()) {
            let (id, version) = try ShardRows.version($1)
            $0[id] = version
        }
        return (versions, UInt64(clamping: try results[1].rows.first?[2].int() ?? 0))
    }
}

/// The statements that read what a `FetchPlan` needs, and their results as the plan takes them.
private enum FetchRows {
    static func steps(_ need: FetchPlan.Need, _ document: DocumentID)
        -> [(Statement, [PostgresParameter])]
    {
        let id = PostgresParameter.bytes(document.bytes)
        let access = (ShardStatements.access, [id])
        switch need {
        case .nothing: return []
        case .access: return [access]
        case .entries(let keys):
            let places = PlaceColumns(keys.map { .init(document, $0) })
            return [access, (ShardStatements.entriesOf, places.parameters)]
        case .history(let limit):
            let bounds = [
                PostgresParameter.int(Int64(limit)), .int(Int64(ShardReader.historyBytesMax)),
            ]
            return [access, (ShardStatements.history, [id] + bounds)]
        case .log(let dots):
            let bounds = [ReadPayload.historyMax, ShardReader.historyBytesMax].map {
                PostgresParameter.int(Int64($0))
            }
            return [(ShardStatements.log, [id] + bounds + ShardRows.columns(of: dots.ranges))]
        case .operations(let missing):
            let bound = PostgresParameter.int(Int64(ShardReader.logBytesMax))
            return [
                (ShardStatements.operations, [id] + ShardRows.columns(of: missing.ranges) + [bound])
            ]
        case .whole: return [(ShardStatements.wholeDocument, [id])]
        }
    }

    static func decoded(_ results: ArraySlice<PostgresResult>, _ need: FetchPlan.Need) throws
        -> FetchPlan.Rows
    {
        var rows = FetchPlan.Rows()
        switch need {
        case .nothing: break
        case .access, .entries, .whole: rows.entries = try entries(in: results)
        case .history, .log:
            rows.entries = try entries(in: results.dropLast())
            rows.operations = try results.last.map { try ShardRows.operations($0.rows) } ?? []
        case .operations:
            guard let found = results.first?.rows else { break }
            rows.operations = try ShardRows.operations(found)
            rows.isCut = try found.last.map { try $0[8].int() > ShardReader.logBytesMax } ?? false
        }
        return rows
    }

    private static func entries(in results: ArraySlice<PostgresResult>) throws
        -> [EntryKey: Entry]
    {
        var entries: [EntryKey: Entry] = [:]
        for row in results.lazy.flatMap(\.rows) {
            let (key, entry) = try ShardRows.entry(row, from: 0)
            entries[key] = entry
        }
        return entries
    }
}
