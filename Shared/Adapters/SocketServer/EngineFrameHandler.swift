import NIOCore
import NIOWebSocket
import SocketIO

/// Takes the messages of one WebSocket to the session that it belongs to.
final class EngineFrameHandler: ChannelInboundHandler {
    typealias InboundIn = WebSocketFrame
    typealias OutboundOut = WebSocketFrame

    private let link: EngineLink

    init(_ link: EngineLink) { self.link = link }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let message = unwrapInboundIn(data)
        switch message.opcode {
        case .text:
            link.take(EnginePacket(String(buffer: message.data)[...]), from: context.channel)
        case .binary:
            link.take(.message(.binary(Array(buffer: message.data))), from: context.channel)
        case .ping:
            // Who sends pings and reads no answers gets none.
            guard context.channel.isWritable else { return }
            let pong = WebSocketFrame(fin: true, opcode: .pong, data: message.data)
            context.writeAndFlush(wrapOutboundOut(pong), promise: nil)
        case .connectionClose:
            let channel = context.channel
            context.writeAndFlush(wrapOutboundOut(.closing(.normalClosure, ""))).whenComplete { _ in
                channel.close(promise: nil)
            }
        default: break
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        link.lose(context.channel)
        context.fireChannelInactive()
    }
}
