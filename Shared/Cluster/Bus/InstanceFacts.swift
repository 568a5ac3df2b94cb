internal import Foundation
internal import Observability
package import Redis
internal import Ring
internal import Synchronization

/// What an instance tells of itself and of the servers that it uses, for `larder doctor` and
/// `ring status`. It is JSON in the key `larder:alive:<instance>:facts`.
package struct InstanceFacts: Codable, Equatable, Sendable {
    package struct Postgres: Codable, Equatable, Sendable {
        package var version: String
        /// Settings that are off although a crash needs them, such as `fsync`.
        package var unsafe: [String]
        /// By how much its clock is ahead of Redis'.
        package var secondsAhead: Int64
        /// When a shard on it was last backed up, in milliseconds since 1970.
        package var backedUp: UInt64?
        /// The same for backups to another disk than the server's: 0 for never, nil if not known.
        package var backedUpElsewhere: UInt64?
        /// Nil if it is not known.
        package var hasChecksums: Bool?

        package init(version: String, unsafe: [String], secondsAhead: Int64, backedUp: UInt64?) {
            (self.version, self.unsafe) = (version, unsafe)
            (self.secondsAhead, self.backedUp) = (secondsAhead, backedUp)
        }
    }

    package var version = Release.description
    /// Only 0.6.0 reads these two. Without them it would refuse changes of the ring during a rolling
    /// upgrade, and stop using a cluster's parts.
    private var placementVersion: UInt8? = PlacementTable.version
    private var clusterParts: Int? = ClusterParts.count
    /// By how much its machine's clock is ahead of Redis'.
    package var secondsAhead: Int64 = 0
    /// By server. Storage-replicas tell this and the next five.
    package var postgres: [String: Postgres] = [:]
    /// Zone → why its server does not answer.
    package var silentZones: [String: String] = [:]
    /// Shard → why Postgres has refused its last commit.
    package var failingCommits: [String: String] = [:]
    /// Shard → what its scrub has found. Nil if the instance does not scrub.
    package var damagedShards: [String: String]?
    /// Shard → why its scrub does not finish.
    package var unfinishedScrubs: [String: String]?
    /// The servers whose shards it may own.
    package var ownServers: [String]?
    /// Storage-replicas tell whether the operator has turned automatic backups off.
    package var areBackupsOff: Bool?
    /// As `ServiceIdentity.machines`.
    package var machines: [String]?
    /// Sync-batchers on several machines tell this.
    package var machinesWithUnreachedBridge: [String]?
    /// As `RedisClient.refusedConnections`.
    package var refusedConnections: String?
    /// Ring-routers tell these three.
    package var redisVersion: String?
    package var evictionPolicy: String?
    package var redisUse: RedisUse?
    /// Ring-routers on several machines tell this.
    package var isNearRedis: Bool?

    package init() {}

    package static let commitAdvice =
        "See to the disks of these Postgres servers, and read their logs. Devices keep their edits meanwhile."

    /// - Parameter failing: as in `failingCommits`. Nil if it is empty.
    package static func trouble(ofCommits failing: [String: String]) -> String? {
        failing.min { $0.key < $1.key }.map {
            "Commits fail on \(failing.keys.sorted().joined(separator: ", ")). \($0.value)"
        }
    }

    /// - Parameter damaged: as in `damagedShards`. Nil if it is empty.
    package static func trouble(ofDamage damaged: [String: String]) -> (what: String, todo: String)?
    {
        let shards = damaged.sorted { $0.key < $1.key }
        if shards.isEmpty { return nil }
        return (
            shards.map { "\($0.key) is damaged (\($0.value))." }.joined(separator: " "),
            "Check the disk, and rebuild from the other copies: larder shards rebuild "
                + shards.map(\.key).joined(separator: " ")
        )
    }

    /// - Parameter refused: `refusedConnections` by the instances' names. Nil if it is empty.
    package static func trouble(ofConnections refused: [String: String])
        -> (what: String, todo: String)?
    {
        if refused.isEmpty { return nil }
        let findings = refused.map { "\($0): \($1)." }.sorted()
        return (findings.joined(separator: " "), RedisPlan.connectionsAdvice)
    }

    /// By the instances' names. One whose facts Redis lacks is left out.
    package static func read(of instances: [Instance], _ redis: RedisClient)
        async throws(RedisError) -> [String: InstanceFacts]
    {
        if instances.isEmpty { return [:] }
        let reply = try await redis.send(
            RedisCommand("MGET", arguments: instances.map { .string($0.factsKey) }))
        var all: [String: InstanceFacts] = [:]
        for (instance, told) in zip(instances, reply.array ?? []) {
            guard let json = told.bytes else { continue }
            do { all[instance.name] = try JSONDecoder().decode(Self.self, from: Data(json)) } catch
            {
                throw .server("ERR \(instance.factsKey) holds no facts: \(error)")
            }
        }
        return all
    }

    func encoded() throws(RedisError) -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        do { return Array(try encoder.encode(self)) } catch { throw .notSent("\(error)") }
    }
}

/// The facts of this instance. Its parts note them here, and its next heartbeat tells them.
package final class OwnFacts: Sendable {
    private let facts = Mutex(InstanceFacts())

    package init() {}

    package func note(_ change: (inout InstanceFacts) -> Void) { facts.withLock { change(&$0) } }

    var present: InstanceFacts {
        var facts = facts.withLock { $0 }
        facts.secondsAhead = BusClock.secondsAhead(wallClockMilliseconds())
        return facts
    }
}
