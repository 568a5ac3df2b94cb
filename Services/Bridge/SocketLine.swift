package import SocketIO

/// Socket.IO: what the plain protocol says in objects with one key are events here. A request that
/// waits for an answer gets it as such.
package struct SocketLine: LiveLine {
    private let next: @Sendable () async -> EngineMessage?
    private let send: @Sendable ([EngineMessage]) async throws -> Void
    private let closeAfter: @Sendable ([EngineMessage]) -> Void

    /// - Parameter next: the device's next message, or nil at the end.
    /// - Parameter send: returns when the device has been given the messages.
    /// - Parameter close: closes the connection after these messages.
    package init(
        next: @escaping @Sendable () async -> EngineMessage?,
        send: @escaping @Sendable ([EngineMessage]) async throws -> Void,
        close: @escaping @Sendable ([EngineMessage]) -> Void
    ) {
        self.next = next
        self.send = send
        closeAfter = close
    }

    package func read(for session: LiveSession) async {
        var socket = SocketSession(bytesMax: LiveServer.messageBytesMax)
        while let message = await next() {
            do throws(SocketFault) {
                switch try socket.take(message) {
                case .connect(let namespace, let auth):
                    let id = String(UInt64.random(in: .min ... .max), radix: 36)
                    await session.hear(
                        auth, answer: .welcome(Self.text(SocketSession.accept(namespace, id: id))))
                case .unknownNamespace(let refusal): try? await send([refusal])
                case .event(let event): await hear(event, for: session)
                case .disconnect: session.leave()
                case .ack, nil: break
                }
            } catch {
                // The protocol wants the connection closed.
                return
            }
        }
    }

    private func hear(_ event: SocketEvent, for session: LiveSession) async {
        let text = "{\(JSONText.quoted(event.name)):\(event.arguments.first ?? "null")}"
        let answer: LiveAnswer = event.id == nil ? .messages : .answer(event)
        guard let request = LiveRequest(text), !request.isEmpty else {
            let form = Self.arguments[event.name].map { "\(event.name) takes \($0)." }
            return session.fail(
                "malformed", form ?? "The events are token, follow, unfollow and open.", answer)
        }
        await session.hear(request, answer)
    }

    private static let arguments = [
        "token": "the token as a string",
        "follow": #"an array of objects: [{"list": id, "context"?: base64, "items"?: true}]"#,
        "unfollow": "an array of the ids of lists", "open": "an array of the ids of lists",
    ]

    package func write(_ texts: [String]) async throws {
        try await send(texts.map(EngineMessage.text))
    }

    /// Engine.IO has a heartbeat of its own.
    package func ping() {}

    /// Clients of Socket.IO connect again by themselves when the connection ends, but not after
    /// they were refused or disconnected.
    package func close(_ ending: LiveEnding, isWelcome: Bool) {
        guard ending.isFinal else { return closeAfter([]) }
        closeAfter([
            isWelcome
                ? .text(SocketPacket(.disconnect).text)
                : SocketSession.refuse(SocketPacket.mainNamespace, ending.reason)
        ])
    }

    private static func text(_ message: EngineMessage) -> String {
        if case .text(let text) = message { text } else { "" }
    }
}
