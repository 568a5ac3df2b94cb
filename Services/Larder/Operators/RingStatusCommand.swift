import ArgumentParser
import Observability
import Ring
import ShardStore

/// `larder ring status`: what an operator asks first, in this order: is anything wrong, who serves
/// what, what moves, how far behind is it, and what can this set-up not promise.
struct RingStatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "What is wrong, who serves what, what moves, what is behind, what may break.",
        discussion: """
            Exit status 1 when something is wrong. What this set-up cannot promise is not wrong. The \
            Postgres servers are known if LARDER_POSTGRES_URLS names them.
            """)

    @OptionGroup var redis: RedisOptions
    @OptionGroup var report: ReportOptions

    func run() async throws {
        var facts = try await redis.withRedis { client in
            try await RingFacts.read(try await redis.placement(client), client)
        }
        facts.servers = Self.servers
        let status = RingStatus(facts)
        try report.write(status, status.text)
        if !status.wrong.isEmpty { throw ExitCode(ExitStatus.refused) }
    }

    /// Each Postgres server as host:port. Empty if the environment does not name them:
    /// the default may not be where the shards are.
    private static var servers: [ServerID: String] {
        let zones = OptionEnvironment.current.value(of: "LARDER_POSTGRES_URLS", as: ZoneList.self)
        return zones?.addresses ?? [:]
    }
}
