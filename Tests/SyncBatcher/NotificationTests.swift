import Foundation
import ItemRules
import ListCRDT
import Ring
import SyncBatcher
import Testing
import WebPush

@Suite("What is news, and how it is told")
struct NotificationTests {
    private static let (anna, ben) = (UserID(high: 1, low: 1), UserID(high: 2, low: 2))
    private static let listID = DocumentID(high: 3, low: 3)
    private static let now: UInt64 = 1_800_000_000_000
    private static let today = CivilDate(milliseconds: now)

    /// Anna's device.
    private struct Writer {
        var document = Document(kind: .list)
        private var counter: UInt64 = 0

        @discardableResult
        mutating func edit(_ key: EntryKey, _ changes: FieldChange..., on replica: UInt64 = 7)
            -> Delta
        {
            counter += 1
            let replica = ReplicaID(rawValue: replica)
            let stamp = Stamp(time: (now + counter) << 16, replica: replica)
            return document.editCounting(key, changes, dot: Dot(replica, counter), stamp: stamp)
        }
    }

    private static func item(_ number: Int) -> EntryKey {
        EntryKey(.items, EntryID(high: 9, low: UInt64(number)))
    }

    private func change(_ deltas: [Delta]) -> LiveChange {
        LiveChange(
            document: Self.listID, author: Self.anna, username: "anna", atMilliseconds: Self.now,
            trace: 0, delta: deltas.dropFirst().reduce(into: deltas[0]) { $0.merge($1) })
    }

    private func news(_ deltas: Delta...) -> [String] {
        ItemNews.all(in: change(deltas)).map { $0.deed.assignee == nil ? "added" : "assigned" }
    }

    @Test("Adding and assigning are news, also among joined operations; other edits are not")
    func whatIsNews() {
        var writer = Writer()
        let (milk, bread) = (Self.item(1), Self.item(2))
        let assign = FieldChange.set(.assignee, .bytes(Self.ben.bytes))
        let name = FieldChange.set(.name, .string("a name"))
        #expect(news(writer.edit(.head, name)) == [])
        #expect(news(writer.edit(milk, name), writer.edit(milk, name)) == ["added"])
        #expect(news(writer.edit(milk, .set(.checked, .bool(true)))) == [])
        #expect(news(writer.edit(milk, assign), writer.edit(milk, name)) == ["assigned"])
        #expect(news(writer.edit(milk, name)) == [])
        #expect(news(writer.edit(milk, .set(.assignee, .null))) == [])
        #expect(news(writer.edit(bread, name, assign)) == ["added", "assigned"])
        writer.edit(Self.item(3), name, on: 8)
        #expect(news(writer.document.asDelta) == [], "a list that is returned after a restore")
    }

    private static let milk = FieldChange.set(.name, .string("milk"))
    private static let forBen = FieldChange.set(.assignee, .bytes(ben.bytes))
    /// The operations by which an item leaves.
    private static let leavings: [FieldChange] = [
        .removal, .replacement, .set(.withdrawn, .bool(true)),
        .set(.list, .string(DocumentID(high: 4, low: 4).hex)),
    ]

    @Test("An item that leaves in the same push is neither added nor assigned", arguments: leavings)
    func leavesAtOnce(leaving: FieldChange) {
        var writer = Writer()
        let (new, old) = (Self.item(1), Self.item(2))
        #expect(news(writer.edit(new, Self.milk, Self.forBen), writer.edit(new, leaving)) == [])
        writer.edit(old, Self.milk)
        #expect(news(writer.edit(old, Self.forBen), writer.edit(old, leaving)) == [])
    }

    @Test("Undoing a removal is no news")
    func restored() {
        var writer = Writer()
        writer.edit(Self.item(1), Self.milk, Self.forBen)
        writer.edit(Self.item(1), .removal)
        #expect(news(writer.edit(Self.item(1), .restoration)) == [])
    }

