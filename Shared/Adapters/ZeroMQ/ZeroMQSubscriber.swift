package import Logging
import ServiceLifecycle
import Synchronization

/// Binds an address, and receives the messages that publishers send there under the prefixes
/// subscribed to.
///
/// Received messages wait in a buffer of limited size. While it is full, new ones are dropped and
/// counted.
package final class ZeroMQSubscriber: Service {
    private struct State {
        var listener: Listener?
        var prefixes: Set<String> = []
        /// Prefixes that the socket has yet to subscribe to (true) or to give up.
        var changes: [String: Bool] = [:]
        var admitted: Set<String> = []
        var isStarted = false
        var isStopping = false

        /// libzmq counts subscriptions, so a change that undoes a waiting one only takes that back.
        mutating func note(_ prefix: String, _ isWanted: Bool) {
            if changes.removeValue(forKey: prefix) == nil { changes[prefix] = isWanted }
        }
    }

    /// The address for publishers to connect to, with the port that was chosen.
    package let endpoint: String
    /// The key that publishers must know. Nil if connections are not encrypted.
    package let publicKey: String?
    /// The received messages, each as its frames, in order of arrival. For a single reader. Ends
    /// when `run()` returns.
    package let messages: AsyncStream<[[UInt8]]>
    /// The public key of each publisher that makes an encrypted connection, admitted or not. For a
    /// single reader.
    package let arrivals: AsyncStream<String>

    private let logger: Logger
    private let buffer: AsyncStream<[[UInt8]]>.Continuation
    private let arrived: AsyncStream<String>.Continuation
    private let wakeUp: WakeUp
    private let state: Mutex<State>
    private let dropped = Atomic(0)
    private let malformed = Atomic(0)

    /// Binds the address at once. Messages are received only after `run()` was called.
    /// - Parameter address: `tcp://127.0.0.1:*` chooses a free port.
    /// - Parameter keys: with these, connections are encrypted and only admitted publishers get
    ///   through.
    package init(
        bind address: String, keys: CurveKeyPair? = nil, logger: Logger,
        highWaterMark: Int = ZeroMQLimits.highWaterMarkMessages,
        bufferMessagesMax: Int = ZeroMQLimits.bufferMessages
    ) throws(ZeroMQError) {
        let listener = try Listener(bind: address, highWaterMark: max(1, highWaterMark), keys: keys)
        publicKey = keys?.publicKey
        endpoint = try listener.socket.lastEndpoint()
        wakeUp = try WakeUp()
        state = Mutex(State(listener: listener))
        self.logger = logger
        (messages, buffer) = AsyncStream.makeStream(
            bufferingPolicy: .bufferingOldest(bufferMessagesMax))
        (arrivals, arrived) = AsyncStream.makeStream(
            bufferingPolicy: .bufferingNewest(ZeroMQLimits.endpoints))
    }

    /// Messages dropped because the buffer was full.
    package var droppedCount: Int { dropped.load(ordering: .relaxed) }

    /// Messages dropped because they had more frames than `ZeroMQLimits.framesInMessage`.
    package var malformedCount: Int { malformed.load(ordering: .relaxed) }

    /// Subscribes to messages whose first frame begins with `prefix`. This takes effect shortly
    /// after the call.
    package func subscribe(prefix: String) {
        state.withLock { if $0.prefixes.insert(prefix).inserted { $0.note(prefix, true) } }
        wakeUp.signal()
    }

    package func unsubscribe(prefix: String) {
        state.withLock { if $0.prefixes.remove(prefix) != nil { $0.note(prefix, false) } }
        wakeUp.signal()
    }

    /// Sets the public keys of the publishers that may make encrypted connections from now on.
    package func admit(_ keys: Set<String>) {
        state.withLock { $0.admitted = keys }
        wakeUp.signal()
    }

    /// Receives messages until graceful shutdown or cancellation, then closes the socket and ends
    /// `messages`. May be called only once.
    package func run() async throws {
        let isFirst = state.withLock { state in
            defer { state.isStarted = true }
            return !state.isStarted
        }
        guard isFirst else { throw ZeroMQError.misuse("a subscriber runs once") }
        await withTaskCancellationOrGracefulShutdownHandler {
            await onOwnThread(named: "zmq-subscriber") { self.work() }
        } onCancelOrGracefulShutdown: {
            self.state.withLock { $0.isStopping = true }
            self.wakeUp.signal()
        }
        buffer.finish()
        arrived.finish()
    }
}

// MARK: - On the socket's thread
extension ZeroMQSubscriber {
    /// Takes over the only reference to the listener, so that its address is free again when this
    /// returns.
    private func work() {
        var listener = state.withLock { $0.listener.take() }
        while !state.withLock({ $0.isStopping }) {
            if !serve(&listener) { wakeUp.wait(for: listener?.sockets ?? []) }
        }
    }

    /// Does what there is to do. False if no message has arrived.
    private func serve(_ listener: inout Listener?) -> Bool {
        guard let socket = listener?.socket else { return false }
        let (changes, admitted) = state.withLock { state in
            defer { state.changes = [:] }
            return (state.changes, state.admitted)
        }
        for (prefix, isWanted) in changes {
            do {
                if isWanted { try socket.subscribe(prefix) } else { try socket.unsubscribe(prefix) }
            } catch {
                logger.error("a subscription was refused", metadata: ["reason": "\(error)"])
            }
        }
        for key in listener?.doorkeeper?.admit(admitted) ?? [] { arrived.yield(key) }
        return receive(from: socket)
    }

    /// Reads messages that have arrived, at most `receivedInTurn`. False if there were none.
    private func receive(from socket: Socket) -> Bool {
        for turn in 0..<ZeroMQLimits.receivedInTurn {
            guard let frames = socket.receive() else { return turn > 0 }
            if frames.isEmpty {
                malformed.wrappingAdd(1, ordering: .relaxed)
            } else if case .dropped = buffer.yield(frames) {
                dropped.wrappingAdd(1, ordering: .relaxed)
            }
        }
        return true
    }
}
