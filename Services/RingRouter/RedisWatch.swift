import Bus
import Logging
import Metrics
import Observability
import Redis
import ServiceLifecycle

/// Tells how full Redis is, and how it is set up. Of all services only ring-routers may ask it that.
struct RedisWatch: Service {
    private static let interval = Duration.seconds(15)
    /// Its version is asked once in so many times.
    private static let versionRounds = 20

    private let redis: RedisClient
    private let facts: OwnFacts
    private let logger: Logger
    private let used = Gauge(label: "larder_redis_memory_bytes")
    private let limit = Gauge(label: "larder_redis_memory_limit_bytes")

    init(redis: RedisClient, facts: OwnFacts, logger: Logger) {
        (self.redis, self.facts, self.logger) = (redis, facts, logger)
    }

    func run() async {
        await cancelWhenGracefulShutdown {
            var (policy, round) = (RedisMemory.safePolicy, 0)
            repeat {
                do {
                    try await look(&policy, withVersion: round.isMultiple(of: Self.versionRounds))
                    round += 1
                } catch {
                    // If Redis does not answer, `/readyz` says so.
                    logger.debug("Redis could not be looked at", metadata: ["error": "\(error)"])
                }
            } while (try? await ServiceThread.shared.sleep(untilNext: Self.interval)) != nil
        }
    }

    private func look(_ policy: inout String, withVersion: Bool) async throws {
        let memory = try await RedisMemory.read(redis)
        used.record(memory.usedBytes)
        limit.record(memory.limitBytes)
        if memory.policy != policy, let danger = RedisMemory.danger(ofPolicy: memory.policy) {
            logger.warning("\(danger) \(RedisMemory.policyAdvice)")
        }
        policy = memory.policy
        let use = RedisUse(memory, clients: try await redis.info("clients"))
        facts.note { facts in
            facts.evictionPolicy = memory.policy
            facts.redisUse = use
        }
        guard withVersion else { return }
        let server = try await redis.info("server")
        facts.note { $0.redisVersion = server["redis_version"] }
    }
}
