import ArgumentParser
import ItemRules
import ListCRDT
import ListCommands
import PlainText
import ReplicaStore

struct TransferCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "transfer", abstract: "Move or copy items to another list.",
        discussion: """
            Items keep their amount, tick, note, category, photo and dates, and their person if that is a member of \
            the other list. A moved item leaves its list for others only when the server has it on the other \
            one. If the server refuses that, it stays where it was.
            """)
    @OptionGroup var options: ListOptions
    @Argument(help: "The list that has the items.") var list: String
    @Argument(help: "The items.") var items: [String]
    @Option(help: ArgumentHelp("The list that they go to.", valueName: "list")) var to: String
    @Flag(help: "Leave them on their list too.") var copy = false

    func validate() throws {
        if items.isEmpty { throw ValidationError("Name at least one item.") }
    }

    func run() async throws {
        let local = try await options.open(pulling: .named([list, to]))
        let (named, items, to, copy) = (list, items, to, copy)
        let purpose: NameChoice.Purpose = copy ? .use : .remove
        let (target, _) = try await local.edit(to, to: purpose) { writer, target in
            try writer.checkDestination(target, from: writer.list(named: named, to: purpose))
        }
        let (source, (made, words, photos)) = try await local.edit(named, to: purpose) {
            writer, source in
            let rows = try writer.rows(named: items, in: source, to: purpose)
            let command = ListCommand.transfer(rows.map(ShownRow.init), to: target, isCopy: copy)
            let made = try writer.run(command, on: source).created
            let names = rows.map(\.name.string).joined(separator: ", ")
            let words = "\(copy ? "copied" : "moved") \(names) to \(try writer.name(of: target))"
            return (made, words, rows.flatMap(\.wishes).compactMap(\.draft.photo))
        }
        try await local.finish(target, from: copy ? nil : source, items: made, [words])
        try await local.copyPhotos(photos, from: source, to: target)
    }
}
