internal import GatewayHTTP
internal import HTTPTypes
internal import NIOCore
internal import NIOHTTP1
internal import NIOHTTPTypes

/// Gives the API's form of error to requests that the HTTP parser refuses.
///
/// Hummingbird answers these with a 400 that has no body, after the requests before them, and closes the
/// connection. This handler only replaces that answer, so the order of answers stays Hummingbird's.
final class UnreadableRequests: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPRequestPart
    typealias InboundOut = HTTPRequestPart
    typealias OutboundIn = HTTPResponsePart
    typealias OutboundOut = HTTPResponsePart

    private var refusal: APIError?

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        if refusal == nil, let error = error as? HTTPParserError {
            refusal = error == .headerOverflow ? .headTooLarge : .notHTTP
        }
        context.fireErrorCaught(error)
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        guard let refusal, case .head(let empty) = unwrapOutboundIn(data),
            empty.status == .badRequest, empty.headerFields[.contentLength] == "0"
        else { return context.write(data, promise: promise) }
        var answer = refusal.answer
        answer.headers[.connection] = "close"
        answer.headers[.contentLength] = String(answer.body.readableBytes)
        let head = HTTPResponse(status: answer.status, headerFields: answer.headers)
        context.write(wrapOutboundOut(.head(head)), promise: nil)
        context.write(wrapOutboundOut(.body(answer.body)), promise: promise)
    }
}

extension APIError {
    fileprivate static let notHTTP = APIError(.malformed, "The request is not HTTP/1.1.")
    fileprivate static let headTooLarge = APIError(
        .malformed,
        """
        A request's address and headers have at most \(GatewayLimits.headerBytesMax >> 10) KiB and \
        \(GatewayLimits.headerFieldsMax) fields. To remove many ticked items, use \
        POST /v1/lists/{list}/clear.
        """)
}
