internal import ListCRDT
package import Ring
package import ShardStore

/// The tables of a shard. Every worker that takes the shard over finds them here.
final class ShardSchemaTwin {
    var tables = ShardTables()

    var isBehind: Bool { !tables.owner.behind.isEmpty }
}

/// A shard's store without Postgres: its tables, and what its worker remembers of them. It does
/// what `ShardWriter`, `ShardReader`, `ShardSurvey` and `ShardChanger` do, through the same plans and the same
/// memory. `Tests/ShardStore` compares them.
package final class ShardTwin {
    private let schema: ShardSchemaTwin
    private var memory: ShardMemory
    /// Whether the worker goes on whatever has become of the tables. A mistake.
    private let isBlind: Bool

    /// A new shard, which this worker takes over.
    package convenience init() {
        self.init(ShardSchemaTwin(), knownBatch: 0, isFounded: false, now: 0)
    }

    /// A worker that takes over a shard, and has heard of this batch.
    init(
        _ schema: ShardSchemaTwin, knownBatch: Int64, isFounded: Bool, now: UInt64,
        isBlind: Bool = false
    ) {
        self.schema = schema
        self.isBlind = isBlind
        memory = ShardMemory(
            schema.tables.takeOver(
                knownBatch: isBlind ? 0 : knownBatch, isFounded: isFounded && !isBlind, now: now))
    }

    private var tables: ShardTables {
        get { schema.tables }
        _modify { yield &schema.tables }
    }

    package var lastBatch: Int64 { memory.lastBatch }

    /// Another worker takes over, and has heard of this batch.
    package func takeOver(knownBatch: Int64, now: UInt64) -> ShardOwner {
        memory = ShardMemory(tables.takeOver(knownBatch: knownBatch, isFounded: true, now: now))
        return memory.owner
    }

    /// Throws if the tables are not those that the worker remembers.
    package func check() throws(ShardFailure) {
        guard isBlind || tables.agree(with: memory) else { throw .ownershipLost }
    }

    /// Commits a batch as one transaction.
    package func apply(_ requests: [ApplyRequest]) throws(ShardFailure) -> [WriteResult] {
        try check()
        // A batch that was wrong about the rows is tried once more, from the tables.
        return applyOnce(requests) ?? applyOnce(requests) ?? requests.map { _ in .init(.refused) }
    }

    private func applyOnce(_ requests: [ApplyRequest]) -> [WriteResult]? {
        let documents = requests.map(\.document)
        let places = ApplyPlan.places(of: requests)
        var versions = memory.versions.rows(of: documents)
        var entries = memory.entries.rows(of: places)
        for id in documents where versions[id] == nil { versions[id] = tables.documents[id] }
        for place in places where entries[place] == nil { entries[place] = tables.entry(at: place) }
        for id in ApplyPlan.joined(in: requests) {
            for (key, entry) in tables.entries(of: id) { entries[.init(id, key)] = entry }
        }
        var plan = ApplyPlan(versions: versions, entries: entries)
        let repeated = plan.repeated(in: requests)
        plan.note(repeated.filter { tables.hasLogged($0.operation, of: $0.document) })
        let outcomes = requests.map { plan.apply($0) }
        guard tables.commit(plan) else {
            memory.failed(requests, isCertain: true)
            return nil
        }
        memory.committed(plan, batch: tables.owner.batch)
        return zip(requests, outcomes).map { request, outcome in
            let context = outcome == .committed ? plan.versions[request.document]?.context : nil
            return WriteResult(outcome, context: context ?? Context())
        }
    }

    /// Answers a question, from memory if the worker knows the document's context and that is
    /// enough.
    package func fetch(_ request: FetchRequest) throws(ShardFailure) -> ReadResult {
        let (question, id) = (request.question, request.document)
        if let known = FetchPlan.fromMemory(question, memory.versions[id]) { return known }
        try check()
        var plan = FetchPlan(question, tables.documents[id])
        if case .incomplete(let found) = plan.answer(tables.rows(plan.need, of: id)) {
            plan = FetchPlan(question, tables.documents[id], after: found)
        }
        guard case .complete(let result) = plan.answer(tables.rows(plan.need, of: id)) else {
            return ReadResult(.refused)
        }
        return result
    }

    /// Carries out a coordinator's order as one transaction.
    package func carryOut(_ payload: ChangePayload, at shard: ShardID, now: UInt64)
        throws(ShardFailure) -> ShardStanding
    {
        try check()
        let gone = tables.carryOut(payload, at: shard)
        memory.committed(payload.order, deleting: gone, batch: tables.owner.batch)
        var standing = memory.standing(now: now)
        (standing.vote, standing.hasMore) = (payload.isBallot ? tables.vote : nil, !gone.isEmpty)
        return standing
    }

    /// Whether devices may return what the shard has lost.
    func takesReturns(now: UInt64) -> Bool { memory.takesReturns(now: now) }

    /// Whether the worker answers reads of this document as one that is behind.
    func isBehind(_ document: DocumentID) -> Bool { memory.isBehind(document) }

    /// Answers a survey. Nil if there is nothing to answer.
    package func answer(_ question: SurveyPayload, now: UInt64) throws(ShardFailure)
        -> SurveyResult?
    {
        switch question {
        case .sums:
            if memory.sums == nil {
                try check()
                memory.beginSums()
                memory.endSums(tables.sums, batch: tables.owner.batch)
            }
            return memory.sums.map(SurveyResult.sums) ?? .unknown
        case .marks(let partition, let document):
            return .marks(tables.marks(partition, after: document), isEnd: true)
        case .whole(let partitions, let owner):
            guard owner == memory.owner.number else { return nil }
            try check()
            tables.note(behind: memory.behind.subtracting(partitions))
            memory.areWhole(partitions)
            return nil
        case .takesReturns: return .takesReturns(takesReturns(now: now))
        case .refilled(let owner):
            guard owner == memory.owner.number else { return nil }
            try check()
            tables.endReturns()
            memory.takeReturns(since: 0)
            return nil
        }
    }
}
