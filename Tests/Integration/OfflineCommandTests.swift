import TestStack
import TestSupport
import Testing

extension Integration.OnSharedStack {
    @Suite("What the command line does on the device alone")
    struct OfflineCommandTests {
        private struct Terminal {
            let stack: Stack
            let user: String

            /// Returns the first line of the output, or of the error.
            @discardableResult
            func run(_ words: String..., status: Int32 = 0) async throws -> String {
                let result = try await stack.patiently(words + ["--offline"], as: user)
                #expect(result.status == status, "\(words): \(result)")
                return String((status == 0 ? result.output : result.errors).prefix { $0 != "\n" })
            }

            /// Returns all that it prints. The words may contain `--`.
            func output(_ command: String, _ words: String...) async throws -> String {
                try await stack.patiently([command, "--offline"] + words, as: user).output
            }
        }

        private func withShop(_ body: @escaping @Sendable (Terminal) async throws -> Void)
            async throws
        {
            try await SharedStack.run { stack, names in
                try await stack.register(names.ana)
                let larder = Terminal(stack: stack, user: names.ana)
                try await larder.run("new", "Shop")
                try await body(larder)
            }
        }

        @Test("Taking the last checks an item off, unchecking starts again, and clear removes it")
        func lemons() async throws {
            try await withShop { larder in
                try await larder.run("add", "Shop", "6 lemons", "tea")
                try await larder.run("take", "Shop", "lemons", "6")
                try await larder.run("uncheck", "Shop", "lemons")
                #expect(
                    try await larder.run("take", "Shop", "lemons", "5")
                        == "took 5 of lemons, 1 left")
                #expect(
                    try await larder.run("take", "Shop", "lemons", "5")
                        == "took 1 of lemons, 0 left")
                #expect(try await larder.run("clear", "Shop") == "removed 1 item")
                #expect(try await larder.run("lists").hasPrefix("Shop  1 of 1 open"))
            }
        }

        @Test("Taking says what has changed, also beyond the amount and of what repeats")
        func reports() async throws {
            try await withShop { larder in
                try await larder.run("add", "Shop", "6 limes")
                try await larder.run("take", "Shop", "limes", "4")
                try await larder.run("rename", "Shop", "limes", "3 limes")
                let shown = try await larder.output("show", "Shop")
                #expect(shown.contains("✓ limes (3 of 3)"), "\(shown)")
                let lime = try await larder.output("take", "Shop", "limes", "--", "-1")
                #expect(lime.hasPrefix("put back 1 of limes, 1 left\n"), "\(lime)")

                try await larder.run("add", "Shop", "2 milk", "--every", "week", "--due", "today")
                try await larder.run("take", "Shop", "milk", "2")
                let again = try await larder.output("take", "Shop", "milk", "2")
                #expect(again.hasPrefix("took 0 of milk, 0 left\n"), "\(again)")
                #expect(!again.contains("checked"), "\(again)")
                let milk = try await larder.output("take", "Shop", "milk", "--", "-1")
                #expect(milk.hasPrefix("put back 1 of milk, 1 left\n"), "\(milk)")
            }
        }

        @Test("Commands say that a raise has opened an item, and what stays of a recipe")
        func whatStays() async throws {
            try await withShop { larder in
                try await larder.run("add", "Shop", "2 milk")
                try await larder.run("check", "Shop", "milk")
                #expect(
                    try await larder.run("edit", "Shop", "milk", "--target", "3")
                        == "changed milk, which is open again")
                try await larder.run("add", "Shop", "3 eggs", "200 g flour", "--recipe", "Cake")
                try await larder.run("edit", "Shop", "flour", "--note", "rye")
                let removed = try await larder.output("rm", "Shop", "--recipe", "Cake")
                #expect(removed.contains("Kept for a note, name or photo: flour"), "\(removed)")
                let shown = try await larder.output("show", "Shop")
                #expect(shown.contains("○ milk (2 of 3)") && shown.contains("○ flour"), "\(shown)")
                #expect(!["○ eggs", "200", "Cake"].contains(where: shown.contains), "\(shown)")
            }
        }

        @Test("Nothing is removed or moved by a part of its name")
        func wholeNames() async throws {
            try await withShop { larder in
                try await larder.run("new", "Garden party")
                try await larder.run("shops", "Shop", "--add", "Corner shop")
                try await larder.run("add", "Shop", "olive oil", "--recipe", "Leek soup")
                try await larder.run("add", "Shop", "peanut butter", "[x] green tea")
                try await larder.run("clear", "Shop")
                let refusals = try await [
                    larder.run("rm", "Shop", "peanut", status: 1),
                    larder.run("mv", "Shop", "peanut", status: 1),
                    larder.run("transfer", "Shop", "peanut", "--to", "Garden party", status: 1),
                    larder.run("transfer", "Shop", "peanut butter", "--to", "Garden", status: 1),
                    larder.run("trash", "Garden", status: 1),
                    larder.run("clear", "Garden", status: 1),
                    larder.run("shops", "Shop", "--remove", "Corner", status: 1),
                    larder.run("products", "Shop", "--forget", "green", status: 1),
                    larder.run("rm", "Shop", "--recipe", "Leek", status: 1),
                ]
                let candidates =
                    Array(repeating: "peanut butter", count: 3)
                    + Array(repeating: "Garden party", count: 3)
                    + ["Corner shop", "green tea", "Leek soup"]
                for (refusal, name) in zip(refusals, candidates) {
                    #expect(refusal.contains("If you mean “\(name)”"), "\(refusal)")
                }
                #expect(
                    try await larder.run("rm", "Shop", "Peanut Butter") == "removed peanut butter")

                try await larder.run("add", "Shop", "2 rolls", "[x] 5 rolls")
                let question = try await larder.stack.patiently(
                    "rm", "Shop", "rolls", "--offline", as: larder.user)
                #expect(question.status == 1 && question.errors.contains("rolls  (5, checked)"))
                #expect(try await larder.run("rm", "Shop", "5 rolls") == "removed rolls")
            }
        }
    }
}
