import Bus
import ListCRDT
import Logging
import Postgres
import Redis
import Ring
import ShardStore
import StorageReplica
import TestSupport
import Testing

/// A shard in a real Postgres, with its stream in a real Redis. The test plays the router.
struct ShardBench {
    let shard: Shard
    let redis: RedisClient
    let sender: BusSender
    let postgres: PostgresServer
    let pool: PostgresPool

    /// A worker that serves the shard.
    struct Owner {
        let lease: ShardLease
        /// Ends when the worker has lost the shard.
        let serving: Task<Void, any Error>
        private let redis: RedisClient
        private let end = AsyncSignal()

        init(_ lease: ShardLease, _ handler: ShardHandler, _ redis: RedisClient) {
            self.lease = lease
            self.redis = redis
            let end = end
            serving = Task { try await handler.run(until: end) }
        }

        /// Gives the shard back.
        func stop() async throws {
            end.raise()
            _ = await serving.result
            try await lease.release(redis: redis)
        }
    }

    static func run(_ body: (ShardBench) async throws -> Void) async throws {
        let postgres = try await PostgresServer.started(.init(fsync: false))
        let server = try await RedisServer.started()
        let shard = Shard(id: try #require(ShardID("s1")), zone: try #require(Zone("z1")))
        let schema = ShardSchema(shard.id)
        let pool = PostgresPool(
            try schema.configuration(server: postgres.url), size: 3, logger: quiet)
        try await pool.withConnection { connection in
            _ = try await Migrator.apply(ShardMigrations.all, schema: schema.name, on: connection)
        }
        let redis = RedisClient(
            try RedisConfiguration(url: server.url), name: "test", logger: quiet)
        let sender = BusSender(redis: redis, instance: "test", logger: quiet)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await redis.run() }
            group.addTask { await sender.run() }
            try await body(
                ShardBench(
                    shard: shard, redis: redis, sender: sender, postgres: postgres, pool: pool))
            group.cancelAll()
        }
        try await server.stop()
        try await postgres.stop()
    }

    /// Takes the shard over as a worker would, and serves it.
    func own(as holder: String) async throws -> Owner {
        let lease = try #require(
            try await ShardLease.acquire(shard.id, redis: redis, holder: holder, isFounded: false))
        let memory = ShardMemory(try await ShardOwner.takeOver(pool, instance: holder))
        let keeper = PlacementKeeper(
            redis: redis, founding: [shard], sender: sender, logger: quiet)
        let copy = PlacementKeeper.Copy(shard, StoredPlacement(pool: pool), memory)
        let handler = ShardHandler(
            lease: lease, keeper: keeper, copy: copy, redis: redis, sender: sender, pool: pool,
            historyDays: 90, logger: quiet)
        return Owner(lease, handler, redis)
    }

    /// Gives the lease to another holder, and has `owner` notice it.
    func giveLease(of owner: Owner, to holder: String) async throws {
        _ = try await redis.send(
            RedisCommand("SET", .string(Keys.lease(shard.id)), .string(holder)))
        try await ShardLease.renew([owner.lease], redis: redis)
        #expect(!owner.lease.isValid)
    }

    /// Sends requests to the shard in one envelope. Each concerns the document of its own id.
    func ask(_ kind: MessageKind, _ ids: ClosedRange<UInt64>, payload: [UInt8]? = nil) async throws
    {
        let parts = ids.map { id in
            MessagePart(
                id: id, document: Self.document(id), trace: 0, deadlineMilliseconds: 0,
                payload: payload
                    ?? (kind == .fetch
                        ? ReadPayload(.list, .access).encoded : Self.write(id).encoded))
        }
        let envelope = Envelope(kind: kind, from: "router", epoch: 0, parts: parts)
        _ = try await redis.send(.xadd(Keys.shard(shard.id), envelope.fields))
    }

    /// Returns all answers so far, and waits until there are at least `count`.
    func answers(atLeast count: Int) async throws -> [MessagePart] {
        await sender.waitUntilSent()
        let tail = StreamTail(redis, stream: Keys.reply("router"), from: .after("0-0"))
        var answers: [MessagePart] = []
        while answers.count < count, let entries = try await tail.next() {
            answers += try entries.flatMap { try Envelope($0).parts }
        }
        return answers
    }

    static func document(_ id: UInt64) -> DocumentID { DocumentID(high: 1, low: id) }

    private static func write(_ id: UInt64) -> WritePayload {
        let replica = ReplicaID(rawValue: id)
        var list = Document(kind: .list)
        let delta = list.edit(
            EntryKey(.items, EntryID(dot: Dot(replica, 1))), [.set(.name, .string("milk"))],
            dot: Dot(replica, 1), stamp: Stamp(time: 1 << 16, replica: replica))
        return WritePayload(
            kind: .list,
            operations: LoggedOperation.operations(
                of: replica, in: delta, author: .zero, atMilliseconds: 1))
    }
}

let quiet = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
