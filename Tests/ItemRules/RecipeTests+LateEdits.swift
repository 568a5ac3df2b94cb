import ItemRules
import ListCRDT
import ListCommands
import PlainText
import TestSupport
import Testing

/// Taking a recipe off while somebody else edits its rows.
extension RecipeTests {
    private static let lateActions: [RowAction] = [
        .change(details: [.text(.note, "organic")]), .change(name: "brown eggs"), .step(up: true),
        .step(up: true), .take(1), .take(2), .tick, .untick,
        .change(amount: .typed(Amount(2, nil))), .step(up: false),
    ]

    @Test(
        "A recipe that is taken off during late edits leaves as much to buy as one that is taken off after them",
        arguments: SeededRandom.some(300))
    func lateEdits(seeded: SeededRandom) {
        var random = seeded
        var home = phone(1)
        var shopper = phone(2)
        let first = Identifier(high: 9, low: 1)
        let sources = [1] + [0, 2].filter { _ in Bool.random(using: &random) }
        for source in sources.shuffled(using: &random) {
            let line = "\(Int.random(in: 1...4, using: &random)) eggs"
            if source == 0 {
                home.add(line)
            } else {
                shop(for: recipe("Serves 4\n" + line, id: UInt64(source)), servings: 4, on: &home)
            }
        }
        meet(&home, &shopper)
        for _ in 0..<Int.random(in: 1...4, using: &random) {
            shopper.act(Self.lateActions[Int.random(in: Self.lateActions.indices, using: &random)])
        }
        var inOrder = shopper
        takeOff(first, on: &inOrder)

        takeOff(first, on: &home)
        meet(&home, &shopper)

        // What was taken for the recipe has a row without an amount if its host was ticked meanwhile.
        let hasTickedRow = inOrder.rows.contains { $0.state == .checked }
        let shown = home.rows.filter { row in
            !hasTickedRow || row.state != .open
                || !row.wishes.allSatisfy { $0.isOnlyWithinOther && !$0.isKept }
        }
        #expect(shown.map(Phone.words) == inOrder.shown)
        #expect(shopper.shown == home.shown)
        #expect(leftToBuy(on: home) == leftToBuy(on: inOrder))
    }

    @Test("A late lowering leaves the other recipe an amount")
    func loweredLate() {
        var home = phone(1)
        var shopper = phone(2)
        shop(for: recipe("Serves 4\n6 eggs", id: 1), servings: 4, on: &home)
        shop(for: recipe("Serves 4\n2 eggs", id: 2), servings: 4, on: &home)
        meet(&home, &shopper)
        shopper.retype("6 eggs")
        takeOff(Identifier(high: 9, low: 1), on: &home)
        home.hear(shopper)
        #expect(home.shown == ["6 eggs"])
    }

    @Test("Removing single wishes keeps a former recipe's count, and then leaves no row")
    func countWithoutHost() {
        var list = phone()
        shop(for: recipe("Serves 4\n4 eggs", id: 1), servings: 4, on: &list)
        shop(for: recipe("Serves 4\n3 eggs", id: 2), servings: 4, on: &list)
        list.add("6 eggs")
        list.run(.take([ShownRow(list.rows[0])], count: 3))
        takeOff(Identifier(high: 9, low: 1), on: &list)
        let wanted = list.wishes.filter { $0.draft.said.amount != nil }.map(\.id)
        list.run(.remove([ShownRow([wanted[0]])]))
        #expect(list.shown == ["6 eggs"])
        #expect(leftToBuy(on: list) == [3])
        list.run(.remove([ShownRow([wanted[1]])]))
        #expect(list.shown.isEmpty)
    }

    @Test("Taking a recipe off twice leaves the raise")
    func takenOffTwice() {
        var list = phone()
        shop(for: recipe("Serves 4\n2 eggs"), servings: 4, on: &list)
        list.retype("6 eggs")
        let seen = list.rows.map(ShownRow.init)
        list.run(.takeOffRecipe(seen))
        list.run(.takeOffRecipe(seen))
        #expect(list.shown == ["4 eggs"])
    }

    private func leftToBuy(on phone: Phone) -> [Int64] {
        phone.rows.compactMap(\.counted).map { max(0, $0.target - $0.acquired) }
    }
}
