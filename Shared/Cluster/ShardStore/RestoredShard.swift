package import ListCRDT
package import Postgres
internal import Ring

/// Merges state into a shard that was restored and that no worker serves yet.
package enum RestoredShard {
    /// A context, and what to merge into the document as the shard has it, if it has it.
    package typealias LaterState = (context: Context, delta: (Document?) -> Delta)

    private static let documentsMax = 500

    /// A worker that took the shard before the restore marked its database has rows in its cache. This
    /// ends its ownership, as `ShardSchema.endReplacement` does.
    private static let disown = Statement(
        "disown",
        "UPDATE owner SET number = 0, batch = greatest(batch + 1, (extract(epoch FROM now()) * 1000)::bigint)"
    )
    private static let dropLog = Statement("drop_log", "DELETE FROM operation WHERE document = $1")

    /// Changes documents in one transaction. One that is left without entries loses its log too.
    ///
    /// - Parameter later: the later state of a document. It is skipped if the shard has its context.
    package static func merge(
        _ documents: [DocumentID], _ connection: PostgresConnection,
        later: (DocumentID) throws -> LaterState?
    ) async throws {
        try await connection.execute("BEGIN; \(ShardSchema.unhurried)")
        _ = try await connection.query(disown)
        for start in stride(from: 0, to: documents.count, by: documentsMax) {
            let some = documents[start...].prefix(documentsMax)
            let rows = try await connection.query(
                ShardStatements.documents, .bytesArray(some.map(\.bytes))
            ).rows
            let versions = Dictionary(uniqueKeysWithValues: try rows.map(ShardRows.version))
            for id in some {
                guard let (context, delta) = try later(id) else { continue }
                if let known = versions[id], context.isSubset(of: known.context) { continue }
                try await merge(into: id, versions[id], connection, delta: delta)
            }
        }
        try await connection.execute("COMMIT")
    }

    private static func merge(
        into id: DocumentID, _ version: DocumentVersion?, _ connection: PostgresConnection,
        delta: (Document?) -> Delta
    ) async throws {
        let rows = try await connection.query(ShardStatements.wholeDocument, .bytes(id.bytes)).rows
        let entries = try rows.map { try ShardRows.entry($0, from: 0) }
        let stored = version.map {
            Document(
                kind: $0.kind, context: $0.context, entries: .init(uniqueKeysWithValues: entries))
        }
        let state = delta(stored)
        if state.isEmpty { return }
        var plan = ApplyPlan(
            versions: version.map { [id: $0] } ?? [:],
            entries: .init(uniqueKeysWithValues: entries.map { (.init(id, $0), $1) }))
        let payload = WritePayload(kind: state.kind, operations: [], state: state)
        guard plan.apply(ApplyRequest(document: id, payload: payload)) == .committed else {
            throw ShardFailure.corrupt("the document \(id.hex) is of another kind")
        }
        var steps = BatchColumns(plan).steps
        if !plan.entries.values.contains(where: \.isVisible) {
            steps.append((dropLog, [.bytes(id.bytes)]))
        }
        _ = try await connection.pipeline(steps)
    }
}
