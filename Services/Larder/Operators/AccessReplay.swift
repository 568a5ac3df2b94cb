import Accounts
import Foundation
import ListCRDT
import Postgres
import ReplicaStore
import Ring
import ShardStore

/// What a restore does about the access that has ended since its backup. It replays the records beside
/// the backup, and what the servers themselves still have, as far as `RecordChoice` agrees.
struct AccessReplay: Sendable {
    private static let returning =
        """
        revoked links, invitations and tokens, ended sessions, old passwords, former roles, \
        removed members, locked and deleted accounts, and lists that were deleted for good
        """

    private let recorder: AccessRecorder
    private let isWanted: Bool
    /// The backup's lineage.
    private let origin: String?
    private var stored: [AccessRecord] = []
    /// What the servers have, if their data continues the backup.
    private var live: (record: AccessRecord, table: PlacementTable, isComplete: Bool)?

    /// Reads and verifies all that will be replayed.
    ///
    /// - Parameters:
    ///   - other: a folder that may have records too, besides the one that has the backup.
    ///   - table: that of the servers, if they have one.
    init(
        of manifest: BackupManifest, in backup: URL, key: SigningKey, searching other: BackupFolder,
        recorder: AccessRecorder, onto table: PlacementTable?, _ history: BackupHistory,
        isWanted: Bool
    ) async throws {
        self.recorder = recorder
        self.isWanted = isWanted
        guard isWanted else {
            origin = manifest.record
            return
        }
        let folders = [BackupFolder(containing: backup), other].map(RecordFolder.init)
        let files = try Self.refusingDamage {
            try Set(folders.flatMap { try $0.files() }).map {
                (url: $0, header: try AccessRecord.Header(contentsOf: $0))
            }
        }
        let present = await Self.read(table, history, recorder)
        let choice = RecordChoice(
            among: files.map(\.header) + [present?.record.header].compactMap(\.self),
            target: present?.record.header.lineage.id)
        let name = backup.resolvingSymlinksInPath().lastPathComponent
        origin = manifest.record ?? choice.origin(ofUnmarkedBackup: name, key: key.verifyingKey.pem)
        guard let origin else { return }
        stored = try Self.refusingDamage {
            try files.filter { choice.continues(origin, $0.header) }
                .map { try AccessRecord(contentsOf: $0.url) }
        }
        if let present, choice.continues(origin, present.record.header) { live = present }
    }

    /// Nil if no shard can be read, as on empty servers or after an interrupted restore.
    private static func read(
        _ table: PlacementTable?, _ history: BackupHistory, _ recorder: AccessRecorder
    ) async -> (record: AccessRecord, table: PlacementTable, isComplete: Bool)? {
        guard let table else { return nil }
        let server = history.notes.server ?? BackupHistory.newID()
        // Servers that have lost their key get the backup's.
        let key = (try? recorder.publicKey()) ?? ""
        var record = AccessRecord(
            .init(lineage: history.lineage(of: server), server: server, key: key))
        let silent = await recorder.read(into: &record, table)
        return silent.count == table.shards.count
            ? nil : (record, table, table.suffices(without: silent))
    }

    private static func refusingDamage<Result>(_ read: () throws -> Result) throws -> Result {
        do { return try read() } catch {
            throw DeviceError.refused(
                "damaged_record",
                "Nothing was changed. \(DeviceError(explaining: error)) To restore without it, move it away or add --no-record."
            )
        }
    }

    /// Takes in what the servers have got since they were first read. It also saves that, since the
    /// servers no longer have it if the restore has to be repeated.
    mutating func catchUp(savingTo backups: BackupFolder?) async throws {
        guard var live else { return }
        _ = await recorder.read(into: &live.record, live.table)
        self.live = live
        if let backups { try await recorder.update(in: backups, verifying: true) }
    }

    private var records: [AccessRecord] { stored + [live?.record].compactMap(\.self) }

    /// Until when everything that ended access is known.
    var recordedAt: String? {
        let complete = live?.isComplete == true ? records : stored
        return complete.map(\.header.writtenMilliseconds).max()
            .map { Date(milliseconds: $0).formatted(.iso8601) }
    }

    var notice: String {
        if live?.isComplete == true {
            return
                "Access that has ended since the backup stays ended: the servers' present state of it is kept."
        }
        if let recordedAt {
            return
                "Access that has ended since the backup stays ended, as far as its record knows. That was last written at \(recordedAt)."
        }
        let cause =
            isWanted
            ? "No record of access was found for this backup; it belongs in the folder .access beside it."
            : "No record of access is replayed."
        return "\(cause) So these will return as the backup has them: \(Self.returning)."
    }

    /// The lineage of the restored servers. It begins later than any of the records was written,
    /// whatever this machine's clock says.
    func nextLineage(now: UInt64) -> Lineage {
        let headers = records.map(\.header)
        let begun = max(now, headers.map(\.writtenMilliseconds).max() ?? 0)
        var ancestors: [String: UInt64] = [:]
        for id in headers.map(\.lineage.id) + [origin].compactMap(\.self) { ancestors[id] = begun }
        for header in headers { ancestors.merge(header.lineage.ancestors, uniquingKeysWith: min) }
        return Lineage(id: BackupHistory.newID(), ancestors: ancestors)
    }

    /// All records as one, or nil if there is none.
    func merged() throws -> AccessRecord? {
        guard var merged = records.first else { return nil }
        for record in records.dropFirst() { try merged.merge(record) }
        return merged
    }

    /// Merges the documents that belong to a restored shard into it.
    static func replay(_ record: AccessRecord, in open: OpenShard, of table: PlacementTable)
        async throws
    {
        // The backup may have the tables of an earlier release.
        _ = try await Migrator.apply(
            ShardMigrations.all, schema: ShardSchema(open.shard.id).name, on: open.connection)
        let partitions = Set(Partition.all.filter { table.holders(of: $0).contains(open.shard.id) })
        let ids = record.documents.keys.filter { partitions.contains(Partition(of: $0)) }.sorted()
        try await RestoredShard.merge(ids, open.connection) { id in
            try record.document(id).map { ($0.document.context, $0.delta) }
        }
    }
}
