import ArgumentParser
import Bus
import Foundation
import Redis

/// `larder tail`: prints the messages on Larder's Redis streams, one readable line for each.
struct TailCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tail", abstract: "Show what flows over the streams, in words (operators).",
        discussion:
            "Follows all streams until Ctrl-C. With --past it shows what the streams still hold, in order, and ends."
    )

    @OptionGroup var redis: RedisOptions
    @Option(help: "Only what belongs to this trace id.") var trace: String?
    @Option(help: "Only what concerns documents whose id begins so.") var document: String?
    @Option(help: "Only streams whose name begins so: larder:changes.") var stream = ""
    @Flag(help: "What is there already, instead of what comes.") var past = false

    func run() async throws {
        let filter = TailFilter(trace: trace, document: document)
        let (stream, past) = (stream, past)
        try await redis.withRedis { client in
            let streams = TailStreams(redis: client, prefix: stream)
            if past {
                for (name, entry) in try await streams.past() { filter.show(name, entry) }
            } else {
                try await streams.follow { filter.show($0, $1) }
            }
        }
    }
}

/// Reads all of Larder's Redis streams as one, sorted by time.
struct TailStreams: Sendable {
    private static let lookInterval = Duration.seconds(2)
    private static let idlePause = Duration.milliseconds(100)
    private static let batchMax: Int64 = 500

    let redis: RedisClient
    let prefix: String

    private func names() async throws -> [String] {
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

    func past() async throws -> [(stream: String, entry: StreamEntry)] {
        var all: [(stream: String, entry: StreamEntry)] = []
        for name in try await names() {
            let reply = try await redis.send(RedisCommand("XRANGE", .string(name), "-", "+"))
            all += StreamEntry.list(reply).map { (name, $0) }
        }
        return all.sorted { ($0.entry.order, $0.stream) < ($1.entry.order, $1.stream) }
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
            var batch: [(stream: String, entry: StreamEntry)] = []
            for (name, reply) in zip(known.map(\.key), replies) {
                if let failure = reply.failure { throw failure }
                let entries = StreamEntry.list(reply.array?.first?.array?.last)
                if let last = entries.last { positions[name] = last.id }
                batch += entries.map { (name, $0) }
            }
            for (name, entry) in batch.sorted(by: {
                ($0.entry.order, $0.stream) < ($1.entry.order, $1.stream)
            }) {
                show(name, entry)
            }
            if batch.isEmpty { try await Task.sleep(for: Self.idlePause) }
        }
    }

    private func newest(of stream: String) async throws -> String {
        let reply = try await redis.send(
            RedisCommand("XREVRANGE", .string(stream), "+", "-", "COUNT", 1))
        return StreamEntry.list(reply).first?.id ?? "0-0"
    }
}
