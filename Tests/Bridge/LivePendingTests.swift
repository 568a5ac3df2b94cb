import Bridge
import Foundation
import ListCRDT
import Ring
import Testing

@Suite("What waits for one device")
struct LivePendingTests {
    private typealias Changes = JoinedChangesTests

    private var pending = LivePending()

    /// The live changes among the messages, as JSON objects.
    private static func changes(_ texts: [String]) throws -> [[String: Any]] {
        try texts.compactMap { text in
            let message = try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any]
            return message?["change"] as? [String: Any]
        }
    }

    @Test("A slow reader gets one change for each list and person, however many there were")
    mutating func joined() throws {
        for counter in 1...50 as ClosedRange<UInt64> {
            for (author, list) in [
                (Changes.ana, Changes.list), (Changes.bob, Changes.list),
                (Changes.ana, Changes.other),
            ] {
                pending.add(Changes.change(author, counter, in: list), size: 10)
            }
        }
        #expect(pending.bytes == 1_500)
        let told = try Self.changes(pending.take())
        #expect(told.map { $0["by"] as? String } == ["ana", "bob", "ana"])
        #expect(
            told.map { $0["list"] as? String } == [
                Changes.list.hex, Changes.list.hex, Changes.other.hex,
            ])
        #expect(told.map { ($0["what"] as? [Any])?.count } == [50, 50, 50])
        #expect(pending.bytes == 0 && pending.take().isEmpty)
    }

    @Test("Changes count as they came, before they were joined, and overflow past the limit")
    mutating func bounded() {
        let half = LivePending.bytesMax / 2
        pending.add(Changes.change(Changes.ana, 1), size: half)
        pending.add(Changes.change(Changes.ana, 2), size: half)
        #expect(!pending.isOverflowing)
        pending.add("x")
        #expect(pending.isOverflowing)
        pending.drop(Changes.list)
        #expect(pending.bytes == 1)
    }

    @Test("Of who has a list open only the latest waits, and only that counts")
    mutating func presence() {
        for text in ["ana and bob", "ana"] { pending.setPresence(Changes.list, text) }
        #expect(pending.bytes == 3)
        #expect(pending.take() == ["ana"])
    }

    @Test("A change names the fields of an item as the HTTP API does")
    mutating func names() throws {
        let dot = Dot(ReplicaID(rawValue: 5), 1)
        var document = Document(kind: .list)
        let delta = document.edit(
            EntryKey(.items, EntryID(dot: dot)),
            [
                .set(.name, .string("apples")), .set(.unit, .string("kg")),
                .set(.assignee, .bytes(UserID(high: 1, low: 2).bytes)),
                .setTarget(.quantity, 3), .add(.quantity, 1),
            ], dot: dot, stamp: Stamp(time: 1 << 16, replica: dot.replica))
        pending.add(
            LiveChange(
                document: Changes.list, author: Changes.ana, username: "ana", atMilliseconds: 1,
                trace: 1, delta: delta), size: 10)
        let told = try #require(try Self.changes(pending.take()).first?["what"] as? [[String: Any]])
        #expect(
            told.map { "\($0["field"] ?? "") \($0["value"] ?? "")" } == [
                "name apples", "unit kg", "assignee 00000000000000010000000000000002",
                "target 3", "acquired 1",
            ])
    }

    @Test("A field of the list itself is told once, by its name")
    mutating func listField() throws {
        let dot = Dot(ReplicaID(rawValue: 5), 1)
        var document = Document(kind: .list)
        let delta = document.edit(
            .head, [.set(.createdMilliseconds, .int(7))], dot: dot,
            stamp: Stamp(time: 1 << 16, replica: dot.replica))
        pending.add(
            LiveChange(
                document: Changes.list, author: Changes.ana, username: "ana", atMilliseconds: 1,
                trace: 1, delta: delta), size: 10)
        let changes = try Self.changes(pending.take())
        let told = try #require(changes.first?["what"] as? [[String: Any]])
        let words = told.map { "\($0["field"] ?? "") \($0["value"] ?? "")" }
        #expect(changes.count == 1 && words == ["created 7"])
    }
}
