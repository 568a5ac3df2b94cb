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

    /// A sentinel that has not heard of a failover yet still lists the new primary as a working replica.
    ///
    /// - Parameter listed: the fields of each server in its answer to `SENTINEL REPLICAS`.
    package mutating func count(_ listed: [[String: String]], of primary: RedisEndpoint) {
        let others = listed.filter { $0["ip"] != primary.host || $0["port"] != "\(primary.port)" }
        broken = others.filter {
            $0["flags"] != "slave" || $0["master-link-status"] != "ok"
        }.map { $0["name"] ?? "?" }.sorted()
        replicas[primary] = others.count - broken.count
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
        var listed: [[String: String]] = []
        for sentinel in sentinels {
            guard let replies = try? await finder.ask(sentinel, questions) else {
                readiness.silent.append(sentinel)
                continue
            }
            // One sentinel that can lead a failover is enough.
            guard readiness.obstacle != nil else { continue }
            readiness.obstacle = replies.lazy.compactMap(\.failure).first?.description
            listed = (replies.first?.array ?? []).map(\.fields)
        }
        for primary in map.primaries { readiness.count(listed, of: primary) }
        return readiness
    }
}
