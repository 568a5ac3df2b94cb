import CLibZMQ

/// Owns a ZeroMQ context, which ends after the last of its sockets. Ending it blocks until closed
/// sockets have sent what they hold, at most for their linger time.
final class ZeroMQContext {
    fileprivate let raw: UnsafeMutableRawPointer

    init() throws(ZeroMQError) {
        guard let raw = zmq_ctx_new() else { throw .unavailable(lastErrorText()) }
        self.raw = raw
    }

    deinit {
        while zmq_ctx_term(raw) != 0, zmq_errno() == EINTR {}
    }
}

/// Owns one socket, and keeps its context alive.
final class Socket: @unchecked Sendable {  // guard: one thread at a time uses it
    enum Kind {
        case publisher
        case subscriber
        case doorkeeper

        fileprivate var type: Int32 {
            switch self {
            case .publisher: ZMQ_PUB
            case .subscriber: ZMQ_SUB
            case .doorkeeper: ZMQ_ROUTER
            }
        }
    }

    enum SendOutcome {
        case sent
        /// The peer's queue is full: it has reached the high-water mark.
        case full
        case failed(String)
    }

    let raw: UnsafeMutableRawPointer
    private let context: ZeroMQContext

    init(_ kind: Kind, in context: ZeroMQContext, highWaterMark: Int, curve: CurveRole?)
        throws(ZeroMQError)
    {
        guard let raw = zmq_socket(context.raw, kind.type) else {
            throw .unavailable(lastErrorText())
        }
        self.raw = raw
        self.context = context
        let mark = Int32(clamping: highWaterMark)
        try set(ZMQ_LINGER, ZeroMQLimits.lingerMilliseconds)
        try set(ZMQ_CONNECT_TIMEOUT, ZeroMQLimits.connectMilliseconds)
        try set(ZMQ_RECONNECT_IVL, ZeroMQLimits.reconnectMilliseconds)
        try set(ZMQ_RECONNECT_IVL_MAX, ZeroMQLimits.reconnectMillisecondsMax)
        try set(ZMQ_HEARTBEAT_IVL, ZeroMQLimits.heartbeatMilliseconds)
        try set(ZMQ_HEARTBEAT_TIMEOUT, 3 * ZeroMQLimits.heartbeatMilliseconds)
        // A subscriber sends its subscriptions to its peers, and they count towards the send limit.
        // With any limit some could be lost without an error.
        try set(ZMQ_SNDHWM, kind == .publisher ? mark : 0)
        try set(ZMQ_RCVHWM, kind == .subscriber ? mark : 0)
        if kind == .publisher { try set(ZMQ_XPUB_NODROP, 1) }
        if kind == .subscriber { try set(Int64(ZeroMQLimits.frameBytes), for: ZMQ_MAXMSGSIZE) }
        if let curve { try secure(curve) }
    }

    deinit {
        zmq_close(raw)
    }

    func bind(_ endpoint: String) throws(ZeroMQError) {
        try takeFamily(of: endpoint)
        guard zmq_bind(raw, endpoint) == 0 else { throw failure(to: "bind", endpoint) }
    }

    func connect(_ endpoint: String) throws(ZeroMQError) {
        try takeFamily(of: endpoint)
        guard zmq_connect(raw, endpoint) == 0 else { throw failure(to: "connect to", endpoint) }
    }

    /// IPv6 is for addresses in brackets only. With it, a name would be resolved to its IPv6 address
    /// alone, where a bridge need not listen.
    private func takeFamily(of endpoint: String) throws(ZeroMQError) {
        try set(ZMQ_IPV6, endpoint.contains("[") ? 1 : 0)
    }

    /// The address that the socket is bound to, with the port that was chosen.
    func lastEndpoint() throws(ZeroMQError) -> String {
        var text = [UInt8](repeating: 0, count: 256)
        var length = text.count
        guard zmq_getsockopt(raw, ZMQ_LAST_ENDPOINT, &text, &length) == 0 else {
            throw .unavailable(lastErrorText())
        }
        return String(decoding: text.prefix(max(0, length - 1)), as: UTF8.self)
    }

    func subscribe(_ prefix: String) throws(ZeroMQError) {
        try set(Array(prefix.utf8), for: ZMQ_SUBSCRIBE)
    }

