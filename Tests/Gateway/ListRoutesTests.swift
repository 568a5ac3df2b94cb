import Foundation
internal import GatewayDocuments
import ListCRDT
import Ring
import Synchronization
import Testing

@Suite("Lists, their items and members over HTTP")
struct ListRoutesTests {
    @Test("A list, its items in order, changed and removed")
    func lists() async throws {
        try await GatewayHarness.run { gateway in
            let (token, _) = try await gateway.register("ada")
            let made = try await gateway.send(
                "POST", "/v1/lists", #"{"name":" Groceries "}"#, token: token)
            #expect(
                made.status == 201 && made.text("name") == "Groceries"
                    && made.text("role") == "owner")
            let path = "/v1/lists/\(made.text("id"))"
            func add(_ body: String) async throws -> String {
                let answer = try await gateway.send("POST", "\(path)/items", body, token: token)
                #expect(answer.status == 201)
                return answer.text("id")
            }
            func names() async throws -> [String] {
                try await gateway.send("GET", path, token: token).array("items").compactMap {
                    $0["name"] as? String
                }
            }
            let milk = try await add(#"{"name":"Milk","target":3,"note":"cold"}"#)
            let tea = try await add(#"{"name":"Tea"}"#)
            _ = try await add(#"{"name":"Bread","after":null}"#)
            _ = try await add(#"{"name":"Butter","after":"\#(milk)"}"#)
            #expect(try await names() == ["Bread", "Milk", "Butter", "Tea"])
            let moved = try await gateway.send(
                "PATCH", "\(path)/items/\(tea)", #"{"after":null}"#, token: token)
            #expect(moved.status == 200)
            #expect(try await names() == ["Tea", "Bread", "Milk", "Butter"])
            let body = #"{"checked":true,"acquire":2,"note":null,"category":"dairy"}"#
            let changed = try await gateway.send(
                "PATCH", "\(path)/items/\(milk)", body, token: token)
            #expect(changed.json["checked"] as? Bool == true)
            #expect(
                changed.json["quantity"] as? [String: Int] == [
                    "target": 3, "acquired": 2, "remaining": 1,
                ])
            #expect(changed.json["note"] is NSNull)
            #expect(changed.text("category") == "dairy")
            #expect(changed.text("lastEditor") == "ada")
            #expect(
                try await gateway.send("DELETE", "\(path)/items/\(milk)", token: token).status
                    == 204)
            #expect(
                try await gateway.send("DELETE", "\(path)/items/\(milk)", token: token).code
                    == "item_not_found")
            let half = try await gateway.send(
                "PATCH", "\(path)/items/\(tea)", #"{"acquire":1.5}"#, token: token)
            #expect(
                half.code == "invalid_field"
                    && (half.error["message"] as? String)?.contains("`acquire`") == true)
            let long = #"{"name":"\#(String(repeating: "x", count: 501))"}"#
            #expect(
                try await gateway.send("POST", "\(path)/items", long, token: token).code
                    == "limit_exceeded")
            let summary = try #require(
                try await gateway.send("GET", "/v1/lists", token: token).array("lists").first)
            #expect(summary["itemCount"] as? Int == 3)
            #expect(summary["archived"] as? Bool == false && summary["template"] as? Bool == false)
            #expect(try await gateway.send("DELETE", path, token: token).status == 204)
            #expect(
                try await gateway.send("GET", path, token: token).json["trashed"] as? Bool == true)
        }
    }

    @Test("Of a list that was read before only the news is read, and nothing lost is shown")
    func news() async throws {
        try await GatewayHarness.run { gateway in
            let (token, _) = try await gateway.register("ada")
            let list = try await gateway.groceries(of: token)
            let path = "/v1/lists/\(list)"
            func names() async throws -> [String] {
                try await gateway.send("GET", path, token: token).array("items").compactMap {
                    $0["name"] as? String
                }
            }
            for name in ["Milk", "Tea"] {
                let body = #"{"name":"\#(name)"}"#
                let added = try await gateway.send("POST", "\(path)/items", body, token: token)
                #expect(added.status == 201)
            }
            #expect(try await names() == ["Milk", "Tea"])
            gateway.ring.forgetCounts()
            #expect(try await names() == ["Milk", "Tea"])
            let id = try #require(DocumentID(hex: list))
            let context = try #require(gateway.ring.document(id)?.context)
            #expect(gateway.ring.reads.map(\.what) == [.missing(since: context)])
            gateway.ring.lose(id)
            #expect(try await gateway.send("GET", path, token: token).code == "list_not_found")
        }
    }

    @Test("An id that names its founder is for that person only")
    func founder() async throws {
        try await GatewayHarness.run { gateway in
            let (ada, _) = try await gateway.register("ada")
            let (bert, _) = try await gateway.register("bert")
            let made = try await gateway.send("POST", "/v1/lists", #"{"name":"One"}"#, token: ada)
            let body = #"{"name":"Two","id":"0123456789abcdef\#(made.text("id").suffix(16))"}"#
            let taken = try await gateway.send("POST", "/v1/lists", body, token: bert)
            #expect(taken.status == 409 && taken.code == "list_exists")
            #expect(try await gateway.send("POST", "/v1/lists", body, token: ada).status == 201)
        }
    }

    @Test("Ten who take one each at the same time have taken ten")
    func concurrentTaking() async throws {
        try await GatewayHarness.run { gateway in
            let (token, _) = try await gateway.register("ada")
            let list = try await gateway.groceries(of: token)
            let items = "/v1/lists/\(list)/items"
            let item = try await gateway.send(
                "POST", items, #"{"name":"Eggs","target":12}"#, token: token
            ).text("id")
            try await withThrowingTaskGroup { group in
                for _ in 0..<10 {
                    group.addTask {
                        _ = try await gateway.send(
                            "PATCH", "\(items)/\(item)", #"{"acquire":1}"#, token: token)
                    }
                }
                try await group.waitForAll()
            }
            let shown = try await gateway.send("GET", "/v1/lists/\(list)", token: token).array(
                "items"
            ).first
            #expect((shown?["quantity"] as? [String: Int])?["acquired"] == 10)
        }
    }

    @Test(
        "What was taken after an unconfirmed write adds to it, should that turn out to have happened"
    )
    func takingAfterSilence() async throws {
        try await GatewayHarness.run { gateway in
            let (token, _) = try await gateway.register("ada")
            let list = try await gateway.groceries(of: token)
            let items = "/v1/lists/\(list)/items"
            let item = try await gateway.send(
                "POST", items, #"{"name":"Eggs","target":12}"#, token: token
            ).text("id")
            let id = try #require(DocumentID(hex: list))
            gateway.ring.isWritable(id, false)
            let lost = try await gateway.send(
                "PATCH", "\(items)/\(item)", #"{"acquire":1}"#, token: token)
            #expect(lost.status == 503 && lost.code == "not_confirmed")
            gateway.ring.isWritable(id, true)
            _ = try await gateway.send("PATCH", "\(items)/\(item)", #"{"acquire":1}"#, token: token)
            let late = try #require(gateway.ring.submissions.dropLast().last)
            #expect(await gateway.ring.write(late).first?.status == .committed)
            let shown = try await gateway.send("GET", "/v1/lists/\(list)", token: token).array(
                "items"
            ).first
            #expect((shown?["quantity"] as? [String: Int])?["acquired"] == 2)
        }
    }

    @Test("A unit is set, changed and taken away like any text, and has its limit")
    func units() async throws {
        try await GatewayHarness.run { gateway in
            let (token, _) = try await gateway.register("ada")
            let list = try await gateway.groceries(of: token)
            let items = "/v1/lists/\(list)/items"
            let apples = #"{"name":"Apples","target":2,"unit":"kg"}"#
            let made = try await gateway.send("POST", items, apples, token: token)
            #expect(made.status == 201 && made.text("unit") == "kg")
            let item = "\(items)/\(made.text("id"))"
            #expect(
                try await gateway.send("PATCH", item, #"{"unit":"bags"}"#, token: token).text(
                    "unit") == "bags")
            let shown = try await gateway.send("GET", "/v1/lists/\(list)", token: token).array(
                "items"
            ).first
            #expect(shown?["unit"] as? String == "bags")
            let none = try await gateway.send("PATCH", item, #"{"unit":null}"#, token: token)
            #expect(none.status == 200 && none.json["unit"] is NSNull)
            let changes = try await gateway.send("GET", "/v1/lists/\(list)/history", token: token)
                .array("changes")
            #expect(changes.prefix(2).map { $0["field"] as? String } == ["unit", "unit"])
            #expect(changes.first?["from"] as? String == "bags" && changes.first?["to"] is NSNull)
            for (length, status) in [(40, 200), (41, 422)] {
                let long = String(repeating: "é", count: length)
                let answer = try await gateway.send(
                    "PATCH", item, #"{"unit":"\#(long)"}"#, token: token)
                #expect(
                    answer.status == status && (status == 200 || answer.code == "limit_exceeded"))
            }
        }
    }

    @Test("Sharing: roles are kept, shelves follow, the last owner stays")
    func sharing() async throws {
        try await GatewayHarness.run { gateway in
            let (ada, adaID) = try await gateway.register("ada")
            let (bob, bobID) = try await gateway.register("bob")
            let list = try await gateway.groceries(of: ada)
            let path = "/v1/lists/\(list)"
            #expect(try await gateway.send("GET", path, token: bob).code == "forbidden")
            let invited = try await gateway.send(
                "POST", "\(path)/invitations", #"{"role":"viewer"}"#, token: ada)
            #expect(invited.text("url") == "http://larder.test/join/\(invited.text("token"))")
            let accept = "/v1/invitations/\(invited.text("token"))"
            #expect(try await gateway.send("POST", accept, token: bob).text("role") == "viewer")
            #expect(
                try await gateway.send("GET", "/v1/lists", token: bob).array("lists").count == 1)
            let item = #"{"name":"Milk"}"#
            #expect(
                try await gateway.send("POST", "\(path)/items", item, token: bob).code
                    == "forbidden")
            let editor = #"{"role":"editor"}"#
            #expect(
                try await gateway.send("PUT", "\(path)/members/\(bobID.hex)", editor, token: bob)
                    .code == "forbidden")
            let members = try await gateway.send(
                "PUT", "\(path)/members/\(bobID.hex)", editor, token: ada)
            #expect(
                members.array("members").compactMap { $0["role"] as? String }.sorted() == [
                    "editor", "owner",
                ])
            #expect(try await gateway.send("POST", "\(path)/items", item, token: bob).status == 201)
            #expect(
                try await gateway.send("POST", accept, token: bob).text("role") == "editor",
                "never lowered")
            #expect(try await gateway.send("POST", accept, token: ada).text("role") == "owner")
            #expect(
                try await gateway.send("DELETE", "\(path)/members/\(adaID.hex)", token: ada).code
                    == "last_owner")
            #expect(
                try await gateway.send("PATCH", path, #"{"trashed":true}"#, token: bob).code
                    == "forbidden")
            #expect(
                try await gateway.send("DELETE", "\(path)/members/\(bobID.hex)", token: ada).status
                    == 204)
            #expect(try await gateway.send("GET", "/v1/lists", token: bob).array("lists").isEmpty)
            #expect(try await gateway.send("GET", path, token: bob).code == "forbidden")
            #expect(gateway.shelfJobs.jobs.withLock { $0.count } >= 4, "each promise is a job")
        }
    }
}
