import ArgumentParser
import ListCRDT
import ReplicaStore

extension LocalCopy {
    private struct Report: Encodable {
        var done: [String]
        var list: String
        var items: [String]?
        /// `here` if the edit is only on this device, `shards` if it is on two of three shards,
        /// `refused` if the server has not taken all of it.
        var saved: String
        var pending: Int
        /// True if the list is that, and absent otherwise.
        var trashed, template, archived: Bool?
    }

    /// Tries for a moment to send the edit to the server, then reports what was done and how far it
    /// got.
    ///
    /// - Parameters:
    ///   - source: the list from which the edit moves items.
    ///   - warnsOfPlace: false if the command is about the trash.
    func finish(
        _ list: DocumentID, from source: DocumentID? = nil, items: [EntryID]? = nil,
        warnsOfPlace: Bool = true, _ done: [String]
    ) async throws {
        let lists = [list, source]
        // The edit was made on the copy as it is now, whatever the sync brings.
        let stale = try await staleness()
        let refusedBefore = try await store.status().refused.count { lists.contains($0.list) }
        let sync = offline ? nil : try await store.sync(.pending, patience: .zero, limit: timeLeft)
        let status = try await store.status()
        let pending = status.waiting.filter { lists.contains($0.list) }.reduce(0) {
            $0 + $1.operations
        }
        let isRefused =
            status.refused.count { lists.contains($0.list) } > refusedBefore
            || source != nil && sync?.stayed.isEmpty == false
        let place = warnsOfPlace ? try await store.place(of: list) : nil
        let report = Report(
            done: done, list: list.hex, items: items?.map(\.hex),
            saved: isRefused ? "refused" : pending == 0 ? "shards" : "here",
            pending: pending, trashed: place == .trash ? true : nil,
            template: place == .template ? true : nil, archived: place == .archive ? true : nil)
        let quiet = Terminal.dim(
            Self.words(sync?.outcome, pending: pending, isRefused: isRefused))
        let text = (done.map { TerminalText($0) } + [quiet]).joined(separator: "\n")
        try write(report, text, stale: stale)
        if let place, !device.json {
            let remedy = place == .trash ? " To keep it: larder restore \(list.hex)" : ""
            Terminal.err("larder: this list is \(place.words).\(remedy)")
        }
        if isRefused { throw ExitCode(ExitStatus.refused) }
    }

    private static func words(_ outcome: SyncOutcome?, pending: Int, isRefused: Bool)
        -> String
    {
        if isRefused { return "not accepted by the server · see: larder status" }
        if pending == 0 { return "saved here · on 2 of 3 shards" }
        switch outcome {
        case .signedOut: return "saved here · waiting: your session has ended, log in again"
        case .updateRequired: return "saved here · waiting: update larder to the server's version"
        case .refused(let why): return "saved here · waiting: \(why)"
        default: return "saved here · waiting for the server"
        }
    }
}
