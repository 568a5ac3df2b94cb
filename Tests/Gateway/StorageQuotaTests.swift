import Accounts
import Foundation
import ListCRDT
import Ring
import SyncProtocol
import TestSupport
import Testing

@Suite("What one account may store")
struct StorageQuotaTests {
    private static let quota = 1 << 20
    private static let heavy =
        #"{"name":"Milk","note":"\#(String(repeating: "n", count: 10_000))"}"#

    /// Fills two lists, and returns the paths of the items.
    private static func fill(_ gateway: GatewayHarness, _ token: String, from least: Int = 90)
        async throws -> [String]
    {
        let lists = [
            try await gateway.groceries(of: token), try await gateway.groceries(of: token),
        ]
        var items: [String] = []
        for number in 0..<200 {
            let path = "/v1/lists/\(lists[number % 2])/items"
            let added = try await gateway.send("POST", path, heavy, token: token)
            if added.status != 201 {
                #expect(
                    added.code == "limit_exceeded" && "\(added.error)".contains("account is full"))
                break
            }
            items.append("\(path)/\(added.text("id"))")
        }
        #expect((least...105).contains(items.count))
        return items
    }

    @Test("At the limit nothing is added, also after a restart; ticks pass, and removals make room")
    func limit() async throws {
        try await GatewayHarness.run(accountBytes: Self.quota) { first in
            let (ada, _) = try await first.register("ada")
            let items = try await Self.fill(first, ada)
            let adding = String(items[0].dropLast(33))
            try await GatewayHarness.run(key: first.key, accountBytes: Self.quota, ring: first.ring)
            {
                gateway in
                #expect(
                    try await gateway.send("POST", adding, Self.heavy, token: ada).status == 422)
                for item in items {
                    let tick = try await gateway.send(
                        "PATCH", item, #"{"checked":true}"#, token: ada)
                    #expect(tick.status == 200)
                }
                let used = try await gateway.send("GET", "/v1/storage", token: ada).json
                #expect(used["usedBytes"] as? Int ?? 0 >= Self.quota)
                let (bob, _) = try await gateway.register("bob")
                let his = "/v1/lists/\(try await gateway.groceries(of: bob))/items"
                #expect(try await gateway.send("POST", his, Self.heavy, token: bob).status == 201)
                for item in items.prefix(30) {
                    #expect(try await gateway.send("DELETE", item, token: ada).status == 204)
                }
                let left = try await gateway.send("GET", "/v1/storage", token: ada).json
                #expect(left["usedBytes"] as? Int ?? .max < Self.quota - 250_000)
                #expect(
                    try await gateway.send("POST", adding, Self.heavy, token: ada).status == 201)
            }
        }
    }

    @Test("Many new lists are counted without reading the whole ledger again")
    func manyLists() async throws {
        try await GatewayHarness.run(accountBytes: 64 << 10) { gateway in
            let (ada, user) = try await gateway.register("ada")
            let ledger = DocumentID.storageDocument(of: user)
            for count in 1...20 {
                if count == 2 { gateway.ring.forgetCounts() }
                let list = try await gateway.groceries(of: ada)
                try await eventually("the ledger has the list") {
                    gateway.ring.document(ledger)?.entries[
                        EntryKey(.items, DocumentID(hex: list) ?? .zero)] != nil
                }
            }
            #expect(!gateway.ring.reads.contains { $0.kind == .account && $0.what == .whole })
            let used = try await gateway.send("GET", "/v1/storage", token: ada).json
            let bytes = try #require(used["usedBytes"] as? Int)
            #expect(bytes > 0)
            #expect(bytes / 20 * ListLimits.items < 1 << 30, "the default holds all lists")
        }
    }

    @Test(
        "Emptying small lists makes room at once, and so does emptying the trash, on every gateway")
    func smallLists() async throws {
        let quota = 256 << 10
        try await GatewayHarness.run(accountBytes: quota) { first in
            let (ada, _) = try await first.register("ada")
            let item = #"{"name":"Milk","note":"\#(String(repeating: "n", count: 1_000))"}"#
            var filled: [(list: String, item: String)] = []
            for _ in 0..<200 {
                let list = "/v1/lists/\(try await first.groceries(of: ada))"
                let added = try await first.send("POST", "\(list)/items", item, token: ada)
                if added.status != 201 { break }
                filled.append((list, "\(list)/items/\(added.text("id"))"))
            }
            try #require((33..<200).contains(filled.count), "enough for a rest after weighing")
            let lists = filled
            @Sendable func used(at gateway: GatewayHarness) async throws -> Int {
                let answer = try await gateway.send("GET", "/v1/storage", token: ada)
                return try #require(answer.json["usedBytes"] as? Int)
            }
            try await GatewayHarness.run(key: first.key, accountBytes: quota, ring: first.ring) {
                second in
                let full = try await used(at: second)
                for each in lists.prefix(10) {
                    #expect(try await first.send("DELETE", each.item, token: ada).status == 204)
                }
                #expect(try await used(at: first) < full - 5_000)
                for each in lists.dropFirst() {
                    #expect(try await first.send("DELETE", each.list, token: ada).status == 204)
                }
                #expect(try await first.send("DELETE", "/v1/trash", token: ada).status == 200)
                for gateway in [second, first] { #expect(try await used(at: gateway) < 10_000) }
                let added = try await second.send(
                    "POST", "\(lists[0].list)/items", item, token: ada)
                #expect(added.status == 201)
            }
        }
    }

    @Test("A gateway that has counted for an account notices what another one adds")
    func twoGateways() async throws {
        try await GatewayHarness.run(accountBytes: Self.quota) { first in
            let (ada, _) = try await first.register("ada")
            let adding = "/v1/lists/\(try await first.groceries(of: ada))/items"
            try await GatewayHarness.run(key: first.key, accountBytes: Self.quota, ring: first.ring)
            { second in _ = try await Self.fill(second, ada, from: 80) }
            var taken = 0
            while taken < 50,
                try await first.send("POST", adding, Self.heavy, token: ada).status == 201
            {
                taken += 1
            }
            #expect(taken < 15)
        }
    }

    @Test("Ticks pass after one push has gone far beyond a small quota")
    func overshoot() async throws {
        try await GatewayHarness.run(accountBytes: Self.quota / 4) { gateway in
            var (token, device, list) = try await gateway.founder()
            let note = FieldChange.set(.note, .string(String(repeating: "n", count: 9_000)))
            for number in 0..<100 as Range<UInt64> {
                let key = EntryKey(.items, EntryID(high: 1, low: number))
                device.edit(list, key, [.set(.name, .string("Milk")), note], now: 2)
            }
            _ = try await gateway.send(
                "POST", "/v1/sync", token: token, type: SyncFormat.mediaType,
                bytes: device.request([list]).encoded())
            let items = "/v1/lists/\(list.hex)/items"
            #expect(try await gateway.send("POST", items, Self.heavy, token: token).status == 422)
            let tick = try await gateway.send(
                "PATCH", "\(items)/\(EntryID(high: 1, low: 0).hex)", #"{"checked":true}"#,
                token: token)
            #expect(tick.status == 200)
        }
    }

    @Test("A full account's device is refused a new item, and can found a list, tick and remove")
    func device() async throws {
        try await GatewayHarness.run(accountBytes: Self.quota) { gateway in
            let (token, founder, list) = try await gateway.founder()
            var device = founder
            func push(_ device: Device) async throws -> SyncStatus? {
                let answer = try await gateway.send(
                    "POST", "/v1/sync", token: token, type: SyncFormat.mediaType,
                    bytes: device.request([list]).encoded())
                return try SyncResponse(decoding: Array(answer.body)).documents.first?.status
            }
            let (milk, tea) = (EntryKey(.items, EntryID(high: 1, low: 1)), EntryKey(.items, .zero))
            _ = try await Self.fill(gateway, token)
            device.edit(list, milk, [.set(.name, .string("Milk"))], now: 2)
            #expect(try await push(device) == .ok)
            device.forgetPushed()
            var adding = device
            adding.edit(list, tea, [.set(.name, .string("Tea"))], now: 3)
            #expect(try await push(adding) == .invalid)
            device.edit(list, milk, [.set(.checked, .bool(true))], now: 4)
            #expect(try await push(device) == .ok)
            device.forgetPushed()
            device.edit(list, milk, [.removal], now: 5)
            #expect(try await push(device) == .ok)
            device.forgetPushed()
            device.edit(list, milk, [.restoration], now: 6)
            #expect(try await push(device) == .invalid, "that is like a new item")
        }
    }
}
