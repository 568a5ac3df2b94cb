import Accounts
import ListCRDT
import Redis
import TestSupport
import Testing

@Suite("The sessions of a person")
struct SessionListTests {
    private static let (ada, bob) = (Identifier(high: 7, low: 7), Identifier(high: 8, low: 8))

    @Test("They are listed with their last use, the last used first, until they end or run out")
    func list() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let first = try await sessions.open(user: Self.ada, username: "ada", now: 1_000)
            let second = try await sessions.open(user: Self.ada, username: "ada", now: 2_000)
            _ = try await sessions.open(user: Self.bob, username: "bob", now: 3_000)
            _ = try await sessions.rotate(first.refreshToken, now: 4_000)
            let desk = SessionVisit(
                device: "larder on desk", address: "192.0.2.1", atMilliseconds: 2_000)
            let lap = SessionVisit(
                device: "larder on lap", address: "192.0.2.2", atMilliseconds: 4_000)
            let listed = try await sessions.all(of: Self.ada)
            #expect(listed.map(\.family) == [first.family, second.family])
            #expect(listed.map(\.madeMilliseconds) == [1_000, 2_000])
            #expect(listed.map(\.last) == [lap, desk])
            let later = try await sessions.all(of: Self.ada, now: 3_000 + 30 * 86_400_000)
            #expect(later.map(\.family) == [first.family])
            try await sessions.end(first)
            #expect(try await sessions.all(of: Self.ada).map(\.family) == [second.family])
        }
    }

    @Test("People end their own sessions, one or all others, and nobody else's")
    func ending() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            var adas: [Session] = []
            for _ in 0..<4 {
                adas.append(try await sessions.open(user: Self.ada, username: "ada"))
            }
            let bobs = try await sessions.open(user: Self.bob, username: "bob")
            #expect(try await !sessions.end(bobs.family, of: Self.ada))
            #expect(try await sessions.end(adas[0].family, of: Self.ada))
            #expect(try await !sessions.end(adas[0].family, of: Self.ada), "it has ended")
            try await sessions.endAll(of: Self.ada, but: adas[1].family)
            #expect(try await sessions.all(of: Self.ada).map(\.family) == [adas[1].family])
            for ended in [adas[0], adas[2], adas[3]] {
                #expect(try await sessions.hasEnded(ended.refreshToken))
            }
            for going in [adas[1], bobs] { _ = try await sessions.rotate(going.refreshToken) }
            try await sessions.endAll(of: Self.ada, but: nil)
            #expect(try await sessions.all(of: Self.ada).isEmpty)
        }
    }

    @Test("Whoever has too many loses the one that was unused the longest")
    func tooMany() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let first = try await sessions.open(user: Self.ada, username: "ada", now: 1)
            let second = try await sessions.open(user: Self.ada, username: "ada", now: 2)
            for number in 3...Sessions.perPersonMax {
                _ = try await sessions.open(user: Self.ada, username: "ada", now: UInt64(number))
            }
            _ = try await sessions.rotate(first.refreshToken, now: 5_000)
            _ = try await sessions.open(user: Self.ada, username: "ada", now: 5_000)
            #expect(try await sessions.hasEnded(second.refreshToken))
            #expect(try await sessions.all(of: Self.ada).count == Sessions.perPersonMax)
        }
    }

    @Test(
        "However many end at once, all are known for as long as their tokens live, and not for ever"
    )
    func many() throws {
        let ended = EndedSessions()
        func end(_ numbers: Range<UInt64>, at time: UInt64) {
            for number in numbers {
                let session = Identifier(high: 1, low: number)
                let fields = [(name: "session", value: Array(session.hex.utf8))]
                #expect(ended.take(StreamEntry(id: "\(time)-0", fields: fields)) == session)
            }
        }
        func areKnown(_ numbers: Range<UInt64>) -> Bool {
            numbers.allSatisfy { ended.contains(Identifier(high: 1, low: $0)) }
        }
        end(0..<5_000, at: 1_000_000)
        end(5_000..<6_000, at: 1_900_000)
        #expect(areKnown(0..<6_000))
        end(6_000..<20_000, at: 2_000_000)
        #expect(areKnown(5_000..<20_000) && !ended.contains(Identifier(high: 1, low: 0)))
    }

    @Test("The access token of a session that has ended is refused, also by who hears of it later")
    func accessTokens() async throws {
        try await withRedis { redis, _ in
            let sessions = Sessions(redis: redis)
            let ended = try await sessions.open(user: Self.ada, username: "ada")
            let other = try await sessions.open(user: Self.ada, username: "ada")
            try await sessions.end(ended)

            let key = SigningKey.generate()
            let verifier = await AccessTokenVerifier(key.verifyingKey, sessions: MemoryDocuments())
            let issuer = await AccessTokenIssuer(key)
            let now: UInt64 = 1_700_000_000_000
            func verify(_ session: Session) async throws {
                let token = try await issuer.issue(
                    user: session.user, username: "ada", family: session.family, now: now)
                _ = try await verifier.verify(token, now: now)
                let again = try await verifier.verify(token, now: now)
                #expect(verifier.known(token, now: now) == again)
            }
            try await verify(ended)
            let tail = StreamTail(redis, stream: EndedSessions.stream, from: .after("0"))
            let entries = try #require(try await tail.next())
            #expect(entries.map(verifier.ended.take) == [ended.family])
            await #expect(throws: AccessTokenError.ended) { try await verify(ended) }
            try await verify(other)

            let left = try await redis.send(
                RedisCommand("TTL", .string(EndedSessions.stream)))
            #expect((900...960).contains(left.int ?? 0), "as long as an access token lives")
        }
    }
}
