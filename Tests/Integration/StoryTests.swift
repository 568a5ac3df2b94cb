import Foundation
import TestStack
import TestSupport
import Testing

extension Stack {
    /// Registers a person, who gets a device (a data folder) of their own.
    func register(_ person: String) async throws {
        let result = try await larder(
            "register", person, as: person,
            environment: ["LARDER_PASSWORD": "a password of \(person)"])
        #expect(result.status == 0, "\(result.errors)")
    }

    /// The lines of a list's items as a person's device prints them, each with its mark for checked
    /// or not.
    func items(of list: String, as person: String) async throws -> Set<String> {
        let lines = try await larder("show", list, "--offline", as: person).output.split(
            separator: "\n")
        return Set(
            lines.map { $0.trimmingCharacters(in: .whitespaces) }.filter {
                $0.hasPrefix("○") || $0.hasPrefix("✓")
            })
    }

    /// Registers Ana and Bob, and shares a list of hers with him.
    func sharedList(_ name: String, of names: Usernames = Usernames()) async throws {
        try await register(names.ana)
        try await register(names.bob)
        try await larder("new", name, as: names.ana)
        let invitation = try await larder(
            "share", name, "--role", "editor", "--json", as: names.ana)
        let token = try #require(
            (try JSONSerialization.jsonObject(with: Data(invitation.output.utf8)) as? [String: Any])?[
                "token"]
                as? String)
        let joined = try await larder("join", token, as: names.bob)
        #expect(joined.status == 0, "\(joined.errors)")
    }

    /// Syncs these people's devices until nobody has pending edits.
    func settle(_ people: String...) async throws {
        for person in people + people {
            try await eventually(within: .seconds(60), "\(person) is in sync") {
                try await self.larder("sync", as: person).status == 0
            }
        }
    }
}

extension Integration {
    @Suite("Two people and a list")
    struct StoryTests {
        @Test(
            "Edits made together, while the servers are down, and at once: both see all of them, nothing is lost"
        )
        func share() async throws {
            try await Stack.run { stack in
                try await stack.sharedList("Groceries")
                try await stack.larder("add", "Groceries", "milk", "bread", as: "ana")
                try await stack.settle("bob")
                #expect(
                    try await stack.items(of: "Groceries", as: "bob") == [
                        "○ milk #Dairy & eggs", "○ bread #Bread & pastries",
                    ])
                let again = try await stack.larder(
                    "add", "Groceries", "Bread", "2 kg flour", as: "ana")
                #expect(again.output.contains("on the list already: Bread"), "\(again.output)")
                try await stack.settle("bob")
                #expect(
                    try await stack.items(of: "Groceries", as: "bob").contains(
                        "○ flour (0 of 2 kg) #Baking"))
                try await stack.larder("rm", "Groceries", "flour", as: "bob")

                try await stack.end("gateway", SIGTERM)
                let offline = try await stack.larder("add", "Groceries", "eggs", as: "ana")
                #expect(offline.status == 0)
                #expect(offline.output.contains("waiting for the server"))
                try await stack.larder("check", "Groceries", "milk", as: "bob")
                #expect(try await stack.larder("sync", as: "bob").status == 75)
                try stack.start("gateway")
                try await stack.awaitReady("gateway")
                try await stack.settle("ana", "bob")

