internal import Logging
internal import NIOCore
internal import NIOPosix
internal import Synchronization

/// One connection that reopens itself: it connects when started, reconnects when lost, and ends
/// when stopped.
///
/// Callers may hand in requests from any thread; everything else happens on one event loop.
/// Requests that arrive while the loop is busy go out together in its next write.
final class KeptConnection: Sendable {
    /// Why a TCP connection ended.
    enum End: CustomStringConvertible {
        case lost(String)
        case greetingFailed(String)
        /// We closed it ourselves, so this is neither logged nor followed by a pause.
        case dropped(String)

        var description: String {
            switch self {
            case .lost(let why), .greetingFailed(let why), .dropped(let why): why
            }
        }
    }

    private enum Phase {
        case idle
        case opening
        case open(RedisChannelHandler)
        case pausing
        case stopped
    }

    private struct Life {
        var phase = Phase.idle
        var started = false
        var attempt = 0
        var backoff: ReconnectPause
        var check: (at: NIODeadline, task: Scheduled<Void>)?
        var stop: (promise: EventLoopPromise<Void>, limit: Scheduled<Void>)?
    }

    let configuration: RedisConfiguration
    let name: String
    let isDedicated: Bool
    private let logger: Logger
    private let loop: any EventLoop
    private let outbox: Mutex<Outbox>
    private let life: NIOLoopBoundBox<Life>
    private let refusedWriteAt = Mutex<ContinuousClock.Instant?>(nil)
    private let roundTrips = Mutex(RoundTripWindow())
    private let failedAttempts = Atomic(0)
    private let readOnly = Mutex<@Sendable () -> Void>({})

    /// With `isDedicated`, cancelling a command that was already sent closes the connection,
    /// so that the server ends the command too.
    init(
        _ configuration: RedisConfiguration, name: String, isDedicated: Bool, logger: Logger
    ) {
        self.configuration = configuration
        self.name = name
        self.isDedicated = isDedicated
        var logger = logger
        logger[metadataKey: "redis"] = "\(configuration.address)"
        logger[metadataKey: "connection"] = "\(name)"
        self.logger = logger
        // Prefer the event loop that the caller runs on: then an answer resumes its caller without
        // a switch of threads.
        loop =
            MultiThreadedEventLoopGroup.currentEventLoop
            ?? MultiThreadedEventLoopGroup.singleton.next()
        outbox = Mutex(Outbox(limits: configuration.limits))
        life = .makeBoxSendingValue(
            Life(backoff: ReconnectPause(limits: configuration.limits)), eventLoop: loop)
    }

    // MARK: From any thread

    /// Why there is no connection, for people; nil when connected.
    var trouble: String? { outbox.withLock { $0.trouble } }

    /// The same, once several attempts in a row have failed.
    var lastingTrouble: String? {
        failedAttempts.load(ordering: .relaxed) >= lastingAttempts ? trouble : nil
    }

    /// Nil until enough commands are answered, and for a dedicated connection, whose commands block.
    var roundTrip: Duration? { roundTrips.withLock { $0.shortest } }

    func noteAnswer(to sentAt: NIODeadline) {
        guard !isDedicated else { return }
        let now = NIODeadline.now()
        roundTrips.withLock {
            $0.note(
                .nanoseconds((now - sentAt).nanoseconds), now: .nanoseconds(now.uptimeNanoseconds))
        }
    }

    /// When the server last refused a write for lack of room.
    var lastRefusedWrite: ContinuousClock.Instant? { refusedWriteAt.withLock { $0 } }

    func noteRefusedWrite(_ refusal: RedisError) {
        guard refusal.code != "READONLY" else { return readOnly.withLock { $0 }() }
        refusedWriteAt.withLock { $0 = .now }
    }

    func onReadOnly(_ act: @escaping @Sendable () -> Void) { readOnly.withLock { $0 = act } }

    /// Closes the TCP connection. The next command opens another.
    func drop(_ why: String) { loop.execute { self.handler?.end(.dropped(why)) } }

