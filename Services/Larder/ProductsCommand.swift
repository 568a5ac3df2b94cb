import ArgumentParser
import ItemRules
import ListCRDT
import ListFiles
import PlainText
import ReplicaStore

struct ProductsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "products",
        abstract: "Show what was bought from a list, or rename, merge or forget a product.",
        discussion: """
            A list remembers checked items when they are removed or added again. Adding a product's name \
            brings back its category, shops, note, photo and usual amount.
            """)
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String
    @Option(help: ArgumentHelp("The product that gets the name of --to.", valueName: "product"))
    var rename: String?
    @Option(
        help: ArgumentHelp("The new name. Another product's merges the two.", valueName: "name"))
    var to: String?
    @Option(
        help: ArgumentHelp("A product to delete, or a former name of one.", valueName: "product"))
    var forget: String?

    func validate() throws {
        guard rename == nil || forget == nil else {
            throw ValidationError("Give one of --rename and --forget.")
        }
        guard (rename == nil) == (to == nil) else {
            throw ValidationError("--rename and --to go together.")
        }
    }

    func run() async throws {
        let copy = try await options.open(pulling: .named([list]))
        guard let name = rename ?? forget else { return try await show(copy) }
        let new = try to.map { Text(try ReplicaWriter.checked($0, of: "product")).trimmed }
        let purpose: NameChoice.Purpose = new == nil ? .remove : .destroy
        let (id, old) = try await copy.edit(list, to: purpose) { writer, list in
            guard let new else { return try writer.forgetProduct(named: name, of: list).string }
            return try writer.renameProduct(named: name, of: list, to: new).string
        }
        try await copy.finish(id, [new.map { "\(old) is now \($0.string)" } ?? "forgot \(old)"])
    }

    private func show(_ copy: LocalCopy) async throws {
        let id = try await copy.list(named: list)
        guard let document = try await copy.store.document(id) else { return }
        let (file, view) = (FileList(id, whole: document), document.list)
        let lines = file.products.map { product, _ -> TerminalText in
            let details = product.details
            let parts = [
                [details.said.amount?.words ?? "", Text(details.name)].phrase.string,
                details.category, view.names(of: details.shops), details.note,
                details.photo.map { _ in "photo" },
            ]
            let words = parts.compactMap(\.self).filter { !$0.isEmpty }.joined(separator: " · ")
            return "\(product.uses)×  \(words)"
        }
        try await copy.write(
            ["products": file.productsJSON.elements ?? []],
            lines.isEmpty ? "Nothing was bought from this list yet." : lines.joined(separator: "\n")
        )
    }
}
