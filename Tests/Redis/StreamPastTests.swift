import Redis
import TestSupport
import Testing

@Suite("What was read of a stream")
struct StreamPastTests {
    @Test(
        "What was acknowledged is removed but for a small past; what is in hand stays, however old")
    func acknowledged() async throws {
        let server = try await RedisServer.started()
        try await withClient(of: server) { client in
            let consumer = StreamConsumer(
                client, stream: "s", group: "g", consumer: "a", batchMax: 100,
                pastBytesMax: 192 << 10)
            for _ in 0..<20 {
                try await client.fill(sizes: Array(repeating: 1_000, count: 100))
                let entries = try #require(try await consumer.next())
                try await consumer.ack(entries.map(\.id))
            }
            #expect(try await client.memory() <= 3 * 64 << 10)
            #expect(try await client.memory() >= 64 << 10)

            try await client.fill(sizes: [1_000])
            let slow = try #require(try await consumer.next()?.first)
            for _ in 0..<5 {
                try await client.fill(sizes: Array(repeating: 1_000, count: 100))
                try await consumer.ack(try #require(try await consumer.next()).map(\.id))
            }
            let oldest = try await client.send(
                RedisCommand("XRANGE", "s", .string(slow.id), .string(slow.id)))
            #expect(oldest.array?.count == 1)
        }
    }

    @Test(
        "A stream's only reader removes what it read but for a small past, and at once where that was much"
    )
    func read() async throws {
        let server = try await RedisServer.started()
        try await withClient(of: server) { client in
            let tail = StreamTail(client, stream: "s", from: .after("0"))
            var past = StreamPast(bytesMax: 192 << 10)
            try await client.fill(sizes: Array(repeating: 100_000, count: 30))
            var count = 0
            while count < 30 {
                let entries = try #require(try await tail.next())
                count += entries.count
                _ = try await client.pipeline(past.removal(after: entries, of: "s"))
            }
            #expect(try await client.memory() <= 192 << 10)
        }
    }
}

@Suite("A Redis that is full")
struct FullServerTests {
    @Test(
        "Refuses writes in words of its own, still takes reads and removals, and the client knows it for a while"
    )
    func refusal() async throws {
        let server = try await RedisServer.started()
        try await withClient(of: server) { client in
            try await client.fill(sizes: [100])
            #expect(!client.refusedWrites(within: .seconds(60)))
            _ = try await client.send(RedisCommand("CONFIG", "SET", "maxmemory", "1"))
            guard
                case .failure(let error) = await outcome({
                    try await client.send(RedisCommand("SET", "k", "v"))
                }),
                case .writesRefused = error
            else {
                Issue.record("it was not refused, or not so")
                return
            }
            #expect(error.code == "OOM" && !error.mayHaveHappened)
            #expect(
                client.refusedWrites(within: .seconds(60)) && !client.refusedWrites(within: .zero))
            let replies = try await client.pipeline([
                RedisCommand("SET", "k", "v"), RedisCommand("XRANGE", "s", "-", "+"),
                RedisCommand("DEL", "s"),
            ])
            #expect(
                replies[0].failure == error && replies[1].array?.count == 1
                    && replies[2] == .integer(1))
        }
    }

    @Test("A reader whose group cannot be founded waits until there is room")
    func readerWaits() async throws {
        let server = try await RedisServer.started()
        try await withClient(of: server) { client in
            try await client.fill(sizes: [100])
            _ = try await client.send(RedisCommand("CONFIG", "SET", "maxmemory", "1"))
            let consumer = StreamConsumer(client, stream: "s", group: "g", consumer: "a")
            let next = Task { try await consumer.next() }
            try await eventually("it was refused") {
                let stats = try await client.send(RedisCommand("INFO", "errorstats")).string ?? ""
                return stats.contains("errorstat_OOM")
            }
            _ = try await client.send(RedisCommand("CONFIG", "SET", "maxmemory", "0"))
            #expect(try await next.value?.count == 1)
        }
    }
}

extension RedisClient {
    /// Adds one entry for each size, with that many bytes, to the stream `s`.
    fileprivate func fill(sizes: [Int]) async throws {
        _ = try await pipeline(
            sizes.map { .xadd("s", [("body", .bytes([UInt8](repeating: 7, count: $0)))]) })
    }

    fileprivate func memory() async throws -> Int {
        Int(try await send(RedisCommand("MEMORY", "USAGE", "s", "SAMPLES", 0)).int ?? 0)
    }
}
