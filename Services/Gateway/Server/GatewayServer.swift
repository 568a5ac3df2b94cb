internal import GatewayHTTP
internal import GatewaySync
internal import Hummingbird
internal import HummingbirdCore
package import Logging
internal import NIOCore
package import Observability
internal import ServiceLifecycle

/// Serves the API over HTTP. On graceful shutdown it accepts no more connections, and finishes the
/// request that each open one is waiting for.
package struct GatewayServer: Service {
    private let listen: HostPort
    private let listener: HTTPListener<RouterResponder<GatewayContext>>

    package init(_ gateway: GatewayAPI, listen: HostPort, logger: Logger) {
        self.listen = listen
        listener = HTTPListener(
            "gateway", gateway.responder(),
            server: .http1(configuration: Self.channel(gateway)),
            configuration: .init(
                address: .hostname(listen.host, port: listen.port), backlog: 1_024,
                availableConnectionsDelegate: MaximumAvailableConnections(
                    GatewayLimits.connectionsMax + GatewayLimits.connectionsSpare)),
            logger: logger)
    }

    /// Waits until the server is listening. Throws if it cannot.
    package func boundAddress() async throws -> HostPort {
        HostPort(host: listen.host, port: try await listener.boundPort())
    }

    package func run() async throws {
        do { try await listener.run() } catch {
            throw GatewayServerFailure(listen: listen, reason: "\(error)")
        }
    }

    private static func channel(_ gateway: GatewayAPI) -> HTTP1Channel.Configuration {
        let (address, live, syncs) = (gateway.address, gateway.live, gateway.syncs)
        let room = ConnectionLimiter(countMax: GatewayLimits.connectionsMax)
        return .init(
            additionalChannelHandlers: [
                ConnectionTimeouts(room: room), UnreadableRequests(), SubPathHandler(address),
                LiveChannelHandler(live), SyncChannelHandler(syncs),
            ],
            httpDecoderConfiguration: .init(
                maxHeaderFieldSize: GatewayLimits.headerBytesMax,
                maxHeaderListSize: GatewayLimits.headerBytesMax,
                maxHeaderFieldCount: GatewayLimits.headerFieldsMax))
    }
}

package struct GatewayServerFailure: Error, CustomStringConvertible {
    let listen: HostPort
    let reason: String

    package var description: String {
        "The gateway cannot serve on \(listen) (\(reason)). Choose another address with --listen or LARDER_LISTEN; "
            + "port 0 takes a free one."
    }
}