    @Test(
        "A move adds an item, also to a list that it has left. Carrying and calling it off do not")
    func moves() throws {
        var writer = Writer()
        let (source, item, compacted) = (Self.item(1), Self.item(2), Self.item(3))
        func copy(of key: EntryKey) throws -> FieldChange {
            FieldChange(adopting: try #require(writer.document.entry(key)), but: [])
        }
        let here = FieldChange.set(.list, .null)
        let away = FieldChange.set(.list, .string(DocumentID(high: 4, low: 4).hex))
        writer.edit(source, Self.milk)
        let original = try copy(of: source)
        #expect(news(writer.edit(item, original, here)) == ["added"])
        let moved = try copy(of: item)
        #expect(news(writer.edit(item, moved, .countsNoEdit)) == [])
        #expect(news(writer.edit(compacted, moved, .countsNoEdit)) == [])
        #expect(news(writer.edit(item, moved, here)) == [], "it was moved back before it had left")

        writer.edit(item, away, .set(.carried, .int(1)), .countsNoEdit)
        #expect(news(writer.edit(item, here, .countsNoEdit)) == [])

        writer.edit(item, away, .countsNoEdit)
        let back = ItemNews.all(in: change([writer.edit(item, moved, here)]))
        #expect(back.count == 1 && back.first?.onceKey != nil)
        // A count has no stamp, so its delta looks like the move's.
        let again = ItemNews.all(in: change([writer.edit(item, .add(.quantity, 1))]))
        #expect(again.allSatisfy { $0.onceKey == back.first?.onceKey })
        #expect(news(writer.edit(item, .set(.note, .string("cold")))) == [])
    }

    @Test("An item that has left gets no reminder, and is in no notice", arguments: leavings)
    func noReminder(leaving: FieldChange) {
        var writer = Writer()
        let (timed, untimed) = (Self.item(1), Self.item(2))
        let due = FieldChange.set(.due, .string(Self.today.text))
        let added = writer.edit(timed, Self.milk, due, .set(.time, .string("08:30")))
        #expect(ItemNews.hasTimedItem(change([added])))
        #expect(!ItemNews.hasTimedItem(change([writer.edit(timed, leaving)])))

        writer.edit(EntryKey(.members, Self.ben), .set(.role, .int(Role.editor.rawValue)))
        writer.edit(untimed, Self.milk, due, Self.forBen)
        let occasions: [Occasion] = [.added, .assigned, .due]
        #expect(occasions.allSatisfy { notice($0, writer) != nil })
        writer.edit(untimed, leaving)
        #expect(occasions.allSatisfy { notice($0, writer) == nil })
    }

    private func notice(_ occasion: Occasion, _ writer: Writer, language: String = "en") -> Notice?
    {
        let list = writer.document.list
        let items = writer.document.stored.keys.filter { $0.collection == .items }
        let deeds = items.map { Deed(by: Self.anna, username: "anna", item: $0.id) }
        let message = Message(
            to: Self.ben, .zero, of: Self.listID, occasion, mark: "1-\(Self.now)-1000",
            deeds: deeds, madeMilliseconds: Self.now)
        let subscription = Subscription(
            endpoint: "", p256dh: "", auth: "", senderKey: "", language: language, timeZone: "UTC",
            appURL: String(repeating: "\"", count: 300), lists: [:])
        return Notice(message, list, for: subscription, today: Self.today)
    }

    @Test("A notice asks Safari to wake the service worker, in both places where it may look")
    func mutable() throws {
        var writer = Writer()
        writer.edit(Self.item(1), .set(.name, .string("milk")))
        let encoded = try JSONEncoder().encode(try #require(notice(.added, writer)))
        let json = try #require(try JSONSerialization.jsonObject(with: encoded) as? [String: Any])
        #expect(json["mutable"] as? Bool == true)
        #expect((json["notification"] as? [String: Any])?["mutable"] as? Bool == true)
    }

    @Test(
        "A time that the clocks skip or repeat is one moment",
        arguments: [
            ("2027-03-27", 90), ("2027-03-28", 90), ("2027-03-29", 30), ("2027-10-31", 30),
            ("2027-11-01", 90),
        ])
    func daylightSaving(day: String, minutesInUTC: Int) throws {
        let berlin = Subscription(
            endpoint: "", p256dh: "", auth: "", senderKey: "", language: "en",
            timeZone: "Europe/Berlin", appURL: "", lists: [:])
        var item = ItemDraft(name: "pills")
        (item.due, item.time) = (CivilDate(day), TimeOfDay("02:30"))
        let minutes = try #require(item.due).daysSince1970 * 1_440 + minutesInUTC
        #expect(berlin.dueMilliseconds(of: item) == UInt64(minutes) * 60_000)
    }

    @Test("What is ticked or somebody else's by now is left out")
    func leftOut() {
        var writer = Writer()
        let due = FieldChange.set(.due, .string(Self.today.text))
        for member in [Self.anna, Self.ben] {
            writer.edit(EntryKey(.members, member), .set(.role, .int(Role.editor.rawValue)))
        }
        writer.edit(Self.item(1), .set(.name, .string("done")), due, .set(.checked, .bool(true)))
        #expect(notice(.added, writer) == nil && notice(.due, writer) == nil)
        writer.edit(Self.item(2), .set(.name, .string("anybody's")), due)
        writer.edit(
            Self.item(3), .set(.name, .string("Anna's")), due,
            .set(.assignee, .bytes(Self.anna.bytes)))
        #expect(notice(.assigned, writer) == nil)
        writer.edit(
            Self.item(4), .set(.name, .string("Ben's")), due,
            .set(.assignee, .bytes(Self.ben.bytes)))
        #expect(notice(.due, writer)?.notification.body == "Due today: anybody's, Ben's")
        #expect(
            notice(.assigned, writer, language: "de-AT")?.notification.body
                == "Für dich, von anna: Ben's")
    }

    @Test("The longest names fit into one message", arguments: ["\u{1}", "🥛", "e\u{301}\u{301}"])
    func fits(letter: String) throws {
        var writer = Writer()
        let long = String(repeating: letter, count: 490)
        writer.edit(.head, .set(.name, .string(long)))
        for number in 1...60 {
            writer.edit(Self.item(number), .set(.name, .string("\(number)\(long)")))
        }
        for language in ["en", "ar"] {
            let told = try #require(notice(.added, writer, language: language))
            #expect(told.notification.body.hasSuffix("…"))
            #expect(try told.sortedJSON().utf8.count <= BrowserKeys.textBytesMax)
        }
    }
}