                async let first = stack.larder("add", "Groceries", "apples", as: "ana")
                async let second = stack.larder("add", "Groceries", "pears", as: "bob")
                _ = try await (first, second)
                try await stack.settle("ana", "bob")
                let expected: Set = [
                    "✓ milk #Dairy & eggs", "○ bread #Bread & pastries", "○ eggs #Dairy & eggs",
                    "○ apples #Fruit & vegetables", "○ pears #Fruit & vegetables",
                ]
                #expect(try await stack.items(of: "Groceries", as: "ana") == expected)
                #expect(try await stack.items(of: "Groceries", as: "bob") == expected)
                let verified = try await stack.larder("shards", "verify")
                #expect(verified.status == 0, "\(verified.output)\(verified.errors)")
            }
        }

        @Test("larder watch shows the other person's edit as it happens")
        func watch() async throws {
            try await Stack.run { stack in
                try await stack.sharedList("Groceries")
                try await stack.larder("add", "Groceries", "milk", as: "ana")
                try await stack.settle("bob")
                let log = stack.directory.file("watch.log")
                let data = stack.directory.file("data-bob").path
                let watch = try ChildProcess(
                    [
                        "/usr/bin/env", "LARDER_DATA=\(data)", Programs.path("larder"), "watch",
                        "Groceries",
                    ], log: log)
                let seen = { (try? String(contentsOf: log, encoding: .utf8)) ?? "" }
                // The moment from which `watch` follows the list is unknown, so edits are repeated
                // until one is shown.
                try await eventually(within: .seconds(30), "an edit is shown: \(seen())") {
                    try await stack.larder("check", "Groceries", "milk", as: "ana")
                    try await stack.larder("uncheck", "Groceries", "milk", as: "ana")
                    return seen().contains("ana  milk: ")
                }
                try await watch.end(SIGTERM)
            }
        }

        @Test(
            "Baskets are imported, all are acknowledged, and every document stands on three shards, byte for byte the same"
        )
        func importBaskets() async throws {
            try await Stack.run { stack in
                try await stack.register("ana")
                let file = try BasketFile.made(in: stack.directory)
                let imported = try await stack.larder("import", file.path, as: "ana")
                #expect(imported.status == 0, "\(imported.errors)")
                let verified = try await stack.larder("shards", "verify", "--wait", "30")
                #expect(verified.status == 0, "\(verified.output)\(verified.errors)")
                // Besides the lists there are the shelf, the account, its sessions and the directory.
                // The ledger of the quota is written only once enough has been stored.
                let lists =
                    try String(contentsOf: file, encoding: .utf8).split(separator: "\n").count
                let told = try #require(verified.output.firstMatch(of: /documents +(\d+)/))
                let count = try #require(Int(told.1))
                #expect([lists + 4, lists + 5].contains(count))
                #expect(
                    verified.output.contains("byte-identical on all homes  \(count)"),
                    "\(verified.output)")
                let again = try await stack.larder("import", file.path, as: "ana")
                #expect(again.status == 0)
                #expect(
                    try await stack.larder("shards", "verify").output.contains(
                        "documents                    \(count)"))
            }
        }

        @Test("The streams tell, by a trace id, a request's way from gateway to shards and back")
        func trace() async throws {
            try await Stack.run { stack in
                try await stack.register("ana")
                try await stack.larder("new", "Groceries", as: "ana")
                try await stack.larder("add", "Groceries", "a rare cheese", as: "ana")
                let changes = try await stack.larder("tail", "--past", "--stream", "larder:changes")
                    .output
                let line = try #require(
                    changes.split(separator: "\n").last { $0.contains("a rare cheese") })
                let trace = try #require(line.split(separator: " ").last)
                let way = try await stack.larder("tail", "--past", "--trace", String(trace)).output
                #expect(try await stack.larder("tail", "--past", "--trace", "zz").status == 2)
                let steps = way.split(separator: "\n")
                for step in ["write: 1 operation", "apply: 1 operation", "applied: committed"] {
                    #expect(way.contains(step), "\(way)")
                }
                #expect(steps.count { $0.contains("apply:") } == 3)
                let told = steps.filter { $0.contains("written: committed") }
                #expect(told.count == 1 && told[0].contains("→ gateway-"), "\(way)")
            }
        }
    }
}

/// The lists to import: real baskets from the file that `LARDER_BASKETS` names, or else made-up
/// ones.
enum BasketFile {
    static func made(in directory: TemporaryDirectory) throws -> URL {
        if let named = ProcessInfo.processInfo.environment["LARDER_BASKETS"] {
            return URL(filePath: named)
        }
        let goods = ["milk", "bread", "eggs", "apples", "coffee", "rice", "soap", "salt"]
        let lines = (0..<500).map { number in
            (0...(number % goods.count)).map { goods[(number + $0 * 3) % goods.count] }.joined(
                separator: ",")
        }
        let file = directory.file("baskets.csv")
        try (lines.joined(separator: "\n") + "\n").write(
            to: file, atomically: true, encoding: .utf8)
        return file
    }
}

/// Tests with all services as processes. They run one after another, because each starts a dozen
/// processes.
@Suite("Integration", .serialized)
struct Integration {}
