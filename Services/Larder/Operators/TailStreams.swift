import Bus
import Redis

/// Reads all of Larder's Redis streams as one, sorted by time.
struct TailStreams: Sendable {
    private static let lookInterval = Duration.seconds(2)
    private static let idlePause = Duration.milliseconds(100)
    private static let batchMax: Int64 = 500

    typealias Found = (stream: String, entry: StreamEntry)

    let redis: RedisClient
    let prefix: String

    func names() async throws -> [String] {
        var names: Set<String> = []
        var cursor: ScanCursor? = ScanCursor()
        while let from = cursor {
            let page = try await redis.scan(
                from: from, matching: "larder:*", count: 1_000, type: "stream")
            names.formUnion(page.keys.map(Keys.plain))
            cursor = page.next
        }
        // Operators may not read every stream: not that of ended sessions.
        let found = names.filter { $0.hasPrefix(prefix) }.sorted()
        let trials = try await redis.pipeline(
            found.map { RedisCommand("XRANGE", .string($0), 0, 0) })
        return zip(found, trials).filter { $1.failure?.code != "NOPERM" }.map(\.0)
    }

    /// Reads page by page, so that only the entries that pass the filter take memory.
    func past(_ filter: TailFilter) async throws -> [Found] {
        var all: [Found] = []
        // The longest stream comes last, because the others forget sooner.
        let names = try await names()
        for name in names.filter({ $0 != Keys.changes }) + names.filter({ $0 == Keys.changes }) {
            let end = try await newest(of: name)
            var start: String? = "-"
            while let from = start {
                let page = StreamEntry.list(
                    try await redis.send(
                        RedisCommand(
                            "XRANGE", .string(name), .string(from), .string(end), "COUNT",
                            .int(Self.batchMax))))
                all += page.filter(filter.admits).map { (name, $0) }
                start = page.count < Self.batchMax ? nil : page.last.map { "(\($0.id)" }
            }
        }
        return Self.sorted(all)
    }

    /// The newest entries of each stream, the newest first.
    ///
    /// - Parameter seen: by stream, the id up to which entries are left out.
    func newest(_ count: Int, of names: [String], seen: [String: String] = [:]) async throws
        -> [[StreamEntry]]
    {
        let reads = names.map { name in
            RedisCommand(
                "XREVRANGE", .string(name), "+", .string(seen[name].map { "(\($0)" } ?? "-"),
                "COUNT", .int(Int64(count)))
        }
        return try await redis.pipeline(reads).map { reply in
            if let failure = reply.failure { throw failure }
            return StreamEntry.list(reply)
        }
    }

    static func sorted(_ found: [Found]) -> [Found] {
        found.sorted { ($0.entry.order, $0.stream) < ($1.entry.order, $1.stream) }
    }

    /// Shows new entries as they arrive, also those of streams that are created meanwhile. It
    /// polls, because no blocking read spans the slots of a cluster.
    func follow(_ show: (String, StreamEntry) -> Void) async throws {
        var positions: [String: String] = [:]
        var isFirst = true
        var lookAt = ContinuousClock.now
        while !Task.isCancelled {
            if lookAt <= .now {
                for name in try await names() where positions[name] == nil {
                    positions[name] = isFirst ? try await newest(of: name) : "0-0"
                }
                isFirst = false
                lookAt = .now + Self.lookInterval
            }
            let known = Array(positions)
            let replies = try await redis.pipeline(
                known.map { name, id in
                    RedisCommand(
                        "XREAD", "COUNT", .int(Self.batchMax), "STREAMS", .string(name), .string(id)
                    )
                })
            var batch: [Found] = []
            for (name, reply) in zip(known.map(\.key), replies) {
                if let failure = reply.failure { throw failure }
                let entries = StreamEntry.list(reply.array?.first?.array?.last)
                if let last = entries.last { positions[name] = last.id }
                batch += entries.map { (name, $0) }
            }
            for (name, entry) in Self.sorted(batch) { show(name, entry) }
            if batch.isEmpty { try await Task.sleep(for: Self.idlePause) }
        }
    }

    private func newest(of stream: String) async throws -> String {
        try await newest(1, of: [stream]).first?.first?.id ?? "0-0"
    }
}
