import Bus
import ListCRDT
import Ring
import ShardStore

/// The copies of one document side by side: a page of its entries, and its newest operations.
struct DocumentCopies: Encodable {
    private static let entriesMax = 50
    private static let operationsMax = 50

    struct Copy: Encodable {
        let shard, zone: String
        let isPresent: Bool
        let entries: Int
        /// Nil if its context is damaged.
        let operations: UInt64?
        /// Operations that another copy has seen.
        let lacking: UInt64
    }

    struct Row: Encodable {
        let collection, id: String
        let differs: Bool
        /// In the order of `copies`. Nil where the entry is missing.
        let cells: [EntryWords?]
    }

    struct Operation: Encodable {
        let dot, author, what: String
        let at: UInt64
        /// The shards whose contexts lack it.
        let lackedBy: [String]
    }

    /// What one shard has.
    private struct Held {
        let open: OpenShard
        let row: ShardInspector.DocumentRow?
        let digests: [EntryKey: Int64]
        let log: [ShardInspector.OperationRow]

        var inspector: ShardInspector { ShardInspector(open.connection) }
        var seen: Context { row?.seen ?? Context() }
    }

    let partition: UInt8
    let kind, name: String?
    let copies: [Copy]
    let silent: [SilentShard]
    /// Those that differ come first.
    let rows: [Row]
    let entries, differing: Int
    /// The offset of the next page, if there is one.
    let next: Int?
    let log: [Operation]

    init(_ id: DocumentID, offset: Int, _ table: PlacementTable, _ zones: ZoneList) async throws {
        partition = Partition(of: id).number
        let held: [Held]
        (held, silent) = await OpenShard.ask(table.shards(holding: id), zones) { open in
            let shard = ShardInspector(open.connection)
            return Held(
                open: open, row: try await shard.documents(in: id...id, after: nil, limit: 1).first,
                digests: try await shard.digests(of: id),
                log: try await shard.newestOperations(of: id, limit: Self.operationsMax))
        }
        let all = held.reduce(Context()) { $0.union($1.seen) }
        let newest = held.max { $0.seen.dotCount < $1.seen.dotCount }
        (kind, name) = (newest?.row?.kindWord, newest?.row?.title)
        copies = held.map { copy in
            Copy(
                shard: copy.open.shard.id.name, zone: copy.open.shard.zone.name,
                isPresent: copy.row != nil, entries: copy.digests.count,
                operations: copy.row == nil ? 0 : copy.row?.seen?.dotCount,
                lacking: all.subtracting(copy.seen).dotCount)
        }

        let keys = Set(held.flatMap(\.digests.keys)).sorted()
        let unlike = Set(keys.filter { key in Set(held.map { $0.digests[key] }).count > 1 })
        let ordered = keys.filter(unlike.contains) + keys.filter { !unlike.contains($0) }
        (entries, differing) = (keys.count, unlike.count)
        next = offset + Self.entriesMax < keys.count ? offset + Self.entriesMax : nil
        rows = try await Self.rows(
            Array(ordered.dropFirst(offset).prefix(Self.entriesMax)), of: id, held, unlike)
        log = try await Self.log(of: id, held, members: newest)
    }

    private static func rows(
        _ keys: [EntryKey], of id: DocumentID, _ held: [Held], _ unlike: Set<EntryKey>
    ) async throws -> [Row] {
        var columns: [[EntryKey: EntryWords]] = []
        for copy in held { columns.append(try await words(keys, of: id, copy)) }
        return keys.map { key in
            Row(
                collection: ChangeWords.name(of: key.collection), id: key.id.hex,
                differs: unlike.contains(key), cells: columns.map { $0[key] })
        }
    }

    private static func words(_ keys: [EntryKey], of id: DocumentID, _ copy: Held) async throws
        -> [EntryKey: EntryWords]
    {
        try await copy.inspector.entries(of: id, keys).reduce(into: [:]) {
            $0[$1.key] = EntryWords(state: $1.state, kind: $1.kind)
        }
    }

    /// - Parameter members: the copy that tells the names of authors.
    private static func log(of id: DocumentID, _ held: [Held], members: Held?) async throws
        -> [Operation]
    {
        guard let members else { return [] }
        let newest = Dictionary(held.flatMap(\.log).map { ($0.dot, $0) }) { first, _ in first }
            .values.sorted { ($0.atMilliseconds, $0.dot) > ($1.atMilliseconds, $1.dot) }
            .prefix(operationsMax)
        let authors = Set(newest.map { EntryKey(.members, $0.author) }).sorted()
        let names = try await words(authors, of: id, members)
        return newest.map { row in
            Operation(
                dot: EntryWords.words(row.dot),
                author: names[EntryKey(.members, row.author)]?.title ?? row.author.hex,
                what: row.words, at: row.atMilliseconds,
                lackedBy: held.filter { !$0.seen.contains(row.dot) }.map(\.open.shard.id.name))
        }
    }
}

extension PlacementTable {
    /// The shards that have a document: three, and one more while it moves.
    func shards(holding document: DocumentID) -> [Shard] {
        let ids = holders(of: Partition(of: document))
        return shards.filter { ids.contains($0.id) }.sorted {
            ($0.server, $0.id) < ($1.server, $1.id)
        }
    }
}
