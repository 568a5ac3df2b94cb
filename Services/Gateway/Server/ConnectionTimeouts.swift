internal import GatewayHTTP
internal import HTTPTypes
internal import NIOCore
internal import NIOHTTPTypes

/// Closes connections that keep the gateway waiting: for the rest of a request (even if bytes
/// trickle in), for the next request, or for the client to read its answer.
///
/// Requests that arrive in one piece, and answers that are read at once, need no timer. This
/// handler also reports to `ConnectionLimiter` whether the connection is idle.
final class ConnectionTimeouts: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPRequestPart
    typealias InboundOut = HTTPRequestPart
    typealias OutboundIn = HTTPResponsePart
    typealias OutboundOut = HTTPResponsePart

    private let room: ConnectionLimiter
    private var seat: ConnectionLimiter.Seat?
    /// Complete requests that have not been answered yet. Below zero after an answer was sent
    /// before its request was complete.
    private var requestsOpen = 0
    /// Whether the bytes of the current read leave a request incomplete. True until the end of a
    /// request is seen, because an incomplete head does not reach `channelRead` at all.
    private var isPartial = true
    /// When the last bytes arrived or the last answer was sent.
    private var quietSince: UInt64 = 0
    private var quietAlarm: Scheduled<Void>?
    private var requestAlarm: Scheduled<Void>?
    private var answerAlarm: Scheduled<Void>?

    init(room: ConnectionLimiter) { self.room = room }

    func handlerAdded(context: ChannelHandlerContext) {
        let channel = context.channel
        quietSince = Self.now
        seat = room.take(now: quietSince) { channel.close(promise: nil) }
        watchQuiet(for: GatewayLimits.idleTime, context)
    }

    func handlerRemoved(context: ChannelHandlerContext) { end() }

    func channelInactive(context: ChannelHandlerContext) {
        end()
        context.fireChannelInactive()
    }

    private func end() {
        quietAlarm?.cancel()
        requestAlarm?.cancel()
        answerAlarm?.cancel()
        if let seat { room.leave(seat) }
        seat = nil
    }

    private static var now: UInt64 { NIODeadline.now().uptimeNanoseconds }

    /// Starts the connection's one idle timer. Requests do not restart it. When it fires, it checks
    /// how long the connection has really been quiet, and waits for the rest.
    private func watchQuiet(for time: TimeAmount, _ context: ChannelHandlerContext) {
        let bound = NIOLoopBound((self, context), eventLoop: context.eventLoop)
        quietAlarm = context.eventLoop.scheduleTask(in: time) {
            let (watch, context) = bound.value
            guard watch.requestsOpen <= 0 else {
                return watch.watchQuiet(for: GatewayLimits.idleTime, context)
            }
            let left = GatewayLimits.idleTime - .nanoseconds(Int64(Self.now - watch.quietSince))
            if left <= .zero {
                context.close(promise: nil)
            } else {
                watch.watchQuiet(for: left, context)
            }
        }
    }

    // MARK: Requests

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if case .end = unwrapInboundIn(data) {
            isPartial = false
            requestAlarm?.cancel()
            requestAlarm = nil
            requestsOpen += 1
            if requestsOpen > 0 { seat?.works() }
        } else {
            isPartial = true
        }
        context.fireChannelRead(data)
    }

    /// Starts the timer for a request of which only a part has arrived.
    func channelReadComplete(context: ChannelHandlerContext) {
        quietSince = Self.now
        if isPartial, requestAlarm == nil {
            let channel = context.channel
            requestAlarm = context.eventLoop.scheduleTask(in: GatewayLimits.requestTime) {
                channel.close(promise: nil)
            }
        }
        isPartial = true
        context.fireChannelReadComplete()
    }

    // MARK: Answers

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        if case .end = unwrapOutboundIn(data) {
            requestsOpen -= 1
            quietSince = Self.now
            if requestsOpen <= 0 { seat?.waits(since: quietSince) }
        }
        context.write(data, promise: promise)
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        answerAlarm?.cancel()
        answerAlarm = nil
        if !context.channel.isWritable {
            // Counting begins after the flush: what the kernel takes then, the client has not read.
            let bound = NIOLoopBound((self, context), eventLoop: context.eventLoop)
            answerAlarm = context.eventLoop.scheduleTask(in: .zero) {
                let (watch, context) = bound.value
                watch.awaitTaking(Self.left(context), context)
            }
        }
        context.fireChannelWritabilityChanged()
    }

    private func awaitTaking(_ before: Int, _ context: ChannelHandlerContext) {
        let bound = NIOLoopBound((self, context), eventLoop: context.eventLoop)
        answerAlarm = context.eventLoop.scheduleTask(in: GatewayLimits.answerTime) {
            let (watch, context) = bound.value
            let left = Self.left(context)
            guard before - left >= GatewayLimits.answerBytesMin else {
                return context.close(promise: nil)
            }
            watch.awaitTaking(left, context)
        }
    }

    /// Bytes of answers that the client has not read yet.
    private static func left(_ context: ChannelHandlerContext) -> Int {
        (try? context.channel.syncOptions?.getOption(.bufferedWritableBytes)) ?? 0
    }
}
