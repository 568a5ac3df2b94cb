import Accounts
import ArgumentParser
import Bus
import Foundation
import Observability
import Postgres
import ReplicaStore
import Ring
import ShardStore

struct BackupRestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore", abstract: "Replace what the servers have by a backup.",
        discussion: """
            If the servers have data, it says how much, asks on a terminal, and backs that up first. It replays the record of \
            access, so that access which has ended does not return. Devices then return \
            what was changed since the backup. If the command is interrupted, run it again.
            """)

    @Argument(help: "The backup's own folder.", completion: .directory) var backup: String
    @Flag(help: "Keep the present signing key although the backup has another.")
    var keepKey = false
    @Flag(help: "Restore although programs are running.") var whileRunning = false
    @Flag(
        help: "Replay no record of access: old passwords, removed members and deleted lists return."
    )
    var noRecord = false
    @OptionGroup var present: PresentDataOptions
    @OptionGroup var servers: BackupOptions

    private struct Report: Encodable {
        var restored: [String]
        /// The backup of what the servers had before.
        var made: String?
        /// The time of the newest record of access that was replayed.
        var accessRecordedAt: String?
    }

    /// Psql commits only if all three parts have arrived.
    private static let script = """
        rows() {
            if [[ $1 == *\(BackupManifest.Dump.ending) ]]; then gzip -dc <"$1"; return; fi
            # Servers before 17 do not know this setting.
            pg_restore -O -x -f - "$1" | sed '1,30{/^SET transaction_timeout/d}'
        }
        { printf '%s\\n' "$1"; rows "$2" && printf '%s\\n' "$3"; } |
            psql -XqtAw -v ON_ERROR_STOP=1
        """

    func run() async throws {
        let folder = URL(filePath: backup)
        let manifest = try BackupManifest.read(folder)
        let saved = try manifest.table()
        let table = saved.fitted(to: servers.postgres.postgresUrls.servers)
        let stored = await servers.postgres.searchPlacement().table
        try await checkRing(table, stored: stored)
        let dumps = manifest.dumps.compactMap { dump in
            table.shards.first { $0.id.name == dump.shard }.map {
                (shard: $0, dump: dump)
            }
        }
        let zones = servers.postgres.postgresUrls
        let reached = try await reachedShards(of: table, needing: dumps.map(\.shard))
        let data = await StoredData(of: (stored ?? table).shards, zones)
        let key = try SigningKey.load(path: folder.appending(path: manifest.signingKey.name).path)
        if !data.isEmpty { try refuseOtherKey(than: key) }
        let history = await BackupHistory(of: (stored ?? table).shards, zones)
        var replay = try await AccessReplay(
            of: manifest, in: folder, key: key, searching: present.folder(beside: folder),
            recorder: AccessRecorder(servers), onto: stored, history, isWanted: !noRecord)
        Terminal.err(TerminalText(replay.notice))
        var made: String?
        if data.isEmpty {
            try takeKey(key, replacing: !keepKey)
        } else {
            try present.confirm(replacing: data, by: folder)
            try takeKey(key, replacing: false)
            made = try await present.backUp(servers, beside: folder)
            try await replay.catchUp(savingTo: made == nil ? nil : present.folder(beside: folder))
        }
        let notes = manifest.notes(
            for: await BackupHistory(of: (stored ?? table).shards, zones).notes.server,
            lineage: replay.nextLineage(now: Date().milliseconds),
            isOnOwnDisk: try Disks().areShared(by: folder, URL(filePath: servers.signingKey)))
        try await replace(by: dumps, in: folder, table, marking: reached, notes, replay)
        let done: TerminalText =
            "restored \(dumps.count) shards; what was changed since comes back from people's devices, if one has synced it"
        try servers.report.write(
            Report(
                restored: dumps.map(\.shard.id.name), made: made,
                accessRecordedAt: replay.recordedAt),
            (Self.moves(from: saved, to: table) + [done]).joined(separator: "\n"))
    }

    /// No shard is served from the first replacement until access is replayed in all of them.
    private func replace(
        by dumps: [(shard: Shard, dump: BackupManifest.Dump)], in folder: URL,
        _ table: PlacementTable, marking reached: [Shard], _ notes: BackupNotes,
        _ replay: AccessReplay
    ) async throws {
        let record = try replay.merged()
        // Until all shards are replaced, the others hold data that is not of the new lineage.
        var earlyNotes = notes
        earlyNotes.lineage = nil
        for (index, (shard, dump)) in dumps.enumerated() {
            try await change([shard]) { [earlyNotes] in
                try await Self.replace($0, by: dump, in: folder, table)
                try await earlyNotes.write(to: ShardSchema(shard.id), $0.connection)
            }
            // A restore that cannot even begin leaves the servers usable.
            guard index == 0 else { continue }
            try await change(reached) { try await UnfinishedRestore.mark($0.connection) }
        }
        try await change(dumps.map(\.shard)) {
            if let record { try await AccessReplay.replay(record, in: $0, of: table) }
            try await notes.write(to: ShardSchema($0.shard.id), $0.connection)
        }
        try await change(reached) { try await UnfinishedRestore.unmark($0.connection) }
    }

    /// A shard that the backup lacks may be out of reach.
    private func reachedShards(of table: PlacementTable, needing needed: [Shard]) async throws
        -> [Shard]
    {
        let (reached, silent) = await OpenShard.ask(table.shards, servers.postgres.postgresUrls) {
            try await $0.connection.execute("SELECT 1")
            return $0.shard
        }
        let names = Set(needed.map(\.id.name))
        if let first = silent.first(where: { names.contains($0.shard) }) {
            throw DeviceError.tryAgain(
                "no_answer",
                "Nothing was changed. \(first.shard) cannot be restored: \(first.reason)")
        }
        return reached
    }

    /// One after the other, since shards may share a database.
    private func change(
        _ shards: [Shard], by step: @escaping @Sendable (OpenShard) async throws -> Void
    ) async throws {
        for shard in shards {
            let silent = await OpenShard.ask([shard], servers.postgres.postgresUrls, step).silent
            if let first = silent.first {
                throw DeviceError.tryAgain(
                    "unfinished",
                    "\(first.shard) was not restored; run the command again. \(first.reason)")
            }
        }
    }

    private static func moves(from saved: PlacementTable, to table: PlacementTable)
        -> [TerminalText]
    {
        let moves = zip(saved.shards, table.shards).filter { $0 != $1 }.map {
            "the shards of \($0.server) are now on \($1.server)"
        }
        let zones = Dictionary(uniqueKeysWithValues: table.shards.map { ($0.id, $0.zone) })
        let isShared = Partition.all.contains {
            Set(table.home(of: $0).map { zones[$0] }).count < table.replicas
        }
        let warning =
            "some lists have two copies in one zone, and are out of reach while it is down"
        return (Set(moves).sorted() + (isShared ? [warning] : [])).map { TerminalText($0) }
    }

    /// Throws if programs are running, or if Redis or a shard knows another ring than the backup's:
    /// they would look for documents in the wrong shards. Without a table in Redis, they take the one from the
    /// restored schemas.
    private func checkRing(_ table: PlacementTable, stored: PlacementTable?) async throws {
        let (published, running) = try await servers.redis.withRedis { redis in
            (
                try await RingView(redis: redis).placement(),
                try await Instances(redis: redis).live().map(\.name)
            )
        }
        guard published == nil || published == table, stored?.epoch ?? 0 <= table.epoch else {
            throw DeviceError.refused(
                "other_ring",
                "The backup has other shards than these servers, or their ring was resized since. Restore it to an empty Redis and empty Postgres servers."
            )
        }
        guard running.isEmpty || whileRunning else {
            throw DeviceError.refused(
                "running",
                "The servers are in use by \(running.joined(separator: ", ")). Stop these programs, or add --while-running."
            )
        }
    }

    private func hasOtherKey(than key: SigningKey) throws -> Bool {
        guard FileManager.default.fileExists(atPath: servers.signingKey) else { return false }
        return try SigningKey.load(path: servers.signingKey).verifyingKey != key.verifyingKey
    }

    private func refuseOtherKey(than key: SigningKey) throws {
        guard !keepKey, try hasOtherKey(than: key) else { return }
        throw DeviceError.refused(
            "other_key",
            "\(servers.signingKey) is another signing key than the backup's, and the servers have data. If these are new servers, remove all that they have and try again. Otherwise this may be the backup of other servers; --keep-key restores it all the same."
        )
    }

    /// Puts the backup's signing key where gateways look for it.
    ///
    /// - Parameter replacing: whether another key gives way. A new server makes one at its start.
    private func takeKey(_ key: SigningKey, replacing: Bool) throws {
        if replacing, try hasOtherKey(than: key) {
            for path in [servers.signingKey + ".pub", servers.signingKey]
            where FileManager.default.fileExists(atPath: path) {
                try FileManager.default.removeItem(atPath: path)
            }
        }
        _ = try SigningKey.loadOrCreate(path: servers.signingKey, new: key)
    }

    private static func replace(
        _ open: OpenShard, by dump: BackupManifest.Dump, in folder: URL, _ table: PlacementTable
    ) async throws {
        let schema = ShardSchema(open.shard.id)
        let hasRowsOnly = dump.file.name.hasSuffix(BackupManifest.Dump.ending)
        let tables = hasRowsOnly ? try schema.emptyTables(at: dump.migration) : ""
        let output = try await PostgresTool(server: open.server).run(
            script: script, "\(try schema.beginReplacement())\n\(tables)",
            folder.appending(path: dump.file.name).path,
            try schema.endReplacement(with: table))
        guard output.hasSuffix("\(ShardSchema.replaced)\n") else {
            throw DeviceError.refused("postgres", output)
        }
    }
}
