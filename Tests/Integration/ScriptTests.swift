import Foundation
import TestStack
import TestSupport
import Testing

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
                try await stack.larder("add", "Shop", "milk", as: "ana")
                try await stack.larder("check", "Shop", "milk", as: "bob")
                let again = try await stack.larder("add", "Shop", "milk", as: "ana")
                #expect(again.output.hasPrefix("opened again: milk"), "\(again)")

                for (read, name) in zip(Self.reads, ["jam", "tea", "rye", "bins"]) {
                    try await stack.larder("add", "Shop", name, "--due", "today", as: "bob")
                    let stored = try await stack.larder(read + ["--offline"], as: "ana")
                    #expect(stored.status == 0 && !stored.output.contains(name), "\(stored)")
                    let pulled = try await stack.larder(read, as: "ana")
                    #expect(pulled.output.contains(name) && pulled.errors == "", "\(pulled)")
                }
                try await stack.larder("check", "Shop", "jam", as: "bob")
                #expect(try await stack.larder("lists", as: "ana").output.contains("4 of 5 open"))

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
                try await stack.larder("add", "Shop", "oats", "--offline", as: "bob")
                try await stack.larder("members", "Shop", "--member", "bob", "--remove", as: "ana")
                try await eventually(within: .seconds(20), "Bob's copy is said to be stale") {
                    let errors = try await stack.larder("export", "Shop", as: "bob").errors
                    return errors.contains(" ago. This list is no longer shared with you.")
                }
            }
        }

        @Test("A name means no other thing when its own is gone, and a new list when there is one")
        func names() async throws {
            try await Stack.run { stack in
                try await stack.sharedList("Shop")
                try await stack.larder("new", "Party", as: "ana")
                try await stack.larder("add", "Shop", "butter", "buttermilk", as: "ana")
                #expect(try await stack.larder("rm", "Shop", "butter", as: "ana").status == 0)
                for words in [
                    ["rm", "Shop", "butter"], ["rename", "Shop", "butter", "ghee"],
                    ["edit", "Shop", "butter", "--note", ""], ["trash", "Part"],
                    ["transfer", "Shop", "butter", "--to", "Party"], ["rm", "Sho", "buttermilk"],
                    ["members", "Shop", "--member", "bo", "--remove"],
                    ["check", "Shop", "butter", "--exact"], ["show", "Sho", "--exact"],
                ] {
                    let refused = try await stack.larder(words, as: "ana")
                    #expect(refused.status == 1 && refused.errors.contains("type it"), "\(words)")
                }

                try await stack.larder(
                    "add", "Party", "2 kg rice", "500 g rice", "1 cup rice", as: "ana")
                let taken = try await stack.larder("take", "Party", "ri", as: "ana").output
                #expect(taken.hasPrefix("took 1 of rice, 1 left (counted in kg)\n"))
                let set = try await stack.larder(
                    "edit", "Party", "rice", "--target", "3", as: "ana")
                #expect(set.output.hasPrefix("changed rice to 3 g rice\n"))

                try await stack.larder("trash", "Shop", as: "ana")
                let warned = try await stack.larder("add", "Shop", "jam", as: "bob")
                #expect(warned.status == 0 && warned.errors.contains("in the trash"), "\(warned)")
                try await stack.larder("restore", "Shop", as: "ana")
                let login = ["LARDER_PASSWORD": "a password of ana"]
                try await stack.larder("login", "ana", as: "cron", environment: login)
                try await stack.larder("trash", "Shop", as: "ana")
                try await stack.larder("new", "Shop", as: "ana")
                let added = try await stack.larder("add", "Shop", "soap", as: "cron")
                #expect(added.status == 0 && added.errors == "", "\(added)")
                let new = try await stack.larder("export", "Shop", as: "ana").output
                #expect(new == "Shop\n[ ] soap #Health & beauty\n")

                let token = try await stack.larder(
                    "tokens", "new", "fridge", "--list", "Shop", as: "ana")
                try await stack.larder(
                    "login", "--token", as: "fridge", environment: ["LARDER_TOKEN": token.output])
                let file = stack.directory.file("picnic.txt")
                try "tea\njam\n".write(to: file, atomically: true, encoding: .utf8)
                for words in [["import", file.path], ["new", "Picnic"]] {
                    let refused = try await stack.larder(words, as: "fridge")
                    #expect(refused.status == 1 && refused.errors.contains("token"), "\(refused)")
                }
                let status = try await stack.larder("status", as: "fridge").output
                #expect(status.contains("nothing waits"), "\(status)")
                try await stack.larder("login", "ana", as: "fridge", environment: login)
                #expect(try await stack.larder("import", file.path, as: "fridge").status == 0)
            }
        }
    }
}