    func start() {
        loop.execute {
            self.life.value.started = true
            self.open()
        }
    }

    func makeRequest(_ payload: Request.Payload, answerMax: Duration) -> Request {
        let waitMax = TimeAmount(configuration.limits.waitMax)
        return Request(payload, answerMax: TimeAmount(answerMax), unsentDeadline: .now() + waitMax)
    }

    nonisolated(nonsending) func perform(_ request: Request) async -> Request.Answer {
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                if request.begin(continuation) { admit(request) }
            }
        } onCancel: {
            cancel(request)
        }
    }

    func cancel(_ request: Request) {
        guard request.cancel(), isDedicated else { return }
        drop("the caller was cancelled")
    }

    /// From now on new commands fail with `.closed`. Returns when pending commands are answered, or
    /// after `drainMax`.
    func stop(drainMax: Duration) async {
        outbox.withLock { $0.close() }
        let promise = loop.makePromise(of: Void.self)
        loop.execute { self.beginStopping(promise, drainMax: TimeAmount(drainMax)) }
        try? await promise.futureResult.get()
    }

    /// Like `stop`, but neither waits for answers nor suspends.
    func close() {
        outbox.withLock { $0.close() }
        loop.execute { self.beginStopping(self.loop.makePromise(), drainMax: .zero) }
    }

    private func admit(_ request: Request) {
        switch outbox.withLock({ $0.admit(request) }) {
        case .accepted(let wake): if wake { loop.execute { self.write() } }
        case .refused(let error): request.resolve(.failure(error))
        }
    }
}

// MARK: On the event loop
extension KeptConnection {
    private var handler: RedisChannelHandler? {
        if case .open(let handler) = life.value.phase { handler } else { nil }
    }

    /// Writes waiting requests if the connection can take them.
    func write() {
        outbox.withLock { $0.writeBegins() }
        let now = NIODeadline.now()
        while let handler, handler.canWrite {
            let requests = outbox.withLock { $0.takeForWriting() }
            if requests.isEmpty { break }
            handler.write(requests, now: now)
        }
        if outbox.withLock({ $0.hasWaiting }) { open() }
        watchDeadlines(now: now)
    }

    func settle(commands: Int, bytes: Int) {
        let isEmpty = outbox.withLock { outbox in
            outbox.settle(commands: commands, bytes: bytes)
            return outbox.isEmpty
        }
        if isEmpty, life.value.stop != nil { finish() }
    }

    func opened(attempt: Int, _ handler: RedisChannelHandler) {
        guard attempt == life.value.attempt, case .opening = life.value.phase else {
            return handler.end(.dropped("superseded"))
        }
        life.value.phase = .open(handler)
        life.value.backoff.reset()
        failedAttempts.store(0, ordering: .relaxed)
        outbox.withLock { $0.trouble = nil }
        logger.log(level: isDedicated ? .debug : .info, "connected to Redis")
        write()
    }

    func ended(attempt: Int, _ end: End) {
        guard attempt == life.value.attempt else { return }
        switch life.value.phase {
        case .opening, .open: break
        case .idle, .pausing, .stopped: return
        }
        if case .dropped = end {
            life.value.phase = .idle
            return write()
        }
        note(end)
        failedAttempts.add(1, ordering: .relaxed)
        var random = SystemRandomNumberGenerator()
        life.value.phase = .pausing
        loop.scheduleTask(in: TimeAmount(life.value.backoff.next(using: &random))) {
            self.pauseEnded()
        }
    }

    private func pauseEnded() {
        guard case .pausing = life.value.phase else { return }
        life.value.phase = .idle
        open()
    }

