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

    package static func read(_ redis: RedisClient) async throws(RedisError) -> RedisMemory {
        let info = try await redis.info("memory")
        var memory = RedisMemory(
            usedBytes: info["used_memory"].flatMap { Int64($0) } ?? 0,
            limitBytes: info["maxmemory"].flatMap { Int64($0) } ?? 0)
        memory.policy = info["maxmemory_policy"] ?? safePolicy
        return memory
    }
}

extension RedisClient {
    /// A section of `INFO`.
    package func info(_ section: String) async throws(RedisError) -> [String: String] {
        let text = try await send(RedisCommand("INFO", .string(section))).string ?? ""
        return text.split(whereSeparator: \.isNewline).reduce(into: [:]) { info, line in
            let parts = line.split(separator: ":", maxSplits: 1)
            if parts.count == 2 { info[String(parts[0])] = String(parts[1]) }
        }
    }
}
