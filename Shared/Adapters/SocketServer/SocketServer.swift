package import NIOCore
import NIOHTTP1
import NIOPosix
package import NIOWebSocket
import SocketIO
import Synchronization

/// A client that has arrived.
package enum SocketClient: Sendable {
    package typealias Frames = NIOAsyncChannel<WebSocketFrame, WebSocketFrame>

    /// A WebSocket without Engine.IO. Whoever serves it has to call `executeThenClose`.
    case frames(Frames)
    case session(EngineConnection)
}

/// Accepts clients of Engine.IO, by HTTP polling and WebSockets, and WebSockets without it. All
/// other requests are answered with 404.
package final class SocketServer: Sendable {
    /// Serves one client for as long as it is connected. `welcome` is to be called when the client
    /// has shown who it is: from then on no other client can push it out.
    package typealias Service =
        @Sendable (SocketClient, _ welcome: @escaping @Sendable () -> Void) async -> Void

    /// What became of a new connection.
    private enum Outcome: Sendable {
        case client(SocketClient)
        /// A WebSocket for a session that there is.
        case joined
        /// A plain request. The future has the session that it opens, or nil.
        case request(EventLoopFuture<EngineConnection?>)
    }

    private struct Arrival {
        let channel: any Channel
        let outcome: EventLoopFuture<Outcome>
    }

    private let listener: NIOAsyncChannel<Arrival, Never>
    private let options: SocketServerOptions
    private let strangers = UnauthenticatedConnections()
    private let open = Mutex(0)

    package var port: Int { listener.channel.localAddress?.port ?? 0 }

    private init(_ listener: NIOAsyncChannel<Arrival, Never>, _ options: SocketServerOptions) {
        self.listener = listener
        self.options = options
    }

    /// - Parameter loop: all connections are on this event loop.
    package static func bind(_ options: SocketServerOptions, on loop: any EventLoop) async throws
        -> SocketServer
    {
        let sessions = try await loop.submit {
            NIOLoopBound(EngineSessions(options, on: loop), eventLoop: loop)
        }.get()
        let listener = try await ServerBootstrap(group: loop)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelOption(.backlog, value: 1_024)
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .bind(host: options.host, port: options.port) { channel in
                channel.eventLoop.makeCompletedFuture {
                    Arrival(channel: channel, outcome: try configure(channel, sessions))
                }
            }
        return SocketServer(listener, options)
    }

    // MARK: - The pipeline of a connection

    private static func configure(
        _ channel: any Channel, _ sessions: NIOLoopBound<EngineSessions>
    ) throws -> EventLoopFuture<Outcome> {
        let options = sessions.value.options
        try channel.pipeline.syncOperations.addHandlers(
            IdleStateHandler(readTimeout: options.silenceMax), IdleCloser())
        // SwiftNIO does not hand on the head of a request whose upgrade was refused.
        let refused = NIOLoopBoundBox<HTTPRequestHead?>(nil, eventLoop: channel.eventLoop)
        let upgrader = NIOTypedWebSocketServerUpgrader<Outcome>(
            maxFrameSize: options.limits.payloadBytesMax,
            shouldUpgrade: { channel, head in
                let isWelcome = accepts(head, sessions.value)
                if !isWelcome { refused.value = head }
                return channel.eventLoop.makeSucceededFuture(isWelcome ? HTTPHeaders() : nil)
            },
            upgradePipelineHandler: { channel, head in
                channel.eventLoop.makeCompletedFuture {
                    try upgraded(channel, head, sessions.value)
                }
            })
        let configuration = NIOTypedHTTPServerUpgradeConfiguration(upgraders: [upgrader]) {
            channel in
            channel.eventLoop.makeCompletedFuture {
                let opened = channel.eventLoop.makePromise(of: EngineConnection?.self)
                // This changes nothing if the request has been dealt with.
                channel.closeFuture.whenComplete { _ in opened.succeed(nil) }
                try channel.pipeline.syncOperations.addHandler(
                    RequestHandler(sessions.value, refused: refused.value, opened: opened))
                return Outcome.request(opened.futureResult)
            }
        }
        return try channel.pipeline.syncOperations.configureUpgradableHTTPServerPipeline(
            configuration: .init(upgradeConfiguration: configuration))
    }

    private static func isForFrames(_ head: HTTPRequestHead, _ options: SocketServerOptions) -> Bool
    {
        options.framesPath.map { head.uri.prefix { $0 != "?" } == $0 } ?? false
    }

    private static func accepts(_ head: HTTPRequestHead, _ sessions: EngineSessions) -> Bool {
        if isForFrames(head, sessions.options) { return true }
        return switch sessions.request(head) {
        case .success(.open(.webSocket)), .success(.upgrade): true
        default: false
        }
    }

    private static func upgraded(
        _ channel: any Channel, _ head: HTTPRequestHead, _ sessions: EngineSessions
    ) throws -> Outcome {
        let pipeline = channel.pipeline.syncOperations
        let bytesMax = sessions.options.limits.payloadBytesMax
        if isForFrames(head, sessions.options) {
            try pipeline.addHandler(FrameGuard(FrameAssembly(bytesMax: bytesMax)))
            return .client(.frames(try SocketClient.Frames(wrappingChannelSynchronously: channel)))
        }
        try pipeline.addHandler(FrameGuard(FrameAssembly(bytesMax: bytesMax, takesBinary: true)))
        if case .success(.upgrade(let id)) = sessions.request(head) {
            guard let link = sessions[id], link.offer(channel) else {
                channel.close(promise: nil)
                return .joined
            }
            try pipeline.addHandler(EngineFrameHandler(link))
            return .joined
        }
        let link = sessions.open(socket: channel)
        try pipeline.addHandler(EngineFrameHandler(link))
        return .client(.session(EngineConnection(link, on: channel.eventLoop)))
    }

    // MARK: - Serving

    /// Accepts clients until the task is cancelled.
    ///
    /// - Parameter count: is told how many connections are open.
    package func run(
        count: @escaping @Sendable (Int) -> Void = { _ in }, _ serve: @escaping Service
    ) async throws {
        try await withThrowingDiscardingTaskGroup { tasks in
            try await listener.executeThenClose { arrivals in
                for try await arrival in arrivals {
                    let number = counted(1)
                    count(number)
                    tasks.addTask {
                        if number <= self.options.connectionsMax {
                            await self.receive(arrival, serve)
                        } else {
                            try? await arrival.channel.close()
                        }
                        count(self.counted(-1))
                    }
                }
            }
        }
    }

    private func counted(_ more: Int) -> Int {
        open.withLock { open in
            open += more
            return open
        }
    }

    /// Serves one connection. Until its client is known, it takes one of the few places for
    /// strangers.
    private func receive(_ arrival: Arrival, _ serve: Service) async {
        let channel = arrival.channel
        let place = strangers.enter { channel.close(promise: nil) }
        let client = await client(of: arrival)
        strangers.leave(place)
        guard let client else { return }
        let seat = strangers.enter {
            switch client {
            case .frames: channel.close(promise: nil)
            case .session(let connection): connection.close()
            }
        }
        defer { strangers.leave(seat) }
        await serve(client) { [strangers] in strangers.leave(seat) }
        if case .session(let connection) = client { connection.close() }
    }

    private func client(of arrival: Arrival) async -> SocketClient? {
        let channel = arrival.channel
        let alarm = channel.eventLoop.scheduleTask(in: options.arrivalTime) {
            channel.close(promise: nil)
        }
        defer { alarm.cancel() }
        return try? await withTaskCancellationHandler {
            switch try await arrival.outcome.get() {
            case .client(let client): client
            case .joined: nil
            case .request(let opened): try await opened.get().map(SocketClient.session)
            }
        } onCancel: {
            channel.close(promise: nil)
        }
    }
}

private final class IdleCloser: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = NIOAny

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is IdleStateHandler.IdleStateEvent {
            context.close(promise: nil)
        } else {
            context.fireUserInboundEventTriggered(event)
        }
    }
}
