internal import Bus
internal import GatewayDocuments
internal import JobQueue
package import Redis
internal import WebPush

/// Removes stream entries and finished jobs that hold people's words or names once they are a day old.
/// Otherwise only newer ones would push them out, which on a quiet server may take years.
package struct RedisPruner: Sendable {
    package static let keptMilliseconds: UInt64 = 24 * 3_600_000

    private static let publicStreams = [Keys.changes, Keys.access]
    /// The beginnings of the streams' names.
    private static let streams =
        publicStreams + [Keys.dead, Keys.ring, Keys.shardPrefix, Keys.reply("")]
    private static let queues = [
        (name: SyncJob.queue, hasParts: true), (name: BulkJob.queue, hasParts: true),
        (name: ShelfKeeper.queue, hasParts: false), (name: NotificationJob.queue, hasParts: false),
    ]
    private static let streamsAtOnceMax = 64
    /// The default of `stream-node-max-entries`.
    private static let nodeEntriesMax = 100
    /// A reader that follows a stream has an entry by then.
    private static let readMilliseconds: UInt64 = 3_000

    private let redis: RedisClient

    package init(redis: RedisClient) { self.redis = redis }

    package func prune() async throws {
        for (name, hasParts) in Self.queues {
            let queue = try PartedQueue(redis: redis, name: name, hasParts: hasParts, events: .none)
            for state in [JobState.completed, .failed] {
                _ = try await queue.clean(state, olderThanMilliseconds: Self.keptMilliseconds)
            }
        }
        _ = try await existingStreams().concurrentTryMap(atOnce: Self.streamsAtOnceMax) {
            try await prune(stream: $0)
        }
    }

    /// Also finds those of shards and instances that are gone.
    private func existingStreams() async throws -> [String] {
        var found: Set<String> = []
        var next: ScanCursor? = ScanCursor()
        while let cursor = next {
            let page = try await redis.scan(
                from: cursor, matching: "larder:*", count: 1_000, type: "stream")
            found.formUnion(page.keys.filter { key in Self.streams.contains(where: key.hasPrefix) })
            next = page.next
        }
        return found.sorted()
    }

    /// Redis keeps a stream in nodes of some kilobytes. Trimming within a node only marks entries as
    /// deleted: their bytes stay in memory and in every dump until the whole node goes.
    private func prune(stream: String) async throws {
        let time = BusClock.now - Self.keptMilliseconds
        let oldest = RedisArgument.string("\(time)")
        _ = try await trim(stream, ["~", oldest, "LIMIT", 0])
        guard try await trim(stream, [oldest]) > 0 else { return }
        if Self.publicStreams.contains(stream) {
            _ = try await redis.run(
                Self.rewriting, keys: [stream],
                arguments: [.int(Int64(Self.nodeEntriesMax)), .string("\(time - 1)")])
            return
        }
        // Of an internal stream the node goes as soon as readers have had its newest entry. It is in
        // use only until it is full.
        for _ in 0...Self.nodeEntriesMax {
            if try await removeFirstNode(of: stream) { return }
            try await Task.sleep(for: .milliseconds(Self.readMilliseconds))
        }
    }

    /// Writes a short stream anew, with the same ids. In a longer one the first node is full, and so
    /// goes within a day.
    private static let rewriting = RedisScript(
        "rewrite-stream",
        source: """
            local entries = redis.call('XRANGE', KEYS[1], '-', '+', 'COUNT', ARGV[1] + 1)
            if #entries == 0 or #entries > tonumber(ARGV[1]) then return end
            redis.call('XTRIM', KEYS[1], 'MAXLEN', 0)
            redis.call('XSETID', KEYS[1], ARGV[2])
            for _, entry in ipairs(entries) do
                redis.call('XADD', KEYS[1], entry[1], unpack(entry[2]))
            end
            """)

    /// Redis removes no node that has more entries than the limit. So the lowest limit that removes
    /// anything removes exactly one.
    private func removeFirstNode(of stream: String) async throws -> Bool {
        let read = RedisArgument.string("\(BusClock.now - Self.readMilliseconds)")
        for limit in 1...Self.nodeEntriesMax
        where try await trim(stream, ["~", read, "LIMIT", .int(Int64(limit))]) > 0 {
            return true
        }
        return false
    }

    /// Returns how many entries were removed.
    private func trim(_ stream: String, _ arguments: [RedisArgument]) async throws -> Int64 {
        let command = RedisCommand("XTRIM", arguments: [.string(stream), "MINID"] + arguments)
        return try await redis.send(command).int ?? 0
    }
}
