package import HTTPTypes
package import Hummingbird

/// One operation of the API, such as `GET /v1/lists/{list}`.
package struct Route: Sendable {
    package typealias Open = @Sendable (Call) async throws -> Response
    package typealias SignedIn = @Sendable (Call, Caller) async throws -> Response

    package enum Handler: Sendable {
        /// Open to everyone.
        case open(Open)
        /// Only for people with a valid access token.
        case signedIn(SignedIn)
    }

    package let method: HTTPRequest.Method
    /// The path as OpenAPI writes it, with parameters in braces.
    package let path: String
    /// Nil for syncs: `SyncChannelHandler` answers them, and they never come to the router.
    package let handler: Handler?

    package var needsToken: Bool { if case .open = handler { false } else { true } }

    package static let sync = Route(method: .post, path: "/v1/sync", handler: nil)

    package static func open(_ method: HTTPRequest.Method, _ path: String, _ handle: @escaping Open)
        -> Route
    {
        Route(method: method, path: path, handler: .open(handle))
    }

    package static func signedIn(
        _ method: HTTPRequest.Method, _ path: String, _ handle: @escaping SignedIn
    )
        -> Route
    {
        Route(method: method, path: path, handler: .signedIn(handle))
    }
}
