internal import Foundation
package import ListCRDT
internal import NIOCore
internal import NIOHTTP1
internal import NIOPosix
internal import NIOSSL
internal import NIOWebSocket

/// A WebSocket over which the server sends the changes of one list. It lives as long as `run` does.
package struct LiveConnection: Sendable {
    static let frameBytesMax = 16 << 20
    /// The server sends something more often than this. A longer silence means that the connection
    /// is dead.
    static let silenceMax = Duration.seconds(50)
    private static let connectPatience = Duration.seconds(15)
    private static let attempts = ConnectAttempts()

    private typealias Frames = NIOAsyncChannel<WebSocketFrame, WebSocketFrame>

    private let address: String
    private let token: String

    package init(address: String, token: String) {
        self.address = address
        self.token = token
    }

    /// Follows a list until the connection ends, and then throws a `DeviceError` that says why.
    ///
    /// - Parameter handle: called with each message, one after the other.
    package func run(
        following list: DocumentID, since context: Context,
        handle: (LiveMessage) async throws -> Void
    ) async throws {
        let channel = try await connect()
        try await channel.executeThenClose { inbound, outbound in
            try await outbound.write(Self.frame(try LiveMessage.token(token)))
            try await outbound.write(Self.frame(try LiveMessage.follow(list, since: context)))
            for try await frame in inbound {
                switch frame.opcode {
                case .text:
                    try await handle(try LiveMessage(json: String(buffer: frame.unmaskedData)))
                case .ping: try await outbound.write(Self.frame(opcode: .pong, frame.unmaskedData))
                case .connectionClose: throw Self.ended(frame)
                default: break
                }
            }
        }
        throw DeviceError.tryAgain("live_ended", "The live connection ended.")
    }

    /// Opens the WebSocket, and closes it again.
    func knock() async throws { try await connect().executeThenClose { _, _ in } }

    private static func ended(_ frame: WebSocketFrame) -> DeviceError {
        var data = frame.unmaskedData
        _ = data.readWebSocketErrorCode()
        return .tryAgain(
            "live_ended", "The server closed the live connection. \(String(buffer: data))")
    }

    private static func frame(_ text: String) -> WebSocketFrame {
        frame(opcode: .text, ByteBuffer(string: text))
    }

    private static func frame(opcode: WebSocketOpcode, _ data: ByteBuffer) -> WebSocketFrame {
        WebSocketFrame(fin: true, opcode: opcode, maskKey: .random(), data: data)
    }

    private func connect() async throws -> Frames {
        guard let url = URLComponents(string: address), let host = url.host else {
            throw DeviceError.refused(
                "live_address", "“\(address)” is not the address of a live connection.")
        }
        let secure = url.scheme == "wss"
        let path = url.path.isEmpty ? "/" : url.path
        let port = url.port ?? (secure ? 443 : 80)
        let tls = secure ? try NIOSSLContext(configuration: .makeClientConfiguration()) : nil
        do {
            let frames = try await Self.attempts.run(within: Self.connectPatience) { step, left in
                let limit = TimeAmount(min(ConnectAttempts.limits[step], left))
                return try await Self.open(tls, host: host, port: port, path, within: limit)
            }
            if let frames { return frames }
        } catch {
            throw DeviceError.tryAgain(
                "live_unreachable", "The live connection to \(host):\(port) cannot be made.")
        }
        throw DeviceError.tryAgain(
            "live_refused", "The server at \(host):\(port) refused the live connection.")
    }

    /// Returns nil if the server answers, but not with a WebSocket.
    private static func open(
        _ tls: NIOSSLContext?, host: String, port: Int, _ path: String, within limit: TimeAmount
    ) async throws -> Frames? {
        let deadline = NIODeadline.now() + limit
        do {
            let (channel, upgraded): (any Channel, EventLoopFuture<Frames?>) =
                try await ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup)
                .connectTimeout(limit)
                .connect(host: host, port: port) { channel in
                    channel.eventLoop.makeCompletedFuture {
                        (channel, try configure(channel, tls, host: host, port: port, path))
                    }
                }
            let alarm = channel.eventLoop.scheduleTask(deadline: deadline) {
                channel.close(promise: nil)
            }
            // The alarm also closes a connection that was refused.
            upgraded.whenSuccess { if $0 != nil { alarm.cancel() } }
            return try await upgraded.get()
        } catch {
            if NIODeadline.now() >= deadline { throw ConnectAttempts.TimedOut() }
            throw error
        }
    }

    private static func configure(
        _ channel: any Channel, _ tls: NIOSSLContext?, host: String, port: Int, _ path: String
    ) throws -> EventLoopFuture<Frames?> {
        if let tls {
            // TLS takes no IP address as a server's name. The certificate is checked against it anyway.
            let isName = (try? SocketAddress(ipAddress: host, port: port)) == nil
            try channel.pipeline.syncOperations.addHandler(
                NIOSSLClientHandler(context: tls, serverHostname: isName ? host : nil))
        }
        let upgrader = NIOTypedWebSocketClientUpgrader<Frames?>(maxFrameSize: frameBytesMax) {
            channel, _ in
            channel.eventLoop.makeCompletedFuture { try Self.upgraded(channel) }
        }
        let head = HTTPRequestHead(
            version: .http1_1, method: .GET, uri: path,
            headers: ["Host": "\(host):\(port)", "Content-Length": "0"])
        let configuration = NIOTypedHTTPClientUpgradeConfiguration<Frames?>(
            upgradeRequestHead: head, upgraders: [upgrader],
            notUpgradingCompletionHandler: { channel in channel.eventLoop.makeSucceededFuture(nil) }
        )
        return try channel.pipeline.syncOperations.configureUpgradableHTTPClientPipeline(
            configuration: .init(upgradeConfiguration: configuration))
    }

    private static func upgraded(_ channel: any Channel) throws -> Frames? {
        try channel.pipeline.syncOperations.addHandlers(
            IdleStateHandler(readTimeout: TimeAmount(silenceMax)), SilenceHandler(),
            NIOWebSocketFrameAggregator(
                minNonFinalFragmentSize: 0, maxAccumulatedFrameCount: 1_024,
                maxAccumulatedFrameSize: frameBytesMax))
        return try Frames(wrappingChannelSynchronously: channel)
    }
}

/// Closes a connection on which nothing has arrived for too long.
private final class SilenceHandler: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = WebSocketFrame

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is IdleStateHandler.IdleStateEvent { context.close(promise: nil) }
    }
}
