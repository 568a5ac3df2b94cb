internal import Accounts
package import HTTPTypes
internal import Hummingbird
internal import ListCRDT
internal import Observability

/// One operation of the API, such as `GET /v1/lists/{list}`.
package struct Route: Sendable {
    typealias Open = @Sendable (Call) async throws -> Response
    typealias SignedIn = @Sendable (Call, Caller) async throws -> Response

    enum Handler: Sendable {
        /// Open to everyone.
        case open(Open)
        /// Only for people with a valid access token.
        case signedIn(SignedIn)
    }

    package let method: HTTPRequest.Method
    /// The path as OpenAPI writes it, with parameters in braces.
    package let path: String
    /// Nil for syncs: `SyncChannelHandler` answers them, and they never come to the router.
    let handler: Handler?

    package var needsToken: Bool { if case .open = handler { false } else { true } }

    static let sync = Route(method: .post, path: "/v1/sync", handler: nil)

    static func open(_ method: HTTPRequest.Method, _ path: String, _ handle: @escaping Open)
        -> Route
    {
        Route(method: method, path: path, handler: .open(handle))
    }

    static func signedIn(_ method: HTTPRequest.Method, _ path: String, _ handle: @escaping SignedIn)
        -> Route
    {
        Route(method: method, path: path, handler: .signedIn(handle))
    }
}

/// All operations of the API. Builds the router that finds the right one for a request.
package struct RouteTable: Sendable {
    package let routes: [Route]

    package init(_ routes: [Route]) { self.routes = routes }

    /// The methods that a path supports. Empty if there is nothing at this path.
    package func methods(at path: String) -> [HTTPRequest.Method] {
        let parts = path.split(separator: "/")
        let found = routes.filter { Self.matches($0.path.split(separator: "/"), parts) }
        // The router prefers a path without parameters, such as `/v1/sessions/refresh`.
        let exact = found.filter { $0.path.split(separator: "/") == parts }
        return (exact.isEmpty ? found : exact).map(\.method)
    }

    private static func matches(_ pattern: [Substring], _ parts: [Substring]) -> Bool {
        pattern.count == parts.count
            && zip(pattern, parts).allSatisfy { $0.hasPrefix("{") || $0 == $1 }
    }

    func router(_ authenticator: Authenticator, app: WebApp?, at address: PublicAddress) -> Router<
        GatewayContext
    > {
        let router = Router(context: GatewayContext.self, options: .autoGenerateHeadEndpoints)
        router.add(middleware: RequestObservation(secretsBehind: ["/v1/invitations/", "/join/"]))
        router.add(middleware: ErrorResponses(table: self, app: app))
        if let app { router.add(middleware: WebAppAnswers(app: app, at: address)) }
        for route in routes {
            guard let handler = route.handler else { continue }
            router.on(RouterPath(route.path), method: route.method) { request, context in
                let call = Call(request: request, context: context)
                switch handler {
                case .open(let handle):
                    if route.method != .get { try authenticator.requireClock() }
                    return try await handle(call)
                case .signedIn(let handle):
                    let caller = try await authenticator.caller(
                        request.headers, trace: context.trace)
                    try caller.requireScope(for: route, call)
                    let response = try await handle(call, caller)
                    authenticator.rates.charge(
                        caller.rated, bytes: response.body.contentLength ?? 0)
                    return response
                }
            }
        }
        return router
    }
}

/// Checks access tokens. It also turns away people who ask too often, and everyone while Redis is
/// full, since their requests could not be carried out.
struct Authenticator: Sendable {
    private static let scheme = "bearer "

    let verifier: AccessTokenVerifier
    let rates: RequestRates
    let links: LinkGate
    let now: @Sendable () -> UInt64
    let sharedNow: @Sendable () -> UInt64
    let isSharedClockSet: @Sendable () -> Bool
    /// Whether Redis refused a write in the last few seconds because it is full. Requests that need
    /// the shards would only wait for their deadline.
    let isFull: @Sendable () -> Bool

    func caller(_ headers: HTTPFields, trace: TraceID) async throws -> Caller {
        guard let token = Self.token(in: headers) else { throw AccessTokenError.invalid }
        try requireClock()
        let caller = Caller(try await claims(of: token), trace)
        if isFull() { throw APIError.full }
        guard rates.admit(caller.rated, now: now()) else { throw APIError.tooManyRequests }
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
    func knownCaller(_ headers: HTTPFields, trace: TraceID) -> Caller? {
        guard !isFull(), let token = Self.token(in: headers),
            let claims = verifier.known(token, now: sharedNow()), claims.guest == nil,
            rates.admit(claims.user, now: now())
        else { return nil }
        return Caller(claims, trace)
    }

    /// Just after the start, this machine's own clock could take tokens and sessions for expired.
    func requireClock() throws {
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
