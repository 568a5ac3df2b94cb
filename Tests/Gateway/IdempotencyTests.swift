import Foundation
internal import GatewayDocuments
import GatewayHTTP
import ListCRDT
import Testing

extension GatewayHarness {
    fileprivate func keyed(
        _ key: String, _ method: String, _ path: String, _ json: String, token: String
    ) async throws -> Answer {
        try await send(method, path, json, token: token, headers: ["Idempotency-Key": key])
    }

    fileprivate func names(_ list: String, _ token: String) async throws -> [String] {
        try await send("GET", "/v1/lists/\(list)", token: token).array("items")
            .compactMap { $0["name"] as? String }
    }
}

@Suite("Requests with an Idempotency-Key")
struct IdempotencyTests {
    @Test("A new list, a new item, a taken amount and a recurring tick each happen once")
    func repeated() async throws {
        try await GatewayHarness.run { gateway in
            let (token, _) = try await gateway.register("ada")
            func twice(_ key: String, _ method: String, _ path: String, _ json: String)
                async throws -> GatewayHarness.Answer
            {
                let first = try await gateway.keyed(key, method, path, json, token: token)
                let second = try await gateway.keyed(key, method, path, json, token: token)
                #expect(first.status < 300 && second.status == first.status)
                #expect(second.text("id") == first.text("id"))
                return second
            }
            let list = try await twice("a", "POST", "/v1/lists", #"{"name":"Home"}"#).text("id")
            let items = "/v1/lists/\(list)/items"
            let eggs = try await twice("b", "POST", items, #"{"name":"eggs","target":6}"#)
            let taken = try await twice(
                "c", "PATCH", "\(items)/\(eggs.text("id"))", #"{"acquire":2}"#)
            #expect((taken.json["quantity"] as? [String: Any])?["acquired"] as? Int == 2)
            let bins = try await twice(
                "d", "POST", items, #"{"name":"bins","due":"2030-01-07","repeat":"P1W"}"#)
            let ticked = try await twice(
                "e", "PATCH", "\(items)/\(bins.text("id"))",
                #"{"checked":true,"today":"2030-01-07"}"#)
            #expect(ticked.text("due") == "2030-01-14")
            #expect(try await gateway.names(list, token) == ["eggs", "bins"])
            #expect(
                try await gateway.send("GET", "/v1/lists", token: token).array("lists").count == 1)
        }
    }

    @Test("An unconfirmed edit is made by its repeat, and only once if the first arrives late")
    func unconfirmed() async throws {
        try await GatewayHarness.run { gateway in
            let (token, _) = try await gateway.register("ada")
            let list = try await gateway.groceries(of: token)
            let (id, path) = (try #require(DocumentID(hex: list)), "/v1/lists/\(list)/items")
            gateway.ring.isWritable(id, false)
            let lost = try await gateway.keyed("a", "POST", path, #"{"name":"milk"}"#, token: token)
            #expect(lost.code == "not_confirmed")
            let late = try #require(gateway.ring.submissions.last)
            gateway.ring.isWritable(id, true)
            let again = try await gateway.keyed(
                "a", "POST", path, #"{"name":"milk"}"#, token: token)
            #expect(again.status == 201)
            _ = await gateway.ring.write(late)
            #expect(try await gateway.names(list, token) == ["milk"])
        }
    }

    @Test("Repeats at the same time add one item")
    func atOnce() async throws {
        try await GatewayHarness.run { gateway in
            let (token, _) = try await gateway.register("ada")
            let list = try await gateway.groceries(of: token)
            try await withThrowingTaskGroup { group in
                for _ in 0..<10 {
                    group.addTask {
                        try await gateway.keyed(
                            "a", "POST", "/v1/lists/\(list)/items", #"{"name":"milk"}"#,
                            token: token)
                    }
                }
                for try await answer in group { #expect(answer.status == 201) }
            }
            #expect(try await gateway.names(list, token) == ["milk"])
        }
    }

    @Test("A key is its user's own, and is refused with another request")
    func otherUse() async throws {
        try await GatewayHarness.run { gateway in
            let (ada, bob) = try await (
                gateway.register("ada").token, gateway.register("bob").token
            )
            let home = #"{"name":"Home"}"#
            let first = try await gateway.keyed("a", "POST", "/v1/lists", home, token: ada)
            let bobs = try await gateway.keyed("a", "POST", "/v1/lists", home, token: bob)
            #expect(bobs.status == 201 && bobs.text("id") != first.text("id"))
            let other = try await gateway.keyed(
                "a", "POST", "/v1/lists", #"{"name":"Work"}"#, token: ada)
            #expect(other.status == 422)
        }
    }
}
