import ArgumentParser
import ListCRDT
import ReplicaStore

struct ShopsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "shops", abstract: "Show the shops of a list, or add, rename or remove one.",
        discussion: "Items of a removed shop stay on the list.")
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String
    @Option(help: ArgumentHelp("A new shop.", valueName: "name")) var add: String?
    @Option(help: ArgumentHelp("The shop that gets the name of --to.", valueName: "shop"))
    var rename: String?
    @Option(help: ArgumentHelp("The new name.", valueName: "name")) var to: String?
    @Option(help: ArgumentHelp("A shop to remove.", valueName: "shop")) var remove: String?

    private struct Shop: Encodable {
        var id: String
        var name: String?
    }

    func validate() throws {
        guard [add, rename, remove].compactMap(\.self).count <= 1 else {
            throw ValidationError("Give one of --add, --rename and --remove.")
        }
        guard (rename == nil) == (to == nil) else {
            throw ValidationError("--rename and --to go together.")
        }
    }

    func run() async throws {
        let copy = try await options.open(pulling: .named([list]))
        guard let name = add ?? rename ?? remove else {
            let shops = try await copy.store.document(copy.list(named: list))?.list.allShops ?? []
            return try await copy.write(
                ["shops": shops.map { Shop(id: $0.id.hex, name: $0.name) }],
                shops.map { TerminalText($0.title) }.joined(separator: "\n"))
        }
        let (isNew, to) = (add != nil, to)
        let purpose: NameChoice.Purpose = remove != nil ? .remove : isNew ? .use : .destroy
        let (id, words) = try await copy.edit(list, to: purpose) { writer, list in
            if isNew {
                let isMade = try writer.addShop(named: name, to: list)
                return isMade ? "added the shop \(name)" : "a shop already: \(name)"
            }
            let old = try writer.changeShop(named: name, of: list, to: to)
            return to.map { "renamed \(old) to \($0)" } ?? "removed the shop \(old)"
        }
        try await copy.finish(id, [words])
    }
}
