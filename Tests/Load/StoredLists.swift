internal import Foundation
internal import ListCRDT
internal import Ring
internal import TestStack
internal import TestSupport

/// Lists that are written directly into the tables of a ring of three shards, since pushing so many
/// would take too long.
struct StoredLists {
    private let rows: [(table: String, rows: String)]

    /// - Parameter areEmpty: whether their only item was removed, so that nothing but their context
    ///   is left.
    init(_ count: Int, areEmpty: Bool) {
        let replica = ReplicaID(rawValue: 5)
        var list = Document(kind: .list)
        let key = EntryKey(.items, EntryID(dot: Dot(replica, 1)))
        let delta = list.edit(
            key, [.set(.name, .string("milk"))], dot: Dot(replica, 1),
            stamp: Stamp(time: 1 << 16, replica: replica))
        let operation = LoggedOperation.operations(
            of: replica, in: delta, author: .zero, atMilliseconds: 1)[0]
        // If they were old, workers would remove them from the log.
        let now = UInt64(Date.now.timeIntervalSince1970 * 1_000)
        let (context, state) = (list.context.encoded(), list.entries[key]?.encoded() ?? [])
        let weight = list.entries[key]?.weight ?? 0
        var (documents, entries, operations) = ("", "", "")
        for number in 1...count {
            let id = DocumentID(high: UInt64(number), low: 1)
            let partition = Partition(of: id)
            documents += "\(hex(id.bytes))\t0\t\(partition)\t\(hex(context))\t\(weight)\n"
            if areEmpty { continue }
            let entry = "\(key.collection.rawValue)\t\(hex(key.id.bytes))"
            entries += "\(hex(id.bytes))\t\(entry)\t\(hex(state))\n"
            operations += """
                \(hex(id.bytes))\t5\t1\t\(entry)\t65536\t\(hex(UserID.zero.bytes))\t\(now)\t\
                \(hex(operation.encodedDelta))\n
                """
        }
        rows = [("document", documents), ("entry", entries), ("operation", operations)]
    }

    /// Stops the workers meanwhile, which would not notice.
    func store(in stack: Stack) async throws {
        for name in stack.layout.replicas { try await stack.end(name, SIGTERM) }
        for (number, server) in stack.zones.enumerated() {
            for (table, text) in rows where !text.isEmpty {
                let file = stack.directory.file(table)
                try text.write(to: file, atomically: false, encoding: .utf8)
                let copy =
                    "\\copy shard_s\(number + 1).\(table)\(columns(table)) from '\(file.path)'"
                let result = try await CommandResult.of(
                    "/usr/bin/psql", [server.url, "-qc", copy], environment: [:])
                guard result.status == 0 else { throw TestSupportError("psql: \(result.errors)") }
            }
        }
        for name in stack.layout.replicas { try stack.start(name) }
        for name in stack.layout.replicas { try await stack.awaitReady(name) }
    }

    private func columns(_ table: String) -> String {
        switch table {
        case "document": "(id, kind, partition, context, weight)"
        case "operation":
            "(document, replica, counter, collection, entry, stamp, author, at, delta)"
        default: ""
        }
    }
}

/// Bytes as Postgres reads them in its text format.
private func hex(_ bytes: [UInt8]) -> String {
    let digits = Array("0123456789abcdef".utf8)
    return "\\\\x"
        + String(
            decoding: bytes.flatMap { [digits[Int($0 >> 4)], digits[Int($0 & 15)]] }, as: UTF8.self)
}
