package import Bus
package import Logging
package import Redis
package import Ring
package import ShardStore
import Synchronization

/// Keeps the placement table (which shards hold which documents) the same in Redis and in the
/// schemas of all shards that this worker owns. The table with the higher epoch wins, so it
/// survives if Redis loses its data.
///
/// If there is no table anywhere, and all shards that the ring is to start with have owners, it
/// creates the first one. It also reports to Redis what the shards have.
package final class PlacementKeeper: Sendable {
    /// A shard's own copy of the table.
    package struct Copy: Sendable {
        let shard: Shard
        let stored: StoredPlacement
        let memory: ShardMemory
        /// When the worker began to serve the shard.
        let sinceMilliseconds = wallClockMilliseconds()
        let commits = CommitWatch()

        package init(_ shard: Shard, _ stored: StoredPlacement, _ memory: ShardMemory) {
            (self.shard, self.stored, self.memory) = (shard, stored, memory)
        }
    }

    private struct Tables {
        var newest: PlacementTable?
        /// The epoch of each shard's copy.
        var epochs: [ShardID: UInt64] = [:]
    }

    private let redis: RedisClient
    private let founding: [Shard]
    private let sender: BusSender
    private let logger: Logger
    private let tables = Mutex(Tables())

    package init(redis: RedisClient, founding: [Shard], sender: BusSender, logger: Logger) {
        self.redis = redis
        self.founding = founding
        self.sender = sender
        self.logger = logger
    }

    /// The newest table that is known.
    var table: PlacementTable? { tables.withLock { $0.newest } }
    var epoch: UInt64 { table?.epoch ?? 0 }

    /// Reads the copy of a shard that was taken over.
    func load(_ copy: Copy) async throws {
        let kept = try await copy.stored.load()
        note(kept)
        tables.withLock { $0.epochs[copy.shard.id] = kept?.epoch ?? 0 }
    }

    func note(_ table: PlacementTable?) {
        tables.withLock { tables in
            if let table, table.epoch > tables.newest?.epoch ?? 0 { tables.newest = table }
        }
    }

    /// Takes a table from a coordinator. Redis gets it first, since routers look for it there as soon
    /// as a shard refuses them.
    func take(_ table: PlacementTable) async {
        guard table.epoch > epoch else { return }
        do { try await publish(table) } catch {
            logger.debug("The placement is yet to be published", metadata: ["error": "\(error)"])
        }
        note(table)
    }

    /// Stores the newest table in a shard that lacks it.
    func update(_ copy: Copy) async throws {
        guard let newest = table,
            tables.withLock({ $0.epochs[copy.shard.id] }) != newest.epoch
        else { return }
        try await copy.stored.keep(newest)
        tables.withLock { $0.epochs[copy.shard.id] = newest.epoch }
        logger.log(
            level: newest.change == nil ? .info : .debug, "Placement kept",
            metadata: ["epoch": "\(newest.epoch)", "shard": "\(copy.shard.id)"])
    }

    /// Publishes the newest table if Redis lacks it, or creates the first one.
    ///
    /// - Parameter published: the table that Redis has.
    func look(at published: PlacementTable?) async throws {
        note(published)
        if let newest = table {
            if newest.epoch > published?.epoch ?? 0 { try await publish(newest) }
        } else {
            try await found()
        }
    }

    /// Reports the last batch of shards, after all answers that were sent before. It always goes
    /// the same way, so that a later report cannot be overtaken by an earlier one.
    ///
    /// - Parameter known: what Redis has. That is not reported again.
    /// - Returns: whether there was any news.
    @discardableResult
    func report(_ copies: [Copy], known: [ShardID: ShardReport] = [:]) -> Bool {
        let epoch = epoch
        let news = copies.map { copy -> (ShardID, ShardReport) in
            let report = ShardReport(
                epoch: epoch, batch: copy.memory.lastBatch,
                partitionsBehind: copy.memory.behind.count,
                sinceMilliseconds: copy.sinceMilliseconds, owner: sender.instance)
            return (copy.shard.id, report)
        }.filter { known[$0] != $1 }
        if !news.isEmpty { sender.post([ShardReport.command(for: news)]) }
        return !news.isEmpty
    }

    private func publish(_ table: PlacementTable) async throws {
        let taken = try await redis.run(
            Self.publication, keys: [Keys.placement, Keys.leasePause],
            arguments: [
                .string(String(table.epoch)), .bytes(table.encoded()),
                .int(ShardLease.milliseconds),
            ])
        if taken == .integer(1) {
            EventLog(sender: sender).note(
                "placement", [("epoch", String(table.epoch)), ("by", sender.instance)])
            logger.log(
                level: table.change == nil ? .info : .debug, "Placement published",
                metadata: ["epoch": "\(table.epoch)"])
        }
    }

    /// Creates the first table, if every shard of the new ring has an owner and none of them knows
    /// a table. If Redis has lost its data, some shard still has the old table, which must win.
    private func found() async throws {
        let shards = founding.map(\.id)
        let known = try await ShardReport.read(shards, redis)
        let holders = try await RingView(redis: redis).holders(of: shards)
        guard known.count == shards.count, holders.count == shards.count,
            known.allSatisfy({ $0?.epoch == 0 })
        else { return }
        try await publish(try Balancer.founding(founding))
    }

    private static let publication = RedisScript(
        "publish-placement",
        source: """
            -- Puts the placement table in force unless one of the same or a higher epoch is. Answers 1 if it did.
            local epoch = redis.call('HGET', KEYS[1], 'epoch')
            if epoch and tonumber(epoch) >= tonumber(ARGV[1]) then return 0 end
            redis.call('HSET', KEYS[1], 'epoch', ARGV[1], 'body', ARGV[2])
            if not epoch then redis.call('SET', KEYS[2], '1', 'PX', ARGV[3]) end
            return 1
            """)
}
