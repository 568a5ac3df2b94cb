import NIOCore
package import NIOWebSocket

/// A violation of the WebSocket protocol (RFC 6455) by a device, with the code for closing the
/// connection.
package struct FrameFault: Error, Equatable {
    package let code: WebSocketErrorCode
    package let reason: String

    static func protocolError(_ reason: String) -> FrameFault {
        FrameFault(code: .protocolError, reason: reason)
    }
}

/// Assembles whole messages from a device's WebSocket frames and checks them against RFC 6455.
///
/// Frames must be masked, use no extensions and bring fragments in order. Text and close reasons
/// must be valid UTF-8. A message that is too long or has too many fragments is refused.
package struct FrameAssembly {
    package static let fragmentsMax = 64

    /// Bytes of one message with all its fragments.
    private let bytesMax: Int
    private let takesBinary: Bool
    /// What has come of a message that is not complete.
    private var begun: (opcode: WebSocketOpcode, data: ByteBuffer)?
    private var fragments = 0

    package init(bytesMax: Int, takesBinary: Bool = false) {
        self.bytesMax = bytesMax
        self.takesBinary = takesBinary
    }

    /// Takes a frame. Returns the unmasked message (data, ping, pong or close) that is complete
    /// with it, or nil if more fragments have to come.
    package mutating func take(_ frame: WebSocketFrame) throws(FrameFault) -> WebSocketFrame? {
        guard frame.maskKey != nil else { throw .protocolError("frames of a client are masked") }
        guard !frame.rsv1, !frame.rsv2, !frame.rsv3 else {
            throw .protocolError("no extension was agreed on")
        }
        switch frame.opcode {
        case .ping, .pong:
            return WebSocketFrame(fin: true, opcode: frame.opcode, data: frame.unmaskedData)
        case .connectionClose: return try Self.close(frame.unmaskedData)
        case .binary where !takesBinary:
            throw FrameFault(code: .unacceptableData, reason: "text frames only")
        case .text, .binary:
            guard begun == nil else { throw .protocolError("a message in the middle of another") }
            return try add(frame, to: ByteBuffer(), frame.opcode)
        case .continuation:
            guard let begun else { throw .protocolError("a continuation of nothing") }
            return try add(frame, to: begun.data, begun.opcode)
        default: throw .protocolError("an unknown opcode")
        }
    }

    private mutating func add(
        _ frame: WebSocketFrame, to start: ByteBuffer, _ opcode: WebSocketOpcode
    ) throws(FrameFault) -> WebSocketFrame? {
        var whole = start
        var data = frame.unmaskedData
        whole.writeBuffer(&data)
        fragments += 1
        guard whole.readableBytes <= bytesMax, fragments <= Self.fragmentsMax else {
            throw FrameFault(
                code: .messageTooLarge, reason: "at most \(bytesMax) bytes a message")
        }
        begun = frame.fin ? nil : (opcode, whole)
        guard frame.fin else { return nil }
        fragments = 0
        if opcode == .text { try Self.requireText(whole) }
        return WebSocketFrame(fin: true, opcode: opcode, data: whole)
    }

    /// Checks a close frame: either it is empty, or it has a code that devices may send, and a
    /// reason.
    private static func close(_ data: ByteBuffer) throws(FrameFault) -> WebSocketFrame {
        var rest = data
        if rest.readableBytes > 0 {
            guard let code = rest.readInteger(as: UInt16.self), mayBeSent(code) else {
                throw .protocolError("a close without a code that may be sent")
            }
            try requireText(rest)
        }
        return WebSocketFrame(fin: true, opcode: .connectionClose, data: data)
    }

    private static func mayBeSent(_ code: UInt16) -> Bool {
        switch code {
        case 1000...1003, 1007...1014, 3000...4999: true
        default: false
        }
    }

    private static func requireText(_ bytes: ByteBuffer) throws(FrameFault) {
        guard String(validating: bytes.readableBytesView, as: UTF8.self) != nil else {
            throw FrameFault(code: .dataInconsistentWithMessage, reason: "text is UTF-8")
        }
    }
}

/// Passes whole messages on. At the first violation it tells the device the reason, closes the
/// connection and ignores everything else.
final class FrameGuard: ChannelInboundHandler {
    typealias InboundIn = WebSocketFrame
    typealias InboundOut = WebSocketFrame
    typealias OutboundOut = WebSocketFrame

    private var assembly: FrameAssembly
    private var isClosing = false

    init(_ assembly: FrameAssembly) { self.assembly = assembly }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !isClosing else { return }
        do throws(FrameFault) {
            if let message = try assembly.take(unwrapInboundIn(data)) {
                context.fireChannelRead(wrapInboundOut(message))
            }
        } catch {
            isClosing = true
            assembly = FrameAssembly(bytesMax: 0)
            let channel = context.channel
            context.writeAndFlush(wrapOutboundOut(.closing(error.code, error.reason))).whenComplete
            { _ in
                channel.close(promise: nil)
            }
        }
    }
}

extension WebSocketFrame {
    package static func closing(_ code: WebSocketErrorCode, _ reason: String) -> WebSocketFrame {
        var data = ByteBuffer()
        data.write(webSocketErrorCode: code)
        data.writeString(reason)
        return WebSocketFrame(fin: true, opcode: .connectionClose, data: data)
    }
}
