import Bus
import Foundation
internal import GatewayDocuments
import GatewayHTTP
import ListCRDT
import Ring
import SyncProtocol
import Testing

@Suite("The history over HTTP")
struct HistoryRoutesTests {
    @Test("The history tells who did what, newest first")
    func history() async throws {
        try await GatewayHarness.run { gateway in
            let (token, _) = try await gateway.register("ada")
            let list = try await gateway.groceries(of: token)
            let items = "/v1/lists/\(list)/items"
            let item = try await gateway.send(
                "POST", items, #"{"name":"Milk","target":2}"#, token: token
            ).text("id")
            for change in [#"{"name":"Oat milk"}"#, #"{"acquire":1}"#] {
                _ = try await gateway.send("PATCH", "\(items)/\(item)", change, token: token)
            }
            _ = try await gateway.send("DELETE", "\(items)/\(item)", token: token)
            let answer = try await gateway.send("GET", "/v1/lists/\(list)/history", token: token)
            let words = answer.array("changes").map { change in
                let item = (change["item"] as? [String: Any])?["name"] ?? "-"
                let words = ["by", "item", "field", "from", "to"].map {
                    $0 == "item" ? item : change[$0] ?? ""
                }
                return words.map { "\($0)" }.joined(separator: " ").replacingOccurrences(
                    of: "<null>", with: "-")
            }
            #expect(
                words.prefix(3) == [
                    "ada Oat milk removed Oat milk -", "ada Oat milk acquired 0 1",
                    "ada Oat milk name Milk Oat milk",
                ])
            #expect(words.contains("ada - name - Groceries"))
            #expect(words.contains("ada ada role - 1"))
            let limited = try await gateway.send(
                "GET", "/v1/lists/\(list)/history?limit=1", token: token)
            #expect(limited.array("changes").count == 1)
            // The gateway makes a list as another replica than its items.
            let replicas = gateway.ring.submissions.filter { $0.writes.first?.document.hex == list }
                .map { $0.replica.hex }
            for change in answer.array("changes") {
                let isOfItem = (change["item"] as? [String: Any])?["id"] as? String == item
                #expect(change["replica"] as? String == (isOfItem ? replicas.last : replicas.first))
            }
            #expect(
                try await gateway.send("GET", "/v1/lists/\(list)/history?limit=0", token: token)
                    .code == "invalid_field"
            )
        }
    }

    @Test("What devices learn about a shop is no news in the history")
    func shops() async throws {
        try await GatewayHarness.run { gateway in
            var (token, device, list) = try await gateway.founder()
            device.edit(
                list, EntryKey(.shops, .zero), [.set(.aisles, .string("Fruit\nBread"))], now: 1)
            let pushed = try await gateway.send(
                "POST", "/v1/sync", token: token, type: SyncFormat.mediaType,
                bytes: device.request([list]).encoded())
            #expect(pushed.status == 200)
            let history = try await gateway.send(
                "GET", "/v1/lists/\(list.hex)/history", token: token)
            #expect(
                Set(history.array("changes").compactMap { $0["field"] as? String })
                    == ["name", "role"])
        }
    }

    @Test("Who has left the list is still named")
    func formerMember() async throws {
        try await GatewayHarness.run { gateway in
            let (ada, _) = try await gateway.register("ada")
            let (bob, user) = try await gateway.register("bob")
            let lists = try await gateway.send(
                "POST", "/v1/lists", #"{"name":"Groceries"}"#, token: ada)
            let list = "/v1/lists/\(lists.text("id"))"
            let invitation = try await gateway.send(
                "POST", "\(list)/invitations", #"{"role":"editor"}"#, token: ada)
            _ = try await gateway.send(
                "POST", "/v1/invitations/\(invitation.text("token"))", token: bob)
            _ = try await gateway.send("POST", "\(list)/items", #"{"name":"Milk"}"#, token: bob)
            let left = try await gateway.send(
                "DELETE", "\(list)/members/\(user.hex)", token: bob)
            #expect(left.status == 204)
            let history = try await gateway.send("GET", "\(list)/history", token: ada)
            let names = Set(history.array("changes").compactMap { $0["by"] as? String })
            #expect(names == ["ada", "bob"])
        }
    }

    @Test("The history of one item leaves out what was done to others, however much that was")
    func historyOfItem() async throws {
        try await GatewayHarness.run { gateway in
            let (token, user) = try await gateway.register("ada")
            let list = try await gateway.groceries(of: token)
            let items = "/v1/lists/\(list)/items"
            let milk = try await gateway.send("POST", items, #"{"name":"Milk"}"#, token: token)
                .text("id")
            let tea = try await gateway.send("POST", items, #"{"name":"Tea"}"#, token: token).text(
                "id")
            for name in ["Green tea", "Black tea"] {
                _ = try await gateway.send(
                    "PATCH", "\(items)/\(tea)", #"{"name":"\#(name)"}"#, token: token)
            }
            func fields(_ query: String) async throws -> [String] {
                let answer = try await gateway.send(
                    "GET", "/v1/lists/\(list)/history?\(query)", token: token)
                return answer.array("changes").compactMap { $0["field"] as? String }
            }
            #expect(try await fields("limit=2&item=\(milk)") == ["name", "position"])
            #expect(try await fields("limit=2&item=\(tea)") == ["name", "name"])
            #expect(try await fields("item=\(user.hex)") == ["role"])
            #expect(try await fields("item=\(DocumentID(high: 1, low: 1).hex)").isEmpty)
            let wrong = try await gateway.send(
                "GET", "/v1/lists/\(list)/history?item=milk", token: token)
            #expect(wrong.status == 422 && wrong.code == "invalid_field")
        }
    }

    @Test("A change tells what it replaced, however many others lie between")
    func longLog() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await RestoredList(gateway)
            let (milk, tea) = (try await list.add("Milk"), try await list.add("Tea"))
            var device = Device(Caller(user: list.ada.user, username: "ada"), replica: 11)
            device.documents[list.id] = list.stored
            for number in 1...UInt64(ReadPayload.historyMax) {
                let key = EntryKey(.items, EntryID(high: 7, low: number))
                device.edit(list.id, key, [.set(.name, .string("peg"))], now: BusClock.now)
            }
            let delta = try #require(device.request([list.id]).documents[0].delta)
            let pegs = Submission(
                author: list.ada.user, username: "ada", replica: device.replica, trace: 0,
                writes: [.init(document: list.id, delta: delta)])
            #expect(await gateway.ring.write(pegs).map(\.status) == [.committed])

            try await list.asAda("PATCH", "/items/\(tea)", #"{"target":3}"#)
            try await list.asAda("DELETE", "/items/\(milk)")
            let changes = try await list.asAda("GET", "/history?limit=2").array("changes")
            #expect(changes.first?["from"] as? String == "Milk")
            #expect(changes.last?["to"] as? Int == 3)
        }
    }

    @Test("Of what is too old to be known, the history says so, and makes nothing up")
    func forgotten() async throws {
        try await GatewayHarness.run { gateway in
            let (token, _) = try await gateway.register("ada")
            let list = try await gateway.groceries(of: token)
            let path = "/v1/lists/\(list)"
            var items: [String] = []
            for name in ["Milk", "Tea"] {
                let made = try await gateway.send(
                    "POST", "\(path)/items", #"{"name":"\#(name)"}"#, token: token)
                items.append(made.text("id"))
            }
            let whole = try await gateway.send("GET", "\(path)/history", token: token)
            #expect(whole.json["knownSince"] is NSNull)
            #expect(whole.array("changes").allSatisfy { $0["fromKnown"] as? Bool == true })

            gateway.ring.forgetLog(of: try #require(DocumentID(hex: list)))
            let rename = #"{"name":"Oat milk"}"#
            _ = try await gateway.send("PATCH", "\(path)/items/\(items[0])", rename, token: token)
            _ = try await gateway.send("DELETE", "\(path)/items/\(items[1])", token: token)
            let rest = try await gateway.send("GET", "\(path)/history", token: token)
            #expect(rest.text("knownSince").hasPrefix("1970-01-01T"))
            let changes = rest.array("changes")
            #expect(changes.map { $0["field"] as? String } == ["removed", "name"])
            // A removal has the whole item itself.
            #expect(changes.map { $0["fromKnown"] as? Bool } == [true, false])
            #expect(changes.map { $0["from"] as? String } == ["Tea", nil])
        }
    }
}
