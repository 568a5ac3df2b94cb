internal import ListCRDT
internal import Logging
internal import Postgres
internal import Ring
internal import ShardStore
internal import TestStack
internal import TestSupport

/// Reads lists directly from the Postgres schemas of their home shards, without any service.
struct Homes: Sendable {
    struct Unknown: Error { var what: String }

    let table: PlacementTable
    private let pools: [ShardID: PostgresPool]
    private static let quiet = Logger(label: "chaos") { _ in SwiftLogNoOpLogHandler() }

    /// Reads the placement once, so it is of no use after the ring has changed.
    init(_ stack: Stack) async throws {
        guard let zones = ZoneList(argument: stack.postgresURLs) else {
            throw Unknown(what: "zones")
        }
        guard let table = try await Self.storedPlacement(of: stack) else {
            throw Unknown(what: "the placement")
        }
        self.table = table
        pools = try table.shards.reduce(into: [:]) { $0[$1.id] = try Self.pool($1, zones) }
    }

    /// A new ring serves up to a second before its shards have stored their copies.
    static func storedPlacement(of stack: Stack) async throws -> PlacementTable? {
        var tables: [PlacementTable?] = []
        for server in stack.zones {
            let connection = PostgresConnection(
                try ShardSchema.configuration(server: server.url), logger: quiet)
            tables.append(try await StoredPlacement.newest(on: connection))
        }
        return tables.compactMap(\.self).max { $0.epoch < $1.epoch }
    }

    private static func pool(_ shard: Shard, _ zones: ZoneList) throws -> PostgresPool {
        guard let url = zones.url(of: shard.server) else { throw Unknown(what: "\(shard.server)") }
        return PostgresPool(
            try ShardSchema(shard.id).configuration(server: url), size: 1, logger: quiet)
    }

    var shards: [ShardID] { table.shards.map(\.id) }

    func home(of list: DocumentID) -> [ShardID] { table.home(of: Partition(of: list)) }

    /// The copies of each list, one from each of its home shards.
    func copies(of lists: [DocumentID]) async throws -> [DocumentID: [Copy]] {
        var copies: [DocumentID: [Copy]] = [:]
        for shard in table.shards {
            guard let pool = pools[shard.id] else { continue }
            let held = lists.filter { home(of: $0).contains(shard.id) }
            let whole = ReadPayload(.list, .missing(since: Context()))
            let answers = try await ShardReader(pool: pool, memory: nil).fetch(
                held.map { FetchRequest(document: $0, question: whole) })
            for (list, answer) in zip(held, answers) {
                var document = Document(kind: .list)
                if let delta = answer.delta { document.merge(delta) }
                copies[list, default: []].append(Copy(.home(shard.id.name), document))
            }
        }
        return copies
    }

    /// How many batches the shards of a zone have committed.
    func batchCount(in zone: Int) async throws -> Int64 {
        var count: Int64 = 0
        for shard in table.shards where shard.zone.name == "z\(zone + 1)" {
            guard
                let row = try await pools[shard.id]?.query(ShardStatements.owner, .int(0)).rows
                    .first
            else { continue }
            count += try row[1].int()
        }
        return count
    }

    /// Deletes everything that a shard holds, as the loss of its disk would.
    func wipe(_ shard: ShardID) async throws {
        guard let pool = pools[shard] else { return }
        try await pool.withConnection {
            try await $0.execute("DROP SCHEMA \(ShardSchema(shard).name) CASCADE")
        }
    }
}
