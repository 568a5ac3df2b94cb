internal import Foundation
internal import ListCRDT
internal import Ring
internal import TestStack
internal import TestSupport

/// Rows that are copied directly into the tables of a ring of three shards, since pushing so many
/// would take too long.
final class StoredRows {
    enum Table: String, CaseIterable {
        case document, entry, operation

        fileprivate var columns: String {
            switch self {
            case .document: "(id, kind, partition, context, weight)"
            case .entry: "(document, collection, id, state)"
            case .operation:
                "(document, replica, counter, collection, entry, stamp, author, at, delta)"
            }
        }
    }

    private static let bufferBytes = 1 << 20

    private let directory: TemporaryDirectory
    private var buffers: [Table: String] = [:]

    init() throws {
        directory = try TemporaryDirectory("rows")
        for table in Table.allCases { try Data().write(to: directory.file(table.rawValue)) }
    }

    func add(_ fields: [String], to table: Table) throws {
        buffers[table, default: ""] += fields.joined(separator: "\t") + "\n"
        if buffers[table]?.utf8.count ?? 0 > Self.bufferBytes { try flush(table) }
    }

    /// Adds a document without its history.
    func add(_ document: Document, as id: DocumentID) throws {
        let weight = document.entries.values.reduce(0) { $0 + $1.weight }
        let name = Self.bytes(id.bytes)
        try add(
            [
                name, "\(document.kind.rawValue)", "\(Partition(of: id))",
                Self.bytes(document.context.encoded()), "\(weight)",
            ], to: .document)
        for (key, entry) in document.entries {
            try add(
                [
                    name, "\(key.collection.rawValue)", Self.bytes(key.id.bytes),
                    Self.bytes(entry.encoded()),
                ], to: .entry)
        }
    }

    private func flush(_ table: Table) throws {
        let file = try FileHandle(forWritingTo: directory.file(table.rawValue))
        try file.seekToEnd()
        try file.write(contentsOf: Data((buffers.removeValue(forKey: table) ?? "").utf8))
        try file.close()
    }

    /// Stops the workers meanwhile, which would not notice.
    func store(in stack: Stack) async throws {
        var paths: [(table: Table, path: String)] = []
        for table in Table.allCases {
            try flush(table)
            let path = directory.file(table.rawValue).path
            // Indexes take sorted rows much faster.
            try await run(["/usr/bin/env", "LC_ALL=C", "sort", "-o", path, path])
            paths.append((table, path))
        }
        for name in stack.layout.replicas { try await stack.end(name, SIGTERM) }
        try await withThrowingDiscardingTaskGroup { [paths] group in
            for (number, server) in stack.zones.enumerated() {
                let copies = paths.map { table, path in
                    "\\copy shard_s\(number + 1).\(table)\(table.columns) from '\(path)'"
                }
                // Otherwise Postgres would do the last two during the measurement.
                let steps = (copies + ["VACUUM ANALYZE", "CHECKPOINT"]).flatMap { ["-c", $0] }
                group.addTask {
                    try await run(["/usr/bin/psql", server.url, "-v", "ON_ERROR_STOP=1"] + steps)
                }
            }
        }
        for name in stack.layout.replicas { try stack.start(name) }
        for name in stack.layout.replicas { try await stack.awaitReady(name) }
    }

    /// Bytes as Postgres reads them in its text format.
    static func bytes(_ bytes: [UInt8]) -> String {
        String(unsafeUninitializedCapacity: 3 + 2 * bytes.count) { text in
            (text[0], text[1], text[2]) = (
                UInt8(ascii: "\\"), UInt8(ascii: "\\"), UInt8(ascii: "x")
            )
            for (place, byte) in bytes.enumerated() {
                text[3 + 2 * place] = digits[Int(byte >> 4)]
                text[4 + 2 * place] = digits[Int(byte & 15)]
            }
            return 3 + 2 * bytes.count
        }
    }

    private static let digits = Array("0123456789abcdef".utf8)
}
