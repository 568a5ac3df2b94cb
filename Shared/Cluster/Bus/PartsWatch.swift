package import Logging
internal import Observability
package import Redis
internal import Synchronization

/// Decides whether a sender uses the parts that a stream or queue has in a cluster, or its plain
/// name, which takes over while a part cannot be used. Readers read both.
package final class PartsWatch: Sendable {
    /// Whether this sender may use all parts. It may also throw Redis' refusal.
    package typealias Trial = @Sendable () async throws -> Bool

    private static let interval = Duration.seconds(2)

    private let redis: RedisClient
    private let name: String
    private let trial: Trial
    private let logger: Logger
    private let verdict = Atomic(false)

    package init(of name: String, redis: RedisClient, logger: Logger, trial: @escaping Trial) {
        self.name = name
        self.redis = redis
        self.logger = logger
        self.trial = trial
    }

    package var usesParts: Bool { verdict.load(ordering: .relaxed) }

    /// Looks again and again until cancelled. Returns at once unless Redis is a cluster.
    package func run() async {
        guard redis.isCluster else { return }
        repeat {
            await look()
        } while (try? await ServiceThread.shared.sleep(untilNext: Self.interval)) != nil
    }

    private func look() async {
        var isUsable = false
        do { isUsable = try await trial() } catch {
            logger.debug("The parts are out of reach", metadata: ["error": "\(error)"])
        }
        guard verdict.exchange(isUsable, ordering: .relaxed) != isUsable else { return }
        logger.info(
            isUsable ? "Sending to the parts" : "Sending to the plain name",
            metadata: ["of": "\(name)"])
    }
}

extension PartsWatch {
    static func ofRing(redis: RedisClient, logger: Logger) -> PartsWatch {
        // Senders may only add to these streams and trim them. This trims nothing.
        let trials = Keys.ringParts.map { RedisCommand.trim($0, before: "0") }
        return PartsWatch(of: Keys.ring, redis: redis, logger: logger) {
            try await redis.pipeline(trials).allSatisfy { $0.failure == nil }
        }
    }
}
