import ArgumentParser
import ItemRules
import ListCRDT
import ListCommands
import ReplicaStore

struct ClearCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clear", abstract: "Remove all items that are checked off.",
        discussion: """
            As “Done shopping” does in the app. Items that repeat stay. Packing lists and recipes keep what \
            is checked off.
            """)
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String

    func run() async throws {
        let copy = try await options.open(pulling: .named([list]))
        let (list, cleared) = try await copy.edit(list, to: .remove) { writer, list in
            let ticked = try writer.rows(of: list).filter { $0.state == .checked }
            if ticked.contains(where: { $0.listKind.has(.keepsTicked) }) {
                throw DeviceError.refused(
                    "keeps_checked",
                    "A packing list or a recipe keeps what is checked off. To start again: larder uncheck LIST --all"
                )
            }
            try writer.run(.clearTicked(nil), on: list)
            return ticked.map(\.id)
        }
        try await copy.finish(list, items: cleared, ["removed \(counted(cleared.count, "item"))"])
    }
}
