package import Logging
internal import Observability
package import Redis
internal import Synchronization

/// Decides whether a sender uses the parts that a stream or queue has in a cluster, or its plain
/// name. Readers read both, but those of 0.3.0 know no parts, and neither do its Redis users.
package final class PartsWatch: Sendable {
    /// Whether this sender may use all parts. It may also throw Redis' refusal.
    package typealias Trial = @Sendable () async throws -> Bool

    private static let interval = Duration.seconds(2)

    private let redis: RedisClient
    private let name, readers: String
    private let trial: Trial
    private let logger: Logger
    private let verdict = Atomic(false)

    /// - Parameter readers: the role of the instances that read it.
    package init(
        of name: String, readers: String, redis: RedisClient, logger: Logger,
        trial: @escaping Trial
    ) {
        (self.name, self.readers) = (name, readers)
        (self.redis, self.logger, self.trial) = (redis, logger, trial)
    }

    package var usesParts: Bool { verdict.load(ordering: .relaxed) }

    /// Looks again and again until cancelled. Returns at once unless Redis is a cluster.
    package func run() async {
        guard redis.isCluster else { return }
        repeat {
            do { try await look() } catch {
                logger.debug("The parts' readers are unknown", metadata: ["error": "\(error)"])
            }
        } while (try? await ServiceThread.shared.sleep(untilNext: Self.interval)) != nil
    }

    /// While no reader runs, nothing changes: the next one finds all in the order it was sent.
    package func look() async throws(RedisError) {
        let instances = try await Instances(redis: redis).live(role: readers)
        let facts = try await InstanceFacts.read(of: instances, redis)
        let areRead =
            instances.isEmpty
            ? usesParts
            : instances.allSatisfy { facts[$0.name]?.clusterParts == ClusterParts.count }
        var isUsable = false
        do { if areRead { isUsable = try await trial() } } catch {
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
        return PartsWatch(of: Keys.ring, readers: "ring-router", redis: redis, logger: logger) {
            try await redis.pipeline(trials).allSatisfy { $0.failure == nil }
        }
    }
}
