internal import GatewayHTTP
internal import NIOCore

/// One end of a tunnel between two connections on the same event loop. It stands first in its
/// pipeline, and passes all bytes to the other end. It reads only while that end has room.
final class ByteRelay: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private var context: ChannelHandlerContext?
    private var partner: ByteRelay?
    private var stallAlarm: Scheduled<Void>?

    /// Neither connection may read by itself any more.
    static func join(_ one: any Channel, _ other: any Channel) throws {
        let ends = (ByteRelay(), ByteRelay())
        try one.pipeline.syncOperations.addHandler(ends.0, position: .first)
        try other.pipeline.syncOperations.addHandler(ends.1, position: .first)
        (ends.0.partner, ends.1.partner) = (ends.1, ends.0)
        ends.0.context?.read()
        ends.1.context?.read()
    }

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    func handlerRemoved(context: ChannelHandlerContext) {
        stallAlarm?.cancel()
        (self.context, partner) = (nil, nil)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        partner?.context?.write(data, promise: nil)
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        partner?.context?.flush()
        if partner?.context?.channel.isWritable == true { context.read() }
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        guard context.channel.isWritable else { return closeIfStalled() }
        stallAlarm?.cancel()
        stallAlarm = nil
        partner?.context?.read()
    }

    func channelInactive(context: ChannelHandlerContext) {
        partner?.finish()
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        // The other end learns of it as of any broken connection.
        context.close(promise: nil)
    }

    /// A live connection never ends by itself, so a gateway that stops does not wait for it.
    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is ChannelShouldQuiesceEvent || event as? ChannelEvent == .inputClosed {
            context.close(promise: nil)
        }
    }

    /// Closes the connection when all is sent.
    private func finish() {
        guard let context else { return }
        let channel = context.channel
        closeIfStalled()
        context.writeAndFlush(wrapOutboundOut(ByteBuffer())).whenComplete { _ in
            channel.close(promise: nil)
        }
    }

    private func closeIfStalled() {
        guard stallAlarm == nil, let channel = context?.channel else { return }
        stallAlarm = channel.eventLoop.scheduleTask(in: GatewayLimits.liveStallTime) {
            channel.close(promise: nil)
        }
    }
}
