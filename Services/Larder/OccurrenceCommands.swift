import ArgumentParser
import ItemRules
import ListCRDT
import ListCommands
import PlainText
import ReplicaStore
import TextReading

struct SkipCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "skip", abstract: "Leave out one occurrence of items that repeat.")
    @OptionGroup var items: ItemOptions

    func run() async throws {
        try await items.run("skipped", ListCommand.skip) { row in
            let name = row.name.string
            if row.details.repetition == nil {
                throw DeviceError.refused("not_repeating", "“\(name)” does not repeat.")
            }
            guard row.state == .open else {
                let state = row.details.series?.last?.isSkipped == true ? "skipped" : "done"
                throw DeviceError.refused("not_open", "“\(name)” was \(state) already.")
            }
        }
    }
}

struct PostponeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "postpone", abstract: "Put items off.",
        discussion:
            "Of an item that repeats, later occurrences keep their dates. To move them too: larder edit --due"
    )
    @OptionGroup var items: ItemOptions
    @Option(
        help: "The new date: tomorrow, friday, 2025-02-28.",
        completion: .list(["today", "tomorrow"]))
    var to: String?
    @Option(help: "The new time: 16:30, 4pm.") var time: String?

    private var date: CivilDate? { to.flatMap { CivilDate(typed: $0, today: .today) } }
    private var timeOfDay: TimeOfDay? { time.flatMap(TimeOfDay.init(typed:)) }

    func validate() throws {
        if to == nil, time == nil {
            throw ValidationError("Say until when: --to, --time, or both.")
        }
        if let date, date < .today { throw ValidationError("\(date.text) has passed.") }
        if to != nil, date == nil {
            throw ValidationError(
                "--to is a date such as 2025-02-28, today, tomorrow or a weekday.")
        }
        if time != nil, timeOfDay == nil {
            throw ValidationError("--time is a time such as 16:30 or 4pm.")
        }
    }

    func run() async throws {
        let edit = RowEdit(postponingTo: date, at: timeOfDay)
        let when = [date?.text, timeOfDay?.text].compactMap(\.self).joined(separator: " ")
        try await items.run("put off to \(when):") { .edit($0, edit) }
    }
}
