import Foundation
import ItemRules
import LarderKit
import ListCRDT
import ListCommands
import PlainText
import ReplicaStore
import TestStack
import TestSupport
import Testing

/// A client that does the steps of a story as its manual says.
protocol StoryClient {
    /// Returns the list's id.
    func createList(named name: String, kind: String) async throws -> String
    func perform(_ step: PersonStory.Step, on list: String, other: String) async throws
    /// As `RowText` writes them.
    func rows(of list: String) async throws -> [String]
}

extension ReplicaStore {
    fileprivate func rows(of list: String) async throws -> [ItemRow] {
        try await document(#require(DocumentID(hex: list)))?.list.rows ?? []
    }
}

/// Runs the commands of `larder`, offline.
struct CommandLineClient: StoryClient {
    private let folder: URL
    private let replica: ReplicaStore

    init(folder: URL) async throws {
        self.folder = folder
        replica = try await ReplicaStore.current(in: DataFolder(path: folder.path))
    }

    private func larder(_ arguments: String...) async throws {
        let options = [arguments[0], "--offline", "--data", folder.path]
        try await runCommandLine(options + arguments.dropFirst())
    }

    func createList(named name: String, kind: String) async throws -> String {
        try await larder("new", name, "--kind", kind.isEmpty ? "none" : kind)
        return try await replica.list(named: name).hex
    }

    func rows(of list: String) async throws -> [String] {
        try await replica.rows(of: list).map(RowText.of)
    }

    func perform(_ step: PersonStory.Step, on list: String, other: String) async throws {
        let rows = try await replica.rows(of: list)
        let id = rows.first { RowText.of($0) == step.row }?.id.hex ?? ""
        switch step.action {
        case .add: try await larder("add", list, "--", step.text)
        case .addIngredients: try await larder("add", list, "--recipe", other, "--servings", "2")
        case .clear: try await larder("clear", list)
        case .startAgain: try await larder("uncheck", list, "--all")
        case .changeKind: try await larder("edit", list, "--kind", step.text)
        case .tick: try await larder("check", list, id)
        case .untick: try await larder("uncheck", list, id)
        case .take: try await larder("take", list, id)
        case .setAmount:
            try await larder(
                "edit", list, id, "--target", "\(step.target)", "--unit", step.unit ?? "")
        case .rename: try await larder("rename", list, id, step.text)
        case .setNote: try await larder("edit", list, id, "--note", step.text)
        case .setCategory: try await larder("edit", list, id, "--category", step.text)
        case .remove: try await larder("rm", list, id)
        case .move: try await larder("transfer", list, id, "--to", other)
        case .copy: try await larder("transfer", list, id, "--to", other, "--copy")
        }
    }
}

/// Uses LarderKit's public functions. It has none for renaming, taking and categories, so the command
/// line does those in the same folder.
struct KitClient: StoryClient {
    let store: LarderStore
    let commandLine: CommandLineClient

    func createList(named name: String, kind: String) async throws -> String {
        guard let kind = LarderStore.List.Kind(rawValue: kind) else {
            return try await store.makeList(named: name).description
        }
        return try await store.makeList(named: name, kind: kind).description
    }

    func rows(of list: String) async throws -> [String] { try await commandLine.rows(of: list) }

