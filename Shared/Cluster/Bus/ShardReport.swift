package import Redis
package import Ring

/// What a shard's owner reports in the hash `larder:shards`, for example
/// `3 5127 0 1766083000000 storage-replica-3f5b`.
package struct ShardReport: Equatable, Sendable {
    /// The epoch of the newest placement table that the owner knows; 0 if it knows none.
    package var epoch: UInt64
    /// The last batch whose writes were answered. If the schema has a lower number later, its
    /// server has returned to an older state.
    package var batch: Int64
    /// Partitions in which the shard may lack operations that it once acknowledged.
    package var partitionsBehind: Int
    /// Since when the owner serves the shard, in milliseconds since 1970.
    package var sinceMilliseconds: UInt64
    /// The worker that reports this. It may have lost the shard since.
    package var owner: String

    package init(
        epoch: UInt64, batch: Int64, partitionsBehind: Int, sinceMilliseconds: UInt64,
        owner: String
    ) {
        self.epoch = epoch
        self.batch = batch
        self.partitionsBehind = partitionsBehind
        self.sinceMilliseconds = sinceMilliseconds
        self.owner = owner
    }

    private init?(_ text: String) {
        let words = text.split(separator: " ", maxSplits: 4)
        guard words.count == 5, let epoch = UInt64(words[0]), let batch = Int64(words[1]),
            let behind = Int(words[2]), let since = UInt64(words[3])
        else { return nil }
        self.init(
            epoch: epoch, batch: batch, partitionsBehind: behind, sinceMilliseconds: since,
            owner: String(words[4]))
    }

    /// Returns the latest report on each shard. Nil if there is none.
    package static func read(_ shards: [ShardID], _ redis: RedisClient) async throws(RedisError)
        -> [ShardReport?]
    {
        let names = shards.map { RedisArgument.string($0.name) }
        let reply = try await redis.send(
            RedisCommand("HMGET", arguments: [.string(Keys.shards)] + names))
        return (reply.array ?? []).map { $0.string.flatMap(ShardReport.init) }
    }

    /// Asks for all reports. `all(in:)` reads the reply.
    package static let question = RedisCommand("HGETALL", .string(Keys.shards))

    package static func all(in reply: RedisValue) -> [ShardID: ShardReport] {
        reply.fields.reduce(into: [:]) { all, field in
            if let shard = ShardID(field.key) { all[shard] = ShardReport(field.value) }
        }
    }

    package static func command(for reports: [(ShardID, ShardReport)]) -> RedisCommand {
        let fields = reports.flatMap { shard, report -> [RedisArgument] in
            let numbers = [
                "\(report.epoch)", "\(report.batch)", "\(report.partitionsBehind)",
                "\(report.sinceMilliseconds)",
            ].joined(separator: " ")
            return [.string(shard.name), .string("\(numbers) \(report.owner)")]
        }
        return RedisCommand("HSET", arguments: [.string(Keys.shards)] + fields)
    }
}
