internal import GatewayHTTP
internal import HTTPTypes
package import NIOCore
internal import NIOHTTP1
package import NIOHTTPTypes
internal import Observability

/// Answers syncs directly on the connection, through `SyncEndpoint`. All other requests go to
/// Hummingbird.
///
/// Nearly all requests are syncs, and Hummingbird's streams, router and middleware would cost as
/// much as the sync itself.
///
/// A connection's requests are answered in their order. What arrives behind a sync is held back
/// until that is answered, and so is a sync while Hummingbird is busy with an earlier request. Then
/// reading stops as well.
///
/// When the gateway stops, a connection ends with the answer that is under way. Requests behind it
/// are dropped: each could take seconds, and a client may send hundreds.
package final class SyncChannelHandler: ChannelDuplexHandler, RemovableChannelHandler {
    package typealias InboundIn = HTTPRequestPart
    package typealias InboundOut = HTTPRequestPart
    package typealias OutboundIn = HTTPResponsePart
    package typealias OutboundOut = HTTPResponsePart

    private enum State {
        /// No sync is under way. What arrives goes to Hummingbird, unless it is a sync.
        case open
        /// The body of a sync arrives.
        case reading(SyncEndpoint.Opening, ByteBuffer)
        /// What arrives is held back, until a sync is admitted or answered, or Hummingbird has
        /// answered all requests before it.
        case waiting
        /// A sync was refused before all of it had arrived. Its rest is dropped.
        case skipping
        /// The last answer was written. Whatever arrives is dropped.
        case over
    }

    private enum Arrival {
        case part(HTTPRequestPart)
        case event(Any)
        case error(any Error)
    }

    private let endpoint: SyncEndpoint
    private var state = State.open
    /// Requests that were passed to Hummingbird and have not been answered yet.
    private var elsewhere = 0
    private var held = CircularBuffer<Arrival>()
    private var isReadHeld = false
    /// Whether `endpoint.answer` is being called right now. If it answers before it returns, the
    /// answer is written later, by the event loop.
    private var isHandingOver = false
    /// Whether the connection ends with the next answer to a sync.
    private var isLast = false
    private var isStopping = false

    package init(_ endpoint: SyncEndpoint) { self.endpoint = endpoint }

    private var isWaiting: Bool { if case .waiting = state { true } else { false } }

    // MARK: Requests

    package func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        arrive(.part(unwrapInboundIn(data)), context)
    }

    package func errorCaught(context: ChannelHandlerContext, error: any Error) {
        arrive(.error(error), context)
    }

    package func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard event is ChannelShouldQuiesceEvent else { return arrive(.event(event), context) }
        isStopping = true
        switch state {
        case .reading, .waiting: break  // The connection ends with the answer.
        case .open, .skipping, .over: context.fireUserInboundEventTriggered(event)
        }
    }

    private func arrive(_ arrival: Arrival, _ context: ChannelHandlerContext) {
        switch (state, arrival) {
        case (.waiting, _): held.append(arrival)
        case (.over, _): break
        case (_, .part(let part)): take(part, context)
        case (.reading(let opening, _), .error(let error as HTTPParserError)):
            isLast = true
            write(endpoint.refusal(error, opening), context)
        case (_, .event(let event)): context.fireUserInboundEventTriggered(event)
        case (_, .error(let error)): context.fireErrorCaught(error)
        }
    }

    private func take(_ part: HTTPRequestPart, _ context: ChannelHandlerContext) {
        switch (state, part) {
        case (.open, .head(let head)) where SyncEndpoint.takes(head):
            guard elsewhere == 0 else {
                state = .waiting
                return held.prepend(.part(part))
            }
            open(head, context)
        case (.reading(let opening, var body), .body(var more)):
            guard body.readableBytes + more.readableBytes <= GatewayLimits.bodyBytesMax else {
                return write(endpoint.refusal(APIError.bodyTooLarge, opening), context, .skipping)
            }
            state = .open  // Otherwise the next line would copy the body.
            if body.readableBytes == 0 { body = more } else { body.writeBuffer(&more) }
            state = .reading(opening, body)
        case (.reading(let opening, let body), .end):
            state = .waiting
            answer(opening, body, context)
        case (.skipping, .end): state = .open
        case (.skipping, _): break
        default:
            if case .head = part { elsewhere += 1 }
            context.fireChannelRead(wrapInboundOut(part))
        }
    }

    /// Finds out who sends a sync before its body is read, so that strangers take no memory.
    private func open(_ head: HTTPRequest, _ context: ChannelHandlerContext) {
        isLast = head.headerFields[.connection]?.lowercased() == "close"
        if let opening = endpoint.openAtOnce(head) {
            return state = .reading(opening, ByteBuffer())
        }
        state = .waiting
        let (loop, endpoint) = (context.eventLoop, endpoint)
        let bound = NIOLoopBound((handler: self, context: context), eventLoop: loop)
        Task(executorPreference: ServiceThread.shared) {
            let (opening, refusal) = await endpoint.open(head)
            loop.execute {
                let (handler, context) = bound.value
                if let refusal { return handler.write(refusal, context, .skipping) }
                if let opening { handler.resume(.reading(opening, ByteBuffer()), context) }
            }
        }
    }

    private func answer(
        _ opening: SyncEndpoint.Opening, _ body: ByteBuffer, _ context: ChannelHandlerContext
    ) {
        let loop = context.eventLoop
        let bound = NIOLoopBound((handler: self, context: context), eventLoop: loop)
        isHandingOver = true
        endpoint.answer(opening, body) { answer in
            if loop.inEventLoop, !bound.value.handler.isHandingOver {
                bound.value.handler.write(answer, bound.value.context)
            } else {
                loop.execute { bound.value.handler.write(answer, bound.value.context) }
            }
        }
        isHandingOver = false
    }

    private func write(
        _ answer: Answer, _ context: ChannelHandlerContext, _ next: State = .open
    ) {
        // A client that sends no more gets the whole answer before the connection ends.
        if case .event(ChannelEvent.inputClosed)? = held.first { isLast = true }
        let isLast = isLast || isStopping
        let head = HTTPResponse(status: answer.status, headerFields: answer.headers)
        context.write(wrapOutboundOut(.head(head)), promise: nil)
        context.write(wrapOutboundOut(.body(answer.body)), promise: nil)
        context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: isLast ? closing(context) : nil)
        resume(isLast ? .over : next, context)
    }

    /// Takes what was held back, as far as the new state allows, and reads on.
    private func resume(_ next: State, _ context: ChannelHandlerContext) {
        state = next
        if !held.isEmpty {
            while !isWaiting, let arrival = held.popFirst() { arrive(arrival, context) }
            // Hummingbird processes the parts it was given only when a read is complete.
            context.fireChannelReadComplete()
        }
        guard !isWaiting, isReadHeld else { return }
        isReadHeld = false
        context.read()
    }

    package func read(context: ChannelHandlerContext) {
        // Stopping to read and starting again takes two system calls. So reading stops only if the
        // client has sent more before it got its answer.
        if isWaiting, !held.isEmpty { isReadHeld = true } else { context.read() }
    }

    // MARK: Hummingbird's answers

    package func write(
        context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?
    ) {
        guard case .end = unwrapOutboundIn(data) else {
            return context.write(data, promise: promise)
        }
        if elsewhere > 0 { elsewhere -= 1 }
        if isStopping {
            let closing = closing(context)
            closing.futureResult.cascade(to: promise)
            return context.writeAndFlush(data, promise: closing)
        }
        context.write(data, promise: promise)
        guard elsewhere == 0, isWaiting else { return }
        let bound = NIOLoopBound((handler: self, context: context), eventLoop: context.eventLoop)
        context.eventLoop.execute { bound.value.handler.resume(.open, bound.value.context) }
    }

    /// A promise that ends the connection when it is fulfilled, that is, when all is sent. The
    /// client may still be sending. If the connection were closed at once, it might not see the
    /// answer; a gateway that stops does not wait for it.
    private func closing(_ context: ChannelHandlerContext) -> EventLoopPromise<Void> {
        let (promise, channel) = (context.eventLoop.makePromise(of: Void.self), context.channel)
        let mode: CloseMode = isStopping ? .all : .output
        promise.futureResult.whenComplete { _ in channel.close(mode: mode, promise: nil) }
        return promise
    }
}
