import Accounts
import Bus
import Logging
import Metrics
import NIOCore
import Observability
import ServiceLifecycle
import SocketIO
import SocketServer

/// Accepts devices: WebSockets on `/v1/live`, and clients of Socket.IO on `/socket.io/`.
final class LiveServer: Service {
    static let messageBytesMax = 1 << 16
    private static let notFound =
        #"{"error":{"code":"not_found","message":"Live updates are a WebSocket at /v1/live, or Socket.IO.","retryable":false}}"#

    private let server: SocketServer
    private let hub: LiveHub
    private let verifier: AccessTokenVerifier
    private let logger: Logger

    var port: Int { server.port }

    private init(
        _ server: SocketServer, hub: LiveHub, verifier: AccessTokenVerifier, logger: Logger
    ) {
        self.server = server
        self.hub = hub
        self.verifier = verifier
        self.logger = logger
    }

    /// - Parameter origins: the sites whose pages may use Socket.IO's HTTP polling.
    /// - Parameter name: the instance's, by which gateways tell its sessions.
    static func bind(
        _ address: HostPort, origins: [String], name: String, hub: LiveHub,
        verifier: AccessTokenVerifier,
        logger: Logger
    ) async throws -> LiveServer {
        var options = SocketServerOptions(
            host: address.host, port: address.port,
            limits: EngineLimits(
                pingInterval: .seconds(20), pingTimeout: .seconds(20),
                payloadBytesMax: messageBytesMax))
        options.framesPath = "/v1/live"
        options.sessionPrefix = Instance.sessionPrefix(name)
        options.origins = Set(origins)
        options.notFound = notFound
        let server = try await SocketServer.bind(options, on: ServiceThread.shared.loop)
        logger.info(
            "live server listens",
            metadata: ["host": "\(address.host)", "port": "\(server.port)"])
        return LiveServer(server, hub: hub, verifier: verifier, logger: logger)
    }

    func run() async throws {
        let gauge = Gauge(label: "larder_live_connections")
        try await cancelWhenGracefulShutdown { [self] in
            try await server.run(count: { gauge.record($0) }, serve)
        }
    }

    private func serve(_ client: SocketClient, _ welcome: @escaping @Sendable () -> Void) async {
        switch client {
        case .frames(let frames):
            do {
                try await frames.executeThenClose { inbound, outbound in
                    await LiveSession(hub: hub, verifier: verifier, onWelcome: welcome)
                        .run(FrameLine(inbound, outbound))
                }
            } catch { logger.debug("A live connection broke", metadata: ["error": "\(error)"]) }
        case .session(let connection):
            await LiveSession(hub: hub, verifier: verifier, form: .socketIO, onWelcome: welcome)
                .run(
                    SocketLine(
                        next: connection.next, send: connection.send,
                        close: connection.close(after:)))
        }
    }
}
