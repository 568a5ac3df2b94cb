import Foundation
import TestStack
import TestSupport
import Testing

extension Stack {
    /// Runs `larder` where it has to reach the server, however busy the machine is.
    @discardableResult
    func patiently(_ arguments: String..., as person: String) async throws -> CommandResult {
        try await patiently(arguments, as: person)
    }

    func patiently(_ arguments: [String], as person: String) async throws -> CommandResult {
        try await larder(arguments, as: person, environment: ["LARDER_SYNC_WAIT_SECONDS": "30"])
    }
}

extension Integration {
    @Suite("The command line in a script that runs again and again")
    struct ScriptTests {
        private static let reads = [
            ["show", "Shop"], ["export", "Shop"], ["export"], ["today"], ["lists"],
            ["members", "Shop"], ["why", "Shop", "milk"],
        ]

        @Test("Commands use what others have done, or say how old their copy is")
        func fresh() async throws {
            try await Stack.run { stack in
                try await stack.sharedList("Shop")
                try await stack.patiently("add", "Shop", "milk", as: "ana")
                try await stack.patiently("check", "Shop", "milk", as: "bob")
                let again = try await stack.patiently("add", "Shop", "milk", as: "ana")
                #expect(again.output.hasPrefix("opened again: milk"), "\(again)")

                for (read, name) in zip(Self.reads, ["jam", "tea", "rye", "bins"]) {
                    try await stack.patiently("add", "Shop", name, "--due", "today", as: "bob")
                    let stored = try await stack.patiently(read + ["--offline"], as: "ana")
                    #expect(stored.status == 0 && !stored.output.contains(name), "\(stored)")
                    let pulled = try await stack.patiently(read, as: "ana")
                    #expect(pulled.output.contains(name) && pulled.errors == "", "\(pulled)")
                }
                try await stack.patiently("check", "Shop", "jam", as: "bob")
                #expect(
                    try await stack.patiently("lists", as: "ana").output.contains("4 of 5 open"))

                let wrong = try await stack.larder(
                    "lists", as: "ana", environment: ["LARDER_SYNC_WAIT_SECONDS": "soon"])
                #expect(wrong.status == 2 && wrong.errors.contains("1 to 3600"), "\(wrong)")

                try await stack.pause("gateway")
                for read in Self.reads + [["add", "Shop", "figs"]] {
                    let stale = try await stack.larder(read, as: "ana")
                    #expect(stale.status == 0 && stale.output != "", "\(stale)")
                    #expect(stale.errors.contains(" ago. The server at"), "\(stale)")
                }
                for words in [["show", "Shop"], ["lists"], ["check", "Shop", "figs"]] {
                    let told = try await stack.larder(words + ["--json"], as: "ana")
                    let json = try JSONSerialization.jsonObject(with: Data(told.output.utf8))
                    let members = try #require(json as? [String: Any])
                    let stale = members["stale"] as? [String: Any]
                    #expect(stale?.keys.sorted() == ["reason", "syncedAt"], "\(told)")
                    #expect(members.count > 1 && told.errors == "", "\(told)")
                }
                stack.signal("gateway", SIGCONT)

                // An edit that waits keeps the list on Bob's device.
                try await stack.patiently("add", "Shop", "oats", "--offline", as: "bob")
                try await stack.patiently(
                    "members", "Shop", "--member", "bob", "--remove", as: "ana")
                try await eventually(within: .seconds(20), "Bob's copy is said to be stale") {
                    let errors = try await stack.patiently("export", "Shop", as: "bob").errors
                    return errors.contains(" ago. This list is no longer shared with you.")
                }
            }
        }

