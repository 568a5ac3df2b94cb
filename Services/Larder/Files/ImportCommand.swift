import ArgumentParser
import Foundation
import ItemRules
import ListCRDT
import ListFiles
import PlainText
import ReplicaStore
import TextReading

struct ImportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Make lists of a file.",
        discussion:
            """
            It reads tables (CSV, xlsx), text and Markdown with an item on each line, Org, TaskPaper, todo.txt, iCalendar tasks, recipes as text or a saved page, and \
            what Larder, Google Keep and Tasks, Todoist, Outlook, Home Assistant, Mealie and Paprika export. Names with commas \
            between them and no headings are a list on each line. It says what it leaves out. An import \
            that was interrupted goes on where it stopped; a finished one is not done twice.
            """
    )
    @OptionGroup var device: DeviceOptions
    @Argument(help: "The file.", completion: .file()) var file: String
    @Option(help: "Lists without a name are called by this and the number of their line.")
    var prefix = "Basket"
    @OptionGroup var reading: ReadingOptions
    @Flag(help: "Show what each line is taken for and what would be imported, and make nothing.")
    var dryRun = false
    @Flag(help: "Make new lists though this file was imported before.") var again = false
    @Flag(help: "Do not send anything now.") var offline = false
    @Option(help: "Seconds to go on trying without any progress.") var patience: Int64 = 30

    private struct Report: Encodable {
        var lists, items, made, acknowledged, pending, refused: Int
        var seconds: Double
        var notices: [Notice]
        var leftOut: [String]
    }

    private struct Preview: Encodable {
        var lists: [JSON]
        var lines: JSON
        var proposedKind: String?
        var notices: [Notice]
    }

    private struct Notice: Encodable {
        var code, message: String
        var row: Int?
        var count: Int
    }

    func run() async throws {
        let start = ContinuousClock.now
        let reader = try reading.read(file)
        let title = URL(fileURLWithPath: file).deletingPathExtension().lastPathComponent
        var lists = reader.lists
        for index in lists.indices where lists[index].name == nil && lists[index].line == nil {
            lists[index].name = title
        }
        var notices = reader.notices.map {
            Notice(code: $0.code.rawValue, message: $0.words, row: $0.row, count: $0.count)
        }
        let unconverted = lists.indices.filter { !lists[$0].takePicture() }.count
        if unconverted > 0 {
            let words =
                "\(counted(unconverted, "picture")) left out. Only the app converts what is no small JPEG."
            notices.append(Notice(code: "picture_left_out", message: words, count: unconverted))
        }
        if !device.json { for notice in notices { Terminal.err(Terminal.yellow(notice.message)) } }
        guard !dryRun else { return try preview(lists, notices, of: reader.source) }
        let leftOut = reader.source.leftOut.map { reader.source[$0].trimmed.string }
        if !device.json { for line in leftOut { Terminal.err("left out: \(line)") } }
        let store = try await device.open()
        let bar = ProgressBar(silent: device.json)
        let plan = ListImport(lists, prefix: prefix, username: store.username)
        let made = try await plan.run(into: store, again: again) {
            bar.show("saved here", $0.done, of: $0.total, unit: "lists")
        }
        if made == 0, let words = try await checkEarlier(plan, in: store) {
            notices.append(Notice(code: "imported_before", message: words, count: 1))
            if !device.json { Terminal.err(Terminal.yellow(words)) }
        }
        let sent = offline ? nil : try await send(store, bar)
        bar.end()
        // The device may have learnt only now that its token is for certain lists.
        if made > 0 { try await store.edit { try $0.checkMayMakeLists() } }
        let report = Report(
            lists: lists.count, items: lists.reduce(0) { $0 + $1.wishes.count }, made: made,
            acknowledged: sent?.acknowledged ?? 0,
            pending: try await store.pendingCount(), refused: sent?.refused ?? 0,
            seconds: Double((ContinuousClock.now - start).milliseconds) / 1_000, notices: notices,
            leftOut: leftOut
        )
        let size = "\(counted(report.lists, "list")) with \(counted(report.items, "item"))"
        let first = made == 0 ? "\(size): imported before" : "\(size) in \(report.seconds) s"
        let way = report.pending == 0 ? "on 2 of 3 shards" : "\(report.pending) operations waiting"
        let state = sent?.refusalWords ?? "saved here · \(way)"
        try device.write(report, "\(first)\n\(Terminal.dim(state))")
        if sent?.outcome == .complete {
            try await store.uploadPhotos(of: lists)
        } else if lists.contains(where: { !$0.photos.isEmpty }) {
            Terminal.err("larder: the photos need the server. Import the file again to send them.")
        }
        try sent?.outcome.checkIsCurrent()
        if report.refused > 0 { throw ExitCode(ExitStatus.refused) }
        if let sent, sent.outcome != .complete { throw ExitCode(ExitStatus.tryAgain) }
    }

    /// Throws if the lists of an earlier import are in the trash. Returns what else there is to say of them.
    private func checkEarlier(_ plan: ListImport, in store: ReplicaStore) async throws -> String? {
        if !offline { _ = try await store.sync(.everything, isPull: true, patience: .zero) }
        guard let (words, areTrashed) = try await plan.whereabouts(in: store) else { return nil }
        if areTrashed {
            throw DeviceError.refused("trashed", "This file was imported before. \(words)")
        }
        return words
    }

    private func send(_ store: ReplicaStore, _ bar: ProgressBar) async throws -> SyncEngine.Report {
        let total = try await store.pendingCount()
        return try await store.sync(.pending, patience: .seconds(max(0, patience))) {
            pending in
            bar.show("on 2 of 3 shards", max(0, total - pending), of: total, unit: "operations")
        }
    }

    private func preview(_ lists: [FileList], _ notices: [Notice], of source: SourceLines) throws {
        let plan = ListImport(lists, prefix: prefix, username: "")
        try plan.checkLimits()
        let named = lists.map { list in
            var list = list
            list.name = plan.name(of: list)
            return list
        }
        let writer = FileWriter(.app, today: .today)
        let text = Self.labels(of: source) + FileWriter.commandLine.write(named, as: .text).string
        let isOpen =
            named.count == 1 && named[0].settings.kind == .unspecified && reading.kind == nil
        let proposed =
            isOpen
            ? ListKind(proposedFor: named[0].drafts, named: Text(named[0].name ?? "")).name : nil
        if let proposed, !device.json { Terminal.err(Terminal.dim("proposed: --kind \(proposed)")) }
        try device.write(
            Preview(
                lists: named.map { writer.json($0) }, lines: source.json, proposedKind: proposed,
                notices: notices),
            TerminalText(lines: text) + Terminal.dim("nothing was made"))
    }

    /// Each line behind its number and its label, and then a blank line.
    private static func labels(of source: SourceLines) -> String {
        let width = String(source.texts.count).count
        let lines = source.numbers.map { number in
            let margin = String(repeating: " ", count: width - String(number).count)
            let label = source.label(of: number).word.string.padding(
                toLength: 8, withPad: " ", startingAt: 0)
            return "\(margin)\(number)  \(label)  \(source[number].lines.phrase.string)\n"
        }
        return lines.isEmpty ? "" : lines.joined() + "\n"
    }
}
