internal import GRDB
internal import ListCRDT
internal import ReplicaCore
internal import SyncProtocol

/// What a device does when the server refuses a push. The web app has the same steps in
/// `exchange.ts`.
extension ReplicaWriter {
    /// The server creates a list only if its head and its owner come together.
    private static let foundingCount = 2

    /// First finds the operation that caused the refusal by pushing fewer of them. Then asks for the
    /// whole document, to see whether the server still has all that was durable.
    mutating func verify(_ answer: SyncResponse.Part, of sent: SentPart, _ portion: inout Int?)
        throws
    {
        if try isForOne(answer.status, answer.id) {
            let least = sent.acknowledged.isEmpty ? Self.foundingCount : 1
            let pushed = try pending(of: answer.id, limit: portion ?? SyncFormat.operationsMax)
                .count { $0.dot.counter <= sent.pushedThrough }
            portion = max(least, pushed / 2)
            if pushed > least { return }
        }
        try takeWhole(answer.id, .afresh, after: answer.status)
    }

    /// Moves what was refused from the outbox to `setAside`, where its author can see it.
    ///
    /// - Parameter portion: nil if an earlier sync has looked for the refused operation. Then
    ///   nothing is set aside, and pushing again finds it.
    func setAside(_ id: DocumentID, _ status: SyncStatus, _ portion: Int?) throws {
        let count = try isForOne(status, id) ? portion ?? 0 : .max
        guard let last = try pending(of: id, limit: count).last?.sequence else { return }
        try db.run(
            """
            INSERT INTO setAside (document, collection, entry, name, intent, at, status)
            SELECT operation.document, operation.collection, operation.entry, entry.name, intent, at, ?
            FROM operation LEFT JOIN entry ON entry.document = operation.document
                AND entry.collection = operation.collection AND entry.id = operation.entry
            WHERE operation.document = ? AND sequence <= ? AND operation.collection NOT IN (?, ?)
            ORDER BY sequence
            """,
            [
                status.rawValue, id.blob, last, DocumentCollection.retired.rawValue,
                DocumentCollection.moved.rawValue,
            ])
        try db.run("DELETE FROM operation WHERE document = ? AND sequence <= ?", [id.blob, last])
    }

    /// Whether the server refused a whole push because of one operation. Otherwise it would take
    /// none of them.
    private func isForOne(_ status: SyncStatus, _ id: DocumentID) throws -> Bool {
        try status == .invalid || status == .forbidden && row(id)?.role?.canEdit == true
    }
}
