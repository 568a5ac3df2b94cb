import Bus
import ListCRDT
import Logging
import Observability
import Postgres
import Redis
import Ring
import ShardStore
import Synchronization

/// A shard that this worker owns, from taking its lease until it may be released.
///
/// It migrates the schema, marks it as its own and serves it until it is told to end, the lease is
/// lost, or the Postgres server is silent. In the end it finishes what it has begun.
final class OwnedShard: Sendable {
    struct Surroundings: Sendable {
        let redis: RedisClient
        let sender: BusSender
        let facts: OwnFacts
        let zones: ZoneList
        let servers: ShardServers
        let keeper: PlacementKeeper
        /// How long operations stay in the log.
        let historyDays: Int
        let logger: Logger
    }

    private enum Phase {
        case beginning
        case serving(PlacementKeeper.Copy)
        case over(because: (any Error)?)
    }

    /// How often the shard looks whether it may still be served.
    private static let lookInterval = Duration.seconds(1)

    let shard: Shard
    let lease: ShardLease
    private let around: Surroundings
    private let phase = Mutex(Phase.beginning)
    private let end = AsyncSignal()
    private let ended: @Sendable () -> Void

    /// - Parameter ended: called when the lease may be released.
    init(
        _ shard: Shard, _ lease: ShardLease, _ around: Surroundings,
        ended: @escaping @Sendable () -> Void
    ) {
        self.shard = shard
        self.lease = lease
        self.around = around
        self.ended = ended
    }

    /// What the shard has, while it is served.
    var copy: PlacementKeeper.Copy? {
        phase.withLock { if case .serving(let copy) = $0 { copy } else { nil } }
    }

    var isOver: Bool { phase.withLock { if case .over = $0 { true } else { false } } }

    /// Why the shard could not be served any more. Nil if it was to end, or the lease was lost.
    var failure: (any Error)? {
        phase.withLock { if case .over(let error) = $0 { error } else { nil } }
    }

    /// Has the shard finish what it has read, and end.
    func finish() { end.raise() }

    func run() async {
        var failure: (any Error)?
        do { try await own() } catch {
            if lease.isValid, !(error is CancellationError) { failure = error }
            around.logger.warning(
                "The shard cannot be served",
                metadata: ["shard": "\(shard.id)", "error": "\(error)"])
        }
        // The next owner has to know the last batch, and need not repeat what was answered.
        await around.sender.waitUntilSent()
        phase.withLock { $0 = .over(because: failure) }
        ended()
    }

    private func own() async throws {
        try await withThrowingTaskGroup { group in
            group.addTask { try await self.watch() }
            group.addTask { try await self.takeOver() }
            try await group.next()
            group.cancelAll()
        }
    }

    /// Returns when the lease has expired. Throws if the server has been silent for too long, or if
    /// the tables are no longer those that were taken over: the shard was restored or is gone.
    private func watch() async throws {
        while lease.isValid {
            try around.servers.check(shard)
            if (try? await ServiceThread.shared.sleep(untilNext: Self.lookInterval)) == nil {
                return
            }
        }
        around.logger.warning("The lease has run out", metadata: ["shard": "\(shard.id)"])
    }

    private func takeOver() async throws {
        let schema = ShardSchema(shard.id)
        guard let url = around.zones.url(of: shard.server) else { return }
        let pool = PostgresPool(
            try schema.configuration(server: url), size: ShardSchema.connections,
            logger: around.logger)
        try await pool.withConnection { connection in
            let applied = try await Migrator.apply(
                ShardMigrations.all, schema: schema.name, on: connection)
            if !applied.isEmpty {
                around.logger.info(
                    "Migrated",
                    metadata: [
                        "shard": "\(shard.id)", "migrations": "\(applied.joined(separator: " "))",
                    ])
            }
        }
        let report = try await ShardReport.read([shard.id], around.redis).first ?? nil
        // Whoever has the lease by now must not be thrown out.
        guard lease.isValid else { return }
        let owner = try await ShardOwner.takeOver(
            pool, instance: around.sender.instance, knownBatch: report?.batch ?? 0,
            isFounded: around.keeper.table.map { !$0.isNew(shard.id) } ?? false)
        let memory = ShardMemory(owner)
        let changer = ShardChanger(shard.id, pool: pool, memory: memory)
        if !owner.behind.isEmpty { try await changer.doubtVote() }
        let copy = PlacementKeeper.Copy(shard, StoredPlacement(pool: pool), memory)
        try await around.keeper.load(copy)
        if let newest = around.keeper.table {
            try await changer.delete(owner.leftovers(of: shard.id, by: newest))
        }
        around.servers.begin(shard, memory)
        defer { around.servers.end(shard) }
        try await serve(copy, owner, pool)
    }

    private func serve(_ copy: PlacementKeeper.Copy, _ owner: ShardOwner, _ pool: PostgresPool)
        async throws
    {
        let events = EventLog(sender: around.sender)
        let handler = ShardHandler(
            lease: lease, keeper: around.keeper, copy: copy, redis: around.redis,
            sender: around.sender, pool: pool, historyDays: around.historyDays,
            logger: around.logger)
        around.logger.info(
            "Owns the shard", metadata: ["shard": "\(shard.id)", "owner": "\(owner.number)"])
        events.note(
            "owner",
            [("shard", shard.id.name), ("zone", shard.zone.name), ("number", String(owner.number))])
        if !owner.behind.isEmpty {
            around.logger.warning(
                """
                The shard returned to an older state. It takes writes, and reads again once it was \
                joined with its other homes
                """, metadata: ["shard": "\(shard.id)", "partitions": "\(owner.behind.count)"])
        }
        phase.withLock { $0 = .serving(copy) }
        defer {
            events.note("released", [("shard", shard.id.name)])
            around.logger.info("No longer owns the shard", metadata: ["shard": "\(shard.id)"])
        }
        try await withThrowingTaskGroup { group in
            group.addTask { await self.keepPlacement(copy) }
            group.addTask { await Self.ageCaches(of: copy.memory) }
            group.addTask { try await handler.run(until: self.end) }
            try await group.next()
            group.cancelAll()
        }
    }

    /// A cached row saves a round trip, which matters only while it is written again and again.
    private static func ageCaches(of memory: ShardMemory) async {
        while (try? await ServiceThread.shared.sleep(untilNext: .seconds(10))) != nil {
            RequestExecutor.dispatch(weight: memory.entries.count * ListLimits.usualWeight) {
                memory.entries.age()
            }
        }
    }

    /// Stores new placement tables in the schema, until cancelled.
    private func keepPlacement(_ copy: PlacementKeeper.Copy) async {
        repeat {
            do { try await around.keeper.update(copy) } catch {
                around.logger.debug(
                    "The placement is yet to be stored",
                    metadata: ["shard": "\(shard.id)", "error": "\(error)"])
            }
        } while (try? await ServiceThread.shared.sleep(untilNext: Self.lookInterval)) != nil
    }
}
