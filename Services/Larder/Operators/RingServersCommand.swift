import ArgumentParser
import Observability
import Postgres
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

    private struct Row: Encodable {
        var server, zone: String
        var shards: [String]
        /// Of 256, each with about equally many documents.
        var partitions: Int
        var bytes: Int64?
        /// Why the server did not answer.
        var trouble: String?

        var cells: [String] {
            [
                server, "\(partitions)", bytes.map { "\(($0 + (1 << 19)) >> 20) MiB" } ?? "?",
                shards.isEmpty ? "none" : shards.joined(separator: " "),
            ]
        }
    }

    private struct Report: Encodable { var servers: [Row] }

    func run() async throws {
        let table = try await redis.withRedis { try await redis.placement($0) }
        var rows: [Row] = []
        for server in Set(postgres.postgresUrls.servers + table.shards.map(\.server)).sorted() {
            let shards = table.shards.filter { $0.server == server }.map(\.id)
            var row = Row(
                server: server.name, zone: server.zone.name, shards: shards.map(\.name),
                partitions: shards.reduce(0) { $0 + table.partitions(of: $1).count })
            do {
                row.bytes = try await OpenServer(server, postgres.postgresUrls).bytes(of: shards)
            } catch { row.trouble = DeviceError(explaining: error).description }
            rows.append(row)
        }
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
