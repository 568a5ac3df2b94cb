internal import GatewayHTTP
internal import HTTPTypes
internal import NIOCore
internal import NIOHTTPTypes
internal import Observability

/// Takes the request for live updates off a connection, and hands both to `LiveProxy`. It is the
/// connection's last request.
final class LiveChannelHandler: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPRequestPart
    typealias InboundOut = HTTPRequestPart
    typealias OutboundIn = HTTPResponsePart
    typealias OutboundOut = HTTPResponsePart

    private enum State {
        case open
        case reading(HTTPRequest, ByteBuffer)
        /// Whatever arrives is dropped.
        case over
    }

    private let proxy: LiveProxy
    private var state = State.open
    /// Requests that were passed on and have not been answered yet.
    private var elsewhere = 0

    init(_ proxy: LiveProxy) { self.proxy = proxy }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch (state, unwrapInboundIn(data)) {
        // The bridge's answer would get in between those to earlier requests.
        case (.open, .head(let head)) where elsewhere == 0 && LiveProxy.takes(head):
            state = .reading(head, ByteBuffer())
        case (.open, let part):
            if case .head = part { elsewhere += 1 }
            context.fireChannelRead(data)
        case (.reading(let head, var body), .body(let more)):
            guard body.readableBytes + more.readableBytes <= GatewayLimits.liveBodyBytesMax else {
                return refuse(.liveBodyTooLarge, context)
            }
            state = .over  // Otherwise the next line would copy the body.
            body.writeImmutableBuffer(more)
            state = .reading(head, body)
        case (.reading(let head, let body), _):
            state = .over
            pass(head, body, context)
        case (.over, _): break
        }
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        if case .end = unwrapOutboundIn(data), elsewhere > 0 { elsewhere -= 1 }
        context.write(data, promise: promise)
    }

    private func pass(_ head: HTTPRequest, _ body: ByteBuffer, _ context: ChannelHandlerContext) {
        let (loop, channel, proxy) = (context.eventLoop, context.channel, proxy)
        let bound = NIOLoopBound((handler: self, context: context), eventLoop: loop)
        Task(executorPreference: ServiceThread.shared) {
            do { try await proxy.pass(head, body, from: channel) } catch {
                let refusal = APIError(error)
                loop.execute {
                    if channel.isActive { bound.value.handler.refuse(refusal, bound.value.context) }
                }
            }
        }
    }

    private func refuse(_ refusal: APIError, _ context: ChannelHandlerContext) {
        state = .over
        var answer = refusal.answer
        answer.headers[.connection] = "close"
        answer.headers[.contentLength] = String(answer.body.readableBytes)
        let head = HTTPResponse(status: answer.status, headerFields: answer.headers)
        context.write(wrapOutboundOut(.head(head)), promise: nil)
        context.write(wrapOutboundOut(.body(answer.body)), promise: nil)
        let channel = context.channel
        context.writeAndFlush(wrapOutboundOut(.end(nil))).whenComplete { _ in
            channel.close(promise: nil)
        }
    }
}

extension APIError {
    fileprivate static let liveBodyTooLarge = APIError(
        bodyTooLarge.code,
        "A POST of Socket.IO has at most \(GatewayLimits.liveBodyBytesMax) bytes.")
}
