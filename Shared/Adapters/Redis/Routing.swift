/// Takes commands to the primaries of their keys, and follows a cluster's redirections. A command is
/// sent again only if it is certain that no server has carried it out.
struct Routing {
    /// A command that is yet to be answered.
    private struct Errand {
        let place: Int
        let command: RedisCommand
        let slot: Int
        var detour: Detour?
    }

    /// `MOVED slot host:port`, or `ASK …` while a slot is on its way to another node.
    private struct Detour {
        let endpoint: RedisEndpoint
        let isAsking: Bool

        init?(_ message: String, from teller: RedisEndpoint) {
            let words = message.split(separator: " ")
            guard words.count == 3, let colon = words[2].lastIndex(of: ":"),
                let endpoint = RedisEndpoint(
                    host: String(words[2][..<colon]), port: Int(words[2][colon...].dropFirst()),
                    toldBy: teller)
            else { return nil }
            (self.endpoint, isAsking) = (endpoint, words[0] == "ASK")
        }
    }

    private typealias Visit = (endpoint: RedisEndpoint, errands: [Errand], answer: Request.Answer)

    /// The codes with which a node says that it has not carried out a command, but some node will.
    private static let deferrals: Set = ["MOVED", "ASK", "TRYAGAIN", "CLUSTERDOWN", "MASTERDOWN"]
    private static let pause = Duration.milliseconds(20)
    /// The map may be old and the slot on the move, so two detours are usual.
    private static let roundsWithoutPause = 2

    let lane: Lane
    let finder: NodeFinder
    let answerMax: Duration

    /// Error replies stand among the others.
    nonisolated(nonsending) func replies(to commands: [RedisCommand]) async throws(RedisError)
        -> [RedisValue]
    {
        var replies = [RedisValue?](repeating: nil, count: commands.count)
        var errands = errands(commands)
        var deadline: ContinuousClock.Instant?
        var round = 0
        while true {
            var (visits, left) = await visit(errands)
            var setback = finder.failure ?? .notSent("no node of the cluster serves the key")
            var failure: RedisError?
            while let visit = visits.popLast() {
                switch visit.answer {
                case .success(let answer):
                    left += take(answer.array ?? [], of: visit, &replies, &setback)
                case .failure(.closed) where !lane.isStopped:
                    left += visit.errands.map { errand in
                        Errand(place: errand.place, command: errand.command, slot: errand.slot)
                    }
                case .failure(let error): if failure?.mayHaveHappened != true { failure = error }
                }
            }
            if failure == nil, left.isEmpty { return replies.map { $0 ?? .null } }
            round += 1
            let until = deadline ?? .now + lane.configuration.limits.waitMax
            deadline = until
            if failure == nil { failure = await wait(after: setback, round: round, until: until) }
            if let failure {
                let isPartlyDone = !failure.mayHaveHappened && replies.contains { $0 != nil }
                throw isPartlyDone ? .indefinite("only some nodes answered: \(failure)") : failure
            }
            errands = left.sorted { $0.place < $1.place }
        }
    }

    private func errands(_ commands: [RedisCommand]) -> [Errand] {
        guard lane.configuration.isCluster else {
            return commands.enumerated().map { Errand(place: $0, command: $1, slot: 0) }
        }
        var slot = 0
        return commands.enumerated().reversed().map { place, plain in
            let command = plain.renamingKeys(lane.configuration.nameInCluster)
            slot = command.slot ?? slot
            return Errand(place: place, command: command, slot: slot)
        }.reversed()
    }

    /// Sends to all nodes at once. Errands whose slot has no known primary are left.
    private nonisolated(nonsending) func visit(_ errands: [Errand]) async
        -> (visits: [Visit], left: [Errand])
    {
        let map = finder.map
        let groups = Dictionary(grouping: errands) {
            $0.detour?.endpoint ?? map?.primary(of: $0.slot)
        }
        let routed = groups.compactMap { endpoint, errands in endpoint.map { ($0, errands) } }
        let left = groups[nil] ?? []
        if routed.count == 1 { return ([await visit(routed[0].0, routed[0].1)], left) }
        let visits = await withTaskGroup(of: Visit.self) { group in
            for (endpoint, errands) in routed { group.addTask { await visit(endpoint, errands) } }
            return await group.reduce(into: []) { $0.append($1) }
        }
        return (visits, left)
    }

    private nonisolated(nonsending) func visit(_ endpoint: RedisEndpoint, _ errands: [Errand]) async
        -> Visit
    {
        let commands = errands.flatMap {
            $0.detour?.isAsking == true ? [RedisCommand("ASKING"), $0.command] : [$0.command]
        }
        let answer = await lane.perform(.many(commands), at: endpoint, answerMax: answerMax)
        return (endpoint, errands, answer)
    }

    /// Notes the replies that are final, and returns the other errands.
    private func take(
        _ answers: [RedisValue], of visit: Visit, _ replies: inout [RedisValue?],
        _ setback: inout RedisError
    ) -> [Errand] {
        var answers = answers[...]
        return visit.errands.compactMap { errand in
            if errand.detour?.isAsking == true { answers = answers.dropFirst() }
            let reply = answers.popFirst() ?? .null
            guard case .error(let message) = reply, Self.deferrals.contains(message.redisErrorCode)
            else {
                replies[errand.place] = reply
                return nil
            }
            setback = .notSent("\(visit.endpoint): \(message)")
            var errand = errand
            errand.detour = Detour(message, from: visit.endpoint)
            return errand
        }
    }

    /// Pauses before the next round. Returns the reason if there is to be none.
    private nonisolated(nonsending) func wait(
        after setback: RedisError, round: Int, until deadline: ContinuousClock.Instant
    ) async -> RedisError? {
        if lane.isStopped { return .closed }
        if case .refused = setback { return setback }
        if round <= Self.roundsWithoutPause { return nil }
        guard .now < deadline else {
            return setback.mayHaveHappened ? .notSent("no primary is known: \(setback)") : setback
        }
        do { try await Task.sleep(for: Self.pause) } catch {
            return .notSent("the caller was cancelled")
        }
        return nil
    }
}
