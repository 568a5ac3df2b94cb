import Accounts
package import NIOCore
package import NIOWebSocket
import SocketIO
import SocketServer

/// Why the bridge ends a live connection.
package struct LiveEnding: Equatable, Sendable {
    let code: WebSocketErrorCode
    let reason: String
    /// Whether the device would only be refused again if it connected as before.
    var isFinal = false

    static let noToken = LiveEnding(code: .policyViolation, reason: "no token in time")
    static let badToken = LiveEnding(
        code: .policyViolation, reason: "the token is not valid", isFinal: true)
    static let expiredToken = LiveEnding(
        code: .policyViolation, reason: "the token has expired")
    static let otherPerson = LiveEnding(
        code: .policyViolation, reason: "another person's token", isFinal: true)
    static let endedSession = LiveEnding(
        code: .policyViolation, reason: "the session has ended", isFinal: true)
    static let revokedToken = LiveEnding(
        code: .policyViolation, reason: "the token has been revoked or has run out", isFinal: true)
    static let endedLink = LiveEnding(
        code: .policyViolation, reason: "the link no longer works", isFinal: true)
    static let uncheckedToken = LiveEnding(
        code: .unknown(1013), reason: "the token cannot be checked now: try again")
    static let tooSlow = LiveEnding(
        code: .unknown(1013), reason: "too slow: sync, then follow again")
    static let gone = LiveEnding(code: .goingAway, reason: "")
}

extension LiveEnding {
    init(_ error: AccessTokenError) {
        switch error {
        case .expired: self = .expiredToken
        case .ended: self = .endedSession
        case .invalid: self = .badToken
        case .unconfirmed: self = .uncheckedToken
        case .revoked: self = .revokedToken
        case .linkRevoked: self = .endedLink
        }
    }
}

/// A device's connection, in one of the protocols that the bridge speaks.
package protocol LiveLine: Sendable {
    /// Passes on what the device asks for, until the connection ends.
    func read(for session: LiveSession) async

    /// Returns when the device has room for more.
    func write(_ texts: [String]) async throws

    /// Asks the device whether it is still there, if the protocol does not do so by itself.
    func ping() async throws

    /// - Parameter isWelcome: whether the device has shown a valid token.
    func close(_ ending: LiveEnding, isWelcome: Bool) async throws
}

/// The plain protocol: JSON in WebSocket frames.
package struct FrameLine: LiveLine {
    private let inbound: NIOAsyncChannelInboundStream<WebSocketFrame>
    private let outbound: NIOAsyncChannelOutboundWriter<WebSocketFrame>

    package init(
        _ inbound: NIOAsyncChannelInboundStream<WebSocketFrame>,
        _ outbound: NIOAsyncChannelOutboundWriter<WebSocketFrame>
    ) {
        self.inbound = inbound
        self.outbound = outbound
    }

    package func read(for session: LiveSession) async {
        do {
            for try await message in inbound {
                switch message.opcode {
                case .text: await session.hear(String(buffer: message.data))
                case .ping:
                    try await outbound.write(
                        WebSocketFrame(fin: true, opcode: .pong, data: message.data))
                case .connectionClose: return try await outbound.write(.closing(.normalClosure, ""))
                default: break
                }
            }
        } catch {
            // The connection is broken, or `FrameGuard` has closed it and told the device why.
        }
    }

    package func write(_ texts: [String]) async throws {
        try await outbound.write(
            contentsOf: texts.map {
                WebSocketFrame(fin: true, opcode: .text, data: ByteBuffer(string: $0))
            })
    }

    package func ping() async throws {
        try await outbound.write(WebSocketFrame(fin: true, opcode: .ping, data: ByteBuffer()))
    }

    package func close(_ ending: LiveEnding, isWelcome: Bool) async throws {
        try await outbound.write(.closing(ending.code, ending.reason))
    }
}
