internal import Logging
internal import ServiceLifecycle
internal import Synchronization

/// One connection to each primary that is needed: those that all callers of a client share, or
/// those of one `DedicatedConnection`.
final class Lane: Sendable {
    private struct State {
        enum Phase { case before, running, stopped }
        var phase = Phase.before
        var connections: [RedisEndpoint: KeptConnection] = [:]
        var onReadOnly: @Sendable () -> Void = {}
    }

    let configuration: RedisConfiguration
    private let finder: NodeFinder?
    private let name: String
    private let isDedicated: Bool
    private let logger: Logger
    /// The connection to a single server.
    private let only: KeptConnection?
    private let state: Mutex<State>

    init(
        _ configuration: RedisConfiguration, finder: NodeFinder?, name: String, isDedicated: Bool,
        logger: Logger
    ) {
        self.configuration = configuration
        self.finder = finder
        self.name = name
        self.isDedicated = isDedicated
        self.logger = logger
        var state = State()
        if finder == nil {
            state.connections[configuration.seeds[0]] = KeptConnection(
                configuration, name: name, isDedicated: isDedicated, logger: logger)
        }
        only = state.connections.values.first
        self.state = Mutex(state)
    }

    private var connections: [KeptConnection] { state.withLock { Array($0.connections.values) } }

    var isStopped: Bool { state.withLock { $0.phase == .stopped } }

    /// Why one of the primaries cannot be used now, for people.
    var trouble: String? {
        guard let finder else { return only?.trouble }
        guard let map = finder.map else { return finder.failure?.description }
        let connections = state.withLock { $0.connections }
        // Not lazily: that asks twice, and traps if the trouble has ended in between.
        return map.primaries.compactMap { primary -> String? in
            guard let connection = connections[primary] else { return "not connected yet" }
            return connection.trouble.map { "\(primary): \($0)" }
        }.first
    }

    var lastingTrouble: String? { connections.compactMap(\.lastingTrouble).min() }

    /// That of the nearest primary.
    var roundTrip: Duration? {
        if let only { return only.roundTrip }
        return connections.compactMap(\.roundTrip).min()
    }

    var lastRefusedWrite: ContinuousClock.Instant? {
        connections.compactMap(\.lastRefusedWrite).max()
    }

    nonisolated(nonsending) func perform(_ payload: Request.Payload, answerMax: Duration)
        async throws(RedisError) -> RedisValue
    {
        guard let finder else {
            return try await perform(payload, on: only, answerMax: answerMax).get()
        }
        let routing = Routing(lane: self, finder: finder, answerMax: answerMax)
        switch payload {
        case .many(let commands): return .array(try await routing.replies(to: commands))
        case .one(let command):
            let reply = try await routing.replies(to: [command])[0]
            if let failure = reply.failure { throw failure }
            return reply
        }
    }

    nonisolated(nonsending) func perform(
        _ payload: Request.Payload, at endpoint: RedisEndpoint, answerMax: Duration
    ) async -> Request.Answer {
        await perform(payload, on: connection(to: endpoint), answerMax: answerMax)
    }

    private nonisolated(nonsending) func perform(
        _ payload: Request.Payload, on connection: KeptConnection?, answerMax: Duration
    ) async -> Request.Answer {
        guard let connection else { return .failure(.closed) }
        let request = connection.makeRequest(payload, answerMax: answerMax)
        guard isDedicated else { return await connection.perform(request) }
        return await withGracefulShutdownHandler {
            await connection.perform(request)
        } onGracefulShutdown: {
            connection.cancel(request)
        }
    }

    /// Nil once the lane is stopped.
    @discardableResult
    private func connection(to endpoint: RedisEndpoint) -> KeptConnection? {
        state.withLock { state in
            if state.phase == .stopped { return nil }
            if let known = state.connections[endpoint] { return known }
            let connection = KeptConnection(
                configuration.forPrimary(endpoint), name: name, isDedicated: isDedicated,
                logger: logger)
            state.connections[endpoint] = connection
            connection.onReadOnly(state.onReadOnly)
            if state.phase == .running { connection.start() }
            return connection
        }
    }

    /// Leaves the servers that are primaries no more. Commands that waited for them go to their
    /// successors.
    func follow(from former: [RedisEndpoint], to present: [RedisEndpoint]) {
        let left = state.withLock { state in
            let gone = state.connections.filter { endpoint, connection in
                !present.contains(endpoint)
                    && (former.contains(endpoint) || connection.trouble != nil)
            }
            for endpoint in gone.keys { state.connections[endpoint] = nil }
            return gone.values
        }
        for connection in left { connection.close() }
        if !isDedicated { for primary in present { connection(to: primary) } }
    }

    func drop(_ why: String) { for connection in connections { connection.drop(why) } }

    func start(onReadOnly: @escaping @Sendable () -> Void = {}) {
        state.withLock { state in
            guard state.phase == .before else { return }
            (state.phase, state.onReadOnly) = (.running, onReadOnly)
            for connection in state.connections.values {
                connection.onReadOnly(onReadOnly)
                connection.start()
            }
        }
    }

    /// Returns when pending commands are answered, or after `drainMax`.
    func stop(drainMax: Duration) async {
        state.withLock { $0.phase = .stopped }
        let deadline = ContinuousClock.now + drainMax
        for connection in connections {
            await connection.stop(drainMax: max(.zero, deadline - .now))
        }
    }

    func close() {
        state.withLock { $0.phase = .stopped }
        for connection in connections { connection.close() }
    }
}
