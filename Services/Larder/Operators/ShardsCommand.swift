import ArgumentParser
import Foundation
import Postgres
import ReplicaStore
import Ring
import ShardStore

/// `larder shards`: commands for the Postgres schemas in which the shards keep their data.
struct ShardsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "shards", abstract: "Look after the shards' schemas (operators).",
        subcommands: [
            ShardsListCommand.self, ShardsVerifyCommand.self, ShardsRepairCommand.self,
            ShardsRebuildCommand.self,
            ShardsMigrateCommand.self, ShardsNewMigrationCommand.self,
        ], defaultSubcommand: ShardsListCommand.self)
}

struct ShardsListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "What each shard holds.",
        discussion: "Exit status 1 when a shard does not answer; the others are shown.")

    @OptionGroup var redis: RedisOptions
    @OptionGroup var postgres: PostgresOptions
    @OptionGroup var report: ReportOptions

    private struct Row: Encodable {
        var shard, zone: String
        var documents, entries, operations: Int64
    }

    private struct Report: Encodable {
        var shards: [Row]
        var silent: [SilentShard]
    }

    func run() async throws {
        let table = try await redis.withRedis { try await redis.placement($0) }
        let (rows, silent) = await OpenShard.ask(table.listedShards, postgres.postgresUrls) {
            open in
            guard let counts = try await open.connection.query(ShardStatements.counts).rows.first
            else {
                throw DeviceError.refused("no_counts", "The server counted nothing.")
            }
            return Row(
                shard: open.shard.id.name, zone: open.shard.zone.name,
                documents: try counts[0].int(),
                entries: try counts[1].int(), operations: try counts[2].int())
        }
        let lines =
            [["SHARD", "ZONE", "DOCUMENTS", "ENTRIES", "OPERATIONS"]] + rows.map(Self.cells)
        let cells = lines.map { TerminalText($0.map { $0.padding(12) }.joined()) }
        try report.write(
            Report(shards: rows, silent: silent),
            (cells + silent.map(\.words)).joined(separator: "\n"))
        if !silent.isEmpty { throw ExitCode(ExitStatus.refused) }
    }

    private static func cells(_ row: Row) -> [String] {
        [row.shard, row.zone] + [row.documents, row.entries, row.operations].map { String($0) }
    }
}

struct ShardsMigrateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "migrate",
        abstract:
            "Applies what the shards' schemas lack of their migrations; workers do so when they take a shard.",
        discussion: "Exit status 1 when a shard was not migrated; the others are.")

    @OptionGroup var redis: RedisOptions
    @OptionGroup var postgres: PostgresOptions
    @OptionGroup var report: ReportOptions
    @Option(help: "One shard alone; without it all of the placement.") var shard: String?

    private struct Row: Encodable {
        var shard: String
        var applied: [String]
    }

    private struct Report: Encodable {
        var shards: [Row]
        var silent: [SilentShard]
    }

    func run() async throws {
        let table = try await redis.withRedis { try await redis.placement($0) }
        let chosen = table.shards.filter { shard == nil || $0.id.name == shard }
        guard !chosen.isEmpty else {
            throw DeviceError.refused("unknown_shard", "There is no shard \(shard ?? "").")
        }
        let (rows, silent) = await OpenShard.ask(chosen, postgres.postgresUrls) { open in
            Row(
                shard: open.shard.id.name,
                applied: try await Migrator.apply(
                    ShardMigrations.all, schema: ShardSchema(open.shard.id).name,
                    on: open.connection))
        }
        let lines = rows.map { row -> TerminalText in
            "\(row.shard): \(row.applied.isEmpty ? "up to date" : row.applied.joined(separator: ", "))"
        }
        try report.write(
            Report(shards: rows, silent: silent),
            (lines + silent.map(\.words)).joined(separator: "\n"))
        if !silent.isEmpty { throw ExitCode(ExitStatus.refused) }
    }
}

/// Adds an empty migration to the source code: it creates a file and names it in
/// `ShardMigrations.all`. The workers apply it after the next build.
struct ShardsNewMigrationCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "new-migration",
        abstract: "Adds an empty migration to the source of the shards' schema.")

    @Argument(help: "What it does: words of a-z and 0-9, joined by -.") var name: String
    @Option(help: "The folder of the project.", completion: .directory) var project = "."

    func validate() throws {
        guard name.wholeMatch(of: /[a-z][a-z0-9]*(-[a-z0-9]+)*/) != nil else {
            throw ValidationError(
                "A migration's name is words of a-z and 0-9, joined by -: add-horizon.")
        }
    }

    func run() throws {
        let folder = URL(filePath: project).appending(path: "Shared/Cluster/ShardStore/Migrations")
        let list = folder.appending(path: "All.swift")
        guard var text = try? String(contentsOf: list, encoding: .utf8),
            let end = text.range(of: "\n    ]\n")
        else {
            throw DeviceError.refused(
                "no_project",
                "\(list.path) is not there: run it in the project's folder, or name that with --project."
            )
        }
        let number = ShardMigrations.all.count + 1
        let digits = String(number)
        let padded = String(repeating: "0", count: max(0, 4 - digits.count)) + digits
        let words = name.split(separator: "-").map { $0.prefix(1).uppercased() + $0.dropFirst() }
            .joined()
        let file = folder.appending(path: "M\(padded)\(words).swift")
        text.replaceSubrange(end, with: ",\n        m\(padded)\(words),\n    ]\n")
        text = text.replacing(",,\n", with: ",\n")
        try Self.template(identifier: "m\(padded)\(words)", name: "\(padded)-\(name)")
            .write(to: file, atomically: true, encoding: .utf8)
        try text.write(to: list, atomically: true, encoding: .utf8)
        Terminal.out(
            "\(file.path): write its SQL there, build, and restart the workers or run `larder shards migrate`."
        )
    }

    private static func template(identifier: String, name: String) -> String {
        """
        internal import Postgres

        extension ShardMigrations {
            static let \(identifier) = Migration(
                name: "\(name)",
                sql: \"""
                    \""")
        }

        """
    }
}