    func perform(_ step: PersonStory.Step, on id: String, other otherID: String) async throws {
        let list = try #require(LarderStore.List.ID(id))
        let other = try #require(LarderStore.List.ID(otherID))
        let rows = try await store.rows(of: list)
        let index = try await self.rows(of: id).firstIndex(of: step.row)
        var row: LarderStore.Row { get throws { rows[try #require(index)] } }
        switch step.action {
        case .add: try await store.add(step.text, to: list)
        case .addIngredients: try await store.addIngredients(of: other, servings: 2, to: list)
        case .clear: try await store.clearChecked(in: list)
        case .startAgain: try await store.startAgain(list)
        case .changeKind:
            try await store.setKind(LarderStore.List.Kind(rawValue: step.text), of: list)
        case .tick: try await store.check(row)
        case .untick: try await store.uncheck(row)
        case .setAmount: try await store.setAmount(step.text, of: row)
        case .setNote: try await store.setNote(step.text, of: row)
        case .remove: try await store.remove(row)
        case .move: try await store.move(row, to: other)
        case .copy: try await store.copy(row, to: other)
        case .take, .rename, .setCategory:
            try await commandLine.perform(step, on: id, other: otherID)
        }
    }
}

/// Uses the JSON API of a running gateway.
struct APIClient: StoryClient {
    private struct Row: Decodable {
        struct Amount: Decodable { let number: String }

        let id, text, name: String
        let checked, resting: Bool
        let note, category, due: String?
        let remaining: Amount?
        let recipes, wishes: [String]

        var words: String {
            RowText.make(
                text, isDone: checked || resting, remaining: remaining?.number,
                details: [note, category, due], recipes: recipes)
        }
    }

    private struct List: Decodable { let rows: [Row] }

    let person: Person
    let today: String

    @discardableResult
    private func send(_ method: String, _ path: String, _ body: [String: any Sendable]? = nil)
        async throws -> HTTP.Answer
    {
        let answer = try await person.send(method, "/v1/lists" + path, body)
        try #require(answer.status < 300, "\(method) \(path): \(answer.status) \(answer.json)")
        return answer
    }

    private func read(_ list: String) async throws -> [Row] {
        try JSONDecoder().decode(List.self, from: await send("GET", "/\(list)?today=\(today)").body)
            .rows
    }

    func createList(named name: String, kind: String) async throws -> String {
        let body = kind.isEmpty ? ["name": name] : ["name": name, "kind": kind]
        return try #require(await send("POST", "", body).json["id"] as? String)
    }

    func rows(of list: String) async throws -> [String] { try await read(list).map(\.words) }

    func perform(_ step: PersonStory.Step, on list: String, other: String) async throws {
        let rows = try await read(list)
        let row = rows.first { $0.words == step.row }
        let wishes = row?.wishes ?? []
        func change(_ fields: [String: any Sendable], of wishes: [String] = wishes) async throws {
            let body = fields.merging(["wishes": wishes, "today": today]) { own, _ in own }
            try await send("PATCH", "/\(list)/items/\(wishes[0])", body)
        }
        func remove(_ wishes: [String]) async throws {
            try await send(
                "DELETE", "/\(list)/items/\(wishes[0])?wishes=\(wishes.joined(separator: ","))")
        }
        switch step.action {
        case .add: try await send("POST", "/\(list)/items", ["text": step.text, "today": today])
        case .addIngredients:
            try await send("POST", "/\(list)/ingredients", ["recipe": other, "servings": 2])
        case .clear: try await send("POST", "/\(list)/clear", ["today": today])
        case .startAgain: try await change(["startAgain": true], of: rows.flatMap(\.wishes))
        case .changeKind: try await send("PATCH", "/\(list)", ["kind": step.text])
        case .tick, .untick: try await change(["checked": step.action == .tick])
        case .take: try await change(["acquire": 1])
        case .setAmount: try await change(["target": step.target, "unit": step.unit ?? NSNull()])
        case .rename:
            let amounts = row.map { $0.text.dropLast($0.name.count) } ?? ""
            try await change(["text": amounts + step.text as String])
        case .setNote: try await change(["note": step.text.isEmpty ? NSNull() : step.text])
        case .setCategory: try await change(["category": step.text])
        case .remove: try await remove(wishes)
        case .move, .copy:
            let isCopy = step.action == .copy
            try await send(
                "POST", "/\(list)/transfer",
                ["to": other, "items": wishes, "copy": isCopy, "today": today])
        }
    }
}

extension PersonStory.Step {
    fileprivate var target: Int { Int(text.prefix(while: \.isNumber)) ?? 0 }
    fileprivate var unit: String? { text.split(separator: " ").dropFirst().first.map(String.init) }
}
