import Foundation
import Testing

@Suite("Fields and parameters that cannot be read as they were meant")
struct FieldTypeTests {
    private static let bins = #"{"name":"Bins","due":"2027-01-04","repeat":"P1W","target":2}"#

    @Test("A change with a field of the wrong type is refused whole, and the answer names it")
    func change() async throws {
        try await ItemPlanTests.run { gateway, items, ada, _ in
            let made = try await gateway.send("POST", items, Self.bins, token: ada)
            let item = "\(items)/\(made.text("id"))"
            for (field, value) in [
                ("postpone", #""true""#), ("skip", "1"), ("startAgain", #""yes""#),
                ("rule", #"{"FREQ":"DAILY"}"#), ("language", #"["de"]"#),
                ("quantity", #""3""#), ("quantity", #"{"target":"3"}"#),
                ("updatedAt", "1799000000"), ("updatedAt", #""yesterday""#),
                ("seen", #"{"amounts":[],"checked":false,"due":"4 January"}"#),
            ] {
                let body = #"{"due":"2027-01-06","\#(field)":\#(value)}"#
                let answer = try await gateway.send("PATCH", item, body, token: ada)
                #expect(answer.code == "invalid_field", "\(body)")
                #expect((answer.error["message"] as? String)?.contains("`\(field)") == true)
            }
            #expect(
                try await gateway.send("PATCH", item, "{}", token: ada).text("due") == "2027-01-04")
        }
    }

    @Test("So is a new item, also if its `repeat` or `weekdays` contradict its `rule`")
    func add() async throws {
        try await ItemPlanTests.run { gateway, items, ada, _ in
            let rule = #""rule":"FREQ=WEEKLY;BYDAY=MO,TH""#
            for (fields, status) in [
                (#""rule":7"#, 422), (#""language":7"#, 422), (#""language":"tlh""#, 201),
                (#"\#(rule),"repeat":"P1D""#, 422), (#"\#(rule),"weekdays":["TU"]"#, 422),
                (#"\#(rule),"repeat":"P1W","weekdays":["MO","TH"]"#, 201),
            ] {
                let body = #"{"name":"Bins",\#(fields)}"#
                let answer = try await gateway.send("POST", items, body, token: ada)
                #expect(answer.status == status, "\(body)")
            }
        }
    }

    @Test("A new `quantity` counts unless `updatedAt` is outdated, however that time is written")
    func updateTime() async throws {
        try await ItemPlanTests.run { gateway, items, ada, _ in
            let made = try await gateway.send("POST", items, Self.bins, token: ada)
            let current = made.text("updatedAt").replacing("Z", with: "+00:00")
            for (time, target) in [("2020-01-01T00:00:00Z", 2), (current, 5)] {
                let body = #"{"quantity":{"target":5},"updatedAt":"\#(time)"}"#
                let answer = try await gateway.send(
                    "PATCH", "\(items)/\(made.text("id"))", body, token: ada)
                #expect((answer.json["quantity"] as? [String: Int])?["target"] == target)
            }
        }
    }

    @Test("A parameter that is given twice is refused")
    func repeatedParameter() async throws {
        try await ItemPlanTests.run { gateway, items, ada, _ in
            let id = try await gateway.send("POST", items, Self.bins, token: ada).text("id")
            let path = "\(items)/\(id)?wishes=\(id)&wishes=\(id)"
            #expect(try await gateway.send("DELETE", path, token: ada).code == "invalid_field")
        }
    }
}
