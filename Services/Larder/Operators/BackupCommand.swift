import Accounts
import ArgumentParser
import Bus
import Foundation
import Observability
import Postgres
import ReplicaStore
import Ring
import ShardStore

/// `larder backup`: makes backups of all servers, and restores them.
struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup", abstract: "Back up and restore the servers (operators).",
        subcommands: [BackupMakeCommand.self, BackupVerifyCommand.self, BackupRestoreCommand.self],
        defaultSubcommand: BackupMakeCommand.self)
}

/// The options that say what is backed up.
struct BackupOptions: ParsableArguments {
    @OptionGroup var redis: RedisOptions
    @OptionGroup var postgres: PostgresOptions
    @OptionGroup var report: ReportOptions

    @Option(
        variable: "LARDER_SIGNING_KEY",
        help: "File of the key with which gateways sign access tokens.", valueName: "file")
    var signingKey = "larder-signing-key.pem"
}

struct BackupMakeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "make", abstract: "Make a backup of all servers while they are in use.",
        discussion: """
            Whoever has the backup can read all lists and log in as anybody, so keep it as safe as the servers. Exit status 1 when it \
            lacks a shard that could not be read; what was saved is in the others too.
            """)

    @Argument(
        help: "Where backups are kept, best on another machine. Each gets a folder in it.",
        completion: .directory)
    var folder: String
    @Option(
        help: ArgumentHelp(
            "Do nothing if there is a backup from the last so many hours.", valueName: "hours"))
    var every: Int?
    @Option(
        help: ArgumentHelp(
            "Afterwards remove all but so many of the newest backups.", valueName: "number"))
    var keep: Int?
    @Flag(help: "Go on although the folder has lost the backups that were made to it.")
    var newFolder = false
    @Option(
        variable: "LARDER_BACKUP_NAME",
        help: "In a container: the folder's path on the machine, by which the servers know it.",
        valueName: "path")
    var knownAs = ""
    @OptionGroup var servers: BackupOptions

    private var known: KnownFolders {
        KnownFolders(
            mark: KnownFolders.mark(
                of: knownAs.isEmpty ? URL(filePath: folder).standardizedFileURL.path : knownAs),
            zones: servers.postgres.postgresUrls)
    }

    private struct Report: Encodable {
        var made: String?
        var removed: [String] = []
        var silent: [SilentShard] = []
    }

    func validate() throws {
        guard (every ?? 1) > 0, (keep ?? 1) > 0 else {
            throw ValidationError("--every and --keep must be 1 or more.")
        }
    }

    func run() async throws {
        umask(0o077)
        let backups = BackupFolder(URL(filePath: folder))
        // It is not made here: a disk that is not connected would go unnoticed.
        guard FileManager.default.fileExists(atPath: folder) else {
            throw DeviceError.refused(
                "no_folder", "There is no folder \(folder). Mount its disk, or make it first.")
        }
        guard
            try backups.url.resolvingSymlinksInPath().resourceValues(forKeys: [.isDirectoryKey])
                .isDirectory == true
        else {
            throw DeviceError.refused("no_folder", "\(folder) is a file. Backups need a folder.")
        }
        let lockPath = backups.url.appending(path: ".lock").path
        if !newFolder, !FileManager.default.fileExists(atPath: lockPath),
            try backups.backups().isEmpty,
            await known.isKnown(to: try await servers.postgres.storedPlacement().shards)
        {
            throw DeviceError.refused(
                "vanished",
                "No backup was made: the earlier ones in \(knownAs.isEmpty ? folder : knownAs) are gone. Mount its disk. If it is a new or emptied one, back up once with --new-folder."
            )
        }
        guard let lock = try FileLock(path: lockPath) else {
            throw DeviceError.tryAgain("busy", "Another backup to this folder is being made.")
        }
        defer { _ = lock }
        let now = Date()
        if let every, try backups.hasBackup(ofLast: every, now: now) {
            return try servers.report.write(
                Report(), "Nothing to do: there is a backup from the last \(every) hours.")
        }
        let partial = try backups.begin(now: now)
        let (dumped, silent): ([Shard], [SilentShard])
        let made: String
        do {
            (dumped, silent) = try await fill(partial)
            made = try backups.finish(partial)
        } catch {
            try? FileManager.default.removeItem(at: partial)
            throw error
        }
        await note(dumped, at: now)
        let removed = try keep.map { try backups.removeOld(keeping: $0, made: made) } ?? []
        let lines: [TerminalText] =
            ["made \(backups.url.appending(path: made).path)"]
            + removed.map { "removed \($0)" } + silent.map(\.words)
        try servers.report.write(
            Report(made: made, removed: removed, silent: silent), lines.joined(separator: "\n"))
        if !silent.isEmpty { throw ExitCode(ExitStatus.refused) }
    }

    /// Returns the shards that were read, and the others. Throws if the first do not suffice.
    private func fill(_ folder: URL) async throws -> ([Shard], [SilentShard]) {
        _ = try SigningKey.load(path: servers.signingKey)
        let key = folder.appending(path: BackupManifest.keyName)
        try BackupFolder.write(Data(contentsOf: URL(filePath: servers.signingKey)), to: key)
        return try await servers.withSteadyPlacement { try await dump($0, to: folder, key: key) }
    }

    private func dump(_ table: PlacementTable, to folder: URL, key: URL) async throws
        -> ([Shard], [SilentShard])
    {
        var dumps: [BackupManifest.Dump] = []
        var silent: [SilentShard] = []
        // One after the other, so that people notice nothing.
        for shard in table.shards {
            let results = await OpenShard.ask([shard], servers.postgres.postgresUrls) {
                try await Self.dump($0, to: folder)
            }
            dumps += results.answers
            silent += results.silent
        }
        guard BackupManifest.suffices(Set(dumps.map(\.shard)), of: table) else {
            let reasons = silent.map { "\($0.shard): \($0.reason)" }.joined(separator: "; ")
            throw DeviceError.refused(
                "incomplete", "No backup was made, since it would lack lists. \(reasons)")
        }
        try BackupManifest(
            larder: LarderCommand.configuration.version, table: table,
            signingKey: .init(key), dumps: dumps, folderMark: known.mark,
            madeMilliseconds: wallClockMilliseconds()
        ).write(to: folder)
        return (table.shards.filter { dumps.map(\.shard).contains($0.id.name) }, silent)
    }

    private static func dump(_ open: OpenShard, to folder: URL) async throws
        -> BackupManifest.Dump
    {
        func lastMigration() async throws -> String {
            try await open.connection.query(ShardStatements.lastMigration).rows[0][0].text()
        }
        let migration = try await lastMigration()
        let file = folder.appending(path: "\(open.shard.id)\(BackupManifest.Dump.ending)")
        do {
            try await PostgresTool(server: open.server).run(
                script: #"psql -XqtAw -v ON_ERROR_STOP=1 <<<"$1" | gzip -3 >"$2" && sync "$2""#,
                try ShardSchema(open.shard.id).dump(at: migration), file.path)
            guard try await lastMigration() == migration else {
                throw DeviceError.tryAgain("postgres", "It was migrated meanwhile.")
            }
        } catch {
            try? FileManager.default.removeItem(at: file)
            throw error
        }
        return .init(shard: open.shard.id.name, migration: migration, file: try .init(file))
    }

    /// Lets `larder doctor` know. The backup is good even if that fails.
    private func note(_ shards: [Shard], at time: Date) async {
        let milliseconds = UInt64(time.timeIntervalSince1970 * 1_000)
        let silent = await OpenShard.ask(shards, servers.postgres.postgresUrls) { [known] in
            try await $0.connection.execute(ShardSchema($0.shard.id).noteBackup(at: milliseconds))
            try await known.note(at: $0)
        }.silent
        if silent.count == shards.count, let first = silent.first {
            Terminal.err("larder: The servers will not know of this backup. \(first.reason)")
        }
    }
}
