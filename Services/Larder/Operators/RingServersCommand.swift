import ArgumentParser
import Observability
import ReplicaStore
import Ring
import ShardStore

/// `larder ring servers`.
struct RingServersCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "servers", abstract: "Each Postgres server with its shards and bytes.",
        discussion: "Exit status 1 when a server does not answer; the others are shown.")

    @OptionGroup var redis: RedisOptions
    @OptionGroup var postgres: PostgresOptions
    @OptionGroup var report: ReportOptions

    private struct Report: Encodable { var servers: [ServerReport] }

    func run() async throws {
        let table = try await redis.withRedis { try await redis.placement($0) }
        let zones = postgres.postgresUrls
        let rows = await ServerReport.all(zones, table) { try OpenServer($0, zones) }
        let troubles = rows.compactMap { row in
            row.trouble.map {
                "\(Terminal.yellow("no answer from \(row.server):")) \($0)" as TerminalText
            }
        }
        let lines = TextTable.lines(
            [["SERVER", "PARTITIONS", "SIZE", "SHARDS"]] + rows.map(\.cells))
        try report.write(Report(servers: rows), (lines + troubles).joined(separator: "\n"))
        if !troubles.isEmpty { throw ExitCode(ExitStatus.refused) }
    }
}
