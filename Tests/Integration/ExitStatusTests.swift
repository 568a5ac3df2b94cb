import ListCRDT
import Foundation
import TestStack
import TestSupport
import Testing

extension Integration.OnSharedStack {
    @Suite("Status 0 means that it was done")
    struct ExitStatusTests {
        @Test("Amounts mean what is shown, a revert can be undone, and a trashed import is named")
        func writing() async throws {
            try await SharedStack.run { stack, names in
                @discardableResult func run(_ arguments: String..., status: Int32 = 0) async throws
                    -> String
                {
                    let result = try await stack.patiently(arguments, as: names.ana)
                    #expect(result.status == status, "\(result)")
                    return result.output + result.errors
                }
                try await stack.register(names.ana)
                let file = stack.directory.file("camp.md")
                try "# Camp\n- [ ] 2.5 l juice\n".write(
                    to: file, atomically: false, encoding: .utf8)
                try await run("import", file.path)
                try await stack.settle(names.ana)
                let since = "\(Int(Date().timeIntervalSince1970 * 1_000))"
                try await run("edit", "Camp", "juice", "--target", "3")
                #expect(
                    try await run("revert", "Camp", "--since", since, "--dry-run").contains(
                        "2.5 l juice"))
                #expect(try await run("show", "Camp").contains("3 l"))
                let token = try await run("revert", "Camp", "--since", since).firstMatch(
                    of: /--undo (\S+)/)?.1
                #expect(try await !run("show", "Camp").contains("3 l"))
                try await run("revert", "Camp", "--undo", String(try #require(token)))
                #expect(try await run("show", "Camp").contains("3 l"))
                try await run("edit", "Camp", "--kind", "recipe")
                let preview = try await run("revert", "Camp", "--since", since, "--dry-run")
                #expect(preview.contains("the list would get back its kind (none)"))
                #expect(preview.contains("1 item would be changed back: 2.5 l juice"))

                try await run("trash", "Camp")
                #expect(try await run("import", file.path, status: 1).contains("In the trash"))
                try await run("import", file.path, "--again")
                #expect(try await run("lists").contains("Camp"))

                let json = stack.directory.file("photo.json")
                let photo = String(repeating: "ab", count: 16)
                try #"{"name":"Album","items":[{"name":"tea","photo":"\#(photo)"}]}"#.write(
                    to: json, atomically: false, encoding: .utf8)
                try await run("import", json.path)
                #expect(try await run("export", status: 75).contains("1 photo of “Album” left out"))

                try await run("new", "Soup", "--kind", "recipe")
                try await run("add", "Soup", "Serves 2\n2 leeks\nMethod\nFry the leeks.")
                #expect(try await run("export", "Soup").contains("Fry the leeks."))
                let table = try await run("export", "Soup", "--format", "csv")
                #expect(table.contains("CSV leaves out the recipe's method"))
                #expect(try await run("show", "Soup", "--servings", "3").contains("\n  3 leeks\n"))

                try await run("new", "Week", "--kind", "shopping")
                try await run("add", "Week", "--recipe", "Soup")
                try await run("rename", "Soup", "Broth")
                try await run("add", "Week", "--recipe", "Broth")
                try await run("rm", "Week", "--recipe", "Broth")
                #expect(try await !run("show", "Week").contains("leeks"))

                try await run("new", "Crêpes", "--kind", "recipe")
                try await run(
                    "add", "Crêpes",
                    "Ingrédients\nPour 4 personnes\n2 c. à soupe de sucre\n250 g de farine")
                #expect(try await run("show", "Crêpes", "--servings", "6").contains("3 tbsp sucre"))
            }
        }

        @Test("An export leaves its file alone until the list has arrived")
        func exporting() async throws {
            try await SharedStack.run { stack, names in
                try await stack.sharedList("Home", of: names)
                _ = try await stack.patiently("new", "Camp", as: names.ana)
                _ = try await stack.patiently("add", "Camp", "tent", as: names.ana)
                try await stack.larder(
                    "login", names.ana, as: "new",
                    environment: ["LARDER_PASSWORD": "a password of \(names.ana)"])
                try await stack.settle("new")
                // As when the link breaks between the shelf and its lists.
                let empty = Context().encoded().map { String(format: "%02x", $0) }.joined()
                let forget = """
                    import glob, sqlite3, sys
                    for path in glob.glob(sys.argv[1] + '/**/*.sqlite', recursive=True):
                        sqlite3.connect(path).executescript(
                            "DELETE FROM entry WHERE document IN (SELECT id FROM document WHERE kind = 0);"
                            "UPDATE document SET context = x'\(empty)', acknowledged = x'\(empty)', syncedAt = NULL WHERE kind = 0")
                    """
                let done = try await CommandResult.of(
                    "/usr/bin/python3", ["-c", forget, stack.directory.file("data-new").path],
                    environment: [:])
                try #require(done.status == 0, "\(done)")
                let file = stack.directory.file("kept.txt")
                try "earlier".write(to: file, atomically: false, encoding: .utf8)
                try await stack.end("gateway", SIGTERM)
                for what in [["Camp"], ["Camp", "--offline"], []] {
                    let result = try await stack.larder(
                        ["export", "--output", file.path] + what, as: "new")
                    #expect(result.status == 75, "\(result)")
                    #expect(try String(contentsOf: file, encoding: .utf8) == "earlier")
                }
                try stack.start("gateway")
                try await stack.awaitReady("gateway")
                _ = try await stack.patiently("export", "Camp", "--output", file.path, as: "new")
                #expect(try String(contentsOf: file, encoding: .utf8).contains("tent"))
            }
        }
    }
}
