import Bus
import Foundation
import Gateway
import GatewayDocuments
import GatewayHTTP
import GatewayLists
import ListCRDT
import Ring
import SyncProtocol
import Synchronization
import Testing

private let day: UInt64 = 24 * 3_600_000

/// Ada's two lists, which she uses by the API.
private struct Household {
    let harness: GatewayHarness
    let token: String
    let lists: [DocumentID]

    static func run(_ body: @escaping @Sendable (Household) async throws -> Void) async throws {
        try await GatewayHarness.run { harness in
            let token = try await harness.register("ada").token
            let ids = [
                try await harness.groceries(of: token), try await harness.groceries(of: token),
            ]
            let lists = ids.compactMap { DocumentID(hex: $0) }
            try await body(Household(harness: harness, token: token, lists: lists))
        }
    }

    @discardableResult
    func send(_ method: String, _ list: Int, _ path: String, _ body: [String: Any]? = nil)
        async throws -> GatewayHarness.Answer
    {
        let answer = try await harness.send(
            method, "/v1/lists/\(lists[list].hex)\(path)", body.map(jsonText), token: token)
        #expect(answer.status < 300, "\(answer.json)")
        return answer
    }

    func add(_ name: String) async throws -> EntryKey {
        let id = try await send("POST", 0, "/items", ["name": name]).text("id")
        return EntryKey(.items, try #require(EntryID(hex: id)))
    }

    func move(_ item: EntryKey) async throws {
        try await send("POST", 0, "/transfer", ["to": lists[1].hex, "items": [item.id.hex]])
    }

    func document(_ list: Int) -> Document {
        harness.ring.document(lists[list]) ?? Document(kind: .list)
    }

    /// Returns how many entries the upkeep deletes from the first list so many days from now.
    @discardableResult
    func compact(afterDays days: UInt64) async throws -> Int {
        let library = Library(ring: harness.ring, rates: RequestRates(perSecond: 0)) {
            wallClockMilliseconds() + days * day
        }
        return try await ListCompactor(library: library).compact(lists[0])
    }

    /// A device that has the first list as it is now.
    func device() -> Device {
        var device = Device(.test(2, "bob"), replica: 2)
        device.documents[lists[0]] = document(0)
        return device
    }

    /// Writes what it has done, whoever it belongs to.
    func deliver(_ device: Device) async throws {
        let delta = try #require(device.request([lists[0]]).documents[0].delta)
        _ = await harness.ring.write(
            Submission(
                author: device.caller.user, username: "bob", replica: device.replica, trace: 0,
                writes: [.init(document: lists[0], delta: delta)]))
    }

    /// Milk moves to the second list, while a device gives it a note on the first.
    func moveBesideLateEdit() async throws {
        let milk = try await add("milk")
        var late = device()
        try await move(milk)
        late.edit(lists[0], milk, [.set(.note, .string("fresh"))], now: wallClockMilliseconds())
        try await deliver(late)
    }
}

@Suite("Compaction by the gateway")
struct CompactionTests {
    @Test("What has left a list is deleted after 90 days, and the history has no line for that")
    func expiry() async throws {
        try await Household.run { home in
            let (milk, tea) = (try await home.add("milk"), try await home.add("tea"))
            _ = try await home.add("bread")
            try await home.send("DELETE", 0, "/items/\(milk.id.hex)")
            try await home.move(tea)
            var old = home.device()
            old.edit(
                home.lists[0], EntryKey(.retired, .zero), [.set(.name, .string("salt"))],
                now: wallClockMilliseconds())
            try await home.deliver(old)
            let history = try await home.send("GET", 0, "/history").array("changes").count

            #expect(try await home.compact(afterDays: 89) == 0)
            #expect(try await home.compact(afterDays: 91) == 3)
            let left = home.document(0)
            #expect(left.hidden.isEmpty && left.entries.count(in: .retired) == 0)
            #expect(left.list.items.map(\.name) == ["bread"])
            #expect(try await home.send("GET", 0, "/history").array("changes").count == history)
        }
    }

