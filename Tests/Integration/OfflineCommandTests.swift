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
            }
        }
    }
}
