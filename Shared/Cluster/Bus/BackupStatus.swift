package import Redis

/// What the shards know of their backups, as storage-replicas report it.
package struct BackupStatus: Equatable, Sendable {
    private static let hour: UInt64 = 3_600_000
    /// The alert `LarderBackupOld` has the same limit.
    private static let ageMax = 48 * hour
    /// A backup on another disk stops counting once it is this much older than the last one.
    private static let otherDiskAgeMax = 14 * 24 * hour

    /// When the last backup was made, in milliseconds since 1970.
    package let lastMilliseconds: UInt64?
    /// Whether the operator has turned automatic backups off, on every machine.
    package let isOff: Bool
    /// Whether losing one disk would lose the lists together with all recent backups.
    package let isOnOwnDiskOnly: Bool
    private let now: UInt64

    /// Nil if no storage-replica has reached a Postgres.
    package init?(_ facts: [InstanceFacts], now: UInt64) {
        let replicas = facts.filter { !$0.postgres.isEmpty }
        if replicas.isEmpty { return nil }
        let servers = replicas.flatMap(\.postgres.values)
        let last = servers.compactMap(\.backedUp).max()
        if let last, let elsewhere = servers.compactMap(\.backedUpElsewhere).max() {
            isOnOwnDiskOnly = elsewhere + Self.otherDiskAgeMax < last
        } else {
            isOnOwnDiskOnly = false
        }
        lastMilliseconds = last
        isOff = replicas.allSatisfy { $0.areBackupsOff == true }
        self.now = now
    }

    package static func read(_ redis: RedisClient, now: UInt64) async throws -> BackupStatus? {
        let instances = try await Instances(redis: redis).live()
        let facts = try await InstanceFacts.read(of: instances, redis)
        return BackupStatus(Array(facts.values), now: now)
    }

    package var ageMilliseconds: UInt64? { lastMilliseconds.map { now - min(now, $0) } }

    package var isOverdue: Bool { !isOff && (ageMilliseconds ?? 0) >= Self.ageMax }

    var check: Check {
        if isOff { return .ok("backup", "Automatic backups are turned off. \(ageText)") }
        let finding =
            isOnOwnDiskOnly
            ? "\(ageText) All recent backups are on the server's own disk." : ageText
        let failing =
            "Make one now, which also shows why it fails: compose/backup, larder-admin backup, or larder backup FOLDER."
        if lastMilliseconds == nil { return .warning("backup", finding, failing) }
        if isOverdue { return .fault("backup", finding, failing) }
        guard isOnOwnDiskOnly else { return .ok("backup", finding) }
        return .warning(
            "backup", finding,
            "If that disk fails, they are lost with the lists. Set LARDER_BACKUP_FOLDER to a folder on another disk."
        )
    }

    private var ageText: String {
        guard let age = ageMilliseconds else { return "No backup has been made." }
        let hours = age / Self.hour
        return "The last backup is \(hours == 0 ? "less than 1" : "\(hours)") h old."
    }
}
