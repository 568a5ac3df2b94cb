package import Bus
package import Redis

extension Check {
    /// - Parameter machine: the gateway's, if it is one of several.
    package static func redisUnusable(_ reason: String, from machine: String?) -> Check {
        let gateway = machine.map { "The gateway on \($0)" } ?? "The gateway"
        let ofMachines = machine.map {
            "Redis needs two of the first three machines. Run on \($0): compose/machine check"
        }
        let advice =
            RedisPlan.advice(about: reason) ?? ofMachines
            ?? "See that Redis runs and that LARDER_REDIS_URL names it, and read its log."
        return .fault("services", "\(gateway) cannot use Redis: \(reason)", advice)
    }

    /// Judges a Redis with sentinels, or a cluster. Lacking redundancy stops nothing yet, so it is
    /// a warning.
    package static func failover(_ readiness: FailoverReadiness, isOfMachines: Bool = false)
        -> Check
    {
        let place = isOfMachines ? ", with compose/up on its machine" : ""
        let primaries = readiness.replicas.map { (name: "\($0)", replicas: $1) }
            .sorted { $0.name < $1.name }
        if let obstacle = readiness.obstacle {
            let silent = readiness.silent.map(\.description)
            let absence = silent.isEmpty ? "" : " No sentinel answers at \(silent.listed)."
            return .warning(
                "failover", "Redis cannot fail over: \(obstacle).\(absence)",
                "Start each sentinel or node that is missing\(place).")
        }
        let alone = primaries.filter { $0.replicas == 0 }.map(\.name)
        guard alone.isEmpty else {
            let broken =
                readiness.broken.isEmpty ? "" : " Out of order: \(readiness.broken.listed)."
            return .warning(
                "failover", "No working replica follows the Redis at \(alone.listed).\(broken)",
                "Start one\(place). Until then, nothing syncs while that server is down.")
        }
        guard readiness.broken.isEmpty else {
            return .warning(
                "failover", "The Redis at \(readiness.broken.listed) does not follow the primary.",
                "Start it\(place). If it is gone for good, restart the bundled sentinels, or send your own: SENTINEL RESET *"
            )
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
