package import Hummingbird
internal import NIOCore
package import Observability

/// What Hummingbird carries along with each request: its trace, its logger and the peer's address.
package struct GatewayContext: TracedRequestContext {
    package var coreContext: CoreRequestContextStorage
    package var trace = TraceID(rawValue: 0)
    private let peer: SocketAddress?

    package init(source: ApplicationRequestContextSource) {
        coreContext = CoreRequestContextStorage(source: source)
        peer = source.channel.remoteAddress
    }

    /// The address of the connection's other end, which may be a proxy. `TrustedProxies` finds out
    /// where the request really comes from.
    package var address: String? { peer?.ipAddress }
}