    private func open() {
        guard case .idle = life.value.phase, life.value.started else { return }
        life.value.phase = .opening
        life.value.attempt += 1
        let attempt = life.value.attempt
        let bootstrap = ClientBootstrap(group: loop)
            .connectTimeout(TimeAmount(configuration.limits.connectMax))
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelOption(.socketOption(.so_keepalive), value: 1)
            .channelOption(
                .writeBufferWaterMark, value: .init(low: writeBytesMax / 2, high: writeBytesMax)
            )
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    if let tls = try self.configuration.makeTLSHandler() {
                        try channel.pipeline.syncOperations.addHandler(tls)
                    }
                    let handler = try RedisChannelHandler(connection: self, attempt: attempt)
                    try channel.pipeline.syncOperations.addHandler(handler)
                }
            }
        connect(bootstrap).whenFailure {
            self.ended(attempt: attempt, .lost("cannot connect: \($0)"))
        }
    }

    /// Connects directly when the host is an IP address. Resolving a name would need another
    /// thread.
    private func connect(_ bootstrap: ClientBootstrap) -> EventLoopFuture<any Channel> {
        if let address = configuration.socketAddress { return bootstrap.connect(to: address) }
        return bootstrap.connect(host: configuration.host, port: configuration.port)
    }

    /// Records why there is no connection. If the server rejected our credentials, waiting requests
    /// fail at once: it will not change its mind while they wait.
    private func note(_ end: End) {
        let refused =
            if case .greetingFailed(let message) = end {
                refusals.contains(message.redisErrorCode)
            } else { false }
        let (isNew, waiting) = outbox.withLock { outbox in
            defer { outbox.trouble = end.description }
            return (outbox.trouble != end.description, refused ? outbox.takeAll() : [])
        }
        logger.log(
            level: isNew && !isDedicated ? .warning : .debug,
            "no connection to Redis: \(end)")
        for request in waiting {
            request.resolve(.failure(.refused("\(configuration.address): \(end)")))
        }
        settle(commands: 0, bytes: 0)
    }

    /// Looks at the deadlines again when the earliest has come. Rounded up, so that a busy
    /// connection does not look for each command.
    private func watchDeadlines(now: NIODeadline) {
        let first = min(
            outbox.withLock { $0.firstDeadline } ?? .distantFuture,
            handler?.firstDeadline ?? .distantFuture)
        if first == .distantFuture { return }
        let at = max(first, now) + .milliseconds(deadlineDelayMilliseconds)
        if let check = life.value.check {
            if check.at <= at { return }
            check.task.cancel()
        }
        life.value.check = (at, loop.scheduleTask(deadline: at) { self.checkDeadlines() })
    }

    private func checkDeadlines() {
        life.value.check = nil
        let now = NIODeadline.now()
        let (expired, trouble) = outbox.withLock { ($0.takeExpired(now: now), $0.trouble) }
        let why =
            "\(configuration.address): \(trouble ?? "its connection takes no more"), for \(configuration.limits.waitMax)"
        for request in expired { request.resolve(.failure(.notSent(why))) }
        handler?.checkDeadline(now: now)
        if !expired.isEmpty { settle(commands: 0, bytes: 0) }
        watchDeadlines(now: now)
    }
}

// MARK: Stopping
extension KeptConnection {
    private func beginStopping(_ promise: EventLoopPromise<Void>, drainMax: TimeAmount) {
        if case .stopped = life.value.phase { return promise.succeed() }
        if let stop = life.value.stop { return stop.promise.futureResult.cascade(to: promise) }
        let limit = loop.scheduleTask(in: drainMax) { self.finish() }
        life.value.stop = (promise, limit)
        settle(commands: 0, bytes: 0)
    }

    private func finish() {
        guard let stop = life.value.stop else { return }
        let handler = handler
        life.value.stop = nil
        life.value.phase = .stopped
        handler?.end(.dropped("the connection was given up"))
        let waiting = outbox.withLock { outbox in
            outbox.trouble = "stopped"
            return outbox.takeAll()
        }
        for request in waiting { request.resolve(.failure(.closed)) }
        stop.limit.cancel()
        stop.promise.succeed()
    }
}

/// These take about a second, in which a restarted server has accepted all connections again.
private let lastingAttempts = 6

/// Error codes at log-in that waiting does not cure.
private let refusals: Set<String> = ["WRONGPASS", "NOAUTH", "NOPERM"]
