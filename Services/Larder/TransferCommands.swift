import ArgumentParser
import Foundation
import ListCRDT
import ReplicaStore

struct ImportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Make lists of a file: of every line, or of a table.",
        discussion:
            """
            Items are separated by commas: 2 kg apples, milk. A table has headings (name, quantity, unit, category, \
            note, list), or is a project that Todoist has exported. A file of `larder export` or of the app makes the \
            lists as they were, except that nobody else has them. An import that was interrupted goes on where it \
            stopped; a finished one is not done twice.
            """
    )
    @OptionGroup var device: DeviceOptions
    @Argument(help: "The file.", completion: .file()) var file: String
    @Option(help: "Lists without a name are called by this and the number of their line.")
    var prefix = "Basket"
    @Flag(help: "Do not send anything now.") var offline = false
    @Option(help: "Seconds to go on trying without any progress.") var patience: Int64 = 30

    private struct Report: Encodable {
        var lists, items, made, acknowledged, pending, refused: Int
        var seconds: Double
    }

    func run() async throws {
        let store = try await device.open()
        let start = ContinuousClock.now
        let title = URL(fileURLWithPath: file).deletingPathExtension().lastPathComponent
        let lists = FileList.all(in: try Self.read(file), title: title)
        let bar = ProgressBar(silent: device.json)
        let made = try await ListImport(lists, prefix: prefix, username: store.username)
            .run(into: store) { bar.show("saved here", $0.done, of: $0.total, unit: "lists") }
        let sent = offline ? nil : try await send(store, bar)
        bar.end()
        let report = Report(
            lists: lists.count, items: lists.reduce(0) { $0 + $1.items.count }, made: made,
            acknowledged: sent?.acknowledged ?? 0,
            pending: try await store.pendingCount(), refused: sent?.refused ?? 0,
            seconds: Double((ContinuousClock.now - start).milliseconds) / 1_000
        )
        let size = "\(report.lists) lists with \(report.items) items"
        let first = made == 0 ? "\(size): imported before" : "\(size) in \(report.seconds) s"
        let way = report.pending == 0 ? "on 2 of 3 shards" : "\(report.pending) operations waiting"
        let state = sent?.refusalWords ?? "saved here · \(way)"
        try device.write(report, "\(first)\n\(Terminal.dim(state))")
        if report.refused > 0 { throw ExitCode(ExitStatus.refused) }
        if let sent, sent.outcome != .complete { throw ExitCode(ExitStatus.tryAgain) }
    }

    private func send(_ store: ReplicaStore, _ bar: ProgressBar) async throws -> SyncEngine.Report {
        let total = try await store.pendingCount()
        return try await store.sync(.pending, patience: .seconds(max(0, patience))) {
            pending in
            bar.show("on 2 of 3 shards", max(0, total - pending), of: total, unit: "operations")
        }
    }

    private static func read(_ file: String) throws -> String {
        do {
            return String(decoding: try Data(contentsOf: URL(fileURLWithPath: file)), as: UTF8.self)
        } catch {
            throw DeviceError.refused("no_file", "\(file) cannot be read.")
        }
    }
}

extension ListExport: ExpressibleByArgument {}

struct ExportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Write a list as JSON, CSV, text or Markdown, or all lists as JSON.",
        discussion: """
            Without a list, the file has everything: also what is in the archive and in the trash, and who shares \
            it. `larder import` and the app read it.
            """)
    @OptionGroup var device: DeviceOptions
    @Argument(help: "The list. (default: all of them)") var list: String?
    @Option(help: "The form of a single list. (default: text)") var format: ListExport?
    @Option(name: .shortAndLong, help: "The file. (default: standard output)", completion: .file())
    var output: String?

    func validate() throws {
        guard list != nil || format == nil || format == .json else {
            throw ValidationError("All lists together are written as JSON. Name one for --format.")
        }
    }

    func run() async throws {
        let text = try await text(try await device.open())
        guard let output else { return Terminal.data(text) }
        do {
            try text.write(toFile: output, atomically: true, encoding: .utf8)
        } catch {
            throw DeviceError.refused("no_file", "\(output) cannot be written.")
        }
    }

    private func text(_ store: ReplicaStore) async throws -> String {
        guard let list else { return try JSONText.write(try await store.allLists()) }
        let id = try await device.list(named: list, store)
        guard let view = try await store.document(id)?.list else { return "" }
        return try (device.json ? ListExport.json : format ?? .text).write(id, view)
    }
}
