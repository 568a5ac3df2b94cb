import ArgumentParser
import ItemRules
import LarderKit
import ListCRDT
import ListCommands
import ListFiles
import PlainText
import ReplicaStore
import SyncProtocol
import TextReading

struct ListsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lists", abstract: "Show all lists on your shelf.")
    @OptionGroup var options: ListOptions

    @Flag(help: "Those in the trash too.")
    var all = false

    private struct Row: Encodable {
        var id, name: String
        var role: String?
        var openCount, itemCount, pending: Int
        var trashed, archived, template: Bool
        var trouble, kind: String?
    }

    func run() async throws {
        let copy = try await options.open(pulling: .all)
        let store = copy.store
        let lists = try await store.lists().filter { all || !$0.trashed }
        let shelf = try await store.document(Shelf.document(of: store.user))
        let rows = lists.map {
            let place = shelf?.entries[EntryKey(.items, $0.id)]?.shown
            return Row(
                id: $0.id.hex, name: $0.name, role: $0.role?.word, openCount: $0.openCount,
                itemCount: $0.itemCount, pending: $0.pending, trashed: $0.trashed,
                archived: place?[.archived]?.truth == true,
                template: place?[.template]?.truth == true, trouble: $0.trouble?.name,
                kind: $0.kind.name)
        }
        let text: TerminalText =
            lists.isEmpty
            ? "No lists yet. Make one with: larder new NAME"
            : zip(lists, rows).map(Self.line).joined(separator: "\n")
        try await copy.write(["lists": rows], text)
    }

    private static func line(_ list: ListSummary, _ row: Row) -> TerminalText {
        var notes = list.kind.has(.servings) ? [] : ["\(list.openCount) of \(list.itemCount) open"]
        if let kind = row.kind { notes.append(kind) }
        if let role = list.role, role != .owner { notes.append(role.word) }
        if row.template { notes.append("template") }
        if row.archived { notes.append("archived") }
        if list.trashed { notes.append("in the trash") }
        if list.pending > 0 { notes.append("\(list.pending) waiting") }
        if let trouble = list.trouble {
            notes.append(TroubleWords.short(trouble))
        }
        return "\(Terminal.bold(list.name))  \(Terminal.dim(notes.joined(separator: " · ")))"
    }
}

struct NewCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "new", abstract: "Make a list.")
    @OptionGroup var options: ListOptions
    @Argument(help: "Its name.") var name: String
    @OptionGroup var kind: KindOptions
    @Option(help: "A recipe's method, or a link to it.") var note: String?

    func run() async throws {
        let copy = try await options.open(pulling: .named([]))
        let settings = ListSettings(
            kind: kind.kind ?? .unspecified, servings: kind.servings, note: note)
        try await copy.finish(
            copy.kit.newList(named: name, settings: settings), ["new list \(name)"])
    }
}

struct ShowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a list.")
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String
    @Option(help: "Show a recipe's amounts for so many. Nothing is changed.") var servings: Int64?

    func validate() throws {
        guard ListSettings.servingCounts ~= servings ?? 1 else {
            throw ValidationError("Servings are 1 to \(ListSettings.servingCounts.upperBound).")
        }
    }

    func run() async throws {
        let copy = try await options.open(pulling: .named([list]))
        let id = try await copy.list(named: list)
        guard let view = try await copy.store.document(id)?.list else { return }
        if let servings {
            let scaled = try Self.scaled(view, for: servings)
            return try await copy.write(scaled.json, ListPicture.draw(recipe: scaled))
        }
        let trouble = try await copy.store.status().troubles.first { $0.list == id }
        let note = trouble.map { "\n" + Terminal.yellow(TroubleWords.whole($0)) } ?? ""
        try await copy.write(FileList(id, view).json, ListPicture.draw(view) + note)
    }

    private static func scaled(_ view: ListView, for servings: Int64) throws -> FileList {
        guard view.kind == .recipe else {
            throw DeviceError.refused("no_recipe", "“\(view.name)” is no recipe.")
        }
        let recipe = Recipe(
            name: Text(view.name), servings: view.settings.servings,
            wishes: view.items.map(Wish.init),
            today: .today)
        var list = FileList(
            name: view.name, wishes: recipe.ingredients(for: servings).map { Wish($0) })
        list.settings = ListSettings(kind: .recipe, servings: servings, note: view.note)
        return list
    }
}

struct RenameCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rename",
        abstract: "Rename a list, or an item of it.", usage: "larder rename LIST [ITEM] NAME")
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String
    @Argument(help: "The new name; before it, the item that gets it.") var rest: [String]

    func validate() throws {
        guard (1...2).contains(rest.count) else {
            throw ValidationError("Give the new name, and before it at most one item.")
        }
    }

    func run() async throws {
        let copy = try await options.open(pulling: .named([list]))
        let rest = rest
        let (list, _) = try await copy.edit(list, to: .destroy) { writer, list in
            if rest.count == 1 {
                try writer.renameList(list, to: rest[0])
            } else {
                let row = try writer.rows(named: [rest[0]], in: list, to: .destroy)[0]
                let name = try ReplicaWriter.checked(rest[1], of: "item")
                try writer.run(.edit([ShownRow(row)], RowEdit(name: Text(name))), on: list)
            }
        }
        try await copy.finish(list, ["renamed to \(rest.last ?? "")"])
    }
}

struct TrashCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "trash", abstract: "Put a list in the trash.")
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String

    func run() async throws { try await options.setTrashed(list, true) }
}

struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore", abstract: "Take a list out of the trash.")
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String

    func run() async throws { try await options.setTrashed(list, false) }
}

extension ListOptions {
    fileprivate func setTrashed(_ named: String, _ trashed: Bool) async throws {
        let copy = try await open(pulling: .named([named]))
        let (list, name) = try await copy.edit(named, to: trashed ? .trash : .restore) {
            writer, list in
            try writer.setTrashed(list, trashed)
            return try writer.name(of: list)
        }
        try await copy.finish(
            list, warnsOfPlace: false, [trashed ? "\(name) is in the trash" : "\(name) is back"])
    }
}
