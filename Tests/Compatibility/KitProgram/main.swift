// A program that uses all public declarations of the last release's LarderKit. If it stops
// compiling or working, so do other people's programs.
//
//   larder-kit-check FOLDER COMMAND [ARGUMENT...]
//
// Every command ends by printing the store's content, or the error, as a line of JSON.
import Foundation
import LarderKit

/// Compiles only while a type keeps these conformances.
func requireValue(_: (some Hashable & Sendable).Type) {}
func requireSendable(_: (some Sendable).Type) {}
func identifier<Value: Identifiable>(of value: Value) -> Value.ID { value.id }
func parse<Value: LosslessStringConvertible>(_ text: String) -> Value? { Value(text) }

func exitWithUsage(_ message: String) -> Never {
    FileHandle.standardError.write(Data("\(message)\n".utf8))
    exit(2)
}

func printLine(_ object: [String: Any]) {
    do {
        let json = try JSONSerialization.data(withJSONObject: object, options: .sortedKeys)
        FileHandle.standardOutput.write(json + Data("\n".utf8))
    } catch {
        fatalError("\(error)")
    }
}

func nullable(_ text: String?) -> Any { text ?? NSNull() }

func encode(_ row: LarderStore.Row) -> [String: Any] {
    [
        "id": identifier(of: row) as String, "list": row.list.description,
        "name": row.name as String, "amount": nullable(row.amount),
        "remaining": nullable(row.remaining), "note": nullable(row.note),
        "category": nullable(row.category), "due": nullable(row.due), "isDone": row.isDone as Bool,
    ]
}

func encode(_ refusal: LarderStore.Status.Refusal) -> [String: Any] {
    [
        "list": refusal.list.description, "item": nullable(refusal.item),
        "code": refusal.code as String,
    ]
}

func encode(_ change: LarderStore.Change) -> [String: Any] {
    let kind =
        switch change.kind {
        case .added: "added"
        case .removed: "removed"
        case .checked: "checked"
        case .unchecked: "unchecked"
        case .other: "other"
        }
    return [
        "kind": kind, "summary": change.summary as String, "item": nullable(change.item),
        "author": nullable(change.author), "date": change.date.timeIntervalSince1970,
    ]
}

func encode(_ error: LarderError) -> [String: Any] {
    let kind =
        switch error.kind {
        case .refused: "refused"
        case .unavailable: "unavailable"
        case .loggedOut: "loggedOut"
        }
    let described: any CustomStringConvertible = error
    return ["kind": kind, "code": error.code as String, "description": described.description]
}

func printContent(of store: LarderStore, status: LarderStore.Status) async throws(LarderError) {
    var lists: [String: Any] = [:]
    for list: LarderStore.List in try await store.lists() {
        let rows: [LarderStore.Row] = try await store.rows(of: list.id)
        let fields: [String: Any] = [
            "id": identifier(of: list).description, "isTrashed": list.isTrashed as Bool,
            "items": rows.map(encode),
        ]
        lists[list.name] = fields
    }
    printLine([
        "username": store.username as String, "lists": lists, "pending": status.pending as Int,
        "refusals": status.refusals.map(encode),
    ])
}

func findRow(_ name: String, of list: String, in store: LarderStore) async throws(LarderError)
    -> LarderStore.Row
{
    let rows = try await store.rows(of: store.list(named: list))
    guard let row = rows.first(where: { $0.name == name }) else { exitWithUsage("no row \(name)") }
    return row
}

/// Prints a line when it has begun, and then each change until an item is removed.
func follow(_ id: String, in store: LarderStore) async throws(LarderError) {
    guard let list: LarderStore.List.ID = parse(id) else { exitWithUsage("\(id) is no id") }
    let changes: LarderStore.Changes = try await store.changes(of: list)
    printLine(["following": list.description])
    var iterator: LarderStore.Changes.AsyncIterator = changes.makeAsyncIterator()
    if let first = try await iterator.next(isolation: #isolation) { printLine(encode(first)) }
    for try await change in changes {
        printLine(encode(change))
        if change.kind == .removed { break }
    }
}

/// `login SERVER USERNAME` reads a password from standard input, and `login SERVER` a token.
func logIn(_ arguments: [String], in folder: URL) async throws(LarderError) -> LarderStore {
    guard let server = arguments.first.flatMap(URL.init(string:)), let secret = readLine() else {
        exitWithUsage("login needs a server, and a secret on standard input")
    }
    if arguments.count == 1 { return try await .logIn(to: server, token: secret, in: folder) }
    return try await .logIn(to: server, username: arguments[1], password: secret, in: folder)
}

func run(_ command: String, _ arguments: [String], in folder: URL) async throws(LarderError) {
    let store =
        if command == "login" {
            try await logIn(arguments, in: folder)
        } else {
            try await LarderStore.open(in: folder)
        }
    switch (command, arguments.count) {
    case ("login", _), ("show", 0): break
    case ("new", 1...):
        let list: LarderStore.List.ID = try await store.makeList(named: arguments[0])
        for text in arguments.dropFirst() { try await store.add(text, to: list) }
    case ("add", 2): try await store.add(arguments[1], to: store.list(named: arguments[0]))
    case ("check", 2): try await store.check(findRow(arguments[1], of: arguments[0], in: store))
    case ("uncheck", 2): try await store.uncheck(findRow(arguments[1], of: arguments[0], in: store))
    case ("remove", 2): try await store.remove(findRow(arguments[1], of: arguments[0], in: store))
    case ("forget", 0): try await store.forgetRefusals()
    case ("follow", 1): try await follow(arguments[0], in: store)
    case ("tour-lists", 0): try await ListTour(store: store).run()
    case ("tour-chores", 0): try await ChoreTour(store: store).run()
    case ("sync", 0): try await store.sync()
    case ("sync", 1):
        guard let seconds = Int(arguments[0]) else { exitWithUsage("sync takes seconds") }
        return try await printContent(of: store, status: store.sync(patience: .seconds(seconds)))
    default: exitWithUsage("unknown command \(command), or wrong arguments")
    }
    try await printContent(of: store, status: store.status())
}

requireSendable(LarderStore.self)
requireSendable(LarderStore.Changes.self)
requireValue(LarderStore.List.self)
requireValue(LarderStore.List.ID.self)
requireValue(LarderStore.List.Kind.self)
requireValue(LarderStore.Row.self)
requireValue(LarderStore.Product.self)
requireValue(LarderStore.Status.self)
requireValue(LarderStore.Status.Refusal.self)
requireValue(LarderStore.Change.self)
requireValue(LarderStore.Change.Kind.self)
requireValue(LarderError.self)
requireValue(LarderError.Kind.self)

let words = CommandLine.arguments
guard words.count >= 3 else {
    exitWithUsage("usage: larder-kit-check FOLDER COMMAND [ARGUMENT...]")
}
do {
    try await run(words[2], Array(words.dropFirst(3)), in: URL(filePath: words[1]))
} catch {
    printLine(encode(error))
    exit(1)
}