    func unsubscribe(_ prefix: String) throws(ZeroMQError) {
        try set(Array(prefix.utf8), for: ZMQ_UNSUBSCRIBE)
    }

    private func failure(to verb: String, _ endpoint: String) -> ZeroMQError {
        let text = "cannot \(verb) \(endpoint): \(lastErrorText())"
        return [EINVAL, EPROTONOSUPPORT, ENOCOMPATPROTO].contains(zmq_errno())
            ? .misuse(text) : .unavailable(text)
    }
}

// MARK: - Options
extension Socket {
    private func secure(_ role: CurveRole) throws(ZeroMQError) {
        guard CurveKeyPair.isCurveSupported else {
            throw .misuse("this build of libzmq has no CURVE")
        }
        switch role {
        case .server(let keys):
            try set(ZMQ_CURVE_SERVER, 1)
            try set(Array("larder".utf8), for: ZMQ_ZAP_DOMAIN)
            try set(keys, serverPublicKey: nil)
        case .client(let keys, let serverPublicKey):
            try set(keys, serverPublicKey: serverPublicKey)
        }
    }

    private func set(_ keys: CurveKeyPair, serverPublicKey: String?) throws(ZeroMQError) {
        try set(Array(keys.publicKey.utf8) + [0], for: ZMQ_CURVE_PUBLICKEY)
        try set(Array(keys.secretKey.utf8) + [0], for: ZMQ_CURVE_SECRETKEY)
        if let serverPublicKey {
            try set(Array(serverPublicKey.utf8) + [0], for: ZMQ_CURVE_SERVERKEY)
        }
    }

    private func set(_ option: Int32, _ value: Int32) throws(ZeroMQError) {
        try check(
            withUnsafeBytes(of: value) { zmq_setsockopt(raw, option, $0.baseAddress, $0.count) },
            option)
    }

    private func set(_ value: Int64, for option: Int32) throws(ZeroMQError) {
        try check(
            withUnsafeBytes(of: value) { zmq_setsockopt(raw, option, $0.baseAddress, $0.count) },
            option)
    }

    private func set(_ value: [UInt8], for option: Int32) throws(ZeroMQError) {
        try check(
            value.withUnsafeBytes { zmq_setsockopt(raw, option, $0.baseAddress, $0.count) }, option)
    }

    private func check(_ status: Int32, _ option: Int32) throws(ZeroMQError) {
        guard status == 0 else {
            throw .misuse("socket option \(option) was refused: \(lastErrorText())")
        }
    }
}

// MARK: - Messages
extension Socket {
    /// Sends a message without ever blocking.
    func send(_ frames: [[UInt8]]) -> SendOutcome {
        for (index, frame) in frames.enumerated() {
            let more = index < frames.count - 1 ? ZMQ_SNDMORE : 0
            let sent = frame.withUnsafeBytes {
                zmq_send(raw, $0.baseAddress, $0.count, ZMQ_DONTWAIT | more)
            }
            guard sent < 0 else { continue }
            return zmq_errno() == EAGAIN ? .full : .failed(lastErrorText())
        }
        return .sent
    }

    /// Returns the next message with all its frames, or nil if none has arrived. A message with too
    /// many frames is returned as an empty one.
    func receive() -> [[UInt8]]? {
        var frames: [[UInt8]] = []
        var count = 0
        while true {
            guard let (frame, isLast) = receiveFrame() else { return nil }
            count += 1
            if count <= ZeroMQLimits.framesInMessage { frames.append(frame) }
            if isLast { return count <= ZeroMQLimits.framesInMessage ? frames : [] }
        }
    }

    private func receiveFrame() -> (frame: [UInt8], isLast: Bool)? {
        var message = zmq_msg_t()
        zmq_msg_init(&message)
        defer { zmq_msg_close(&message) }
        while zmq_msg_recv(&message, raw, ZMQ_DONTWAIT) < 0 {
            guard zmq_errno() == EINTR else { return nil }
        }
        let bytes = UnsafeRawBufferPointer(
            start: zmq_msg_data(&message), count: zmq_msg_size(&message))
        return (Array(bytes), zmq_msg_more(&message) == 0)
    }
}

private func lastErrorText() -> String {
    zmq_strerror(zmq_errno()).map { String(cString: $0) } ?? "unknown error"
}
