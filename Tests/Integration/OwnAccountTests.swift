import Foundation
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("Somebody moves out")
    struct OwnAccountTests {
        @Test(
            "Renamed, everything exported, account deleted: others keep what was shared, and a new account has the rest"
        )
        func movingOut() async throws {
            try await Stack.run { stack in
                try await stack.sharedList("Groceries")
                try await stack.larder("add", "Groceries", "milk", as: "ana")
                try await stack.larder("new", "Diary", as: "bob")
                try await stack.larder("add", "Diary", "2 kg apples", "--note", "red", as: "bob")
                try await stack.settle("bob")
                let password = ["LARDER_PASSWORD": "a password of bob"]

                let wrong = try await stack.larder(
                    "account", "rename", "robert", as: "bob",
                    environment: ["LARDER_PASSWORD": "a guess"])
                #expect(wrong.status == 1 && wrong.errors.contains("password"), "\(wrong)")
                let renamed = try await stack.larder(
                    "account", "rename", "robert", as: "bob", environment: password)
                #expect(renamed.status == 0, "\(renamed)")
                try await members(of: "Groceries", become: ["ana", "robert"], at: stack)

                let file = stack.directory.file("everything.json").path
                let exported = try await stack.larder("export", "--output", file, as: "bob")
                #expect(exported.status == 0, "\(exported)")
                let asked = try await stack.larder("account", "delete", "--json", as: "bob")
                let fate = try json(asked) as? [String: [String]]
                #expect(
                    fate == ["deleted": ["Diary"], "passedOn": [], "left": ["Groceries"]],
                    "\(asked)")
                let deleted = try await stack.larder(
                    "account", "delete", "--yes", as: "bob", environment: password)
                #expect(deleted.status == 0 && deleted.output.contains("forgets"), "\(deleted)")
                #expect(try await stack.larder("lists", as: "bob").status == 1)
                // As in a restore, the job is lost before it has begun.
                try await stack.end("gateway", SIGKILL)
                _ = try await stack.askRedis("DEL", "bull:membership:delayed")
                try stack.start("gateway")
                try await stack.awaitReady("gateway")
                try await members(of: "Groceries", become: ["ana"], at: stack)
                for name in ["bob", "robert"] {
                    let late = try await stack.larder(
                        "login", name, as: "bob", environment: password)
                    #expect(late.status == 1, "\(name): \(late)")
                }

                try await stack.register("carla")
                let imported = try await stack.larder("import", file, as: "carla")
                #expect(imported.status == 0, "\(imported)")
                #expect(try await stack.items(of: "Groceries", as: "carla").count == 1)
                let diary = try await stack.larder("export", "Diary", as: "carla")
                #expect(diary.output == "Diary\n[ ] apples (0 of 2 kg) #Fruit & vegetables – red\n")

                // Ana is the administrator.
                let unsure = try await stack.larder("users", "delete", "carla", as: "ana")
                #expect(unsure.status == 2 && unsure.errors.contains("--yes"), "\(unsure)")
                let removed = try await stack.larder("users", "delete", "carla", "--yes", as: "ana")
                #expect(removed.status == 0, "\(removed)")
                let people = try await stack.larder("users", "--json", as: "ana")
                let users = (try json(people) as? [String: Any])?["users"] as? [[String: Any]]
                #expect(users?.map { $0["username"] as? String } == ["ana"])
            }
        }

        private func members(of list: String, become names: [String], at stack: Stack) async throws
        {
            try await eventually(within: .seconds(60), "the members are \(names)") {
                try await stack.larder("sync", as: "ana")
                let shown = try await stack.larder("show", list, "--json", as: "ana")
                let told =
                    (try self.json(shown) as? [String: Any])?["members"] as? [[String: Any]]
                return told?.compactMap { $0["name"] as? String }.sorted() == names
            }
        }

        private func json(_ result: CommandResult) throws -> Any {
            try JSONSerialization.jsonObject(with: Data(result.output.utf8))
        }
    }
}
