internal import Accounts
package import Bus
package import GatewayHTTP
internal import ListCRDT
package import Logging
internal import Metrics
internal import Ring

/// Whose devices have changes that the servers confirmed, lost, and do not take back.
///
/// If Postgres and Redis return to a snapshot together, no server can tell. A device can, but it has no
/// proof. So its word only raises a fault, and an administrator decides.
package struct RollbackReports: Sendable {
    /// A device says it again at each sync.
    private static let keptMilliseconds: UInt64 = 7 * 24 * 3_600_000
    private static let renewalMilliseconds: UInt64 = 3_600_000
    private static let namesMax = 5

    private let documents: UnloggedStore
    private let logger: Logger
    private var now: UInt64 { documents.library.now() }

    package init(library: Library, logger: Logger) {
        (documents, self.logger) = (UnloggedStore(library: library), logger)
    }

    /// If that fails, the device's next sync reports it again.
    package func note(_ caller: Caller) async {
        let key = EntryKey(.items, caller.user)
        guard let reports = await documents.read(.rollbackReports, entries: [key]),
            age(of: reports.entries[key]) >= Self.renewalMilliseconds
        else { return }
        Counter(label: "larder_rollback_reports_total").increment()
        logger.warning(
            "A device has changes that the servers have lost: run larder doctor",
            metadata: ["user": "\(caller.username)"])
        let report: EntryContent = (key, [(.seenMilliseconds, .int(Int64(clamping: now)))])
        _ = await documents.replace([report], over: reports, in: .rollbackReports)
    }

    private func age(of report: Entry?) -> UInt64 {
        let seen = UInt64(clamping: report?.shown[.seenMilliseconds]?.integer ?? 0)
        return max(now, seen) - min(now, seen)
    }

    /// Nil if nobody has reported a loss, or if the ring cannot be read, which other checks tell.
    package func check(_ directory: Directory) async -> Check? {
        let reports = await documents.read(.rollbackReports, entries: nil)
        let people = reports?.entries.filter { age(of: $0.value) < Self.keptMilliseconds }
        guard let people, !people.isEmpty else { return nil }
        var names: [String] = []
        for (key, _) in people.prefix(Self.namesMax) {
            if let listed = try? await directory.listed(key.id, trace: 0) {
                names.append(listed.username)
            }
        }
        let others = people.count - names.count
        let unnamed = "\(others) \(names.isEmpty ? "" : "more ")account\(others == 1 ? "" : "s")"
        return .fault(
            "rollback",
            "Devices of \((names.sorted() + (others > 0 ? [unnamed] : [])).listed) have changes that the servers confirmed and no longer have.",
            "If you have put back a snapshot or a copy of the data, let devices return them: larder doctor --confirm-rollback"
        )
    }

    package func clear() async throws {
        guard let reports = await documents.read(.rollbackReports, entries: nil),
            await documents.replace(
                reports.entries.keys.map { ($0, []) }, over: reports, in: .rollbackReports)
        else { throw APIError.notConfirmed }
    }
}
