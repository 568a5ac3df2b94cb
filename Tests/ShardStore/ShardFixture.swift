import ListCRDT
import Logging
import Postgres
import Ring
import ShardStore
import TestSupport
import Testing

/// A shard in a real Postgres, with the schema that its migrations make.
struct ShardFixture {
    let postgres: PostgresServer
    let pool: PostgresPool
    let memory: ShardMemory

    var writer: ShardWriter { ShardWriter(pool: pool, memory: memory) }
    var reader: ShardReader { ShardReader(pool: pool, memory: memory) }
    /// A reader that remembers nothing.
    var coldReader: ShardReader { ShardReader(pool: pool, memory: nil) }

    static func run(_ body: (ShardFixture) async throws -> Void) async throws {
        let postgres = try await PostgresServer.started(.init(fsync: false))
        do {
            try await body(try await owned("s1", postgres))
        } catch {
            try? await postgres.stop()
            throw error
        }
        try await postgres.stop()
    }

    /// Another shard in the same Postgres.
    func neighbour(_ name: String) async throws -> ShardFixture {
        try await Self.owned(name, postgres)
    }

    private static func owned(_ name: String, _ postgres: PostgresServer) async throws
        -> ShardFixture
    {
        let pool = try await migratedPool(postgres, shard: name)
        let owner = try await ShardOwner.takeOver(pool, instance: "test")
        return ShardFixture(postgres: postgres, pool: pool, memory: ShardMemory(owner))
    }

    /// Takes the shard over as another worker.
    func takeOver(knownBatch: Int64 = 0) async throws -> ShardOwner {
        try await ShardOwner.takeOver(pool, instance: "another", knownBatch: knownBatch)
    }

    static func migratedPool(_ postgres: PostgresServer, shard name: String) async throws
        -> PostgresPool
    {
        let shard = try #require(ShardID(name))
        let schema = ShardSchema(shard)
        var configuration = try schema.configuration(server: postgres.url)
        // Tests share their threads, so one may keep another waiting within a transaction.
        configuration.settings.append(("idle_in_transaction_session_timeout", "60s"))
        let pool = PostgresPool(configuration, size: 2, logger: Logger(label: "test"))
        try await pool.withConnection { connection in
            _ = try await Migrator.apply(ShardMigrations.all, schema: schema.name, on: connection)
        }
        return pool
    }

    func read(_ document: DocumentID, _ what: ReadPayload.What, cold: Bool = false) async throws
        -> ReadResult
    {
        let request = FetchRequest(document: document, question: ReadPayload(.list, what))
        return try #require(try await (cold ? coldReader : reader).fetch([request]).first)
    }
}

/// A device that edits a list, and returns each edit as a write for the shard.
struct Device {
    let replica: ReplicaID
    let user = UserID(high: 7, low: 7)
    var document = Document(kind: .list)
    /// When gateways take in what it sends, in milliseconds since 1970.
    var now: UInt64 = 5
    private var counter: UInt64 = 0

    init(_ number: UInt64) { replica = ReplicaID(rawValue: number) }

    private mutating func next() -> (dot: Dot, stamp: Stamp) {
        counter += 1
        return (Dot(replica, counter), Stamp(time: (1_000 + counter) << 16, replica: replica))
    }

    mutating func add(_ name: String, _ more: [FieldChange] = []) -> (EntryKey, WritePayload) {
        let (dot, stamp) = next()
        let key = EntryKey(.items, EntryID(dot: dot))
        return (
            key,
            payload(document.edit(key, [.set(.name, .string(name))] + more, dot: dot, stamp: stamp))
        )
    }

    mutating func set(_ key: EntryKey, _ field: Field, _ value: Value) -> WritePayload {
        let (dot, stamp) = next()
        return payload(document.edit(key, [.set(field, value)], dot: dot, stamp: stamp))
    }

    mutating func remove(_ key: EntryKey) -> WritePayload {
        payload(document.remove(key, dot: next().dot))
    }

    /// Takes an item off the list, and keeps its entry.
    mutating func unlist(_ key: EntryKey) -> WritePayload {
        let (dot, stamp) = next()
        return payload(document.editCounting(key, [.removal], dot: dot, stamp: stamp))
    }

    func payload(_ delta: Delta) -> WritePayload {
        WritePayload(
            kind: .list,
            operations: LoggedOperation.operations(
                of: replica, in: delta, author: user, atMilliseconds: now))
    }
}
