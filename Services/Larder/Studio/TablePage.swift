import Bus
import ListCRDT
import Postgres
import ReplicaStore
import Ring
import ShardStore

/// Decoded rows of one of a shard's tables.
struct TablePage: Encodable {
    private static let rowsMax = 50
    /// Rows are encoded, so a text is looked for here. One page looks at no more than these.
    private static let searchedMax = 1_000

    /// A row, and what to ask for to get those after it.
    private struct Row {
        let cells: [String]
        var cursor = ""
        var fields: [EntryWords.Pair] = []
    }

    let columns: [String]
    let rows: [[String]]
    /// For each row of the table `entry`, the fields in its last cell.
    let fields: [[EntryWords.Pair]]
    /// Nil at the end of the table.
    let next: String?

    init(_ table: String, _ shard: ShardInspector, _ query: StudioQuery) async throws {
        let text = query["text"]
        let limit = text == nil ? Self.rowsMax + 1 : Self.searchedMax
        let read: [Row]
        switch table {
        case "document": (columns, read) = try await Self.documents(shard, query, limit)
        case "entry": (columns, read) = try await Self.entries(shard, query, limit)
        case "operation": (columns, read) = try await Self.operations(shard, query, limit)
        default:
            let cells: [[String]]
            (columns, cells) = try await Self.whole(table, shard)
            read = cells.map { Row(cells: $0) }
        }
        let found = read.filter { $0.cells.joined(separator: " ").passes(text) }
        rows = found.prefix(Self.rowsMax).map(\.cells)
        fields = found.prefix(Self.rowsMax).map(\.fields)
        next =
            found.count > Self.rowsMax
            ? found[Self.rowsMax - 1].cursor : read.count == limit ? read.last?.cursor : nil
    }

    private static func after<Key>(_ query: StudioQuery, _ read: (DocumentID, [String]) -> Key?)
        throws -> Key?
    {
        try query.optional("after", "the end of another page of this table") { text in
            let words = text.split(separator: ".").map(String.init)
            return words.first.flatMap(DocumentID.init(hex:)).flatMap {
                read($0, Array(words.dropFirst()))
            }
        }
    }

    private static func documents(_ shard: ShardInspector, _ query: StudioQuery, _ limit: Int)
        async throws -> ([String], [Row])
    {
        let rows = try await shard.documents(
            in: query.documents, after: after(query) { id, _ in id }, limit: limit)
        return (
            ["document", "kind", "name", "partition", "operations", "weight"],
            rows.map { row in
                let cells = [
                    row.id.hex, row.kindWord, row.title ?? "", "\(row.partition)",
                    row.seen.map { "\($0.dotCount)" } ?? "damaged", "\(row.weight)",
                ]
                return Row(cells: cells, cursor: row.id.hex)
            }
        )
    }

    private static func entries(_ shard: ShardInspector, _ query: StudioQuery, _ limit: Int)
        async throws -> ([String], [Row])
    {
        let start = try after(query) { id, words -> (DocumentID, EntryKey)? in
            guard words.count == 2, let number = UInt8(words[0]), let entry = EntryID(hex: words[1])
            else { return nil }
            return (id, EntryKey(DocumentCollection(rawValue: number), entry))
        }
        let rows = try await shard.entries(in: query.documents, after: start, limit: limit)
        return (
            ["document", "collection", "id", "state"],
            rows.map { row in
                let words = EntryWords(state: row.state, kind: row.kind)
                let cells = [
                    row.document.hex, ChangeWords.name(of: row.key.collection), row.key.id.hex,
                    words.text,
                ]
                return Row(
                    cells: cells, cursor: "\(cells[0]).\(row.key.collection.rawValue).\(cells[2])",
                    fields: words.fields)
            }
        )
    }

    private static func operations(_ shard: ShardInspector, _ query: StudioQuery, _ limit: Int)
        async throws -> ([String], [Row])
    {
        let start = try after(query) { id, words -> (DocumentID, Dot)? in
            guard words.count == 2, let replica = ReplicaID(hex: words[0]),
                let counter = UInt64(words[1]), (1...Dot.maxCounter).contains(counter)
            else { return nil }
            return (id, Dot(replica, counter))
        }
        let rows = try await shard.operations(in: query.documents, after: start, limit: limit)
        return (
            ["document", "dot", "author", "at", "change"],
            rows.map { row in
                let cells = [
                    row.document.hex, EntryWords.words(row.dot), row.author.hex,
                    EntryWords.date(row.atMilliseconds), row.words,
                ]
                return Row(
                    cells: cells, cursor: "\(cells[0]).\(row.dot.replica.hex).\(row.dot.counter)")
            }
        )
    }

    /// The tables that have a row or a few.
    private static func whole(_ table: String, _ shard: ShardInspector) async throws
        -> ([String], [[String]])
    {
        func date(_ time: Int64) -> String { time > 0 ? EntryWords.date(UInt64(time)) : "never" }
        switch table {
        case "migration":
            let applied = Dictionary(try await shard.migrations().map { ($0, $1) }) { $1 }
            let names = Set(ShardMigrations.all.map(\.name) + applied.keys).sorted()
            return (
                ["name", "applied"],
                names.map { [$0, applied[$0].map(EntryWords.date) ?? "not yet"] }
            )
        case "owner":
            let row = try await shard.owner().map { owner in
                [
                    owner.instance, "\(owner.number)", "\(owner.batch)",
                    "\(owner.partitionsBehind)", date(owner.restoredMilliseconds),
                    date(owner.horizonMilliseconds),
                ]
            }
            let columns = ["worker", "number", "batch", "behind", "restored", "log pruned to"]
            return (columns, row.map { [$0] } ?? [])
        case "placement":
            let row = try await shard.placement().map { table in
                ["\(table.epoch)", table.listedShards.map { "\($0.id) on \($0.server)" }.listed]
            }
            return (["epoch", "shards"], row.map { [$0] } ?? [])
        case "vote":
            let row = try await shard.vote().map { vote in
                ["\(vote.promised.round)", vote.accepted.map { "\($0.table.epoch)" } ?? "none"]
            }
            return (["promised round", "accepted epoch"], row.map { [$0] } ?? [])
        default: throw DeviceError(.usage, "no_table", "Larder has no table \(table).")
        }
    }
}
