import Accounts
import Crypto
import ListCRDT
import Redis
import Testing

@Suite("Sessions that 0.1.0 and 0.2.0 stored in Redis alone")
struct SessionMigrationTests {
    private static let ada = Identifier(high: 7, low: 7)
    private static let now: UInt64 = 1_700_000_000_000
    private static let day: UInt64 = 86_400_000

    /// Stores a session as 0.1.0 did, last used a day ago.
    private static func store(_ number: UInt64, in redis: RedisClient) async throws
        -> (family: Identifier, token: String)
    {
        let (family, half) = (Identifier(high: 1, low: number), Identifier(high: 2, low: number))
        let key = RedisArgument.string("larder:session:\(family.hex)")
        let secret = Array(SHA256.hash(data: half.bytes + half.bytes))
        _ = try await redis.send(
            RedisCommand(
                "HSET", key, "secret", .bytes(secret), "user", .string(ada.hex), "username", "ada"))
        _ = try await redis.send(RedisCommand("PEXPIRE", key, .int(Int64(29 * day))))
        return (family, "\(family.hex).\(half.hex)\(half.hex)")
    }

    @Test("One refreshes before the scan has reached it", arguments: ["0.1.0", "0.2.0"])
    func refreshedFirst(release: String) async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let old = try await Self.store(1, in: redis)
            if release == "0.2.0" {
                let key = RedisArgument.string("larder:session:\(old.family.hex)")
                let time = RedisArgument.int(Int64(Self.now - Self.day))
                _ = try await redis.send(RedisCommand("HSET", key, "made", time, "seen", time))
            }
            let refreshed = try await sessions.rotate(old.token, now: Self.now)
            #expect(try await sessions.adoptAll { Self.now } == 0)
            _ = try await redis.send(RedisCommand("FLUSHALL"))
            let next = try await sessions.rotate(refreshed.refreshToken, now: Self.now)
            #expect(next.user == Self.ada)
        }
    }

    @Test("A refresh that 0.2.0 stored over a copy ends the tokens before it")
    func refreshedOverCopy() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let first = try await sessions.open(user: Self.ada, username: "ada")
            _ = try await sessions.rotate(first.refreshToken)
            let key = RedisArgument.string("larder:session:\(first.family.hex)")
            let newer = RedisArgument.bytes(Array(repeating: 7, count: 32))
            _ = try await redis.send(RedisCommand("HSET", key, "secret", newer))
            await #expect(throws: SessionError.reused) {
                try await sessions.rotate(first.refreshToken)
            }
        }
    }

    @Test("One of 0.1.0 stays ended if 0.2.0 has stored that all others were ended")
    func cut() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let kept = try await Self.store(1, in: redis)
            let ended = try await Self.store(2, in: redis)
            let key = RedisArgument.string("larder:sessions:\(Self.ada.hex):cut")
            _ = try await redis.send(RedisCommand("SET", key, .string(kept.family.hex)))
            #expect(try await sessions.rotate(kept.token, now: Self.now).user == Self.ada)
            await #expect(throws: SessionError.ended) {
                try await sessions.rotate(ended.token, now: Self.now)
            }
        }
    }

    @Test("All are adopted once, dated by their last use, and keep their token and expiry")
    func adopted() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let old = try await Self.store(0, in: redis)
            for number in UInt64(1)..<600 { _ = try await Self.store(number, in: redis) }
            _ = try await sessions.open(user: Self.ada, username: "ada", now: Self.now)
            #expect(try await sessions.adoptAll { Self.now } == 600)
            #expect(try await sessions.adoptAll { Self.now } == 0)
            let left = try await redis.send(
                RedisCommand("PTTL", "larder:session:\(old.family.hex)"))
            #expect(try #require(left.int) <= Int64(29 * Self.day))
            _ = try await redis.send(RedisCommand("FLUSHALL"))
            let listed = try await sessions.all(of: Self.ada, now: Self.now)
            let ages: [UInt64] = listed.map { (Self.now - $0.last.atMilliseconds) / Self.day }
            #expect(ages.count == 601 && ages.first == 0)
            #expect(Set(ages.dropFirst()) == [1])
            #expect(try await sessions.rotate(old.token, now: Self.now).user == Self.ada)
        }
    }

    @Test(
        "Ending all others revokes both tokens, before or after adoption", arguments: [true, false])
    func revoked(adoptedFirst: Bool) async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let kept = try await Self.store(1, in: redis)
            let ended = try await Self.store(2, in: redis)
            if adoptedFirst { _ = try await sessions.adoptAll { Self.now } }
            try await sessions.endAll(of: Self.ada, but: kept.family, now: Self.now)
            if !adoptedFirst { _ = try await sessions.adoptAll { Self.now } }
            let listed = try await sessions.all(of: Self.ada, now: Self.now)
            #expect(listed.map(\.family) == [kept.family])
            try #require(try await sessions.hasEnded(ended.token, now: Self.now))
            let tail = StreamTail(redis, stream: EndedSessions.stream, from: .after("0"))
            let entries = try #require(try await tail.next())
            #expect(entries.map { $0.text("session") } == [ended.family.hex])
        }
    }

    @Test("One that the ring never saw is not revived by a snapshot from before all were ended")
    func snapshot() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            try await sessions.endAll(of: Self.ada, but: nil, now: Self.now)
            _ = try await redis.send(RedisCommand("FLUSHALL"))
            let old = try await Self.store(1, in: redis)
            await #expect(throws: SessionError.ended) {
                try await sessions.rotate(old.token, now: Self.now)
            }
        }
    }

    @Test("An end that only Redis has is migrated too", arguments: [true, false])
    func endedInRedis(adoptedFirst: Bool) async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let old = try await Self.store(1, in: redis)
            if adoptedFirst { _ = try await sessions.adoptAll { Self.now } }
            let key = RedisArgument.string("larder:session:\(old.family.hex)")
            _ = try await redis.send(RedisCommand("DEL", key))
            _ = try await redis.send(RedisCommand("HSET", key, "secret", ""))
            #expect(try await sessions.adoptAll { Self.now } == 1)
            _ = try await redis.send(RedisCommand("FLUSHALL"))
            _ = try await Self.store(1, in: redis)
            await #expect(throws: SessionError.ended) {
                try await sessions.rotate(old.token, now: Self.now)
            }
        }
    }
}
