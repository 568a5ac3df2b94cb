internal import Bus
internal import Synchronization
internal import TestStack
package import TestSupport

/// Faults of a Redis that fails over. In a cluster they hit the primary of one key.
extension Faults {
    private enum Blow: String, CaseIterable {
        case kill = "kill -9"
        case stop = "SIGSTOP"
        /// Its replicas lack its last seconds, with a log-out among them.
        case killAhead = "kill -9, replicas behind:"
    }

    package static func failovers(_ kind: RedisGroup.Kind) -> [Fault] {
        let keys =
            kind == .cluster
            ? [
                ("leases", Keys.placement), ("requests", Keys.ringParts[0]),
                ("sessions", sessionsKey),
            ]
            : [("all", Keys.placement)]
        return Blow.allCases.flatMap { blow in keys.map { failover(blow, of: $0, $1) } }
            + (kind == .cluster ? [slotsMove] : [])
    }

    /// The one for a short round.
    package static var briefFailover: Fault { failover(.killAhead, of: "leases", Keys.placement) }

    private static let sessionsKey = "larder:sessions-ended"

    private static func failover(_ blow: Blow, of what: String, _ key: String) -> Fault {
        let promoted = Mutex<Int?>(nil)
        return Fault(
            "\(blow.rawValue) primary of \(what)", of: "Redis", for: .zero, isAlone: true,
            inject: { stage in
                guard let group = stage.stack.redisGroup else {
                    throw TestSupportError("this Redis does not fail over")
                }
                promoted.withLock { $0 = nil }
                let primary = try await group.primary(of: stage.stack.storedName(of: key))
                let replicas = try await group.replicas(of: primary)
                try await stage.script.openSession()
                if blow == .killAhead { try await cutOff(replicas, from: primary, group) }
                try await stage.script.endSession()
                if blow == .killAhead { try await goOn(stage) }
                try await blow == .stop ? group.pause(primary) : group.kill(primary)
                try await logIn(replicas, with: RedisGroup.peerPassword, group)
                let successor = try await successor(among: replicas, group)
                promoted.withLock { $0 = successor }
            },
            heal: { stage in
                // The services must do without the former primary.
                try await goOn(stage)
                try stage.stack.redisGroup?.heal()
                try await stage.stack.redisGroup?.awaitWhole()
            },
            evidence: { _, _ in promoted.withLock { $0 }.map { "the replica at \($0) took over" } })
    }

    /// As when an operator adds a node: the slots of the busiest keys go to other primaries.
    private static let slotsMove = Fault(
        "slots move", of: "Redis", for: .zero, isAlone: true,
        inject: { stage in
            let keys = [
                Keys.placement, Keys.ringParts[0], sessionsKey, "larder:shard:s1",
                "bull:{sync.part-0of6}:id",
            ]
            for key in keys { try await stage.stack.redisGroup?.moveSlot(of: Keys.inCluster(key)) }
        },
        heal: { _ in }, evidence: { _, _ in "each slot was found on its new node" })

    private static func logIn(_ replicas: [Int], with password: String, _ group: RedisGroup)
        async throws
    {
        for port in replicas {
            try await group.ask(port, ["CONFIG", "SET", "masterauth", password])
        }
    }

    private static func cutOff(_ replicas: [Int], from primary: Int, _ group: RedisGroup)
        async throws
    {
        try await logIn(replicas, with: "wrong", group)
        let cut = try await group.ask(primary, ["CLIENT", "KILL", "TYPE", "replica"])
        guard Int(cut) ?? 0 > 0 else { throw TestSupportError("no replica was cut off: \(cut)") }
    }

    /// Waits until one of them is a primary.
    private static func successor(among replicas: [Int], _ group: RedisGroup) async throws -> Int? {
        var found: Int?
        try await eventually(within: .seconds(90), every: .milliseconds(50), "Redis fails over") {
            for replica in replicas where try await group.ask(replica, ["ROLE"]).hasPrefix("master")
            {
                found = replica
            }
            return found != nil
        }
        return found
    }
}

extension Stack {
    /// The name under which its Redis has a key.
    func storedName(of key: String) -> String {
        layout.redisGroup == .cluster ? Keys.inCluster(key) : key
    }
}
