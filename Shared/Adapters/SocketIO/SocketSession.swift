/// The client has broken the protocol. The connection has to be closed.
package struct SocketFault: Error, Hashable, Sendable {
    package let reason: String

    init(_ reason: String) { self.reason = reason }
}

/// An event from a client. Its arguments are JSON texts, in which placeholders stand for the
/// attachments.
package struct SocketEvent: Hashable, Sendable {
    package var namespace: String
    package var name: String
    package var arguments: [String]
    package var attachments: [[UInt8]]
    /// Set if the client waits for an answer.
    package var id: UInt64?

    package init(
        namespace: String = SocketPacket.mainNamespace, name: String, arguments: [String],
        attachments: [[UInt8]] = [], id: UInt64? = nil
    ) {
        self.namespace = namespace
        self.name = name
        self.arguments = arguments
        self.attachments = attachments
        self.id = id
    }

    /// The messages that answer the event, with the attachments that the arguments name.
    package func answer(_ arguments: [String], _ attachments: [[UInt8]] = []) -> [EngineMessage] {
        let kind: SocketPacket.Kind = attachments.isEmpty ? .ack : .binaryAck
        return SocketSession.messages(
            SocketPacket(kind, in: namespace, id: id), arguments, attachments)
    }
}

/// The server's side of Socket.IO over one Engine.IO session: which namespaces the client has
/// joined, and the parts of a binary packet that are still to come. Pure.
package struct SocketSession: Sendable {
    package enum Heard: Hashable, Sendable {
        /// The client asks to join a namespace, with `auth` in JSON. The application answers with
        /// `accept` or `refuse`.
        case connect(namespace: String, auth: String)
        /// The client asks for a namespace that there is not. This is to be sent back.
        case unknownNamespace(EngineMessage)
        case event(SocketEvent)
        /// The client has left the namespace.
        case disconnect(namespace: String)
        /// The client has answered an event.
        case ack(namespace: String, id: UInt64, arguments: [String], attachments: [[UInt8]])
    }

    /// Binary messages that may belong to one packet.
    package static let attachmentsMax = 10

    private let namespaces: Set<String>
    private let bytesMax: Int
    private var joined: Set<String> = []
    private var begun: SocketPacket?
    private var attachments: [[UInt8]] = []

    /// - Parameter bytesMax: size of a packet with all its attachments.
    package init(namespaces: Set<String> = [SocketPacket.mainNamespace], bytesMax: Int) {
        self.namespaces = namespaces
        self.bytesMax = bytesMax
    }

    // MARK: - To the client

    package static func accept(_ namespace: String, id: String) -> EngineMessage {
        .text(SocketPacket(.connect, in: namespace, json: #"{"sid":"\#(id)"}"#).text)
    }

    package static func refuse(_ namespace: String, _ reason: String) -> EngineMessage {
        let json = #"{"message":\#(JSONText.quoted(reason))}"#
        return .text(SocketPacket(.connectError, in: namespace, json: json).text)
    }

    package static func event(
        _ name: String, _ arguments: [String], _ attachments: [[UInt8]] = [],
        in namespace: String = SocketPacket.mainNamespace
    ) -> [EngineMessage] {
        let kind: SocketPacket.Kind = attachments.isEmpty ? .event : .binaryEvent
        return messages(
            SocketPacket(kind, in: namespace), [JSONText.quoted(name)] + arguments, attachments)
    }

    fileprivate static func messages(
        _ packet: SocketPacket, _ arguments: [String], _ attachments: [[UInt8]]
    ) -> [EngineMessage] {
        var packet = packet
        packet.json = "[" + arguments.joined(separator: ",") + "]"
        packet.attachments = attachments.count
        return [.text(packet.text)] + attachments.map(EngineMessage.binary)
    }

    // MARK: - From the client

    /// Takes a message. Returns nil if it is only a part of what is to come.
    package mutating func take(_ message: EngineMessage) throws(SocketFault) -> Heard? {
        switch message {
        case .text(let text):
            guard begun == nil else { throw SocketFault("text where an attachment has to come") }
            guard let packet = SocketPacket(text) else { throw SocketFault("malformed packet") }
            guard packet.attachments > 0 else { return try heard(packet) }
            guard packet.attachments <= Self.attachmentsMax, text.utf8.count <= bytesMax else {
                throw SocketFault("too many attachments")
            }
            begun = packet
            return nil
        case .binary(let bytes):
            guard let packet = begun else { throw SocketFault("an attachment to nothing") }
            attachments.append(bytes)
            let size = attachments.reduce(packet.json?.utf8.count ?? 0) { $0 + $1.count }
            guard size <= bytesMax else { throw SocketFault("attachments too large") }
            guard attachments.count == packet.attachments else { return nil }
            defer { (begun, attachments) = (nil, []) }
            return try heard(packet)
        }
    }

    private mutating func heard(_ packet: SocketPacket) throws(SocketFault) -> Heard {
        let namespace = packet.namespace
        if packet.kind == .connect { return try connect(packet) }
        guard joined.contains(namespace) else { throw SocketFault("not connected to \(namespace)") }
        switch packet.kind {
        case .disconnect:
            joined.remove(namespace)
            return .disconnect(namespace: namespace)
        case .event, .binaryEvent:
            let parts = packet.json.flatMap(JSONText.elements) ?? []
            guard let name = parts.first.flatMap(JSONText.string) else {
                throw SocketFault("an event without a name")
            }
            return .event(
                SocketEvent(
                    namespace: namespace, name: name, arguments: Array(parts.dropFirst()),
                    attachments: attachments, id: packet.id))
        case .ack, .binaryAck:
            guard let id = packet.id, let parts = packet.json.flatMap(JSONText.elements) else {
                throw SocketFault("a malformed answer")
            }
            return .ack(
                namespace: namespace, id: id, arguments: parts, attachments: attachments)
        case .connect, .connectError: throw SocketFault("only servers refuse a connection")
        }
    }

    private mutating func connect(_ packet: SocketPacket) throws(SocketFault) -> Heard {
        let auth = packet.json ?? "{}"
        guard JSONText.isObject(auth) else { throw SocketFault("auth is no object") }
        guard namespaces.contains(packet.namespace) else {
            return .unknownNamespace(Self.refuse(packet.namespace, "Invalid namespace"))
        }
        guard joined.insert(packet.namespace).inserted else {
            throw SocketFault("connected to \(packet.namespace) already")
        }
        return .connect(namespace: packet.namespace, auth: auth)
    }
}
