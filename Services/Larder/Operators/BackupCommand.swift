import ArgumentParser
import Foundation
import Observability
import ReplicaStore
import Ring
import ShardStore

/// `larder backup`: makes backups of all servers, and restores them.
struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup", abstract: "Back up and restore the servers (operators).",
        subcommands: [
            BackupMakeCommand.self, BackupRecordCommand.self, BackupVerifyCommand.self,
            BackupRestoreCommand.self,
        ],
        defaultSubcommand: BackupMakeCommand.self)
}

/// The options that say what is backed up.
struct BackupOptions: ParsableArguments {
    @OptionGroup var redis: RedisOptions
    @OptionGroup var postgres: PostgresOptions
    @OptionGroup var report: ReportOptions
    @OptionGroup var key: BackupKeyOptions

    @Option(
        variable: "LARDER_BACKUP_SETTINGS",
        help: "The deployment's file of settings, of which each new backup gets a copy.",
        valueName: "file")
    var settings = ""

    var signingKey: String { key.signingKey }
}

struct BackupKeyOptions: ParsableArguments {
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
            lacks a shard that could not be read; what was saved is in the \
            others too. It also updates the record of access, as `record` does.
            """)

    @Argument(
        help: "Where backups are kept, best on another machine. Each gets a folder in it.",
        completion: .directory)
    var folder: String
    @Option(
        help: ArgumentHelp(
            "Do nothing if this server has a backup from the last so many hours.",
            valueName: "hours"))
    var every: Int?
    @Option(
        help: ArgumentHelp(
            "Afterwards remove all but so many of this server's newest backups.",
            valueName: "number"))
    var keep: Int?
    @Flag(help: "Go on although the folder has lost the backups that were made to it.")
    var newFolder = false
    @Option(
        variable: "LARDER_BACKUP_NAME",
        help: "In a container: the folder's path on the machine, by which the servers know it.",
        valueName: "path")
    var knownAs = ""
    @OptionGroup var servers: BackupOptions

    private var backups: BackupFolder { BackupFolder(URL(filePath: folder)) }
    /// The folder as the operator knows it.
    private var shownFolder: String { knownAs.isEmpty ? folder : knownAs }
    private var folderMark: UInt64 {
        BackupHistory.mark(
            ofFolder: knownAs.isEmpty ? backups.url.standardizedFileURL.path : knownAs)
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
        try backups.requireExistence()
        var history = await BackupHistory(
            of: try await servers.postgres.storedPlacement().shards, servers.postgres.postgresUrls)
        try refuseVanishedFolder(history.notes)
        let lock = try backups.lock()
        defer { _ = lock }
        let now = Date()
        let server = await history.server()
        let known = history.notes.lastMilliseconds ?? 0
        if let every, try backups.hasBackup(of: server, ofLast: every, now: now, madeBy: known) {
            try servers.report.write(
                Report(), "Nothing to do: there is a backup from the last \(every) hours.")
            return try await recordAccess()
        }
        let isOnOwnDisk = try Disks().areShared(by: backups.url, URL(filePath: servers.signingKey))
        let (made, silent) = try await BackupWriter(
            servers: servers, backups: backups, server: server, lineage: history.notes.lineage,
            folderMark: folderMark
        ).write(now: now)

        var report = Report(made: made, silent: silent)
        let failure = await history.record(
            at: now.milliseconds, folder: folderMark, isOnOwnDisk: isOnOwnDisk)
        if let failure {
            // The next backup is then due at once, and such repeats must not push out older ones.
            Terminal.err("larder: The servers will not know of this backup. \(failure)")
        } else if let keep {
            report.removed = try backups.removeOld(of: server, keeping: keep, made: made)
            try RecordFolder(backups).removeUnused(of: server, keeping: history.lineage(of: server))
        }
        let lines: [TerminalText] =
            ["made \(backups.url.appending(path: made).path)"]
            + report.removed.map { "removed \($0)" } + silent.map(\.words)
            + (try keptOfOthers(than: server))
        try servers.report.write(report, lines.joined(separator: "\n"))
        try await recordAccess()
        if !silent.isEmpty { throw ExitCode(ExitStatus.refused) }
    }

    /// The report of the backup is written by now, and stays the only output.
    private func recordAccess() async throws {
        do {
            try await AccessRecorder(servers).update(in: backups, verifying: true)
        } catch {
            Terminal.err("larder: Access was not recorded. \(DeviceError(explaining: error))")
            throw ExitCode(ExitStatus.refused)
        }
    }

    /// If a folder that has got backups is empty later, its disk is probably not mounted, and a
    /// backup would fill the one beneath it.
    private func refuseVanishedFolder(_ notes: BackupNotes) throws {
        guard !newFolder, notes.folders.contains(folderMark), try backups.isUnused() else { return }
        throw DeviceError.refused(
            "vanished",
            "No backup was made: the earlier ones in \(shownFolder) are gone. Mount its disk. If it is a new or emptied one, back up once with --new-folder."
        )
    }

    private func keptOfOthers(than server: String) throws -> [TerminalText] {
        let count = try backups.backups().count - backups.backups(of: server).count
        guard keep != nil, count > 0 else { return [] }
        return [
            "kept \(counted(count, "backup")) that this server does not know as its own; remove those yourself"
        ]
    }
}
