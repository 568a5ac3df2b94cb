package import Redis

/// How much memory Redis uses, and how much it may use. When it is full, it refuses writes.
package struct RedisMemory: Sendable {
    package var usedBytes: Int64
    /// 0 if there is no limit.
    package var limitBytes: Int64

    /// What it does when it is full. Only with `noeviction` does it keep all keys.
    package var policy = RedisMemory.safePolicy

    package static let safePolicy = "noeviction"
    package static let policyAdvice = "Set maxmemory-policy to \(safePolicy)."

    /// Nil for the safe one.
    package static func danger(ofPolicy policy: String) -> String? {
        policy == safePolicy
            ? nil
            : "Redis has the eviction policy \(policy): when it is full, it drops leases, jobs and messages."
    }

    package init(usedBytes: Int64, limitBytes: Int64) {
        (self.usedBytes, self.limitBytes) = (usedBytes, limitBytes)
    }

    /// Which part of the limit is in use, from 0 to about 1. 0 if there is no limit.
    package var fullness: Double {
        limitBytes > 0 ? Double(usedBytes) / Double(limitBytes) : 0
    }

    /// Of a cluster: the fullest primary, and the policy of any that evicts.
    package static func read(_ redis: RedisClient) async throws(RedisError) -> RedisMemory {
        let infos = try await redis.sendToEach(RedisCommand("INFO", "memory")).map(\.facts)
        let all = infos.map { info in
            RedisMemory(
                usedBytes: info["used_memory"].flatMap { Int64($0) } ?? 0,
                limitBytes: info["maxmemory"].flatMap { Int64($0) } ?? 0)
        }
        var memory =
            all.max { ($0.fullness, $0.usedBytes) < ($1.fullness, $1.usedBytes) }
            ?? RedisMemory(usedBytes: 0, limitBytes: 0)
        memory.policy =
            infos.compactMap { $0["maxmemory_policy"] }.first { $0 != safePolicy } ?? safePolicy
        return memory
    }
}

extension RedisClient {
    /// A section of `INFO`. In a cluster, that of one primary.
    package func info(_ section: String) async throws(RedisError) -> [String: String] {
        try await send(RedisCommand("INFO", .string(section))).facts
    }
}
