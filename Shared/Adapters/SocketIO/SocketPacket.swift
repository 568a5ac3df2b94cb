/// A packet of Socket.IO, version 5. Its content stays JSON text, as it came.
package struct SocketPacket: Hashable, Sendable {
    package enum Kind: Int, Sendable {
        case connect, disconnect, event, ack, connectError, binaryEvent, binaryAck

        var isBinary: Bool { self == .binaryEvent || self == .binaryAck }
    }

    package static let mainNamespace = "/"

    package var kind: Kind
    package var namespace: String
    /// Links an event with the answer to it.
    package var id: UInt64?
    package var json: String?
    /// How many binary messages follow and belong to this packet.
    package var attachments: Int

    package init(
        _ kind: Kind, in namespace: String = mainNamespace, id: UInt64? = nil,
        json: String? = nil, attachments: Int = 0
    ) {
        self.kind = kind
        self.namespace = namespace
        self.id = id
        self.json = json
        self.attachments = attachments
    }

    /// Parses the text of a message, or returns nil if it is malformed.
    package init?(_ text: String) {
        var rest = Substring(text)
        guard let digit = rest.popFirst(),
            let number = digit.isASCII ? digit.wholeNumberValue : nil,
            let kind = Kind(rawValue: number)
        else { return nil }
        self.init(kind)
        if kind.isBinary {
            guard let count = Self.number(from: &rest), rest.popFirst() == "-" else { return nil }
            attachments = Int(clamping: count)
        }
        if rest.first == "/" {
            let end = rest.firstIndex(of: ",") ?? rest.endIndex
            namespace = String(rest[..<end])
            rest = rest[end...].dropFirst()
        }
        if rest.first?.isDigit == true {
            guard let id = Self.number(from: &rest) else { return nil }
            self.id = id
        }
        json = rest.isEmpty ? nil : String(rest)
    }

    package var text: String {
        "\(kind.rawValue)" + (kind.isBinary ? "\(attachments)-" : "")
            + (namespace == Self.mainNamespace ? "" : namespace + ",") + (id.map { "\($0)" } ?? "")
            + (json ?? "")
    }

    private static func number(from rest: inout Substring) -> UInt64? {
        let digits = rest.prefix(while: \.isDigit)
        rest = rest[digits.endIndex...]
        return UInt64(digits)
    }
}

extension Character {
    fileprivate var isDigit: Bool { isASCII && isNumber }
}
