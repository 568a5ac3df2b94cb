import ListCRDT
import Redis

/// What Redis has of a session.
struct SessionCopy: Sendable {
    let state: SessionState
    /// The hash of the newest token. Empty if the session has ended.
    let secret: [UInt8]
    /// Whether it was copied from the ring, and has not been changed since.
    let isOfRing: Bool

    /// A session that has just been ended in Redis.
    static func ended(_ now: UInt64) -> SessionCopy {
        SessionCopy(state: .ended(atMilliseconds: now), secret: [], isOfRing: false)
    }

    func agrees(with kept: SessionState?) -> Bool {
        isOfRing && state.open?.tokens == kept?.open?.tokens
    }
}

/// The copies of sessions in Redis, as `SessionScripts` keeps them. They outlast a restore of the
/// shards, and an end takes effect in them even while shards are away.
///
/// Versions 0.1.0 and 0.2.0 stored sessions only here, with fewer fields. Those are read too.
struct SessionCopies: Sendable {
    /// About how many keys Redis examines in one step of a scan.
    private static let pageKeys = 500

    let redis: RedisClient

    /// Sessions of which Redis has nothing are left out.
    func read(_ families: [Identifier], andAllOf user: UserID? = nil, now: UInt64)
        async throws(SessionError) -> [Identifier: SessionCopy]
    {
        let arguments = [.string(user?.hex ?? "")] + families.map { RedisArgument.string($0.hex) }
        let rows = try await run(SessionScripts.read, families, of: user, arguments).array ?? []
        return Dictionary(rows.compactMap { Self.copy($0.array ?? [], now: now) }) { $1 }
    }

    private static func copy(_ row: [RedisValue], now: UInt64) -> (Identifier, SessionCopy)? {
        guard row.count == 12, let family = row[0].string.flatMap({ Identifier(hex: $0) }),
            let left = row[1].int, let secret = row[2].bytes
        else { return nil }
        let generation = row[3].string.flatMap { Int64($0) }
        guard let user = row[6].string.flatMap({ UserID(hex: $0) }), let username = row[7].string
        else {
            let state = SessionState.ended(atMilliseconds: now)
            return (family, SessionCopy(state: state, secret: [], isOfRing: generation != nil))
        }
        var tokens = ValidTokens(
            generation: generation ?? 0, used: row[4].bytes.flatMap { $0.isEmpty ? nil : $0 },
            issued: row[5].bytes?.tokenHashes ?? [secret])
        // Version 0.2.0 stored a refresh by replacing the secret alone.
        let isRotated = tokens.issued.last != secret
        if isRotated { tokens = ValidTokens(generation: tokens.generation + 1, issued: [secret]) }
        // Version 0.1.0 stored no times. Every use renewed the expiry, which so dates the last one.
        let lifetime = UInt64(Sessions.lifetime.milliseconds)
        let expires = now + (left < 0 ? lifetime : UInt64(left))
        let seen = row[9].string.flatMap { UInt64($0) } ?? expires - min(expires, lifetime)
        let session = OpenSession(
            user: user, username: username,
            madeMilliseconds: row[8].string.flatMap { UInt64($0) } ?? seen,
            expiresMilliseconds: expires,
            last: SessionVisit(
                device: row[10].string ?? "an unknown device",
                address: row[11].string ?? "unknown", atMilliseconds: seen),
            tokens: tokens)
        let isOfRing = generation != nil && !isRotated
        return (family, SessionCopy(state: .open(session), secret: secret, isOfRing: isOfRing))
    }

    /// Copies what the ring has. A copy that is no longer `read` stays, unless the session has ended.
    func write(_ state: SessionState, of family: Identifier, over read: SessionCopy?, now: UInt64)
        async throws(SessionError)
    {
        guard let session = state.open else {
            _ = try await run(SessionScripts.copyEnd, [family], [.string(family.hex)])
            return
        }
        let (tokens, last) = (session.tokens, session.last)
        let left = session.expiresMilliseconds - min(now, session.expiresMilliseconds)
        _ = try await run(
            SessionScripts.copy, [family], of: session.user,
            [
                .string(family.hex), .bytes(read?.secret ?? []), .string(session.user.hex),
                .int(Int64(clamping: last.atMilliseconds)), .int(Int64(clamping: left)),
                "secret", .bytes(tokens.issued.last ?? []), "generation", .int(tokens.generation),
                "previous", .bytes(tokens.used ?? []),
                "issued", .bytes(tokens.issued.flatMap { $0 }),
                "username", .string(session.username),
                "made", .int(Int64(clamping: session.madeMilliseconds)),
                "device", .string(last.device), "address", .string(last.address),
            ])
    }

    func end(_ family: Identifier) async throws(SessionError) {
        _ = try await run(SessionScripts.end, [family], [.string(family.hex)])
    }

    /// Returns the sessions that have ended.
    func endAll(of user: UserID, but kept: Identifier?) async throws(SessionError) -> [Identifier] {
        let arguments: [RedisArgument] = [.string(user.hex), .string(kept?.hex ?? "")]
        let ended = try await run(SessionScripts.endAll, [], of: user, arguments).array ?? []
        return ended.compactMap { $0.string.flatMap { Identifier(hex: $0) } }
    }

    /// Some of the sessions, and where the next ones are.
    func scan(from cursor: ScanCursor) async throws(SessionError) -> (
        families: [Identifier], next: ScanCursor?
    ) {
        let pattern = redis.storedName(of: SessionScripts.key(ofSession: "*"))
        do {
            let (keys, next) = try await redis.scan(
                from: cursor, matching: pattern, count: Self.pageKeys, type: nil)
            return (keys.compactMap { Identifier(hex: String($0.suffix(32))) }, next)
        } catch {
            throw .unavailable(error)
        }
    }

    private func run(
        _ script: RedisScript, _ families: [Identifier], of user: UserID? = nil,
        _ arguments: [RedisArgument]
    ) async throws(SessionError) -> RedisValue {
        let keys =
            [EndedSessions.stream] + families.map { SessionScripts.key(ofSession: $0.hex) }
            + (user.map { [SessionScripts.key(ofPerson: $0.hex)] } ?? [])
        do {
            return try await redis.run(
                script, keys: keys, arguments: SessionScripts.commonArguments + arguments)
        } catch {
            throw .unavailable(error)
        }
    }
}
