import Foundation
import ListCRDT
import SyncProtocol
import Testing

@Suite("Clearing a list, and requests about many items")
struct ManyItemsTests {
    private struct List {
        let gateway: GatewayHarness
        let id: DocumentID
        let token: String
        let items: [String]

        /// A shopping list to which a device has added items with these names.
        init(_ gateway: GatewayHarness, _ names: [String], areTicked: Bool) async throws {
            var (token, device, list) = try await gateway.founder()
            device.edit(list, .head, [.set(.kind, .string("shopping"))], now: 1)
            let ids = names.indices.map { EntryID(high: 4, low: UInt64($0)) }
            for (index, name) in names.enumerated() {
                let fields: [FieldChange] = [
                    .set(.name, .string(name)), .set(.checked, .bool(areTicked)),
                ]
                device.edit(list, EntryKey(.items, ids[index]), fields, now: 1)
                guard index % 600 == 599 || index == names.count - 1 else { continue }
                _ = try await gateway.send(
                    "POST", "/v1/sync", token: token, type: SyncFormat.mediaType,
                    bytes: device.request([list]).encoded())
                device.forgetPushed()
            }
            self.gateway = gateway
            self.token = token
            id = list
            items = ids.map(\.hex)
            try #require(stored.count == names.count)
        }

        var stored: [ItemView] { gateway.ring.document(id)?.list.items ?? [] }

        @discardableResult
        func send(_ method: String, _ below: String, _ body: String? = nil, key: String? = nil)
            async throws -> GatewayHarness.Answer
        {
            try await gateway.send(
                method, "/v1/lists/\(id.hex)\(below)", body, token: token,
                headers: key.map { ["Idempotency-Key": $0] } ?? [:])
        }
    }

    /// More than one push holds, and than one read names.
    private static let longRow = [String](repeating: "eggs", count: 1_100)

    @Test("One address removes 520 ticked rows, and the list remembers each product")
    func removal() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await List(
                gateway, (0..<520).map { "read chapter \($0)" }, areTicked: true)
            let path = "/items/\(list.items[0])?wishes=\(list.items.joined(separator: ","))"
            #expect(try await list.send("DELETE", path).status == 204)
            #expect(list.stored.isEmpty)
            #expect(try await list.send("GET", "/products").array("products").count == 520)
        }
    }

    @Test("A row of more wishes than one push holds is ticked, and cleared away")
    func tickAndClear() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await List(gateway, Self.longRow, areTicked: false)
            let tick = #"{"checked":true,"wishes":\#(list.items)}"#
            #expect(try await list.send("PATCH", "/items/\(list.items[0])", tick).status == 200)
            #expect(list.stored.count { $0.checked } == Self.longRow.count)
            #expect(try await list.send("POST", "/clear", "{}").status == 200)
            #expect(list.stored.isEmpty)
        }
    }

    @Test("A row of 201 wishes is moved")
    func move() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await List(gateway, Array(Self.longRow.prefix(201)), areTicked: false)
            let other = try await gateway.groceries(of: list.token)
            let moved = try await list.send(
                "POST", "/transfer", #"{"to":"\#(other)","items":\#(list.items)}"#)
            #expect(moved.array("items").count == 201)
            #expect(list.stored.isEmpty)
        }
    }

    @Test("A repeat finishes an edit of which only the first push was committed")
    func interrupted() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await List(gateway, Self.longRow, areTicked: true)
            gateway.ring.failWrites(of: list.id, after: 1)
            #expect(try await list.send("POST", "/clear", "{}", key: "a").code == "not_confirmed")
            #expect((1..<Self.longRow.count).contains(list.stored.count))
            gateway.ring.isWritable(list.id, true)
            #expect(try await list.send("POST", "/clear", "{}", key: "a").status == 200)
            #expect(list.stored.isEmpty)
        }
    }

    @Test("With `wishes`, only what was seen as ticked and still is gets cleared away")
    func seenAsTicked() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await List(gateway, ["milk", "tea", "jam"], areTicked: true)
            try await list.send("PATCH", "/items/\(list.items[1])", #"{"checked":false}"#)
            #expect(try await list.send("POST", "/clear", #"{"wishes":null}"#).status == 422)
            let none = try await list.send("POST", "/clear", #"{"wishes":[]}"#)
            #expect(none.array("items").count == 3)

            let seen = Array(list.items.prefix(2))
            let answer = try await list.send("POST", "/clear", #"{"wishes":\#(seen)}"#)
            #expect(answer.array("items").map { $0["name"] as? String } == ["tea", "jam"])
        }
    }

    @Test("Clearing a packing list leaves what is packed")
    func packed() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await List(gateway, ["hat"], areTicked: true)
            try await list.send("PATCH", "", #"{"kind":"packing"}"#)
            #expect(try await list.send("POST", "/clear", "{}").array("items").count == 1)
        }
    }
}
