import ArgumentParser
import ItemRules
import ListCRDT
import ListFiles
import PlainText
import ReplicaStore
import TextReading

struct TodayCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "today",
        abstract: "Show what is due, on all lists.",
        discussion: "Lists in the archive and in the trash are left out, and templates.")
    @OptionGroup var options: ListOptions
    @Option(help: "The last day to show: tomorrow, friday, 2025-02-28. (default: today)")
    var until: String?

    private struct Row: Encodable {
        var list, listName: String
        var item: JSON
    }

    func validate() throws {
        if until != nil, day == nil {
            throw ValidationError(
                "--until is a date such as 2025-02-28, today, tomorrow or a weekday.")
        }
    }

    private var day: CivilDate? { until.flatMap { CivilDate(typed: $0, today: .today) } }

    func run() async throws {
        let copy = try await options.open(pulling: .all)
        let due = try await copy.store.dueItems(until: day ?? .today)
        let rows = due.flatMap { due in
            FileWriter.commandLine.json(due.item).map {
                Row(list: due.list.hex, listName: due.listName, item: $0)
            }
        }
        try await copy.write(
            ["items": rows],
            due.isEmpty ? "Nothing is due." : due.map(Self.line).joined(separator: "\n"))
    }

    private static func line(_ due: DueItem) -> TerminalText {
        let date = due.date < .today ? Terminal.yellow(due.date.text) : "\(due.date.text)"
        let notes =
            [due.item.details.time?.text, due.listName].compactMap(\.self)
            + due.assignees.map { "@\($0)" }
        return "\(date)  \(due.item.name.string)  \(Terminal.dim(notes.joined(separator: " · ")))"
    }
}
