import NIOCore
import TestSupport

/// A call of the JSON API.
struct APICall: Sendable {
    let method: String
    let path: String
    var body = ""
}

/// An HTTP connection of a program that uses the JSON API under load. Each call follows the answer
/// to the last one.
final class CallConnection: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let orders: PushOrders
    private let token: String
    /// Returns the call with this number on this connection, after the body of the last answer.
    private let call: (Int, ByteBuffer) -> APICall
    private let done: EventLoopPromise<PushResult>
    private var result = PushResult()
    private var answers = AnswerReader()
    private var count = 0
    private var lastAnswer = ByteBuffer()
    private var sentAt = NIODeadline.uptimeNanoseconds(0)

    init(
        token: String, orders: PushOrders, done: EventLoopPromise<PushResult>,
        call: @escaping (Int, ByteBuffer) -> APICall
    ) {
        (self.token, self.orders, self.done, self.call) = (token, orders, done, call)
    }

    func channelActive(context: ChannelHandlerContext) { send(context) }

    private func send(_ context: ChannelHandlerContext) {
        sentAt = .now()
        guard sentAt < orders.until else {
            done.succeed(result)
            return context.close(promise: nil)
        }
        let next = call(count, lastAnswer)
        count += 1
        let request = """
            \(next.method) \(next.path) HTTP/1.1\r
            Host: 127.0.0.1:\(orders.port)\r
            Authorization: Bearer \(token)\r
            Content-Type: application/json\r
            Content-Length: \(next.body.utf8.count)\r
            \r
            \(next.body)
            """
        context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: request)), promise: nil)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        var bytes = unwrapInboundIn(data)
        answers.take(&bytes)
        do {
            guard let answer = try answers.next() else { return }
            let now = NIODeadline.now()
            if now >= orders.measuredFrom, now <= orders.until {
                if answer.status / 100 == 2 {
                    result.latencies.record(UInt64((now - sentAt).nanoseconds))
                    result.edits += 1
                } else {
                    result.failures["HTTP \(answer.status)", default: 0] += 1
                }
            }
            lastAnswer = answer.body
            sendWhenDue(context)
        } catch { errorCaught(context: context, error: error) }
    }

    private func sendWhenDue(_ context: ChannelHandlerContext) {
        guard case .every(let interval, _) = orders.pace else { return send(context) }
        let bound = NIOLoopBound((self, context), eventLoop: context.eventLoop)
        context.eventLoop.scheduleTask(deadline: sentAt + interval) {
            bound.value.0.send(bound.value.1)
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        done.fail(error)
        context.close(promise: nil)
    }

    func channelInactive(context: ChannelHandlerContext) {
        done.fail(TestSupportError("the gateway closed a connection"))
    }
}
