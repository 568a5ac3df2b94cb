import NIOCore
import NIOHTTP1
import NIOWebSocket
import SocketIO

/// An Engine.IO session together with the requests and WebSockets that carry it. Everything here
/// happens on the event loop.
final class EngineLink {
    /// Messages that may wait for the application. While there are more, nothing is read from the
    /// client.
    private static let inboxMax = 8
    private static let upgradeTime = TimeAmount.seconds(10)
    /// Time for a client to answer that its WebSocket is being closed.
    private static let farewellTime = TimeAmount.seconds(2)

    let id: String
    private let loop: any EventLoop
    private let onEnd: (String) -> Void
    private var session: EngineSession
    /// The GET that waits, and the POST that is not answered yet.
    private var get: HTTPReply?
    private var post: HTTPReply?
    private var socket: (any Channel)?
    private var candidate: (any Channel)?
    private var timer: Scheduled<Void>?

    private var inbox = CircularBuffer<EngineMessage>()
    private var reader: EventLoopPromise<EngineMessage?>?
    /// Whether nothing is read from the client, because the application is behind.
    private var isHeld = false
    private var written: EventLoopFuture<Void>
    private var senders: [EventLoopPromise<Void>] = []

    var isOpen: Bool { session.isOpen }

    /// Begins a session with the GET or the WebSocket that asked for it.
    init(
        _ limits: EngineLimits, prefix: String, get: HTTPReply? = nil, socket: (any Channel)? = nil,
        on loop: any EventLoop, onEnd: @escaping (String) -> Void
    ) {
        id =
            prefix + String(UInt64.random(in: .min ... .max), radix: 36)
            + String(UInt64.random(in: .min ... .max), radix: 36)
        self.loop = loop
        self.onEnd = onEnd
        self.get = get
        self.socket = socket
        written = loop.makeSucceededVoidFuture()
        let (session, steps) = EngineSession.begin(
            id, socket == nil ? .polling : .webSocket, limits)
        self.session = session
        run(steps)
    }

    // MARK: - The application

    func next() -> EventLoopFuture<EngineMessage?> {
        if let message = inbox.popFirst() {
            if inbox.isEmpty { release() }
            return loop.makeSucceededFuture(message)
        }
        guard session.isOpen else { return loop.makeSucceededFuture(nil) }
        let promise = loop.makePromise(of: EngineMessage?.self)
        reader = promise
        return promise.futureResult
    }

    /// The future completes when the client has been given everything that was sent so far.
    func send(_ messages: [EngineMessage]) -> EventLoopFuture<Void> {
        guard session.isOpen else { return loop.makeFailedFuture(ChannelError.ioOnClosedChannel) }
        let promise = loop.makePromise(of: Void.self)
        senders.append(promise)
        run(session.send(messages))
        return promise.futureResult
    }

    func close(after farewell: [EngineMessage]) {
        run(session.send(farewell))
        run(session.close(isFinal: !farewell.isEmpty))
        dismissProgram()
    }

    // MARK: - Requests

    /// Returns false if the GET has to be refused.
    func poll(_ reply: HTTPReply) -> Bool {
        let (isTaken, steps) = session.poll()
        if isTaken { get = reply }
        run(steps)
        return isTaken
    }

    /// Returns false if the POST has to be refused.
    func beginPost() -> Bool {
        let (isTaken, steps) = session.beginPost()
        run(steps)
        return isTaken
    }

    /// - Parameter payload: nil if it was too long.
    func post(_ payload: String?, _ reply: HTTPReply) {
        guard session.isOpen else {
            return reply.sendJSON(.badRequest, EngineRefusal.unknownSession.json)
        }
        let packets = payload.flatMap(EnginePacket.packets)
        if packets != nil { post = reply }
        run(session.post(packets))
        if packets == nil {
            reply.sendJSON(
                payload == nil ? .payloadTooLarge : .badRequest, EngineRefusal.badRequest.json)
        } else if !isHeld {
            answerPost()
        }
    }

    private func answerPost() {
        guard let reply = post else { return }
        post = nil
        session.endPost()
        reply.send(.ok, "ok")
    }

