import Crypto
import Foundation
import JWTKit
package import ListCRDT
import Synchronization

/// The content of a verified access token.
package struct AccessClaims: Hashable, Sendable {
    package let user: UserID
    package let username: String
    /// The session in which the token was issued, or the id of a personal token or a guest's link.
    package let family: Identifier
    let issuedMilliseconds: UInt64
    package let expiresMilliseconds: UInt64
    /// Nil unless it is a personal token.
    package var scope: TokenScope?
    package var guest: Guest?

    package func covers(_ document: DocumentID) -> Bool {
        guest.map { $0.list == document } ?? scope?.covers(document) ?? true
    }
}

/// Why a token is not accepted. After `expired` the client refreshes its token, after `invalid` it
/// logs in.
package enum AccessTokenError: Error, Hashable, Sendable {
    case expired
    /// The person, or a change of their password, has ended the session.
    case ended
    /// The token was not signed with our key, was changed, or is not a token at all.
    case invalid
    /// Too few shards have answered to tell whether the session has ended. The client tries again.
    case unconfirmed
    /// It has the form of a personal token, but is none any more, or never was one.
    case revoked
    /// It is a guest's, and their link was revoked.
    case linkRevoked
}

package enum AccessTokens {
    package static let lifetime = Duration.seconds(15 * 60)
    /// How far the clocks of issuer and verifier may differ.
    package static let leewaySeconds = 30
    /// Longest token that is verified. Longer ones are invalid.
    package static let bytesMax = 1024
    /// How many verified tokens are remembered.
    package static let cacheMax = 20_000

    static let issuer = "larder"
    static let audience = "larder"
    /// Releases that know no guests refuse their tokens for this.
    static let guestAudience = "larder-guest"
    /// base64url of `{"alg":"EdDSA","typ":"JWT"}`.
    static let header = "eyJhbGciOiJFZERTQSIsInR5cCI6IkpXVCJ9."
}

package struct AccessTokenIssuer: Sendable {
    private let keys: JWTKeyCollection

    package init(_ key: SigningKey) async {
        let encoder = JSONEncoder()
        // The verifier compares the header byte for byte.
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        keys = await JWTKeyCollection()
            .add(eddsa: key.key, serializer: DefaultJWTSerializer(jsonEncoder: encoder))
    }

    /// Returns a token that is valid for ``AccessTokens/lifetime``. Throws only if the key cannot
    /// sign.
    ///
    /// - Parameter refreshToken: what the device gets with it. Both together prove later whose
    ///   device it was, see `AccessTokenVerifier.claims(of:issuedWith:now:)`.
    package func issue(
        user: UserID, username: String, family: Identifier, refreshToken: String? = nil, now: UInt64
    ) async throws -> String {
        let issued = Int(now / 1000)
        return try await keys.sign(
            AccessPayload(
                iss: AccessTokens.issuer, aud: AccessTokens.audience, sub: user.hex, name: username,
                sid: family.hex, rth: refreshToken.map(AccessPayload.hash),
                iat: issued, exp: issued + Int(AccessTokens.lifetime.components.seconds)))
    }

    package func issue(user: UserID, username: String, guest: Guest, now: UInt64) async throws
        -> String
    {
        let issued = Int(now / 1000)
        return try await keys.sign(
            AccessPayload(
                iss: AccessTokens.issuer, aud: AccessTokens.guestAudience, sub: user.hex,
                name: username, sid: guest.link.hex, rth: nil, iat: issued,
                exp: issued + Int(AccessTokens.lifetime.components.seconds), list: guest.list.hex,
                host: guest.host.hex))
    }
}

