import GatewayDocuments
import ItemRules
import ListCRDT
import PlainText
import TestSupport
import Testing

@Suite("The outline of a list")
struct ListOutlineTests {
    private static let names = [
        "milk", "Milk", "onion", "onions, chopped", "1.5 l milk", "bread", "Äpfel", "socks", "tent",
    ]
    private static let categories = ["Dairy", "Milchprodukte", "Bakery", "Fruit", "Camping", ""]
    private static let asked = ["milk", "onions", "bananas", "yoghurt", "socks", "Käse", "kite"]
        .map { ItemDraft(name: $0) }

    private struct History {
        var document = Document(kind: .list)
        var random: SeededRandom
        private var counter: UInt64 = 0

        init(seed: UInt64) { random = SeededRandom(seed: seed) }

        /// Adds, rewrites, moves or removes one of so many items. Positions are often equal.
        mutating func step(among items: UInt64) {
            counter += 1
            let replica = ReplicaID(rawValue: 1)
            let dot = Dot(replica, counter)
            let key = EntryKey(.items, EntryID(high: 1, low: random.next() % items))
            guard random.next() % 5 > 0 else { return _ = document.remove(key, dot: dot) }
            let name = random.next() % 3 == 0 ? "thing \(counter)" : pick(names)
            let category = random.next() % 40 == 0 ? Value.string(pick(categories)) : .null
            _ = document.edit(
                key,
                [
                    .set(.name, .string(name)), .set(.category, category),
                    .set(.position, .bytes([UInt8(1 + random.next() % 100)])),
                ], dot: dot, stamp: Stamp(time: counter, replica: replica))
        }

        private mutating func pick(_ words: [String]) -> String {
            words[Int(random.next() % UInt64(words.count))]
        }
    }

    @Test(
        "It says what the whole list says, after any changes and when it goes back",
        arguments: [3, 30, 400] as [UInt64])
    func agrees(items: UInt64) {
        var (history, outline) = (History(seed: items), ListOutline())
        var states = [history.document]
        for round in 1...40 {
            for _ in 0..<(round % 4 == 0 ? 200 : round % 4) { history.step(among: items) }
            states.append(history.document)
            let state = round % 7 == 0 ? states[round / 2] : history.document
            outline.update(to: state)

            let all = state.list.items
            let wishes = all.map(Wish.init)
            #expect(outline.lastPosition == all.last?.position)
            for draft in Self.asked {
                let thing = Sameness.thing(draft.said.name)
                let same = wishes.filter { Sameness.thing($0.draft.said.name) == thing }
                #expect(outline.wishes(like: [draft]).map(\.id) == same.map(\.id))
            }
            let telling = outline.wishesForGuessing(Self.asked.map(\.thing))
            #expect(
                Aisles.sorting(Self.asked, beside: telling).map(\.category)
                    == Aisles.sorting(Self.asked, beside: wishes).map(\.category))
        }
    }
}
