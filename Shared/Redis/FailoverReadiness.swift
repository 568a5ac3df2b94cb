/// Whether Redis would get over the loss of a primary now.
package struct FailoverReadiness: Sendable, Equatable {
    /// How many working replicas each primary has.
    package var replicas: [RedisEndpoint: Int]
    /// Sentinels of the address that do not answer.
    package var silent: [RedisEndpoint]
    /// Replicas that the sentinels know, and that do not follow the primary.
    package var broken: [String] = []
    /// Why no replica would be promoted.
    package var obstacle: String?

    package init(
        replicas: [RedisEndpoint: Int], silent: [RedisEndpoint] = [], obstacle: String? = nil
    ) {
        (self.replicas, self.silent, self.obstacle) = (replicas, silent, obstacle)
    }
}

extension RedisClient {
    /// Nil for a single server.
    package func failoverReadiness() async throws(RedisError) -> FailoverReadiness? {
        guard let finder else { return nil }
        let map = try await map(finder)
        guard case .sentinel(let sentinels, let name, _, _) = finder.topology else {
            let unserved = RedisSlot.count - map.parts.reduce(0) { $0 + $1.slots.count }
            var readiness = FailoverReadiness(replicas: map.replicas.mapValues(\.count))
            if map.primaries.count < 3 { readiness.obstacle = "a majority needs three primaries" }
            if unserved > 0 { readiness.obstacle = "\(unserved) slots have no primary" }
            return readiness
        }
        let questions = ["REPLICAS", "CKQUORUM"].map { RedisCommand("SENTINEL", $0, .string(name)) }
        var readiness = FailoverReadiness(replicas: [:], obstacle: "no sentinel answers")
        var replicas = 0
        for sentinel in sentinels {
            guard let replies = try? await finder.ask(sentinel, questions) else {
                readiness.silent.append(sentinel)
                continue
            }
            // One sentinel that can lead a failover is enough.
            guard readiness.obstacle != nil else { continue }
            readiness.obstacle = replies.lazy.compactMap(\.failure).first?.description
            let known = (replies.first?.array ?? []).map(\.fields)
            readiness.broken = known.filter {
                $0["flags"] != "slave" || $0["master-link-status"] != "ok"
            }.map { $0["name"] ?? "?" }.sorted()
            replicas = known.count - readiness.broken.count
        }
        for primary in map.primaries { readiness.replicas[primary] = replicas }
        return readiness
    }
}
