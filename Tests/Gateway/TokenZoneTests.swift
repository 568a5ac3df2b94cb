import Foundation
import Testing

@Suite("Today, for a token that has a time zone")
struct TokenZoneTests {
    /// 23:30 on 4 January 2047 in UTC, and 8:30 on the next day in Tokyo.
    private static let milliseconds: UInt64 = 2_430_257_400_000

    private struct Chores {
        let gateway: GatewayHarness
        let path: String
        /// The first has no zone.
        let session, tokyo: String

        func add(_ body: String, as token: String) async throws -> GatewayHarness.Answer {
            try await gateway.send("POST", "\(path)/items", body, token: token)
        }
    }

    private func run(_ body: @escaping @Sendable (Chores) async throws -> Void) async throws {
        try await GatewayHarness.run(now: { Self.milliseconds }) { gateway in
            let session = try await gateway.register("ada").token
            let list = try await gateway.send(
                "POST", "/v1/lists", #"{"name":"Chores","kind":"tasks"}"#, token: session)
            let tokyo = try await gateway.personalToken(of: session, #","timeZone":"Asia/Tokyo""#)
            try await body(
                Chores(
                    gateway: gateway, path: "/v1/lists/\(list.text("id"))", session: session,
                    tokyo: tokyo.text("token")))
        }
    }

    @Test("A tick or a skip is of that day, and looks done on it", arguments: ["checked", "skip"])
    func completed(field: String) async throws {
        try await run { chores in
            let (gateway, tokyo) = (chores.gateway, chores.tokyo)
            let made = try await chores.add(
                #"{"name":"Dishes","due":"2047-01-05","repeat":"P1D"}"#, as: tokyo)
            _ = try await gateway.send(
                "PATCH", "\(chores.path)/items/\(made.text("id"))",
                #"{"\#(field)":true}"#, token: tokyo)
            for (query, isResting) in [("", true), ("?today=2047-01-06", false)] {
                let list = try await gateway.send("GET", chores.path + query, token: tokyo)
                #expect(list.array("rows").first?["resting"] as? Bool == isResting)
            }
            let onThatDay = try await gateway.send(
                "GET", chores.path + "?today=2047-01-05", token: chores.session)
            #expect(onThatDay.array("rows").first?["resting"] as? Bool == true)
            let lists = try await gateway.send("GET", "/v1/lists", token: tokyo).array("lists")
            #expect(lists.first?["openRowCount"] as? Int == 0)
        }
    }

    @Test("A text is read by its calendar and clock, unless the request has its own")
    func text() async throws {
        try await run { chores in
            let vet = try await chores.add(#"{"text":"vet tomorrow"}"#, as: chores.tokyo)
            #expect(vet.text("due") == "2047-01-06")
            let bank = try await chores.add(#"{"text":"bank tomorrow"}"#, as: chores.session)
            #expect(bank.text("due") == "2047-01-05")
            let post = try await chores.add(
                #"{"text":"post tomorrow","today":"2047-03-01"}"#, as: chores.tokyo)
            #expect(post.text("due") == "2047-03-02")
            let call = try await chores.add(#"{"text":"call in 2 hours"}"#, as: chores.tokyo)
            #expect(["due", "time"].map(call.text) == ["2047-01-05", "10:30"])
        }
    }
}
