import NIOCore
import NIOPosix

extension MultiThreadedEventLoopGroup {
    /// Opens connections on the loopback, and returns what each handler has promised.
    func connect<Result: Sendable, Handler: ChannelInboundHandler>(
        _ count: Int, to port: Int,
        _ handler: @escaping @Sendable (_ index: Int, EventLoopPromise<Result>) -> Handler
    ) async throws -> [Result] {
        let loop = next()
        let ends = (0..<count).map { index in
            let done = loop.makePromise(of: Result.self)
            ClientBootstrap(group: loop)
                .channelOption(.socketOption(.tcp_nodelay), value: 1)
                .channelInitializer { channel in
                    channel.eventLoop.makeCompletedFuture {
                        try channel.pipeline.syncOperations.addHandler(handler(index, done))
                    }
                }
                .connect(host: "127.0.0.1", port: port).whenFailure { done.fail($0) }
            return done.futureResult
        }
        return try await EventLoopFuture.whenAllSucceed(ends, on: loop).get()
    }
}
