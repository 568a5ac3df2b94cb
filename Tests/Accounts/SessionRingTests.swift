import Accounts
import ListCRDT
import Redis
import Testing

@Suite("Sessions on the ring")
struct SessionRingTests {
    private static let ada = Identifier(high: 7, low: 7)

    private func withSessions(
        _ body: @Sendable @escaping (Sessions, MemoryDocuments, RedisClient) async throws -> Void
    ) async throws {
        try await withRedis { redis, _ in
            let ring = MemoryDocuments()
            try await body(Sessions(documents: ring, redis: redis), ring, redis)
        }
    }

    @Test("Of refreshes at two gateways at once, either answer goes on", arguments: 0..<2)
    func together(kept: Int) async throws {
        try await withSessions { sessions, ring, redis in
            let first = try await sessions.open(user: Self.ada, username: "ada")
            let answers = try await ring.concurrently {
                [
                    try await sessions.rotate(first.refreshToken),
                    try await sessions.rotate(first.refreshToken),
                ]
            }
            _ = try await redis.send(RedisCommand("FLUSHALL"))
            _ = try await sessions.rotate(answers[kept].refreshToken)
            #expect(try await sessions.hasEnded(answers[1 - kept].refreshToken))
        }
    }

    @Test("An end outlasts a refresh at the same time, by a clock that is ahead")
    func endWins() async throws {
        try await withSessions { sessions, ring, redis in
            let first = try await sessions.open(user: Self.ada, username: "ada")
            let next = try await ring.concurrently {
                try await sessions.end(first)
                _ = try await redis.send(RedisCommand("FLUSHALL"))
                return try await sessions.rotate(first.refreshToken, now: 86_400_000)
            }
            await #expect(throws: SessionError.ended) {
                try await sessions.rotate(next.refreshToken)
            }
        }
    }

    @Test("If the ring is restored and Redis kept, nobody is logged out and no session is revived")
    func restored() async throws {
        try await withSessions { sessions, ring, _ in
            var used = try await sessions.open(user: Self.ada, username: "ada")
            let ended = try await sessions.open(user: Self.ada, username: "ada")
            let backup = ring.all
            for _ in 0..<3 { used = try await sessions.rotate(used.refreshToken) }
            let newer = try await sessions.open(user: Self.ada, username: "ada")
            try await sessions.end(ended)
            ring.all = backup
            #expect(try await sessions.hasEnded(ended.refreshToken))
            #expect(
                try await Set(sessions.all(of: Self.ada).map(\.family)) == [
                    used.family, newer.family,
                ])
            for session in [used, newer] { _ = try await sessions.rotate(session.refreshToken) }
        }
    }

    @Test(
        "A document keeps no more than a thousand ends, none for over a month, and no names in them"
    )
    func bounded() async throws {
        try await withSessions { sessions, ring, _ in
            let entries = { ring.all[.sessionsDocument(of: Self.ada)]?.entries.values ?? [] }
            for number in 1...UInt64(1_100) {
                try await sessions.end(
                    own: Identifier(high: 1, low: number), of: Self.ada, now: number)
            }
            let last = try await sessions.open(user: Self.ada, username: "ada", now: 2_000)
            try await sessions.end(last)
            #expect(entries().count == 1_002)
            #expect(
                entries().allSatisfy { $0.shown[.username] == nil && $0.shown[.address] == nil })
            _ = try await sessions.open(user: Self.ada, username: "ada", now: 31 * 86_400_000)
            #expect(entries().count == 2, "the head and the new one")
        }
    }

    @Test("An access token is checked with the ring at first and then every minute")
    func accessTokens() async throws {
        try await withSessions { sessions, ring, _ in
            let session = try await sessions.open(user: Self.ada, username: "ada")
            let key = SigningKey.generate()
            let verifier = await AccessTokenVerifier(key.verifyingKey, sessions: ring)
            let token = try await AccessTokenIssuer(key).issue(
                user: Self.ada, username: "ada", family: session.family, now: 1_000)
            ring.isReachable(false)
            await #expect(throws: AccessTokenError.unconfirmed) {
                try await verifier.verify(token, now: 1_000)
            }
            ring.isReachable(true)
            _ = try await verifier.verify(token, now: 1_000)
            ring.isReachable(false)
            #expect(verifier.known(token, now: 61_000) == nil)
            _ = try await verifier.verify(token, now: 61_000)
            ring.isReachable(true)
            try await sessions.end(session)
            #expect(verifier.known(token, now: 120_000) != nil, "it has not read the stream")
            await #expect(throws: AccessTokenError.ended) {
                try await verifier.verify(token, now: 121_000)
            }
        }
    }
}
