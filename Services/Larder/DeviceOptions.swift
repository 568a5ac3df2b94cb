import ArgumentParser
import ListCRDT
import ReplicaStore

/// The option `--json`, and how a command reports its result.
struct ReportOptions: ParsableArguments {
    @Flag(help: "Write JSON.")
    var json = false

    /// Writes the result as JSON if `--json` was given, otherwise as text.
    func write(_ json: some Encodable, _ text: @autoclosure () -> TerminalText) throws {
        if self.json { Terminal.data(try JSONText.write(json)) } else { Terminal.out(text()) }
    }
}

/// The options of every command that uses the lists on this device.
struct DeviceOptions: ParsableArguments {
    @Option(help: "The data folder. Environment: LARDER_DATA. (default: ~/.local/share/larder)")
    var data: String?

    @OptionGroup var report: ReportOptions
    var json: Bool { report.json }

    func folder() throws -> DataFolder { try DataFolder(path: data) }

    func open() async throws -> ReplicaStore { try await ReplicaStore.current(in: folder()) }

    func write(_ json: some Encodable, _ text: @autoclosure () -> TerminalText) throws {
        try report.write(json, text())
    }
}

/// The further options of every command that edits.
struct EditOptions: ParsableArguments {
    /// How long a command may wait for the server altogether, before and after saving. The time
    /// counts from the first request.
    private static let syncLimit = Duration.seconds(2)
    private static let deadline = ContinuousClock.now + syncLimit
    static var timeLeft: Duration { max(.zero, deadline - .now) }

    @OptionGroup var device: DeviceOptions

    @Flag(help: "Do not try to reach the server now.")
    var offline = false

    private struct Report: Encodable {
        var done: [String]
        var list: String
        var items: [String]?
        /// `here` if the edit is only on this device, `shards` if it is on two of three shards,
        /// `refused` if the server has not taken all of it.
        var saved: String
        var pending: Int
    }

    /// Tries for a moment to send the edit to the server, then reports what was done and how far it
    /// got.
    ///
    /// - Parameter source: the list from which the edit moves items.
    func finish(
        _ store: ReplicaStore, _ list: DocumentID, from source: DocumentID? = nil,
        items: [EntryID]? = nil, _ done: [String]
    ) async throws {
        let lists = [list, source]
        let refusedBefore = try await store.status().refused.count { lists.contains($0.list) }
        let sync =
            offline ? nil : try await store.sync(.pending, patience: .zero, limit: Self.timeLeft)
        let status = try await store.status()
        let pending = status.waiting.filter { lists.contains($0.list) }.reduce(0) {
            $0 + $1.operations
        }
        let isRefused =
            status.refused.count { lists.contains($0.list) } > refusedBefore
            || source != nil && sync?.stayed.isEmpty == false
        let report = Report(
            done: done, list: list.hex, items: items?.map(\.hex),
            saved: isRefused ? "refused" : pending == 0 ? "shards" : "here",
            pending: pending)
        let quiet = Terminal.dim(
            Self.words(sync?.outcome, pending: pending, isRefused: isRefused))
        try device.write(report, (done.map { TerminalText($0) } + [quiet]).joined(separator: "\n"))
        if isRefused { throw ExitCode(ExitStatus.refused) }
    }

    private static func words(_ outcome: SyncMachine.Outcome?, pending: Int, isRefused: Bool)
        -> String
    {
        if isRefused { return "not accepted by the server · see: larder status" }
        if pending == 0 { return "saved here · on 2 of 3 shards" }
        switch outcome {
        case .signedOut: return "saved here · waiting: your session has ended, log in again"
        case .refused(let why): return "saved here · waiting: \(why)"
        default: return "saved here · waiting for the server"
        }
    }
}
