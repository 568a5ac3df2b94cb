import ListCRDT
import SyncProtocol
import Testing

@Suite("Removing items by the API")
struct RemovalTests {
    @Test(
        "The list remembers a ticked item, unless its note is long",
        arguments: [(true, 10, 1), (false, 10, 0), (true, 2_000, 0)])
    func remembered(isTicked: Bool, noteLength: Int, count: Int) async throws {
        try await GatewayHarness.run { gateway in
            let (token, _) = try await gateway.register("ada")
            let list = try await gateway.groceries(of: token)
            let (items, note) = (
                "/v1/lists/\(list)/items", String(repeating: "x", count: noteLength)
            )
            let milk = try await gateway.send(
                "POST", items, #"{"name":"milk","note":"\#(note)"}"#, token: token)
            let path = "\(items)/\(milk.text("id"))"
            _ = try await gateway.send("PATCH", path, #"{"checked":\#(isTicked)}"#, token: token)
            #expect(try await gateway.send("DELETE", path, token: token).status == 204)
            let stored = try #require(DocumentID(hex: list).flatMap(gateway.ring.document))
            #expect(stored.list.items.isEmpty)
            #expect(stored.entries.count { $0.key.collection == .retired } == count)
        }
    }

    @Test("An add succeeds although the list has more to forget than one push holds")
    func forgetting() async throws {
        try await GatewayHarness.run { gateway in
            var (token, device, list) = try await gateway.founder()
            for batch in 0..<2 as Range<UInt64> {
                for number in 0..<700 as Range<UInt64> {
                    let key = EntryKey(.retired, EntryID(high: 4 + batch, low: number))
                    device.edit(list, key, [.set(.name, .string("milk"))], now: 1)
                }
                _ = try await gateway.send(
                    "POST", "/v1/sync", token: token, type: SyncFormat.mediaType,
                    bytes: device.request([list]).encoded())
                device.forgetPushed()
            }
            for left in [401, 200] {
                let answer = try await gateway.send(
                    "POST", "/v1/lists/\(list.hex)/items", #"{"name":"tea"}"#, token: token)
                #expect(answer.status == 201)
                let entries = try #require(gateway.ring.document(list)).entries
                #expect(entries.count { $0.key.collection == .retired } == left)
            }
        }
    }
}