/// Verifies access tokens and remembers the verified ones, because a client sends the same token
/// for fifteen minutes.
///
/// Redis tells at once of sessions that end, but may forget them. So the ring is asked as well: when
/// a token is first shown, and then every minute. The same holds for personal tokens.
package final class AccessTokenVerifier: Sendable {
    private static let recheckMilliseconds: UInt64 = 60_000

    private struct Verified {
        let claims: AccessClaims
        let checkedAt: UInt64

        func isFresh(now: UInt64) -> Bool {
            max(now, checkedAt) - min(now, checkedAt) < recheckMilliseconds
        }
    }

    /// The sessions whose tokens are refused although they have not run out.
    package let ended = EndedSessions()
    private let keys: JWTKeyCollection
    private let sessions: any UnloggedDocuments
    private let verified: Mutex<GenerationCache<String, Verified>>

    package init(
        _ key: VerifyingKey, sessions: any UnloggedDocuments, cacheMax: Int = AccessTokens.cacheMax
    ) async {
        keys = await JWTKeyCollection().add(eddsa: key.key)
        self.sessions = sessions
        verified = Mutex(GenerationCache(countMax: cacheMax))
    }

    /// Returns the claims of a token that was verified lately and has not expired. If it returns
    /// nil, the token has to be verified.
    package func known(_ token: String, now: UInt64) -> AccessClaims? {
        guard let known = verified.withLock({ $0.value(for: token) }), known.isFresh(now: now)
        else { return nil }
        return try? checked(known.claims, now: now)
    }

    /// Spares the first request with a new token the question to the ring, which has just answered it.
    package func noteConfirmed(_ token: String, now: UInt64) async {
        guard let claims = await payload(of: token)?.claims(now: now) else { return }
        remember(claims, of: token, now: now)
    }

    /// - Parameter anew: ask the ring even if it has answered within the last minute.
    package func verify(_ token: String, now: UInt64, anew: Bool = false)
        async throws(AccessTokenError) -> AccessClaims
    {
        // The claims of a personal token run out before the token does.
        guard let known = verified.withLock({ $0.value(for: token) }),
            known.claims.scope == nil || now < known.claims.expiresMilliseconds
        else { return try await confirm(token, now: now) }
        if !anew, known.isFresh(now: now) { return try checked(known.claims, now: now) }
        // Other requests do not wait for the ring, and if it is silent, its last answer holds.
        remember(known.claims, of: token, now: now)
        do { return try await confirm(token, now: now) } catch {
            guard error == .unconfirmed else { throw error }
            return try checked(known.claims, now: now)
        }
    }

    /// Verifies a token by asking the ring now. Throws `unconfirmed` if too few shards answer.
    package func confirm(_ token: String, now: UInt64) async throws(AccessTokenError)
        -> AccessClaims
    {
        let isPersonal = token.utf8.starts(with: TokenSecret.prefix.utf8)
        let claims =
            isPersonal
            ? try await claims(ofPersonal: token, now: now)
            : try await claims(ofSigned: token, now: now)
        remember(claims, of: token, now: now)
        return try checked(claims, now: now)
    }

    private func remember(_ claims: AccessClaims, of token: String, now: UInt64) {
        verified.withLock { $0.insert(Verified(claims: claims, checkedAt: now), for: token) }
    }

    private func claims(ofPersonal token: String, now: UInt64) async throws(AccessTokenError)
        -> AccessClaims
    {
        guard let secret = TokenSecret(token) else { throw .invalid }
        do { return try await TokenCheck(documents: sessions).claims(of: secret, now: now) } catch {
            if error != .unconfirmed { verified.withLock { $0.remove(token) } }
            throw error
        }
    }

    /// Notes it if the token's session has ended.
    private func claims(ofSigned token: String, now: UInt64) async throws(AccessTokenError)
        -> AccessClaims
    {
        var signed = verified.withLock { $0.value(for: token) }?.claims
        if signed == nil { signed = await payload(of: token)?.claims(now: now) }
        guard let signed else { throw .invalid }
        let claims = try checked(signed, now: now)
        // Operators have no sessions, and need the gateway most when the ring is silent.
        if claims.user == .operators { return claims }
        // Guests have none either. Whoever takes their tokens looks at their link.
        if claims.guest != nil { return claims }
        guard let document = await sessions.read(.sessionsDocument(of: claims.user), claims.family)
        else { throw .unconfirmed }
        if SessionBook(document, now: now).refuses(claims) { ended.note(claims.family, at: now) }
        return claims
    }

    /// Returns the claims of a token that may have run out, if it was issued together with this
    /// refresh token, and that has not run out. The refresh token is sent nowhere else, so an access
    /// token that has leaked proves nothing here.
    package func claims(of token: String, issuedWith refreshToken: String, now: UInt64) async
        -> AccessClaims?
    {
        guard let payload = await payload(of: token),
            payload.rth == AccessPayload.hash(refreshToken),
            Int(now / 1000) < payload.iat + Int(Sessions.lifetime.components.seconds)
        else { return nil }
        return payload.claims(now: now)
    }

    /// Returns nil unless we have signed the token.
    private func payload(of token: String) async -> AccessPayload? {
        // All our tokens have this exact header. Comparing it first means that no other algorithm
        // is ever considered, and nothing is decoded that a stranger wrote.
        guard token.utf8.count <= AccessTokens.bytesMax,
            token.utf8.starts(with: AccessTokens.header.utf8)
        else { return nil }
        return try? await keys.verify(token, as: AccessPayload.self)
    }

    private func checked(_ claims: AccessClaims, now: UInt64) throws(AccessTokenError)
        -> AccessClaims
    {
        if claims.scope != nil, now >= claims.expiresMilliseconds || ended.contains(claims.family) {
            throw .revoked
        }
        guard now < claims.expiresMilliseconds + UInt64(AccessTokens.leewaySeconds) * 1000 else {
            throw .expired
        }
        guard !ended.contains(claims.family) else {
            throw claims.guest == nil ? .ended : .linkRevoked
        }
        return claims
    }
}

/// The payload of the token, with the claim names of RFC 7519. Times are in seconds since 1970.
struct AccessPayload: JWTPayload {
    let iss: String
    let aud: String
    /// The user's id.
    let sub: String
    let name: String
    /// The id of the session, or of a guest's link.
    let sid: String
    /// A hash of the refresh token that was issued with this token.
    let rth: String?
    let iat: Int
    let exp: Int
    /// Only a guest's token has these, see `Guest`.
    var list, host: String?

    /// The refresh token is random, so a plain hash does not reveal it.
    static func hash(_ refreshToken: String) -> String {
        Data(SHA256.hash(data: Data(refreshToken.utf8)).prefix(16)).base64EncodedString()
    }

    /// Does nothing: `AccessTokenVerifier` checks the times, because it gets the current time as a
    /// parameter.
    func verify(using algorithm: some JWTAlgorithm) throws {}

    /// Returns nil if issuer, audience or an id is wrong, if the token lives longer than ours do,
    /// or if it was issued in the future.
    func claims(now: UInt64) -> AccessClaims? {
        guard iss == AccessTokens.issuer,
            let user = UserID(hex: sub), let family = Identifier(hex: sid),
            iat >= 0, exp > iat, exp - iat <= AccessTokens.lifetime.components.seconds,
            iat <= Int(now / 1000) + AccessTokens.leewaySeconds
        else { return nil }
        var claims = AccessClaims(
            user: user, username: name, family: family, issuedMilliseconds: UInt64(iat) * 1000,
            expiresMilliseconds: UInt64(exp) * 1000)
        if aud == AccessTokens.audience { return claims }
        guard aud == AccessTokens.guestAudience, let list = list.flatMap({ DocumentID(hex: $0) }),
            let host = host.flatMap({ UserID(hex: $0) })
        else { return nil }
        claims.guest = Guest(list: list, link: family, host: host, username: name)
        return claims
    }
}
