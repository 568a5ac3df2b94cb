import Foundation
import LarderKit
import TestStack
import TestSupport
import Testing

extension Integration.OnSharedStack {
    @Suite("Programs that use LarderKit")
    struct KitTests {
        @Test("The example adds an item, and prints another device's tick", .timeLimit(.minutes(3)))
        func example() async throws {
            try await SharedStack.run { stack, names in
                try await stack.sharedList("Groceries", of: names)
                let token = try await stack.patiently("tokens", "new", "fridge", as: names.ana)
                    .output
                let environment = [
                    "LARDER_SERVER": stack.address, "LARDER_TOKEN": token,
                    "LARDER_DATA": stack.directory.file("fridge").path,
                ]
                async let example = CommandResult.of(
                    Programs.path("larder-kit-example"), [], environment: environment)
                try await eventually(within: .seconds(30), "Bob can check the apples") {
                    try await stack.patiently("check", "Groceries", "apples", as: names.bob).status
                        == 0
                }
                let result = try await example
                #expect(
                    result.status == 0 && result.output == "\(names.bob) has checked apples\n",
                    "\(result)")
            }
        }

        @Test(
            "Edits outlast the server and the process; errors say what to do",
            .timeLimit(.minutes(3)))
        func store() async throws {
            try await SharedStack.run { stack, names in
                try await stack.sharedList("Shop", of: names)
                let folder = stack.directory.file("kit")
                let server = try #require(URL(string: stack.address))
                let nobody = await #expect(throws: LarderError.self) {
                    try await LarderStore.open(in: folder)
                }
                #expect(nobody?.kind == .loggedOut)
                let first = try await LarderStore.logIn(
                    to: server, username: names.bob, password: "a password of \(names.bob)",
                    in: folder)
                let shop = try await first.list(named: "shop")

                try await stack.end("gateway", SIGTERM)
                try await first.add("6 eggs\n1 kg sugar\n2 tbsp sugar\njam", to: shop)
                _ = try await first.makeList(named: "Party")
                let away = await #expect(throws: LarderError.self) {
                    try await first.sync(patience: .zero)
                }
                #expect(away?.kind == .unavailable)
                let store = try await LarderStore.open(in: folder)
                #expect(try await store.lists().map(\.name) == ["Party", "Shop"])
                try await Self.edit(shop, in: store)
                var changes = try await store.changes(of: shop).makeAsyncIterator()
                try stack.start("gateway")
                try await stack.awaitReady("gateway")
                #expect(try await store.sync(patience: .seconds(20)).pending == 0)

                try await stack.patiently("check", "Shop", "eggs", as: names.ana)
                let tick = try await changes.next()
                #expect(tick?.kind == .checked && tick?.item == "eggs" && tick?.author == names.ana)
                try await store.add("tea", to: shop)
                let own = try await changes.next()
                #expect(own?.kind == .added && own?.item == "tea" && own?.author == names.bob)

                try await stack.patiently(
                    "members", "Shop", "--member", names.bob, "--remove", as: names.ana)
                let removed = await #expect(throws: LarderError.self) {
                    while let change = try await changes.next() { #expect(change.kind == .other) }
                }
                #expect(removed?.code == "forbidden" && removed?.kind == .refused)
            }
        }

        @Test("Amounts, notes, moves and products are edited and undone", .timeLimit(.minutes(3)))
        func commands() async throws {
            try await SharedStack.run { stack, names in
                try await stack.sharedList("Shop", of: names)
                let store = try await LarderStore.logIn(
                    to: #require(URL(string: stack.address)), username: names.bob,
                    password: "a password of \(names.bob)",
                    in: stack.directory.file("kit-\(names.bob)"))
                let (shop, party) = (
                    try await store.list(named: "Shop"), try await store.makeList(named: "Party")
                )
                func shown(_ list: LarderStore.List.ID) async throws -> [[String?]] {
                    try await store.rows(of: list).map { [$0.amount, $0.name, $0.note] }
                }
                #expect(try await !store.undo())
                try await store.add("1.5 kg flour", to: shop)
                let flour = try #require(try await store.rows(of: shop).first)
                try await store.setAmount("3", of: flour)
                try await store.setNote("rye", of: flour)
                let invalid = await #expect(throws: LarderError.self) {
                    try await store.setAmount("many", of: flour)
                }
                #expect(invalid?.code == "invalid_amount")
                try await store.move(flour, to: party)
                #expect(try await store.sync(patience: .seconds(20)).pending == 0)
                #expect(
                    try await [shown(shop), shown(party)] == [[], [["3 kg", "flour", "rye"]]])
                #expect(try await [store.undo(), store.undo()] == [true, true])
                #expect(try await [shown(shop), shown(party)] == [[["3 kg", "flour", nil]], []])
                #expect(try await store.redo())

                try await store.copy(flour, to: party)
                try await store.check(store.rows(of: party)[0])
                try await store.clearChecked(in: party)
                try await store.rename(store.products(of: party)[0], to: "meal")
                try await store.add("meal", to: party)
                #expect(try await shown(party) == [["3 kg", "meal", nil]])
                let products = try await store.products(of: party)
                #expect(products.map(\.aliases) == [["flour"]])
                try await store.forget(products[0])
                #expect(try await store.products(of: party).isEmpty)
            }
        }

        private static func edit(_ list: LarderStore.List.ID, in store: LarderStore) async throws {
            let rows = try await store.rows(of: list)
            try #require(rows.map(\.name) == ["eggs", "sugar", "jam"])
            #expect(rows.map(\.amount) == ["6", "1 kg + 2 tbsp", nil])
            #expect(rows.map(\.remaining) == rows.map(\.amount))
            for row in rows { try await store.check(row) }
            try await store.uncheck(rows[0])
            try await store.remove(rows[2])
            #expect(try await store.rows(of: list).map(\.isDone) == [false, true])
            for name in ["leeks", "pears"] {
                try await store.add("2 \(name)", to: list)
                let seen = try #require(try await store.rows(of: list).last)
                try await store.add("3 \(name)", to: list)
                if name == "leeks" {
                    try await store.check(seen)
                } else {
                    try await store.remove(seen)
                }
                let open = try await store.rows(of: list).filter { $0.name == name && !$0.isDone }
                #expect(open.map(\.remaining) == ["3"], "only what was seen of the \(name)")
            }
            let gone = await #expect(throws: LarderError.self) { try await store.remove(rows[2]) }
            #expect(gone?.code == "unknown_item")
            let empty = await #expect(throws: LarderError.self) {
                try await store.add(" ", to: list)
            }
            #expect(empty?.kind == .refused)
        }
    }
}
