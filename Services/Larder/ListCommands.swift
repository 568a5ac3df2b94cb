import ArgumentParser
import ItemRules
import ListCRDT
import ListFiles
import PlainText
import ReplicaStore
import SyncProtocol

struct ListsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lists", abstract: "Show all lists on your shelf.")
    @OptionGroup var device: DeviceOptions

    @Flag(help: "Those in the trash too.")
    var all = false

    private struct Row: Encodable {
        var id, name: String
        var role: String?
        var openCount, itemCount, pending: Int
        var trashed, archived, template: Bool
        var trouble: String?
    }

    func run() async throws {
        let store = try await device.open()
        let lists = try await store.lists().filter { all || !$0.trashed }
        let shelf = try await store.document(Shelf.document(of: store.user))
        let rows = lists.map {
            let place = shelf?.entries[EntryKey(.items, $0.id)]?.shown
            return Row(
                id: $0.id.hex, name: $0.name, role: $0.role?.word, openCount: $0.openCount,
                itemCount: $0.itemCount, pending: $0.pending, trashed: $0.trashed,
                archived: place?[.archived]?.truth == true,
                template: place?[.template]?.truth == true, trouble: $0.trouble?.name)
        }
        let text: TerminalText =
            lists.isEmpty
            ? "No lists yet. Make one with: larder new NAME"
            : zip(lists, rows).map(Self.line).joined(separator: "\n")
        try device.write(["lists": rows], text)
    }

    private static func line(_ list: ListSummary, _ row: Row) -> TerminalText {
        var notes = ["\(list.openCount) of \(list.itemCount) open"]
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
    @OptionGroup var edit: EditOptions
    @Argument(help: "Its name.") var name: String

    func run() async throws {
        let store = try await edit.device.open()
        let (name, username) = (name, store.username)
        let list = try await store.edit { writer in
            try writer.newList(named: name, username: username)
        }
        try await edit.finish(store, list, ["new list \(name)"])
    }
}

struct ShowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a list.")
    @OptionGroup var device: DeviceOptions
    @Argument(help: "The list.") var list: String

    func run() async throws {
        let store = try await device.open()
        let id = try await device.list(named: list, store)
        guard let view = try await store.document(id)?.list else { return }
        let trouble = try await store.status().troubles.first { $0.list == id }
        let note = trouble.map { "\n" + Terminal.yellow(TroubleWords.whole($0)) } ?? ""
        try device.write(FileList(id, view).json, ListPicture.draw(view) + note)
    }
}

struct RenameCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rename",
        abstract: "Rename a list, or an item of it.", usage: "larder rename LIST [ITEM] NAME")
    @OptionGroup var edit: EditOptions
    @Argument(help: "The list.") var list: String
    @Argument(help: "The new name; before it, the item that gets it.") var rest: [String]

    func validate() throws {
        guard (1...2).contains(rest.count) else {
            throw ValidationError("Give the new name, and before it at most one item.")
        }
    }

    func run() async throws {
        let store = try await edit.device.open()
        let (named, rest) = (list, rest)
        let list = try await edit.edit(in: named, store) { writer in
            let list = try writer.list(named: named)
            if rest.count == 1 {
                try writer.renameList(list, to: rest[0])
            } else {
                let row = try writer.rows(named: [rest[0]], in: list)[0]
                let name = try ReplicaWriter.checked(rest[1], of: "item")
                try writer.perform(.change(name: Text(name)), on: row, of: list)
            }
            return list
        }
        try await edit.finish(store, list, ["renamed to \(rest.last ?? "")"])
    }
}

struct TrashCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "trash", abstract: "Put a list in the trash.")
    @OptionGroup var edit: EditOptions
    @Argument(help: "The list.") var list: String

    func run() async throws { try await edit.setTrashed(list, true) }
}

struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore", abstract: "Take a list out of the trash.")
    @OptionGroup var edit: EditOptions
    @Argument(help: "The list.") var list: String

    func run() async throws { try await edit.setTrashed(list, false) }
}

extension EditOptions {
    fileprivate func setTrashed(_ named: String, _ trashed: Bool) async throws {
        let store = try await device.open()
        let (list, name) = try await edit(in: named, store) { writer in
            let list = try writer.list(named: named)
            try writer.setTrashed(list, trashed)
            return (list, try writer.name(of: list))
        }
        try await finish(store, list, [trashed ? "\(name) is in the trash" : "\(name) is back"])
    }
}
