package import Accounts
package import GatewayHTTP
package import HTTPTypes
internal import ListCRDT
package import Observability

/// Checks access tokens. It also turns away people who ask too often, and everyone while Redis is
/// full, since their requests could not be carried out.
package struct Authenticator: Sendable {
    private static let scheme = "bearer "

    package let verifier: AccessTokenVerifier
    package let rates: RequestRates
    package let links: LinkGate
    package let now: @Sendable () -> UInt64
    package let sharedNow: @Sendable () -> UInt64
    package let isSharedClockSet: @Sendable () -> Bool
    /// Whether Redis refused a write in the last few seconds because it is full. Requests that need
    /// the shards would only wait for their deadline.
    let isFull: @Sendable () -> Bool

    package init(
        verifier: AccessTokenVerifier, rates: RequestRates, links: LinkGate,
        now: @escaping @Sendable () -> UInt64, sharedNow: @escaping @Sendable () -> UInt64,
        isSharedClockSet: @escaping @Sendable () -> Bool, isFull: @escaping @Sendable () -> Bool
    ) {
        self.verifier = verifier
        self.rates = rates
        self.links = links
        self.now = now
        self.sharedNow = sharedNow
        self.isSharedClockSet = isSharedClockSet
        self.isFull = isFull
    }

    package func caller(_ headers: HTTPFields, trace: TraceID) async throws -> Caller {
        guard let token = Self.token(in: headers) else { throw AccessTokenError.invalid }
        try requireClock()
        let caller = Caller(try await claims(of: token), trace)
        // The operator's checks have to report it.
        if isFull(), caller.user != .operators { throw APIError.full }
        guard rates.admit(caller.rated, now: now()) else {
            throw APIError.tooManyRequests(
                waitSeconds: rates.secondsToAsk(caller.rated, now: now()))
        }
        if let guest = caller.guest {
            do {
                _ = try await links.open(
                    guest.link, of: guest.list, for: caller.user, trace: caller.trace)
            } catch let refusal as LinkRefusal { throw APIError.linkEnded(refusal) }
        }
        return caller
    }

    /// The caller, if this token has been verified before and is no guest's: that needs no `await`.
    /// When it returns nil, ask `caller(_:trace:)`, which verifies new tokens and throws the reason
    /// for a refusal.
    package func knownCaller(_ headers: HTTPFields, trace: TraceID) -> Caller? {
        guard !isFull(), let token = Self.token(in: headers),
            let claims = verifier.known(token, now: sharedNow()), claims.guest == nil,
            rates.admit(claims.user, now: now())
        else { return nil }
        return Caller(claims, trace)
    }

    /// Just after the start, this machine's own clock could take tokens and sessions for expired.
    package func requireClock() throws {
        guard isSharedClockSet() else { throw APIError.redisAway }
    }

    private func claims(of token: String) async throws -> AccessClaims {
        let refusal: AccessTokenError
        do { return try await verifier.verify(token, now: sharedNow()) } catch { refusal = error }
        // Operators sign their tokens themselves, by the clock of their machine.
        guard [.expired, .invalid].contains(refusal),
            let claims = try? await verifier.verify(token, now: now()), claims.user == .operators
        else { throw refusal }
        return claims
    }

    private static func token(in headers: HTTPFields) -> String? {
        guard let header = headers[.authorization], header.utf8.count > scheme.utf8.count,
            Substring(header.utf8.prefix(scheme.utf8.count)).lowercased() == scheme
        else { return nil }
        return String(Substring(header.utf8.dropFirst(scheme.utf8.count)))
    }
}
