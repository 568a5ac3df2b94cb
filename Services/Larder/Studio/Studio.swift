import Bus
import Redis
import ReplicaStore
import Ring
import ShardStore
import Synchronization

/// What the studio's views share: the servers, and the little that is remembered between requests.
/// It asks the servers only when a page asks, so it costs nothing while nobody looks.
final class Studio: Sendable {
    /// Finding the streams scans all keys of Redis.
    private static let streamNamesHold = Duration.seconds(5)

    let redis: RedisClient
    let options: RedisOptions
    let postgres: PostgresOptions
    let key: OperatorKeyOptions
    let history = PulseHistory()
    private let connections = Mutex<[ServerID: OpenServer]>([:])
    private let names = Mutex<(all: [String], at: ContinuousClock.Instant)?>(nil)

    init(
        redis: RedisClient, options: RedisOptions, postgres: PostgresOptions,
        key: OperatorKeyOptions
    ) {
        (self.redis, self.options, self.postgres, self.key) = (redis, options, postgres, key)
    }

    var zones: ZoneList { postgres.postgresUrls }
    var allStreams: TailStreams { TailStreams(redis: redis, prefix: "") }

    /// From Redis, or else from the shards. Nil if neither has one; `ring()` and `servers()` tell why.
    func placementIfAny() async -> PlacementTable? {
        if redis.trouble == nil, let table = try? await RingView(redis: redis).placement() {
            return table
        }
        return await postgres.searchPlacement().table
    }

    func placement() async throws -> PlacementTable {
        if let table = await placementIfAny() { return table }
        return try await postgres.storedPlacement()
    }

    /// One connection to each server is kept, since the page asks them again and again.
    func open(_ server: ServerID) throws -> OpenServer {
        try connections.withLock { connections in
            let open = try connections[server] ?? OpenServer(server, zones)
            connections[server] = open
            return open
        }
    }

    func streamNames() async throws -> [String] {
        if let known = names.withLock({ $0 }), .now < known.at + Self.streamNamesHold {
            return known.all
        }
        let all = try await allStreams.names()
        names.withLock { $0 = (all, .now) }
        return all
    }
}
