internal import GatewayDocuments
package import GatewayHTTP
package import HTTPTypes
internal import Hummingbird
internal import Observability

/// All operations of the API. Builds the router that finds the right one for a request.
package struct RouteTable: Sendable {
    package let routes: [Route]
    /// Those of CalDAV, which OpenAPI cannot describe.
    var davRoutes: [Route] = []
    private let startup: StartupGate?

    package init(_ routes: [Route], startup: StartupGate? = nil) {
        (self.routes, self.startup) = (routes, startup)
    }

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
        for route in routes + davRoutes {
            guard let handler = route.handler else { continue }
            router.on(RouterPath(route.path), method: route.method) { request, context in
                try await startup?.pass(route)
                let call = Call(request: request, context: context)
                switch handler {
                case .open(let handle):
                    if route.method != .get { try authenticator.requireClock() }
                    return try await RequestExecutor.run { try await handle(call) }
                case .signedIn(let handle):
                    let caller = try await authenticator.caller(
                        request.headers, trace: context.trace)
                    try caller.requireScope(for: route, call)
                    let response = try await RequestExecutor.run { try await handle(call, caller) }
                    authenticator.rates.charge(
                        caller.rated, bytes: response.body.contentLength ?? 0)
                    return response
                }
            }
        }
        return router
    }
}
