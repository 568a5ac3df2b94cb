/// The limits that a provider's plan sets, and what to do when one is reached.
package enum RedisPlan {
    package static let connectionsAdvice =
        "Raise maxclients or choose a larger plan, or run fewer instances: Shared/Manual/host/existing-servers.md"
    package static let memoryAdvice =
        "Raise maxmemory or choose a larger plan, or name its size in LARDER_REDIS_MEGABYTES."

    /// Nil unless the text has Redis' own words for one of these limits.
    package static func advice(about trouble: String) -> String? {
        if trouble.contains("max number of clients") { return connectionsAdvice }
        return trouble.contains("OOM ") ? memoryAdvice : nil
    }
}

/// How much of its limits Redis uses, in per cent. Nil where that is little, or the limit is not told,
/// so that the facts of a ring-router seldom change.
package struct RedisUse: Codable, Equatable, Sendable {
    private static let warningPercent = 90

    package var memoryPercent, connectionsPercent: Int?

    /// - Parameter clients: what `INFO clients` tells.
    package init(_ memory: RedisMemory, clients: [String: String]) {
        func ifHigh(_ share: Double) -> Int? {
            let percent = Int(share * 100)
            return percent >= Self.warningPercent ? percent : nil
        }
        memoryPercent = ifHigh(memory.fullness)
        guard let used = clients["connected_clients"].flatMap(Double.init),
            let limit = clients["maxclients"].flatMap(Double.init), limit > 0
        else { return }
        connectionsPercent = ifHigh(used / limit)
    }
}
