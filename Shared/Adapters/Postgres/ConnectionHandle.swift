import CLibPQ
import Foundation

/// Why a connection cannot be used any more.
enum Loss: Error {
    case timedOut
    case cancelled
    case broken(String)

    var reason: String {
        switch self {
        case .timedOut: "the deadline passed"
        case .cancelled: "the task was cancelled"
        case .broken(let message): message
        }
    }
}

/// OpenSSL frees its state when a program exits, which crashes the thread of a connection that is
/// still closing. This turns that off, if it comes before any other use. libpq may have no OpenSSL.
private func keepOpenSSLAtExit() {
    typealias Initialise = @convention(c) (UInt64, UnsafeRawPointer?) -> Int32
    guard let symbol = dlsym(dlopen(nil, RTLD_LAZY), "OPENSSL_init_crypto") else { return }
    let noAtExit: UInt64 = 0x80000  // OPENSSL_INIT_NO_ATEXIT
    // If it fails, libpq reports that when it needs OpenSSL.
    _ = unsafeBitCast(symbol, to: Initialise.self)(noAtExit, nil)
}

/// Owns one `PGconn`. It blocks only in `poll`, and never past the deadline it is given.
///
/// After it has thrown a `Loss` it must not be used again.
struct ConnectionHandle: ~Copyable {
    private let raw: OpaquePointer
    private let interrupt: Interrupt

    /// Begins to connect. Call `finishConnecting` next.
    init(_ configuration: PostgresConfiguration, firstHost: Int, interrupt: Interrupt) throws(Loss)
    {
        keepOpenSSLAtExit()
        let parameters = configuration.connectionParameters(firstHost: firstHost)
        let keywords = parameters.map { strdup($0.keyword) }
        let values = parameters.map { strdup($0.value) }
        defer { (keywords + values).forEach { free($0) } }
        let connection = PQconnectStartParams(
            keywords.map { UnsafePointer($0) } + [nil], values.map { UnsafePointer($0) } + [nil], 1)
        guard let connection else { throw .broken("out of memory") }
        raw = connection
        self.interrupt = interrupt
        clibpq_silence_notices(raw)
    }

    deinit {
        interrupt.watch(nil)
        PQfinish(raw)
    }

    func finishConnecting(until deadline: ContinuousClock.Instant) throws(Loss) {
        var awaited = PGRES_POLLING_WRITING
        while awaited != PGRES_POLLING_OK {
            guard awaited != PGRES_POLLING_FAILED, PQstatus(raw) != CONNECTION_BAD else {
                throw broken()
            }
            interrupt.watch(PQsocket(raw))
            try wait(for: awaited == PGRES_POLLING_READING ? POLLIN : POLLOUT, until: deadline)
            interrupt.watch(nil)  // libpq may close this socket and try the next address
            awaited = PQconnectPoll(raw)
        }
        guard PQsetnonblocking(raw, 1) == 0, PQenterPipelineMode(raw) == 1 else { throw broken() }
    }

    /// Lets a cancellation end the waits that follow.
    func watchForInterrupt() {
        interrupt.watch(PQsocket(raw))
    }

    /// Whether the connection still looks open. Sends nothing: it only reads what the server sent
    /// while the connection was idle.
    func isAliveWhileIdle() -> Bool {
        var socket = pollfd(fd: PQsocket(raw), events: Int16(POLLIN), revents: 0)
        while PQstatus(raw) == CONNECTION_OK {
            guard poll(&socket, 1, 0) > 0 else { return true }
            guard PQconsumeInput(raw) == 1 else { return false }
            _ = PQisBusy(raw)  // makes libpq parse what it has read
        }
        return false
    }

    var isInTransaction: Bool {
        [PQTRANS_INTRANS, PQTRANS_INERROR, PQTRANS_ACTIVE].contains(PQtransactionStatus(raw))
    }

    func prepare(_ name: String, _ sql: String, types: [UInt32]) throws(Loss) {
        guard PQsendPrepare(raw, name, sql, Int32(types.count), types) == 1 else { throw broken() }
    }

    func execute(_ name: String, _ parameters: inout ParameterBuffer) throws(Loss) {
        let sent = parameters.withTables { count, values, lengths, formats in
            PQsendQueryPrepared(raw, name, count, values, lengths, formats, 1)
        }
        guard sent == 1 else { throw broken() }
    }

    /// Executes SQL text without leaving a prepared statement on the server.
    func execute(sql: String, types: [UInt32], _ parameters: inout ParameterBuffer) throws(Loss) {
        let sent = parameters.withTables { count, values, lengths, formats in
            PQsendQueryParams(raw, sql, count, types, values, lengths, formats, 1)
        }
        guard sent == 1 else { throw broken() }
    }

    /// The id of the server's process, as told at the log-in.
    var toldProcess: Int32 { PQbackendPID(raw) }

    func sync() throws(Loss) {
        guard PQpipelineSync(raw) == 1 else { throw broken() }
    }

    /// Leaves pipeline mode and sends SQL text by the simple protocol. After reading the results,
    /// call `endSimple`.
    func beginSimple(_ sql: String) throws(Loss) {
        guard PQexitPipelineMode(raw) == 1, PQsendQuery(raw, sql) == 1 else { throw broken() }
    }

    func endSimple() throws(Loss) {
        guard PQenterPipelineMode(raw) == 1 else { throw broken() }
    }

    /// Returns the next result, or nil at the end of a statement's results. While it waits, it also
    /// sends data that is still to be sent.
    func nextResult(until deadline: ContinuousClock.Instant) throws(Loss) -> ResultHandle? {
        while true {
            let unsent = PQflush(raw)
            if PQisBusy(raw) == 0 { break }
            try wait(for: unsent == 1 ? POLLIN | POLLOUT : POLLIN, until: deadline)
            guard PQconsumeInput(raw) == 1 else { throw broken() }
        }
        guard let result = PQgetResult(raw) else {
            if PQstatus(raw) == CONNECTION_BAD { throw broken() }
            return nil
        }
        let handle = ResultHandle(result)
        if let fatal = handle.fatalMessage { throw .broken(fatal) }
        if handle.isFailure, PQstatus(raw) == CONNECTION_BAD { throw broken() }
        return handle
    }

    private func wait(for events: Int32, until deadline: ContinuousClock.Instant) throws(Loss) {
        var socket = pollfd(fd: PQsocket(raw), events: Int16(events), revents: 0)
        guard socket.fd >= 0 else { throw broken() }
        while true {
            let remaining = max(.zero, deadline - .now).milliseconds
            let ready = poll(&socket, 1, Int32(clamping: remaining))
            if interrupt.isRaised { throw .cancelled }
            if ready > 0 { return }
            if ready == 0, remaining == 0 { throw .timedOut }
            if ready < 0, errno != EINTR { throw .broken("poll failed with \(errno)") }
        }
    }

    private func broken() -> Loss {
        if interrupt.isRaised { return .cancelled }
        let message = PQerrorMessage(raw).map { String(cString: $0) } ?? ""
        let trimmed = message.trimmingCharacters(in: .whitespacesAndNewlines)
        return .broken(
            trimmed.isEmpty ? "the connection was lost" : TrustedRoots.withSafeAdvice(trimmed))
    }
}
