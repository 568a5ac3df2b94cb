import Bus
import ListCRDT
import Testing

@Suite("A change in words")
struct ChangeWordsTests {
    private static let replica = ReplicaID(rawValue: 5)

    private static func delta() -> Delta {
        var document = Document(kind: .list)
        let key = EntryKey(.items, EntryID(dot: Dot(replica, 1)))
        var delta = document.edit(
            key, [.set(.name, .string("milk"))], dot: Dot(replica, 1),
            stamp: Stamp(time: 1 << 16, replica: replica))
        delta.merge(
            document.edit(
                key, [.set(.checked, .bool(true))], dot: Dot(replica, 2),
                stamp: Stamp(time: 2 << 16, replica: replica))
        )
        return delta
    }

    @Test("A change in words names what it touches")
    func words() {
        #expect(ChangeWords.describe(Self.delta()) == "milk: name milk, checked")
        #expect(ChangeWords.touches(Self.delta()) == "items")
    }

    @Test("Of edits that are sent together each is told, and nothing from before them")
    func joined() {
        let key = EntryKey(.items, EntryID(dot: Dot(Self.replica, 1)))
        let edits: [FieldChange] = [
            .set(.name, .string("milk")), .set(.category, .string("Dairy")),
            .set(.checked, .bool(true)), .set(.note, .string("whole")),
        ]
        let words = ["name milk", "category Dairy", "checked", "note whole"]
        var document = Document(kind: .list)
        let deltas = zip(edits, 1...4 as ClosedRange<UInt64>).map {
            document.edit(
                key, [$0], dot: Dot(Self.replica, $1),
                stamp: Stamp(time: $1 << 16, replica: Self.replica))
        }
        for first in deltas.indices {
            var sent = Delta(kind: .list)
            for delta in deltas[first...] { sent.merge(delta) }
            let told = ChangeWords.describe(sent).dropFirst("milk: ".count).split(separator: ", ")
            #expect(told.map(String.init).sorted() == words[first...].sorted())
        }
    }

    @Test("A shop is called a shop")
    func shop() {
        var document = Document(kind: .list)
        let delta = document.edit(
            EntryKey(.shops, .zero),
            [.set(.name, .string("Market")), .set(.aisles, .string("Fruit"))],
            dot: Dot(Self.replica, 1), stamp: Stamp(time: 1 << 16, replica: Self.replica))
        #expect(ChangeWords.describe(delta) == "shop Market: name Market, aisles Fruit")
        #expect(ChangeWords.touches(delta) == "shops")
    }

    @Test("An item's fields have the names that the HTTP API gives them")
    func names() {
        var document = Document(kind: .list)
        let delta = document.edit(
            EntryKey(.items, EntryID(dot: Dot(Self.replica, 1))),
            [
                .set(.name, .string("apples")), .set(.unit, .string("kg")),
                .set(.assignee, .bytes(UserID(high: 1, low: 2).bytes)),
                .set(.due, .string("2025-05-05")), .set(.repetition, .string("P1W")),
                .setTarget(.quantity, 3), .add(.quantity, 1),
            ], dot: Dot(Self.replica, 1), stamp: Stamp(time: 1 << 16, replica: Self.replica))
        #expect(
            ChangeWords.describe(delta)
                == "apples: name apples, unit kg, assignee 00000000000000010000000000000002, "
                + "due 2025-05-05, repeat P1W, target 3, acquired 1")
    }

    @Test("A member is named, and each field is told once")
    func member() {
        var document = Document(kind: .list)
        let delta = document.edit(
            EntryKey(.members, .zero),
            [.set(.memberName, .string("bob")), .set(.invitationRole, .int(2))],
            dot: Dot(Self.replica, 1), stamp: Stamp(time: 1 << 16, replica: Self.replica))
        #expect(ChangeWords.describe(delta) == "member bob: username bob, invitation 2")
    }
}
