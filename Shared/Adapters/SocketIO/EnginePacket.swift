import Foundation

/// What an application sends over Engine.IO: text or bytes.
package enum EngineMessage: Hashable, Sendable {
    case text(String)
    case binary([UInt8])

    /// Bytes of the content.
    package var size: Int {
        switch self {
        case .text(let text): text.utf8.count
        case .binary(let bytes): bytes.count
        }
    }
}

/// A packet of Engine.IO, version 4, in its two forms: one WebSocket message, or a part of a
/// payload for HTTP.
package enum EnginePacket: Hashable, Sendable {
    /// The handshake in JSON.
    case open(String)
    case close
    case ping(String)
    case pong(String)
    case message(EngineMessage)
    case upgrade
    case noop

    /// Between the packets of a payload.
    private static let separator: Unicode.Scalar = "\u{1e}"
    /// Packets of one payload. More are refused: each takes memory of its own.
    package static let packetsMax = 1_000

    /// Parses the text of a WebSocket message, or nil if it is no packet.
    package init?(_ text: Substring) {
        let content = String(text.unicodeScalars.dropFirst())
        switch text.unicodeScalars.first {
        case "0": self = .open(content)
        case "1": self = .close
        case "2": self = .ping(content)
        case "3": self = .pong(content)
        case "4": self = .message(.text(content))
        case "5": self = .upgrade
        case "6": self = .noop
        default: return nil
        }
    }

    /// The packet as text. Bytes are in base64, as payloads have them.
    package var text: String {
        switch self {
        case .open(let handshake): "0" + handshake
        case .close: "1"
        case .ping(let content): "2" + content
        case .pong(let content): "3" + content
        case .message(.text(let text)): "4" + text
        case .message(.binary(let bytes)): "b" + Data(bytes).base64EncodedString()
        case .upgrade: "5"
        case .noop: "6"
        }
    }

    package static func payload(_ packets: [EnginePacket]) -> String {
        packets.map(\.text).joined(separator: String(separator))
    }

    /// Parses a payload, or returns nil if any part of it is no packet.
    package static func packets(in payload: String) -> [EnginePacket]? {
        let parts = payload.unicodeScalars.split(
            separator: separator, maxSplits: packetsMax, omittingEmptySubsequences: false
        ).map(Substring.init)
        guard parts.count <= packetsMax else { return nil }
        var packets: [EnginePacket] = []
        for part in parts {
            guard
                let packet = part.utf8.first == UInt8(ascii: "b")
                    ? binary(part) : EnginePacket(part)
            else {
                return nil
            }
            packets.append(packet)
        }
        return packets
    }

    private static func binary(_ part: Substring) -> EnginePacket? {
        Data(base64Encoded: String(part.dropFirst())).map { .message(.binary([UInt8]($0))) }
    }
}
