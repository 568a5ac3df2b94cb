import NIOCore
import NIOHTTP1
import SocketIO

/// Answers one HTTP request that asks for no WebSocket, or for one that it cannot have.
final class RequestHandler: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundOut = HTTPServerResponsePart

    private let sessions: EngineSessions
    /// Completed when the request is dealt with, or holds a session: the one that it has opened.
    private let opened: EventLoopPromise<EngineConnection?>
    private var head: HTTPRequestHead?
    private var request: Result<EngineRequest, EngineRefusal>?
    private var body = ByteBuffer()
    private var isTooLong = false
    private var isComplete = false

    /// - Parameter refused: the head of the request, if it asked for a WebSocket in vain.
    init(
        _ sessions: EngineSessions, refused: HTTPRequestHead?,
        opened: EventLoopPromise<EngineConnection?>
    ) {
        self.sessions = sessions
        self.opened = opened
        head = refused
        request = refused.flatMap { sessions.request($0) }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !isComplete else { return }
        switch unwrapInboundIn(data) {
        case .head(let head):
            self.head = head
            request = sessions.request(head)
            if case .success(.post(let id)) = request, sessions[id]?.beginPost() != true {
                request = .failure(.badRequest)
            }
        case .body(var part):
            guard !isTooLong else { return }
            isTooLong =
                body.readableBytes + part.readableBytes > sessions.options.limits.payloadBytesMax
            if isTooLong { body = ByteBuffer() } else { body.writeBuffer(&part) }
        case .end:
            isComplete = true
            guard let head else {
                // It asked for another protocol than WebSocket.
                refuse(HTTPReply(channel: context.channel, permission: HTTPHeaders()))
                return opened.succeed(nil)
            }
            let reply = HTTPReply(
                channel: context.channel,
                permission: sessions.permission(for: head.headers.first(name: "origin")))
            opened.succeed(answer(head, reply))
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        switch request {
        case .success(.poll(let id)): sessions[id]?.lose(context.channel)
        // A part of what the client says is lost.
        case .success(.post(let id)) where !isComplete: sessions[id]?.end()
        default: break
        }
        context.fireChannelInactive()
    }

    /// Returns the session that the request opens, if it does.
    private func answer(_ head: HTTPRequestHead, _ reply: HTTPReply) -> EngineConnection? {
        switch request {
        case nil: reply.sendJSON(.notFound, sessions.options.notFound)
        case _ where head.method == .OPTIONS:
            var permission = reply.permission
            if !permission.isEmpty {
                permission.add(name: "access-control-allow-methods", value: "GET, POST")
                permission.add(name: "access-control-allow-headers", value: "content-type")
            }
            HTTPReply(channel: reply.channel, permission: permission).send(.noContent)
        case .failure(let refusal): reply.sendJSON(.badRequest, refusal.json)
        case .success(.open(.polling)):
            return EngineConnection(sessions.open(get: reply), on: reply.channel.eventLoop)
        case .success(.poll(let id)):
            if sessions[id]?.poll(reply) != true { refuse(reply) }
        case .success(.post(let id)):
            guard let link = sessions[id] else {
                refuse(reply)
                break
            }
            link.post(
                isTooLong ? nil : String(validating: body.readableBytesView, as: UTF8.self) ?? "",
                reply)
        case .success(.open(.webSocket)), .success(.upgrade): refuse(reply)
        }
        return nil
    }

    private func refuse(_ reply: HTTPReply) {
        reply.sendJSON(.badRequest, EngineRefusal.badRequest.json)
    }
}