        @Test("A name means no other thing when its own is gone, and a new list when there is one")
        func names() async throws {
            try await Stack.run { stack in
                try await stack.sharedList("Shop")
                try await stack.patiently("new", "Party", as: "ana")
                try await stack.patiently("add", "Shop", "butter", "buttermilk", as: "ana")
                #expect(try await stack.patiently("rm", "Shop", "butter", as: "ana").status == 0)
                for words in [
                    ["rm", "Shop", "butter"], ["rename", "Shop", "butter", "ghee"],
                    ["edit", "Shop", "butter", "--note", ""], ["trash", "Part"],
                    ["transfer", "Shop", "butter", "--to", "Party"], ["rm", "Sho", "buttermilk"],
                    ["members", "Shop", "--member", "bo", "--remove"],
                    ["check", "Shop", "butter", "--exact"], ["show", "Sho", "--exact"],
                ] {
                    let refused = try await stack.patiently(words, as: "ana")
                    #expect(refused.status == 1 && refused.errors.contains("type it"), "\(words)")
                }

                try await stack.patiently("add", "Shop", "bananas", as: "ana")
                let plural = try await stack.patiently("rm", "Shop", "banana", "--exact", as: "ana")
                #expect(plural.status == 1, "\(plural)")

                try await stack.patiently(
                    "add", "Party", "2 kg rice", "500 g rice", "1 cup rice", as: "ana")
                let taken = try await stack.patiently("take", "Party", "ri", as: "ana").output
                #expect(taken.hasPrefix("took 1000 of rice, 1500 left (counted in g)\n"))
                let set = try await stack.patiently(
                    "edit", "Party", "rice", "--target", "3", as: "ana")
                #expect(set.output.hasPrefix("changed rice to 3 g rice, which is checked off\n"))

                try await stack.patiently("add", "Party", "2 kg pears", "6 pears", as: "ana")
                let pears = try await stack.patiently(
                    "take", "Party", "pears", "2", "--unit", "pcs", as: "ana")
                #expect(pears.output.hasPrefix("took 2 of pears, 4 left\n"), "\(pears)")
                let shown = try await stack.patiently("show", "Party", as: "ana").output
                #expect(shown.contains("2 kg + 6 pears (2 taken)"), "\(shown)")
                let litres = try await stack.patiently(
                    "take", "Party", "pears", "--unit", "l", as: "ana")
                #expect(litres.status == 1, "\(litres)")
                try await stack.patiently("add", "Party", "500 g flour", "1 kg flour", as: "ana")
                let flour = try await stack.patiently(
                    "take", "Party", "flour", "600", "--unit", "g", as: "ana")
                #expect(flour.output.hasPrefix("took 600 of flour, 900 left"), "\(flour)")

                try await stack.patiently("trash", "Shop", as: "ana")
                let warned = try await stack.patiently("add", "Shop", "jam", as: "bob")
                #expect(warned.status == 0 && warned.errors.contains("in the trash"), "\(warned)")
                try await stack.patiently("restore", "Shop", as: "ana")
                let login = ["LARDER_PASSWORD": "a password of ana"]
                try await stack.larder("login", "ana", as: "cron", environment: login)
                try await stack.patiently("trash", "Shop", as: "ana")
                try await stack.patiently("new", "Shop", as: "ana")
                let added = try await stack.patiently("add", "Shop", "soap", as: "cron")
                #expect(added.status == 0 && added.errors == "", "\(added)")
                let new = try await stack.patiently("export", "Shop", as: "ana").output
                #expect(new == "Shop\n[ ] soap #Health & beauty\n")

                let token = try await stack.patiently(
                    "tokens", "new", "fridge", "--list", "Shop", as: "ana")
                try await stack.larder(
                    "login", "--token", as: "fridge", environment: ["LARDER_TOKEN": token.output])
                let file = stack.directory.file("picnic.txt")
                try "tea\njam\n".write(to: file, atomically: true, encoding: .utf8)
                for words in [["import", file.path], ["new", "Picnic"]] {
                    let refused = try await stack.patiently(words, as: "fridge")
                    #expect(refused.status == 1 && refused.errors.contains("token"), "\(refused)")
                }
                let status = try await stack.patiently("status", as: "fridge").output
                #expect(status.contains("nothing waits"), "\(status)")
                try await stack.larder("login", "ana", as: "fridge", environment: login)
                #expect(try await stack.patiently("import", file.path, as: "fridge").status == 0)
            }
        }
    }
}
