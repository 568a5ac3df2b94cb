package import Logging
internal import ServiceLifecycle
internal import Synchronization

/// A client of one Redis server, of the primary that sentinels name, or of a cluster. All callers
/// share one connection to each primary; commands that block get dedicated connections.
///
/// Connections are open while `run()` runs, and are reopened when they are lost. A command sent
/// before `run()` waits as it would while the server is away.
package final class RedisClient: Service {
    private struct Dedicated {
        enum Phase { case before, running, stopped }
        var phase = Phase.before
        var lanes: [ObjectIdentifier: Lane] = [:]
    }

    let configuration: RedisConfiguration
    private let name: String
    private let logger: Logger
    let finder: NodeFinder?
    let shared: Lane
    private let dedicated = Mutex(Dedicated())
    private let reconnectedAt = Mutex<ContinuousClock.Instant?>(nil)
    let repeatedReads = RepeatedReads()

    /// `name` is how `CLIENT LIST` shows the connection. Characters that Redis does not allow there
    /// become `_`.
    package init(_ configuration: RedisConfiguration, name: String, logger: Logger) {
        self.configuration = configuration
        self.name = name
        self.logger = logger
        finder = NodeFinder(configuration, logger: logger)
        shared = Lane(configuration, finder: finder, name: name, isDedicated: false, logger: logger)
    }

    private var lanes: [Lane] { [shared] + dedicated.withLock { $0.lanes.values.map(\.self) } }

    /// On graceful shutdown, returns when pending commands are answered, after `drainMax` at the
    /// latest. When cancelled, returns at once.
    package func run() async throws {
        dedicated.withLock { $0.phase = .running }
        shared.start { [weak self] in self?.reconnect() }
        for lane in lanes.dropFirst() { lane.start() }
        async let _ = findPrimaries()
        let graceful = (try? await gracefulShutdown()) != nil
        let all = dedicated.withLock { dedicated in
            defer { dedicated.lanes = [:] }
            dedicated.phase = .stopped
            return Array(dedicated.lanes.values)
        }
        for lane in all { await lane.stop(drainMax: .zero) }
        await shared.stop(drainMax: graceful ? configuration.limits.drainMax : .zero)
    }

    private func findPrimaries() async {
        await finder?.run {
            shared.trouble != nil
        } changed: { former, present in
            for lane in lanes { lane.follow(from: former, to: present) }
        }
    }

    /// After a failover, the server's name leads to another one, while open connections stay with the
    /// one that has become a replica.
    private func reconnect() {
        let isDue = reconnectedAt.withLock { last in
            guard last.map({ .now - $0 >= configuration.limits.pauseMax }) ?? true else {
                return false
            }
            last = .now
            return true
        }
        guard isDue else { return }
        logger.warning(
            "Redis is a read-only replica: connecting anew",
            metadata: ["redis": "\(configuration.address)"])
        for lane in lanes { lane.drop("Redis has become a replica") }
    }

    /// Runs the client for as long as `body` runs. For programs without a service group, such as a
    /// command line.
    package func whileRunning<Output: Sendable>(
        _ body: @Sendable () async throws -> Output
    ) async throws -> Output {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.run() }
            defer { group.cancelAll() }
            return try await body()
        }
    }

    /// Why the shared connection cannot be used now, for people; nil when it can.
    package var trouble: String? { shared.trouble }

    /// Why some dedicated connections cannot be opened although the shared one works, for people.
    /// That is what a server's limit on connections looks like.
    package var refusedConnections: String? {
        let reasons = lanes.dropFirst().compactMap(\.lastingTrouble)
        guard let reason = reasons.min(), trouble == nil else { return nil }
        return "Redis refuses \(reasons.count) of its \(lanes.count) connections: \(reason)"
    }

    /// The round-trip time if the server is distant, and otherwise nil.
    package var distance: Duration? {
        shared.roundTrip.flatMap { $0 >= configuration.limits.distantFrom ? $0 : nil }
    }

    /// False also while the round-trip time is unknown.
    package var isNear: Bool { shared.roundTrip != nil && distance == nil }

    /// Whether the server refused a write for lack of room within the last `time`. The next write
    /// would probably be refused too.
    package func refusedWrites(within time: Duration) -> Bool {
        shared.lastRefusedWrite.map { $0.duration(to: .now) < time } ?? false
    }

    /// Sends a command and returns its reply. An error reply is thrown.
    package nonisolated(nonsending) func send(_ command: RedisCommand) async throws(RedisError)
        -> RedisValue
    {
        try await shared.perform(.one(command), answerMax: configuration.limits.answerMax)
    }

    /// Sends all commands in one write and returns their replies in the same order. Error replies
    /// are not thrown: they stand among the others as `.error`.
    ///
    /// A cluster keeps the order of execution only within a slot. A command without a key goes to
    /// the node of the next key.
    package nonisolated(nonsending) func pipeline(
        _ commands: [RedisCommand]
    ) async throws(RedisError) -> [RedisValue] {
        if commands.isEmpty { return [] }
        let answerMax = configuration.limits.answerMax
        return try await shared.perform(.many(commands), answerMax: answerMax).array ?? []
    }

    /// Opens a connection of its own for commands that block, or that must not wait behind others.
    /// It closes when the last reference to it is gone. `clientName` is how `CLIENT LIST` shows it;
    /// nil means the client's name followed by `purpose`.
    package func dedicatedConnection(named purpose: String, clientName: String? = nil)
        -> DedicatedConnection
    {
        let lane = Lane(
            configuration, finder: finder, name: clientName ?? "\(name):\(purpose)",
            isDedicated: true, logger: logger)
        let phase = dedicated.withLock { dedicated in
            if dedicated.phase != .stopped { dedicated.lanes[ObjectIdentifier(lane)] = lane }
            return dedicated.phase
        }
        if phase == .running { lane.start() }
        if phase == .stopped { lane.close() }
        return DedicatedConnection(lane, client: self, answerMax: configuration.limits.answerMax)
    }

    func release(_ lane: Lane) {
        dedicated.withLock { $0.lanes.removeValue(forKey: ObjectIdentifier(lane)) }?.close()
    }
}
