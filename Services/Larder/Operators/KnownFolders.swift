import Crypto
import Postgres
import Ring
import ShardStore

/// The shards remember which folders have got backups. If such a folder is empty later, its disk is
/// probably not mounted, and a backup would fill the one beneath it.
struct KnownFolders {
    private static let foldersMax = 16

    let mark: UInt64
    let zones: ZoneList

    /// - Parameter name: the folder's path on its machine.
    static func mark(of name: String) -> UInt64 {
        SHA256.hash(data: Array(name.utf8)).prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }

    /// Shards that do not answer are told of by the backup itself.
    func isKnown(to shards: [Shard]) async -> Bool {
        await OpenShard.ask(shards, zones, Self.marks).answers.joined().contains(mark)
    }

    func note(at open: OpenShard) async throws {
        let marks = [mark] + (try await Self.marks(open)).filter { $0 != mark }
        try await open.connection.execute(
            ShardSchema(open.shard.id).noteBackupFolders(Array(marks.prefix(Self.foldersMax))))
    }

    @Sendable private static func marks(_ open: OpenShard) async throws -> [UInt64] {
        try await open.connection.query(ShardSchema.backupFolders).rows[0][0].text()
            .split(separator: " ").compactMap { UInt64($0) }
    }
}
