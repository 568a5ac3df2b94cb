import Accounts
import ListCRDT
import Redis
import TestSupport
import Testing

@Suite("Sessions", .serialized)
struct SessionTests {
    private static let user = Identifier(high: 7, low: 7)

    @Test("A refresh gives a new token, which says whose session it is")
    func rotation() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            var session = try await sessions.open(user: Self.user, username: "ada")
            for _ in 0..<5 {
                let next = try await sessions.rotate(session.refreshToken)
                #expect(
                    next.family == session.family && next.user == Self.user
                        && next.username == "ada")
                #expect(next.refreshToken != session.refreshToken)
                session = next
            }
            #expect(try await !sessions.hasEnded(session.refreshToken))
        }
    }

    @Test("Use of a token after its successor ends the session, the newest token included")
    func reuse() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let first = try await sessions.open(user: Self.user, username: "ada")
            let other = try await sessions.open(user: Self.user, username: "ada")
            let second = try await sessions.rotate(sessions.rotate(first.refreshToken).refreshToken)
            await #expect(throws: SessionError.reused) {
                try await sessions.rotate(first.refreshToken)
            }
            await #expect(throws: SessionError.ended) {
                try await sessions.rotate(second.refreshToken)
            }
            #expect(try await sessions.hasEnded(second.refreshToken))
            _ = try await sessions.rotate(other.refreshToken)
        }
    }

    @Test(
        "A refresh whose answer was lost is repeated, and either answer goes on", arguments: 0..<3)
    func lostAnswer(kept: Int) async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let first = try await sessions.open(user: Self.user, username: "ada")
            var answers: [Session] = []
            for _ in 0..<3 { answers.append(try await sessions.rotate(first.refreshToken)) }
            #expect(try await !sessions.hasEnded(first.refreshToken))
            let next = try await sessions.rotate(answers.remove(at: kept).refreshToken)
            #expect(try await sessions.hasEnded(first.refreshToken))
            await #expect(throws: SessionError.reused, "a thief has the other answer") {
                try await sessions.rotate(answers[0].refreshToken)
            }
            #expect(try await sessions.hasEnded(next.refreshToken))
        }
    }

    @Test("After logging out the refresh token is worth nothing, and that is known for thirty days")
    func end() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let session = try await sessions.open(user: Self.user, username: "ada")
            try await sessions.end(session)
            try await sessions.end(session)
            await #expect(throws: SessionError.ended) {
                try await sessions.rotate(session.refreshToken)
            }
            #expect(try await sessions.hasEnded(session.refreshToken))
            let key = RedisArgument.string("larder:session:\(session.family.hex)")
            let left = try await redis.send(RedisCommand("TTL", key)).int ?? 0
            #expect((30 * 86_400 - 60...30 * 86_400).contains(left))
            _ = try await redis.send(RedisCommand("FLUSHALL"))
            #expect(try await sessions.hasEnded(session.refreshToken))
        }
    }

    @Test("Redis holds no secret, and forgets a session thirty days after its last use")
    func stored() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let opened = try await sessions.open(user: Self.user, username: "ada")
            let key = RedisArgument.string("larder:session:\(opened.family.hex)")
            _ = try await redis.send(RedisCommand("PEXPIRE", key, 5_000))
            let session = try await sessions.rotate(opened.refreshToken)
            let left = try await redis.send(RedisCommand("TTL", key)).int ?? 0
            #expect((30 * 86_400 - 60...30 * 86_400).contains(left))
            let secret = session.refreshToken.dropFirst(33)
            #expect(try await redis.send(RedisCommand("HGET", key, "secret")).bytes?.count == 32)
            let bytes = try #require(
                try await redis.send(RedisCommand("HGET", key, "secret")).bytes)
            #expect(
                !secret.contains(
                    bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()))
        }
    }

    @Test("A session ends a year after its log-in, however much it is used")
    func age() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let end = UInt64(Sessions.lifetimeMax.components.seconds) * 1_000 + 1_000
            var session = try await sessions.open(user: Self.user, username: "ada", now: 1_000)
            for now in stride(from: 1_000, to: end, by: 29 * 86_400_000) + [end - 1] {
                session = try await sessions.rotate(session.refreshToken, now: now)
            }
            let last = session.refreshToken
            await #expect(throws: SessionError.ended) { try await sessions.rotate(last, now: end) }
            #expect(try await sessions.hasEnded(last))
            #expect(try await sessions.all(of: Self.user).isEmpty)
        }
    }

    @Test("What was never a token of ours ends nothing")
    func nonsense() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let session = try await sessions.open(user: Self.user, username: "ada")
            for text in [
                "", session.family.hex, "\(session.family.hex).",
                session.refreshToken.uppercased() + "0",
            ] {
                await #expect(throws: SessionError.ended) { try await sessions.rotate(text) }
            }
            _ = try await sessions.rotate(session.refreshToken)
        }
    }

    @Test("A Redis or a ring that is gone is unavailable, not a refusal")
    func lost() async throws {
        try await withRedis { redis, server in
            let ring = MemoryDocuments()
            let sessions = Sessions(documents: ring, redis: redis)
            let session = try await sessions.open(user: Self.user, username: "ada")
            ring.isReachable(false)
            await #expect(throws: SessionError.unconfirmed) {
                try await sessions.rotate(session.refreshToken)
            }
            try await server.kill()
            let error = await #expect(throws: SessionError.self) {
                try await sessions.rotate(session.refreshToken)
            }
            guard case .unavailable = error else {
                return #expect(Bool(false), "\(String(describing: error))")
            }
        }
    }
}
