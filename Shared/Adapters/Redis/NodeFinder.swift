internal import Logging
internal import Synchronization

/// Asks sentinels, or the nodes of a cluster, again and again where the primaries are. So a failover
/// is noticed even if the former primary hangs, or believes that it still is one.
final class NodeFinder: Sendable {
    private struct State {
        var map: NodeMap?
        /// Why the last round brought no map.
        var failure = RedisError.notSent("not connected yet")
        var probes: [RedisEndpoint: KeptConnection] = [:]
    }

    private static let (calmPause, urgentPause) = (Duration.seconds(1), Duration.milliseconds(100))
    /// Those who are slower do not hold up a round.
    private static let patience = Duration.milliseconds(500)
    /// How many nodes of a cluster are asked in one round.
    private static let (calmCount, urgentCount) = (2, 6)

    let topology: RedisTopology
    private let configuration: RedisConfiguration
    private let logger: Logger
    private let state = Mutex(State())

    /// Nil for a single server.
    init?(_ configuration: RedisConfiguration, logger: Logger) {
        if configuration.topology == .single { return nil }
        topology = configuration.topology
        self.configuration = configuration
        self.logger = logger
    }

    var map: NodeMap? { state.withLock { $0.map } }

    /// Why there is no map; nil once there is one.
    var failure: RedisError? { state.withLock { $0.map == nil ? $0.failure : nil } }

    /// Runs until cancelled.
    ///
    /// - Parameter isTroubled: whether one of the primaries cannot be reached.
    /// - Parameter changed: called when the primaries are others than before.
    func run(
        isTroubled: @Sendable () -> Bool,
        changed: @Sendable (_ former: [RedisEndpoint], _ present: [RedisEndpoint]) -> Void
    ) async {
        repeat {
            await look(isUrgent: isTroubled(), changed)
        } while (try? await Task.sleep(for: isTroubled() ? Self.urgentPause : Self.calmPause))
            != nil
        closeProbes(but: [])
    }

    /// A newer map is taken at once. An older one is taken only if the known one is of no use or
    /// says the same, since epochs begin again when the servers are set up anew.
    private func look(isUrgent: Bool, _ changed: ([RedisEndpoint], [RedisEndpoint]) -> Void) async {
        var best: NodeMap?
        var failures: [RedisError] = []
        await withTaskGroup(of: Result<NodeMap, RedisError>.self) { group in
            for teller in tellers(isUrgent: isUrgent) {
                group.addTask { await self.map(toldBy: teller) }
            }
            for await answer in group {
                switch answer {
                case .failure(let error): failures.append(error)
                case .success(let told):
                    if told.epoch > best?.epoch ?? -1 { best = told }
                    if told.epoch > map?.epoch ?? -1 { adopt(told, changed) }
                }
            }
        }
        guard let best, let map else { return note(failures) }
        if best.epoch >= map.epoch || best.parts == map.parts || isUrgent { adopt(best, changed) }
    }

    private func map(toldBy teller: RedisEndpoint) async -> Result<NodeMap, RedisError> {
        do throws(RedisError) {
            let replies = try await ask(teller, NodeMap.questions(topology))
            return .success(try NodeMap(replies, from: teller, topology))
        } catch { return .failure(error) }
    }

    private func adopt(_ map: NodeMap, _ changed: ([RedisEndpoint], [RedisEndpoint]) -> Void) {
        let former = state.withLock { state in
            defer { state.map = map }
            return state.map?.primaries ?? []
        }
        let present = map.primaries
        guard Set(former) != Set(present) else { return }
        logger.log(
            level: former.isEmpty ? .info : .notice, "Redis' primaries were found",
            metadata: ["primaries": "\(present)", "epoch": "\(map.epoch)"])
        changed(former, present)
    }

    private func note(_ failures: [RedisError]) {
        let sorted = failures.sorted { "\($0)" < "\($1)" }
        let refusal = sorted.first { if case .refused = $0 { true } else { false } }
        guard let failure = refusal ?? sorted.first, !Task.isCancelled else { return }
        let isNew = state.withLock { state in
            defer { state.failure = failure }
            return state.failure != failure
        }
        logger.log(level: isNew ? .warning : .debug, "Redis' primaries are not told: \(failure)")
    }

    private func tellers(isUrgent: Bool) -> [RedisEndpoint] {
        guard case .cluster(let seeds) = topology, let map else { return configuration.seeds }
        let all = Set(seeds + map.primaries + map.replicas.values.joined())
        closeProbes(but: all)
        return Array(all.shuffled().prefix(isUrgent ? Self.urgentCount : Self.calmCount))
    }

    /// Error replies stand among the others.
    func ask(_ teller: RedisEndpoint, _ questions: [RedisCommand]) async throws(RedisError)
        -> [RedisValue]
    {
        let probe = state.withLock { state in
            if let known = state.probes[teller] { return known }
            var settings = configuration.forAsking(teller)
            settings.limits.waitMax = Self.patience
            let probe = KeptConnection(settings, name: "", isDedicated: true, logger: logger)
            state.probes[teller] = probe
            probe.start()
            return probe
        }
        let request = probe.makeRequest(.many(questions), answerMax: Self.patience * 2)
        return try await probe.perform(request).get().array ?? []
    }

    private func closeProbes(but kept: Set<RedisEndpoint>) {
        let others = state.withLock { state in
            defer { state.probes = state.probes.filter { kept.contains($0.key) } }
            return state.probes.filter { !kept.contains($0.key) }.values
        }
        for probe in others { probe.close() }
    }
}
