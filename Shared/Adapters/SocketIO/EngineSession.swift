/// The times of Engine.IO's heartbeat, and how much a client may send at once.
package struct EngineLimits: Hashable, Sendable {
    package var pingInterval: Duration
    package var pingTimeout: Duration
    package var payloadBytesMax: Int

    package init(pingInterval: Duration, pingTimeout: Duration, payloadBytesMax: Int) {
        self.pingInterval = pingInterval
        self.pingTimeout = pingTimeout
        self.payloadBytesMax = payloadBytesMax
    }

    /// The content of the open packet.
    func handshake(_ id: String, _ transport: EngineTransport) -> String {
        let upgrades = transport == .polling ? #"["websocket"]"# : "[]"
        return #"{"sid":"\#(id)","upgrades":\#(upgrades),"#
            + #""pingInterval":\#(pingInterval.wholeMilliseconds),"#
            + #""pingTimeout":\#(pingTimeout.wholeMilliseconds),"maxPayload":\#(payloadBytesMax)}"#
    }
}

/// The server's side of one Engine.IO session. Pure: it is told what happens, and returns what is
/// to be done, in order.
package struct EngineSession: Sendable {
    package enum Step: Hashable, Sendable {
        /// Answers the GET that waits.
        case answer([EnginePacket])
        /// Writes to the WebSocket that carries the session.
        case write(EnginePacket)
        /// Writes to the WebSocket that is to take the place of polling.
        case writeToCandidate(EnginePacket)
        /// From now on that WebSocket carries the session.
        case adoptCandidate
        case closeCandidate
        /// Passes a message on to the application.
        case hear(EngineMessage)
        /// Calls `timeIsUp` after this time, instead of any earlier call that is still to come.
        case wait(Duration)
        /// The session is over. What carries it is closed.
        case end
    }

    private enum Life {
        case open
        /// The server has closed the session. The next GET takes what is left.
        case closing
        case ended
    }

    private enum Candidate {
        case none, connected, probed
    }

    /// Packets that one GET is answered with. `python-socketio` takes no more.
    private static let answerMax = 16

    private let limits: EngineLimits
    private var transport: EngineTransport
    private var life = Life.open
    private var candidate = Candidate.none
    private var isPolled = false
    private var isPosted = false
    private var isPongDue = false
    private var waiting: [EnginePacket] = []

    /// Whether everything that was sent has been given to a request or a WebSocket.
    package var isDrained: Bool { waiting.isEmpty }
    package var isOpen: Bool { life == .open }

    /// Begins a session with the request that asked for it.
    package static func begin(_ id: String, _ transport: EngineTransport, _ limits: EngineLimits)
        -> (EngineSession, [Step])
    {
        var session = EngineSession(limits: limits, transport: transport)
        session.isPolled = transport == .polling
        let steps = session.put([.open(limits.handshake(id, transport))])
        return (session, steps + [.wait(limits.pingInterval)])
    }

    private init(limits: EngineLimits, transport: EngineTransport) {
        self.limits = limits
        self.transport = transport
    }

    // MARK: - The application

    package mutating func send(_ messages: [EngineMessage]) -> [Step] {
        life == .open ? put(messages.map(EnginePacket.message)) : []
    }

    /// Closes the session after what was sent before.
    ///
    /// `python-socketio` never reconnects after a close packet, whereas every client does after a
    /// GET that was refused. So only a client that is to stay away gets that packet. For any other,
    /// the session ends as if the server had lost it, and the next GET finds none.
    ///
    /// - Parameter isFinal: whether the client is to stay away.
    package mutating func close(isFinal: Bool) -> [Step] {
        guard life == .open else { return [] }
        let steps = isFinal && transport == .polling ? put([.close]) : []
        guard !waiting.isEmpty else { return steps + end() }
        life = .closing
        return steps + dropCandidate() + [.wait(limits.pingTimeout)]
    }

    // MARK: - HTTP

    /// A GET has come. If it is not taken, it is refused; a second one also ends the session.
    package mutating func poll() -> (isTaken: Bool, steps: [Step]) {
        guard transport == .polling, life != .ended else { return (false, []) }
        guard !isPolled else { return (false, put([.close]) + end()) }
        isPolled = true
        let steps = put([])
        if life == .closing { return (true, waiting.isEmpty ? steps + end() : steps) }
        // The client waits for the end of its GET before it changes to the WebSocket.
        return (true, candidate == .probed ? steps + release() : steps)
    }

    /// A POST has begun. If it is not taken, it is refused; a second one also ends the session.
    package mutating func beginPost() -> (isTaken: Bool, steps: [Step]) {
        guard transport == .polling, life == .open else { return (false, []) }
        guard !isPosted else { return (false, end()) }
        isPosted = true
        return (true, [])
    }

    /// The POST's whole payload is there; nil if it is malformed or too long, which ends the
    /// session.
    package mutating func post(_ packets: [EnginePacket]?) -> [Step] {
        guard life == .open else { return [] }
        guard let packets else { return end() }
        return packets.flatMap { take($0) }
    }

    /// The POST has been answered, so that the next may come.
    package mutating func endPost() { isPosted = false }

    // MARK: - WebSockets

    /// A WebSocket wants to take the place of polling. Returns whether it may try.
    package mutating func offerCandidate() -> Bool {
        guard transport == .polling, life == .open, candidate == .none else { return false }
        candidate = .connected
        return true
    }

    package mutating func takeFromCandidate(_ packet: EnginePacket?) -> [Step] {
        switch (packet, candidate) {
        case (.ping("probe"), .connected):
            candidate = .probed
            return [.writeToCandidate(.pong("probe"))] + release()
        case (.upgrade, .probed):
            let steps = release() + [.adoptCandidate]
            candidate = .none
            transport = .webSocket
            return steps + put([])
        default: return dropCandidate()
        }
    }

    /// The candidate is gone or late. The session goes on with polling.
    package mutating func dropCandidate() -> [Step] {
        guard candidate != .none else { return [] }
        candidate = .none
        return [.closeCandidate]
    }

    /// A packet has come over the WebSocket that carries the session; nil if it was none.
    package mutating func take(_ packet: EnginePacket?) -> [Step] {
        guard life == .open else { return [] }
        switch packet {
        case .message(let message): return [.hear(message)]
        case .pong:
            guard isPongDue else { return [] }
            isPongDue = false
            return [.wait(limits.pingInterval)]
        case .close: return end()
        case .open, .upgrade, .noop: return []
        // Only servers send pings, except for the probe of a candidate.
        case .ping, nil: return end()
        }
    }

    // MARK: - Time and loss

    /// - Parameter isHeld: whether the server is not reading from the client at the moment, so that
    ///   a pong may be on its way.
    package mutating func timeIsUp(isHeld: Bool = false) -> [Step] {
        guard life == .open else { return end() }
        if isPongDue { return isHeld ? [.wait(limits.pingTimeout)] : end() }
        isPongDue = true
        return put([.ping("")]) + [.wait(limits.pingTimeout)]
    }

    /// Ends the session at once: what carried it is lost. A GET that waits gets nothing, and the
    /// next is refused.
    package mutating func end() -> [Step] {
        guard life != .ended else { return [] }
        life = .ended
        waiting = []
        return release() + dropCandidate() + [.end]
    }

    private mutating func put(_ packets: [EnginePacket]) -> [Step] {
        waiting += packets
        guard !waiting.isEmpty, transport == .webSocket || isPolled else { return [] }
        if transport == .webSocket {
            defer { waiting = [] }
            return waiting.map(Step.write)
        }
        isPolled = false
        defer { waiting.removeFirst(min(Self.answerMax, waiting.count)) }
        return [.answer(Array(waiting.prefix(Self.answerMax)))]
    }

    /// Answers the GET that waits, if there is one, with nothing.
    private mutating func release() -> [Step] {
        guard isPolled else { return [] }
        isPolled = false
        return [.answer([.noop])]
    }
}

extension Duration {
    fileprivate var wholeMilliseconds: Int64 {
        components.seconds * 1_000 + components.attoseconds / 1_000_000_000_000_000
    }
}
