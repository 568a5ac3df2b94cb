package import Logging
import ServiceLifecycle
import Synchronization

/// Connects to any number of subscribers and sends each message to those that subscribed to a
/// prefix of its first frame.
///
/// Delivery is not guaranteed: a message beyond a limit is dropped and counted.
package final class ZeroMQPublisher: Service {
    private struct State {
        var messages: [[[UInt8]]] = []
        var byteCount = 0
        /// What `setEndpoints` was last called with, until the sockets' thread takes it.
        var endpoints: [String]?
        var isStarted = false
        var isStopping = false

        mutating func add(_ frames: [[UInt8]], messagesMax: Int) {
            let size = frames.reduce(0) { $0 + $1.count }
            guard !isStopping, !frames.isEmpty, frames.count <= ZeroMQLimits.framesInMessage,
                messages.count < messagesMax, byteCount + size <= ZeroMQLimits.queueBytes
            else { return }
            messages.append(frames)
            byteCount += size
        }
    }

    private let logger: Logger
    private let highWaterMark: Int
    private let queueMessagesMax: Int
    private let keys: CurveKeyPair?
    private let wakeUp: WakeUp
    private let state = Mutex(State())
    private let dropped = Atomic(0)
    private let skipped = Atomic(0)

    /// - Parameter highWaterMark: how many messages may wait for one slow or absent subscriber.
    ///   Further ones are not sent to it.
    /// - Parameter keys: its own, for subscribers whose `ZeroMQAddress` has a key.
    package init(
        logger: Logger, highWaterMark: Int = ZeroMQLimits.highWaterMarkMessages,
        queueMessagesMax: Int = ZeroMQLimits.queueMessages, keys: CurveKeyPair? = nil
    ) throws(ZeroMQError) {
        self.logger = logger
        self.highWaterMark = max(1, highWaterMark)
        self.queueMessagesMax = queueMessagesMax
        self.keys = keys
        wakeUp = try WakeUp()
    }

    /// Messages that `publish` refused because the queue was full or the publisher had stopped.
    package var droppedCount: Int { dropped.load(ordering: .relaxed) }

    /// How often a message was not sent to a subscriber, because that had reached its high-water
    /// mark or sending failed.
    package var skippedCount: Int { skipped.load(ordering: .relaxed) }

    /// Sets the subscribers' addresses: connects to new ones and disconnects from those that are
    /// missing. Uses at most `ZeroMQLimits.endpoints`, and ignores the rest. An address to which no
    /// connection could be made is tried again at the next call.
    package func setEndpoints(_ endpoints: [String]) {
        let accepted = Array(Set(endpoints).sorted().prefix(ZeroMQLimits.endpoints))
        state.withLock { $0.endpoints = accepted }
        wakeUp.signal()
    }

    /// Queues a message of one or more frames. False means that it was dropped, because the queue
    /// is full.
    @discardableResult
    package func publish(_ frames: [[UInt8]]) -> Bool { publish(all: [frames]) == 1 }

    /// Queues messages and wakes the sockets' thread once for all of them. Returns how many were
    /// accepted; the others were dropped.
    package func publish(all messages: [[[UInt8]]]) -> Int {
        let (taken, wasEmpty) = state.withLock { state in
            let before = state.messages.count
            for frames in messages { state.add(frames, messagesMax: queueMessagesMax) }
            return (state.messages.count - before, before == 0)
        }
        if taken < messages.count {
            dropped.wrappingAdd(messages.count - taken, ordering: .relaxed)
        }
        // The thread takes all queued messages at once, so only the first one has to wake it.
        if taken > 0, wasEmpty { wakeUp.signal() }
        return taken
    }

    /// Sends messages until graceful shutdown or cancellation, then sends those still queued and
    /// closes the sockets. May be called only once.
    package func run() async throws {
        let isFirst = state.withLock { state in
            defer { state.isStarted = true }
            return !state.isStarted
        }
        guard isFirst else { throw ZeroMQError.misuse("a publisher runs once") }
        await withTaskCancellationOrGracefulShutdownHandler {
            await onOwnThread(named: "zmq-publisher") { self.work() }
        } onCancelOrGracefulShutdown: {
            self.state.withLock { $0.isStopping = true }
            self.wakeUp.signal()
        }
    }
}

// MARK: - On the sockets' thread
extension ZeroMQPublisher {
    private func work() {
        let context: ZeroMQContext
        do { context = try ZeroMQContext() } catch {
            return logger.error("publisher cannot start", metadata: ["reason": "\(error)"])
        }
        var sockets: [(endpoint: String, socket: Socket)] = []
        while true {
            let (messages, endpoints, isStopping) = state.withLock { state in
                defer {
                    state.messages.removeAll(keepingCapacity: state.messages.capacity <= 1_024)
                    state.byteCount = 0
                    state.endpoints = nil
                }
                return (state.messages, state.endpoints, state.isStopping)
            }
            if let endpoints { connect(&sockets, to: endpoints, in: context) }
            for message in messages { send(message, to: sockets) }
            if isStopping { return }
            if messages.isEmpty { wakeUp.wait(for: sockets.map(\.socket)) }
        }
    }

    private func connect(
        _ sockets: inout [(endpoint: String, socket: Socket)], to endpoints: [String],
        in context: ZeroMQContext
    ) {
        sockets.removeAll { !endpoints.contains($0.endpoint) }
        for endpoint in endpoints where !sockets.contains(where: { $0.endpoint == endpoint }) {
            do {
                let address = ZeroMQAddress(endpoint)
                let socket = try Socket(
                    .publisher, in: context, highWaterMark: highWaterMark,
                    curve: role(towards: address))
                try socket.connect(address.endpoint)
                sockets.append((endpoint, socket))
            } catch {
                logger.warning("cannot publish to \(endpoint)", metadata: ["reason": "\(error)"])
            }
        }
    }

    private func role(towards address: ZeroMQAddress) throws(ZeroMQError) -> CurveRole? {
        guard let key = address.key else { return nil }
        guard let keys else { throw .misuse("the subscriber encrypts, and this publisher cannot") }
        return .client(keys, serverPublicKey: key)
    }

    private func send(_ message: [[UInt8]], to sockets: [(endpoint: String, socket: Socket)]) {
        for (endpoint, socket) in sockets {
            switch socket.send(message) {
            case .sent: continue
            case .full: skipped.wrappingAdd(1, ordering: .relaxed)
            case .failed(let reason):
                skipped.wrappingAdd(1, ordering: .relaxed)
                logger.warning(
                    "a message to \(endpoint) was not sent", metadata: ["reason": "\(reason)"])
            }
        }
    }
}
