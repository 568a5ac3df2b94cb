internal import AsyncHTTPClient
internal import Foundation
internal import NIOCore
internal import NIOPosix

/// The HTTP connections of this process. A request is tried again only while it has not been sent.
enum HTTPConnections {
    private static let attempts = ConnectAttempts()
    /// A server that refuses connections may be about to start.
    private static let pauseAfterRefusal = TimeAmount.milliseconds(250)

    /// A client has a single limit for connecting, so there is one for each.
    private static let clients: [HTTPClient] = ConnectAttempts.limits.map { limit in
        var configuration = HTTPClient.Configuration.singletonConfiguration
        // A redirect would take a request's password or token along.
        configuration.redirectConfiguration = .disallow
        configuration.timeout.connect = TimeAmount(limit)
        configuration.connectionPool.retryConnectionEstablishment = false
        return HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
    }

    static func execute(_ request: HTTPClientRequest, timeout: TimeAmount) async throws
        -> HTTPClientResponse
    {
        try await attempts.run(within: .nanoseconds(timeout.nanoseconds)) { step, left in
            try await execute(request, by: clients[step], until: .now() + TimeAmount(left))
        }
    }

    private static func execute(
        _ request: HTTPClientRequest, by client: HTTPClient, until deadline: NIODeadline
    ) async throws -> HTTPClientResponse {
        while true {
            do { return try await client.execute(request, deadline: deadline) } catch {
                if isConnectTimeout(error) { throw ConnectAttempts.TimedOut() }
                guard isRefusal(error), NIODeadline.now() + pauseAfterRefusal * 2 < deadline else {
                    throw error
                }
            }
            try await Task.sleep(for: .nanoseconds(pauseAfterRefusal.nanoseconds))
        }
    }

    private static func isConnectTimeout(_ error: any Error) -> Bool {
        guard let error = error as? HTTPClientError else { return false }
        return error == .connectTimeout || error == .tlsHandshakeTimeout
            || error == .getConnectionFromPoolTimeout
    }

    private static func isRefusal(_ error: any Error) -> Bool {
        guard let code = (error as? IOError)?.errnoCode else { return error is NIOConnectionError }
        return [ECONNREFUSED, EHOSTUNREACH, ENETUNREACH].contains(code)
    }
}
