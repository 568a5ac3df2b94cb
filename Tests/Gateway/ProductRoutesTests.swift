import Foundation
import Testing

@Suite("Products, shops and weekdays over HTTP")
struct ProductRoutesTests {
    private typealias Send =
        @Sendable (_ method: String, _ below: String, _ json: String?) async throws ->
        GatewayHarness.Answer

    private static func run(_ body: @escaping @Sendable (Send) async throws -> Void) async throws {
        try await GatewayHarness.run { gateway in
            let (ada, _) = try await gateway.register("ada")
            let list = try await gateway.groceries(of: ada)
            try await body { try await gateway.send($0, "/v1/lists/\(list)\($1)", $2, token: ada) }
        }
    }

    @Test("What was bought comes back with all but its note, and the history has no word of it")
    func remembered() async throws {
        try await Self.run { send async throws in
            let shop = try await send("POST", "/shops", #"{"name":"Market"}"#).text("id")
            let first = try await send(
                "POST", "/items", #"{"text":"500 g coffee","note":"beans","shops":["market"]}"#)
            let item = "/items/\(first.text("id"))"
            _ = try await send("PATCH", item, #"{"category":"Cellar"}"#)
            #expect(
                try await send("GET", "/products", nil).array("products").map { $0["uses"] as? Int }
                    == [0])
            _ = try await send("PATCH", item, #"{"checked":true}"#)
            _ = try await send("DELETE", item, nil)
            let again = try await send("POST", "/items", #"{"text":"coffee","checked":false}"#)
            #expect(again.array("rows").map { $0["text"] as? String } == ["500 g coffee"])
            #expect(again.json["note"] is NSNull && again.text("category") == "Cellar")
            #expect(again.json["shops"] as? [String] == [shop])
            _ = try await send("PATCH", "/items/\(again.text("id"))", #"{"checked":true}"#)
            _ = try await send("POST", "/items", #"{"text":"coffee"}"#)
            let products = try await send("GET", "/products", nil).array("products")
            #expect(products.map { [$0["uses"] as? Int, $0["target"] as? Int] } == [[2, 500]])
            let fields = try await send("GET", "/history", nil).array("changes").compactMap {
                $0["field"] as? String
            }
            #expect(!fields.isEmpty && !fields.contains { $0.hasPrefix("field") })
        }
    }

    @Test("The longest text still replaces as many ticked items")
    func neverRefused() async throws {
        try await Self.run { send async throws in
            let lines = (1...300).map { "thing no. \($0)" }.joined(separator: #"\n"#)
            for checked in [true, false] {
                #expect(
                    try await send("POST", "/items", #"{"text":"\#(lines)","checked":\#(checked)}"#)
                        .status == 201)
            }
            #expect(try await send("GET", "", nil).array("items").count == 300)
        }
    }

    @Test("Shops are added once, renamed and removed, but the usual one stays")
    func shops() async throws {
        try await Self.run { send async throws in
            let made = try await send("POST", "/shops", #"{"name":" Market "}"#)
            let again = try await send("POST", "/shops", #"{"name":"market"}"#)
            #expect(
                [made.status, again.status] == [201, 200] && again.text("id") == made.text("id"))
            let (shop, usual) = (
                "/shops/\(made.text("id"))", "/shops/\(String(repeating: "0", count: 32))"
            )
            #expect(try await send("PATCH", shop, #"{"name":"Bakery"}"#).text("name") == "Bakery")
            #expect(try await send("PATCH", usual, #"{"name":"Corner"}"#).text("name") == "Corner")
            #expect(try await send("PATCH", shop, #"{"name":"corner"}"#).status == 422)
            for name in [" ", String(repeating: "n", count: 501)] {
                #expect(try await send("POST", "/shops", #"{"name":"\#(name)"}"#).status == 422)
            }
            #expect(try await send("DELETE", usual, nil).status == 422)
            #expect(try await send("DELETE", shop, nil).status == 204)
            #expect(try await send("PATCH", shop, #"{"name":"Back"}"#).code == "shop_not_found")
            #expect(
                try await send("GET", "", nil).array("shops").map { $0["name"] as? String } == [
                    "Corner"
                ])
        }
    }

    @Test("Days stand beside a weekly `repeat`, and a program that knows none leaves them")
    func weekdays() async throws {
        try await Self.run { send async throws in
            let made = try await send(
                "POST", "/items", #"{"text":"bins every Monday and Thursday","today":"2026-03-03"}"#
            )
            #expect(made.text("repeat") == "P1W" && made.text("due") == "2026-03-05")
            let item = "/items/\(made.text("id"))"
            #expect(
                try await send("PATCH", item, #"{"checked":true,"today":"2026-03-05"}"#).text("due")
                    == "2026-03-09")
            for (body, wanted) in [
                (#""repeat":"P1W""#, "P1W MO TH"), (#""repeat":"P1M","weekdays":["MO"]"#, "P1M"),
                (#""repeat":"P1W""#, "P1W"), (#""repeat":null"#, ""),
                (#""weekdays":["SU","SA"]"#, "P1W SA SU"), (#""weekdays":[]"#, "P1W"),
            ] {
                let answer = try await send("PATCH", item, "{\(body)}")
                let days = try #require(answer.json["weekdays"] as? [String])
                #expect(([answer.text("repeat")] + days).joined(separator: " ") == wanted)
            }
            #expect(try await send("PATCH", item, #"{"weekdays":["Monday"]}"#).status == 422)
        }
    }

    @Test("An item that is given days is due on one of them, unless it is given a date too")
    func dated() async throws {
        try await Self.run { send async throws in
            let made = try await send(
                "POST", "/items", #"{"name":"bins","weekdays":["MO","TH"],"today":"2026-03-03"}"#)
            #expect(made.text("due") == "2026-03-05")
            for (body, due) in [
                (#""weekdays":["WE","TH"]"#, "2026-03-05"), (#""weekdays":["FR"]"#, "2026-03-06"),
                (#""weekdays":["SA"],"due":"2026-03-04""#, "2026-03-04"),
            ] {
                let json = #"{\#(body),"today":"2026-03-03"}"#
                #expect(
                    try await send("PATCH", "/items/\(made.text("id"))", json).text("due") == due)
            }
        }
    }
}
