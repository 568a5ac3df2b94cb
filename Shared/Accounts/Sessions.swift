import Crypto
package import ListCRDT
package import Redis

/// A login session, as opened or as proved by a refresh token.
package struct Session: Hashable, Sendable {
    package let family: Identifier
    package let user: UserID
    package let username: String
    /// The next refresh token. It is valid until its successor is used.
    package let refreshToken: String

    /// The same session, of somebody who has another name by now.
    package func named(_ username: String) -> Session {
        Session(family: family, user: user, username: username, refreshToken: refreshToken)
    }
}

/// One use of a session: when its tokens were issued, and to whom.
package struct SessionVisit: Hashable, Sendable {
    /// What the device calls itself, for example `Firefox on Android`.
    package let device: String
    package let address: String
    package let atMilliseconds: UInt64

    package init(device: String, address: String, atMilliseconds: UInt64) {
        self.device = device
        self.address = address
        self.atMilliseconds = atMilliseconds
    }
}

/// A session as its person sees it among the others.
package struct ListedSession: Hashable, Sendable {
    package let family: Identifier
    package let madeMilliseconds: UInt64
    package let last: SessionVisit
}

package enum SessionError: Error, Equatable, Sendable {
    /// The session does not exist or has ended, or the token is malformed. The person has to log
    /// in.
    case ended
    /// The token is not the valid one of its session, most likely because its successor was used.
    /// The session has been ended, because the token may be stolen; the person has to log in.
    case reused
    /// Redis does not answer.
    case unavailable(RedisError)
}

/// Login sessions in Redis. A session is a family of refresh tokens: each is valid until its
/// successor is used, so a client may repeat a refresh whose answer was lost.
package struct Sessions: Sendable {
    /// How long a session lives after its last use.
    package static let lifetime = Duration.seconds(30 * 24 * 3600)

    /// How long a session lives at most, however much it is used.
    package static let lifetimeMax = Duration.seconds(365 * 24 * 3600)

    /// Most sessions of one person.
    package static let perPersonMax = 1_000

    /// Most successors of one token that are valid at once; the newest stay.
    static let successorsMax = 8

    private let redis: RedisClient

    package init(redis: RedisClient) {
        self.redis = redis
    }

    /// Opens a session. If the person has too many, the one that was unused the longest ends.
    package func open(user: UserID, username: String, at visit: SessionVisit)
        async throws(SessionError) -> Session
    {
        let token = RefreshToken.random(family: .secureRandom())
        _ = try await run(
            SessionScripts.open,
            [
                .string(token.family.hex), .string(user.hex), .string(username),
                .bytes(token.secretHash), .int(Int64(clamping: visit.atMilliseconds)),
                .int(Int64(Self.perPersonMax)), .string(visit.device), .string(visit.address),
            ])
        return Session(
            family: token.family, user: user, username: username, refreshToken: token.text)
    }

    /// Returns the session with a successor of `refreshToken`. Each repeat gets another one, because
    /// requests may arrive in any order. Once one is used, the use of another ends the session.
    package func rotate(_ refreshToken: String, at visit: SessionVisit) async throws(SessionError)
        -> Session
    {
        guard let presented = RefreshToken(refreshToken) else { throw .ended }
        let next = RefreshToken.random(family: presented.family)
        let reply = try await run(
            SessionScripts.rotate,
            [
                .string(presented.family.hex), .bytes(presented.secretHash),
                .bytes(next.secretHash), .int(Int64(clamping: visit.atMilliseconds)),
                .string(visit.device), .string(visit.address),
                .int(Self.lifetimeMax.components.seconds * 1000),
            ])
        switch reply.array?.first?.string {
        case "rotated":
            guard let elements = reply.array, elements.count == 3,
                let user = elements[1].string.flatMap({ UserID(hex: $0) }),
                let username = elements[2].string
            else { throw .ended }
            return Session(
                family: next.family, user: user, username: username, refreshToken: next.text)
        case "reused": throw .reused
        default: throw .ended
        }
    }

    /// The person's sessions, the last used first.
    package func all(of user: UserID) async throws(SessionError) -> [ListedSession] {
        let reply = try await run(SessionScripts.list, [.string(user.hex)])
        return (reply.array ?? []).compactMap(Self.listed)
    }

    private static func listed(_ reply: RedisValue) -> ListedSession? {
        guard let parts = reply.array?.map({ $0.string ?? "" }), parts.count == 5,
            let family = Identifier(hex: parts[0]), let made = UInt64(parts[3]),
            let seen = UInt64(parts[4])
        else { return nil }
        return ListedSession(
            family: family, madeMilliseconds: made,
            last: SessionVisit(device: parts[1], address: parts[2], atMilliseconds: seen))
    }

    /// Ends the session, if it has not ended before.
    package func end(_ family: Identifier) async throws(SessionError) {
        _ = try await run(SessionScripts.end, [.string(family.hex), ""])
    }

    /// Ends one of this person's sessions. Returns false if they have no such session.
    package func end(_ family: Identifier, of user: UserID) async throws(SessionError) -> Bool {
        try await run(SessionScripts.end, [.string(family.hex), .string(user.hex)]).int == 1
    }

    /// Ends all sessions of the person but `kept`.
    package func endAll(of user: UserID, but kept: Identifier?) async throws(SessionError) {
        _ = try await run(SessionScripts.endAll, [.string(user.hex), .string(kept?.hex ?? "")])
    }

    /// Whether the session of this refresh token has ended or has used a newer token. False if
    /// Redis has lost the session, because then nobody can tell.
    package func hasEnded(_ refreshToken: String) async throws(SessionError) -> Bool {
        guard let presented = RefreshToken(refreshToken) else { return true }
        let arguments: [RedisArgument] = [
            .string(presented.family.hex), .bytes(presented.secretHash),
        ]
        return try await run(SessionScripts.hasEnded, arguments).int == 1
    }

    private func run(_ script: RedisScript, _ arguments: [RedisArgument])
        async throws(SessionError) -> RedisValue
    {
        do {
            return try await redis.run(
                script, keys: [], arguments: SessionScripts.commonArguments + arguments)
        } catch {
            throw .unavailable(error)
        }
    }
}

/// A refresh token has the form `<family>.<secret>`, with 32 and 64 hexadecimal digits.
private struct RefreshToken {
    let family: Identifier
    let secret: [UInt8]

    static func random(family: Identifier) -> RefreshToken {
        RefreshToken(
            family: family,
            secret: Identifier.secureRandom().bytes + Identifier.secureRandom().bytes)
    }

    private init(family: Identifier, secret: [UInt8]) {
        self.family = family
        self.secret = secret
    }

    init?(_ text: String) {
        let digits = Array(text.utf8)
        guard digits.count == 97, digits[32] == UInt8(ascii: "."),
            let family = Identifier(hex: String(decoding: digits[..<32], as: UTF8.self)),
            let left = Identifier(hex: String(decoding: digits[33..<65], as: UTF8.self)),
            let right = Identifier(hex: String(decoding: digits[65...], as: UTF8.self))
        else { return nil }
        self.init(family: family, secret: left.bytes + right.bytes)
    }

    var text: String {
        let halves = [secret.prefix(16), secret.suffix(16)].compactMap {
            Identifier(bytes: $0)?.hex
        }
        return "\(family.hex).\(halves.joined())"
    }

    /// Redis stores only this hash, so nobody can use what they read there. The secret is random,
    /// so a plain hash is enough.
    var secretHash: [UInt8] { Array(SHA256.hash(data: secret)) }
}
