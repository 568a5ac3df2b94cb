import Bus
import ReplicaCore
import ReplicaStore

extension SyncEngine.Report {
    /// Nil if the server has refused nothing.
    var refusalWords: String? {
        refused == 0 ? nil : "\(refused) not accepted by the server · see: larder status"
    }

    /// If the server had lost changes and this device has returned them, or if a move has failed,
    /// standard error says so, whatever the command is. With `--json` it has only errors.
    func tell() {
        if returned.count > 0, !CommandLine.arguments.contains("--json") {
            let since = returned.sinceMilliseconds.map { " since \(Terminal.day($0))" } ?? ""
            Terminal.err(
                "The server had lost changes\(since). This device returned \(returned.count).")
        }
        if !stayed.isEmpty, !CommandLine.arguments.contains("--json") {
            Terminal.err(
                "Not moved, because a list is in the trash or refuses the change: \(stayed.listed). The other list may have a copy."
            )
        }
    }
}

extension ReplicaStore {
    /// Syncs with the server, and tells what people have to know of it.
    func sync(
        _ scope: SyncScope, isPull: Bool = false, patience: Duration, limit: Duration? = nil,
        progress: @escaping @Sendable (Int) -> Void = { _ in }
    ) async throws -> SyncEngine.Report {
        let report = try await SyncEngine(self)
            .run(scope, isPull: isPull, patience: patience, limit: limit, progress: progress)
        report.tell()
        guard report.refused > 0, !CommandLine.arguments.contains("--json") else { return report }
        let names = try await status().refused.filter(\.waitsForRoom).map { $0.item ?? $0.listName }
        if !names.isEmpty {
            Terminal.err("Kept on this device, and sent once there is room: \(names.listed).")
        }
        // Personal tokens get no answer. The refusal itself is told all the same.
        if let use = try? await storageUse(), use.isFull {
            Terminal.err(
                """
                Your account is full (\((use.quotaBytes ?? 0) >> 20) MiB). Remove items \
                or empty the trash to make room. larder status has what was refused.
                """
            )
        }
        return report
    }
}

extension SyncOutcome {
    /// Why a sync did not complete, or nil if it did.
    var words: String? {
        switch self {
        case .complete: nil
        case .unfinished(let why), .refused(let why), .updateRequired(let why): why
        case .signedOut: "Your session has ended. Log in again."
        }
    }
}
