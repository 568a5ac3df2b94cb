import ListCRDT
package import Redis

/// Keeps the seed of the `SetupToken` that is valid, for all gateways. If Redis loses it, the server
/// gets another link. It is not in the ring, so that no backup brings a used link back, and a new
/// server stays empty.
package struct SetupSeeds: Sendable {
    private static let key = "larder:claim:setup"

    private let redis: RedisClient

    package init(redis: RedisClient) {
        self.redis = redis
    }

    /// Makes one if there is none.
    package func current() async throws(RedisError) -> String {
        let reply = try await redis.run(
            Self.currentScript, keys: [Self.key],
            arguments: [.string(Identifier.secureRandom().hex)])
        guard let seed = reply.string else { throw .indefinite("the set-up seed is not a text") }
        return seed
    }

    package func discard() async throws(RedisError) {
        _ = try await redis.send(RedisCommand("DEL", .string(Self.key)))
    }

    private static let currentScript = RedisScript(
        "setup-seed",
        source: """
            -- Guarantees: all callers get the same seed until it is deleted.
            local seed = redis.call('GET', KEYS[1])
            if seed then return seed end
            redis.call('SET', KEYS[1], ARGV[1])
            return ARGV[1]
            """)
}