    @Test("A late edit is carried at once, and a revert leaves that alone")
    func carrying() async throws {
        try await Household.run { home in
            try await home.moveBesideLateEdit()
            let since = home.harness.ring.nextTime
            #expect(try await home.compact(afterDays: 0) == 0)
            try await home.send("POST", 1, "/revert", ["since": since])
            #expect(home.document(1).list.items.map(\.note) == ["fresh"])
            #expect(try await home.compact(afterDays: 91) == 1)
            #expect(home.document(0).stored.count(in: .items) == 0)
        }
    }

    @Test("A late edit that no member may carry is listed again where it is")
    func stranded() async throws {
        try await Household.run { home in
            try await home.moveBesideLateEdit()
            let ada = try #require(home.document(1).list.accounts.first).user
            try await home.send("DELETE", 1, "/members/\(ada.hex)")
            let target = home.document(1)
            try await home.compact(afterDays: 1)
            #expect(home.document(0).list.items.isEmpty)
            #expect(try await home.compact(afterDays: 91) == 0)
            #expect(home.document(0).list.items.map(\.note) == ["fresh"])
            #expect(home.document(1) == target)
        }
    }

    @Test("A revert after compaction restores a removed item, but none that has moved")
    func revert() async throws {
        try await Household.run { home in
            let (milk, tea) = (try await home.add("milk"), try await home.add("tea"))
            let since = home.harness.ring.nextTime
            try await home.send("DELETE", 0, "/items/\(milk.id.hex)")
            try await home.move(tea)
            #expect(try await home.compact(afterDays: 91) == 2)
            try await home.send("POST", 0, "/revert", ["since": since])
            #expect(home.document(0).list.items.map(\.name) == ["milk"])
            #expect(home.document(0).hidden.isEmpty)
        }
    }

    @Test("A list without any room takes removals, and then as much as they have freed")
    func full() async throws {
        try await Household.run { home in
            let milk = try await home.add("milk")
            var device = home.device()
            // Fields that this version does not know are the quickest way to fill a list.
            let text = Value.string(String(repeating: "x", count: 60_000))
            let fat =
                [FieldChange.set(.name, .string("fat"))]
                + (150..<250).map { .set(Field(rawValue: $0), text) }
            let keys = (0..<4 as Range<UInt64>).map { EntryKey(.items, EntryID(high: 4, low: $0)) }
            for key in keys { device.edit(home.lists[0], key, fat, now: 1) }
            try await home.deliver(device)
            try await home.send("DELETE", 0, "/items/\(milk.id.hex)")
            #expect(try await home.send("GET", 0, "/room").json["hasRoom"] as? Bool == false)

            for key in keys.dropLast() { try await home.send("DELETE", 0, "/items/\(key.id.hex)") }
            #expect(try await home.send("GET", 0, "/room").json["hasRoom"] as? Bool == true)
            _ = try await home.add("tea")
            #expect(home.document(0).hidden.keys == [keys[2]], "the newest stays")
        }
    }

    @Test("Five years of shopping leave a list as large as half a year does")
    func years() async throws {
        let ring = MemoryDocumentStore()
        let clock = Mutex<UInt64>(1_800_000_000_000)
        let library = Library(ring: ring, rates: RequestRates(perSecond: 0)) {
            clock.withLock { $0 }
        }
        let (ada, list) = (Caller.test(1, "ada"), DocumentID(high: 3, low: 3))
        var sizes: [Int] = []
        for week in 1...260 as ClosedRange<UInt64> {
            clock.withLock { $0 += 7 * day }
            try await ListCompactor(library: library).compact(list)
            _ = try await library.edit(list, at: .head, reading: .whole, by: ada) { edit in
                for number in 0..<3 as Range<UInt64> {
                    let key = EntryKey(.items, EntryID(high: week, low: number))
                    edit.change(key, [.set(.name, .string("thing \(number)"))])
                    edit.change(key, [.removal])
                }
            }
            sizes.append(ring.document(list)?.encoded().count ?? 0)
        }
        #expect(sizes[259] * 10 <= sizes[25] * 11, "\(sizes[25]) and \(sizes[259])")
    }
}
