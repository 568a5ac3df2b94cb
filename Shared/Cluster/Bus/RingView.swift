package import Redis
package import Ring

/// Reads the state of the ring from Redis: the placement table, and which shards have no owner.
package struct RingView: Sendable {
    private let redis: RedisClient

    package init(redis: RedisClient) { self.redis = redis }

    /// Returns the placement table and the owners of its shards. This takes a single round trip if
    /// the table is still the one that is `known`, and hardly any traffic if nothing has changed.
    ///
    /// - Parameter founding: whose owners are wanted while there is no table.
    /// - Parameter more: other reads to poll. Their replies are returned, errors too.
    package func look(
        _ known: PlacementTable?, founding: [ShardID] = [], and more: [RedisCommand] = []
    ) async throws(RedisError)
        -> (table: PlacementTable?, holders: [ShardID: String], more: [RedisValue])
    {
        let shards = known?.shards.map(\.id) ?? founding
        let epoch = RedisCommand("HGET", .string(Keys.placement), "epoch")
        let own = [epoch] + (shards.isEmpty ? [] : [leases(of: shards)])
        let replies = try await redis.poll(own + more)
        if let failure = replies.prefix(own.count).lazy.compactMap(\.failure).first {
            throw failure
        }
        let others = Array(replies.dropFirst(own.count))
        if let known, replies.first?.string == String(known.epoch) {
            return (known, holders(of: shards, in: replies[1]), others)
        }
        let table = try await placement()
        return (table, try await holders(of: table?.shards.map(\.id) ?? shards), others)
    }

    /// The current placement table. Nil before the ring is founded, and after Redis has lost its
    /// data until a storage worker restores the table.
    package func placement() async throws(RedisError) -> PlacementTable? {
        let reply = try await redis.send(RedisCommand("HGET", .string(Keys.placement), "body"))
        guard let bytes = reply.bytes else { return nil }
        do { return try PlacementTable(decoding: bytes) } catch {
            throw RedisError.server("ERR \(Keys.placement) holds no placement table: \(error)")
        }
    }

    /// The workers that own shards. Shards without a live owner are missing.
    package func holders(of shards: [ShardID]) async throws(RedisError) -> [ShardID: String] {
        shards.isEmpty ? [:] : holders(of: shards, in: try await redis.send(leases(of: shards)))
    }

    private func leases(of shards: [ShardID]) -> RedisCommand {
        RedisCommand("MGET", arguments: shards.map { .string(Keys.lease($0)) })
    }

    private func holders(of shards: [ShardID], in reply: RedisValue) -> [ShardID: String] {
        let pairs = zip(shards, reply.array ?? []).compactMap { shard, owner in
            owner.string.flatMap { $0.isEmpty ? nil : (shard, $0) }
        }
        return Dictionary(pairs) { $1 }
    }
}
