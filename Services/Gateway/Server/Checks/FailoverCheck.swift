package import Bus
package import Redis

extension Check {
    /// - Parameter machine: the gateway's, if it is one of several.
    package static func redisUnusable(_ reason: String, from machine: String?) -> Check {
        guard let machine else {
            return .fault(
                "services", "The gateway cannot use Redis: \(reason)",
                "See that Redis runs and that LARDER_REDIS_URL names it, and read its log.")
        }
        return .fault(
            "services", "The gateway on \(machine) cannot use Redis: \(reason)",
            "Redis needs two of the first three machines. Run on \(machine): compose/machine check")
    }

    /// Judges a Redis with sentinels, or a cluster. Lacking redundancy stops nothing yet, so it is
    /// a warning.
    package static func failover(_ readiness: FailoverReadiness) -> Check {
        let primaries = readiness.replicas.map { (name: "\($0)", replicas: $1) }
            .sorted { $0.name < $1.name }
        if let obstacle = readiness.obstacle {
            let silent = readiness.silent.map(\.description)
            let absence = silent.isEmpty ? "" : " No sentinel answers at \(silent.listed)."
            return .warning(
                "failover", "Redis cannot fail over: \(obstacle).\(absence)",
                "Start the sentinels or nodes that are missing.")
        }
        let alone = primaries.filter { $0.replicas == 0 }.map(\.name)
        guard alone.isEmpty else {
            return .warning(
                "failover", "No working replica follows the Redis at \(alone.listed).",
                "Start one. Until then, nothing syncs while that server is down.")
        }
        guard readiness.broken.isEmpty else {
            return .warning(
                "failover", "The Redis at \(readiness.broken.listed) does not follow the primary.",
                "Start it. If it is gone for good, send each sentinel: SENTINEL RESET *")
        }
        guard readiness.silent.isEmpty else {
            return .warning(
                "failover",
                "No sentinel answers at \(readiness.silent.map(\.description).listed).",
                "Start it, or correct LARDER_REDIS_URL.")
        }
        let told = primaries.map { "\($0.name) (\($0.replicas))" }.listed
        return .ok("failover", "Every Redis primary has replicas: \(told).")
    }
}