    // MARK: - WebSockets

    /// Returns false if the WebSocket may not take the place of polling.
    func offer(_ channel: any Channel) -> Bool {
        guard session.offerCandidate() else { return false }
        candidate = channel
        loop.assumeIsolated().scheduleTask(in: Self.upgradeTime) {
            if self.candidate === channel { self.run(self.session.dropCandidate()) }
        }
        return true
    }

    func take(_ packet: EnginePacket?, from channel: any Channel) {
        if channel === socket {
            run(session.take(packet))
        } else if channel === candidate {
            run(session.takeFromCandidate(packet))
        }
    }

    /// The connection that carries a request or a WebSocket is gone. What was under way on it may
    /// be lost, so the session is over, unless it was only a candidate.
    func lose(_ channel: any Channel) {
        if channel === candidate {
            candidate = nil
            run(session.dropCandidate())
        } else if channel === socket || channel === get?.channel {
            end()
        }
    }

    func end() { run(session.end()) }

    // MARK: - Doing what the session wants

    private func run(_ steps: [EngineSession.Step]) {
        for step in steps {
            switch step {
            case .answer(let packets): answer(packets)
            case .write(let packet):
                if let socket { written = Self.write(packet, to: socket) }
            case .writeToCandidate(let packet):
                if let candidate { _ = Self.write(packet, to: candidate) }
            case .adoptCandidate: (socket, candidate) = (candidate, nil)
            case .closeCandidate:
                if let candidate { dismiss(candidate) }
                candidate = nil
            case .hear(let message): hear(message)
            case .wait(let time):
                timer?.cancel()
                timer = loop.assumeIsolated().scheduleTask(in: TimeAmount(time)) {
                    self.run(self.session.timeIsUp(isHeld: self.isHeld))
                }
            case .end: finish()
            }
        }
        guard session.isDrained, !senders.isEmpty else { return }
        for sender in senders { written.cascade(to: sender) }
        senders = []
    }

    private func answer(_ packets: [EnginePacket]) {
        guard let reply = get else { return }
        get = nil
        written = reply.send(.ok, EnginePacket.payload(packets))
        written.assumeIsolated().whenFailure { _ in self.end() }
    }

    private static func write(_ packet: EnginePacket, to channel: any Channel)
        -> EventLoopFuture<Void>
    {
        let frame =
            if case .message(.binary(let bytes)) = packet {
                WebSocketFrame(fin: true, opcode: .binary, data: ByteBuffer(bytes: bytes))
            } else {
                WebSocketFrame(fin: true, opcode: .text, data: ByteBuffer(string: packet.text))
            }
        return channel.writeAndFlush(frame)
    }

    private func hear(_ message: EngineMessage) {
        if let reader {
            self.reader = nil
            return reader.succeed(message)
        }
        inbox.append(message)
        guard inbox.count > Self.inboxMax, !isHeld else { return }
        isHeld = true
        _ = socket?.setOption(.autoRead, value: false)
    }

    /// Reads from the client again.
    private func release() {
        guard isHeld else { return }
        isHeld = false
        _ = socket?.setOption(.autoRead, value: true)
        answerPost()
    }

    /// Ends whatever the program waits for.
    private func dismissProgram() {
        reader?.succeed(nil)
        reader = nil
        for sender in senders { sender.fail(ChannelError.ioOnClosedChannel) }
        senders = []
    }

    private func finish() {
        timer?.cancel()
        release()
        dismissProgram()
        if let socket { dismiss(socket) }
        socket = nil
        onEnd(id)
    }

    /// Says that the WebSocket is being closed. The client answers that, and with this the
    /// connection ends; if it does not, the connection ends soon anyway.
    private func dismiss(_ channel: any Channel) {
        channel.writeAndFlush(WebSocketFrame.closing(.normalClosure, ""), promise: nil)
        let alarm = loop.scheduleTask(in: Self.farewellTime) { channel.close(promise: nil) }
        channel.closeFuture.whenComplete { _ in alarm.cancel() }
    }
}
