import ArgumentParser
import Bus
import JobQueue
import Logging
import Observability
import Redis
import ReplicaStore
import Ring
import ShardStore

/// The option that says where Redis is.
struct RedisOptions: ParsableArguments {
    @Option(
        variable: "LARDER_REDIS_URL", help: "Redis, which carries jobs and streams.",
        valueName: "url")
    var redisURL: ServiceURL = "redis://127.0.0.1:6379"

    func validate() throws { try OptionEnvironment.current.validate() }

    /// Runs `body` with a connected client and closes the connection afterwards.
    func withRedis<Result: Sendable>(
        _ body: @escaping @Sendable (RedisClient) async throws -> Result
    ) async throws
        -> Result
    {
        let redis = try client(isPatient: true)
        return try await redis.whileRunning {
            do { return try await body(redis) } catch let error as RedisError {
                throw explaining(error)
            } catch JobQueueError.redis(let error) { throw explaining(error) }
        }
    }

    /// - Parameter isPatient: whether a request waits as long as connecting and logging in may take.
    func client(isPatient: Bool = false) throws -> RedisClient {
        var configuration = try RedisConfiguration.ofLarder(url: redisURL.text)
        if isPatient { configuration.limits.waitMax = configuration.limits.connectMax * 2 }
        return RedisClient(configuration, name: "larder-operator", logger: .quiet)
    }

    func explaining(_ error: RedisError) -> DeviceError {
        .tryAgain("redis", "Redis at \(redisURL): \(error)")
    }

    /// Returns the current placement table, which says where documents are stored. Throws if there
    /// is none yet.
    func placement(_ redis: RedisClient) async throws -> PlacementTable {
        guard let table = try await RingView(redis: redis).placement() else {
            throw DeviceError.notFounded
        }
        return table
    }
}

extension Logger {
    static let quiet = Logger(label: "larder") { _ in SwiftLogNoOpLogHandler() }
}

extension DeviceError {
    static let notFounded = tryAgain(
        "not_founded",
        "There is no placement table: the ring is founded once all its shards have owners.")
}

/// The option that says where the shards' Postgres servers are.
struct PostgresOptions: ParsableArguments {
    @Option(
        variable: "LARDER_POSTGRES_URLS",
        help:
            "Postgres servers, each its own zone: zone=url,zone=url. zone/name=url adds one to a zone.",
        valueName: "urls")
    var postgresUrls = ZoneList(single: "postgresql://127.0.0.1:5432/larder")
}

extension ZoneList: OptionValue {}
