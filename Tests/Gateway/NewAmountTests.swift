import Foundation
import ListCRDT
import Testing

@Suite("A new amount opens or ticks an item, in the API")
struct NewAmountTests {
    @Test(
        "Raising a ticked item opens it, unless the request says that it is ticked",
        arguments: [(#"{"target":3}"#, false), (#"{"target":3,"checked":true}"#, true)])
    func raising(change: String, staysTicked: Bool) async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let milk = try await list.owner(
                "POST", "/items", #"{"name":"milk","target":2,"checked":true}"#)
            let answer = try await list.owner("PATCH", "/items/\(milk.text("id"))", change)
            #expect(answer.json["checked"] as? Bool == staysTicked)
            #expect(staysTicked || list.stored.list.items[0].quantity?.remaining == 1)
        }
    }

    @Test(
        "What was ticked counts in a larger unit too, whichever request comes first",
        arguments: [
            ("500 g", #""target":1,"unit":"kg""#, 500), ("8 oz", #""target":1,"unit":"lb""#, 8),
            ("8 oz", #""text":"2 lb beef""#, 24), ("2.5 kg", #""target":3,"unit":"kg""#, 500),
        ] as [(String, String, Int64)], [true, false])
    func largerUnit(story: (first: String, change: String, left: Int64), isTickFirst: Bool)
        async throws
    {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            try await list.owner("POST", "/items", #"{"text":"\#(story.first) beef"}"#)
            let row = try #require(await list.owner("GET").array("rows").first)
            let changes = [#""checked":true,"seen":\#(try jsonText(row))"#, story.change]
            for change in isTickFirst ? changes : changes.reversed() {
                try await list.owner("PATCH", "/items/\(row["id"] ?? "")", "{\(change)}")
            }
            let beef = list.stored.list.items[0]
            #expect(!beef.checked && beef.quantity?.remaining == story.left)
        }
    }

    @Test(
        "A new amount keeps what is taken, unless the request starts again",
        arguments: [
            (#"{"target":8}"#, 2), (#"{"target":6}"#, 2), (#"{"text":"8 eggs"}"#, 2),
            (#"{"target":8,"startAgain":true}"#, 0),
        ])
    func keepingCount(change: String, taken: Int64) async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let eggs = try await list.owner(
                "POST", "/items", #"{"name":"eggs","quantity":{"target":6,"acquired":2}}"#)
            try await list.owner("PATCH", "/items/\(eggs.text("id"))", change)
            #expect(list.stored.list.items[0].quantity?.acquired == taken)
        }
    }

    @Test(
        "Lowering a row to what is taken ticks it, in place of an earlier ticked one",
        arguments: [#""text":"2 eggs""#, #""target":2"#])
    func lowering(change: String) async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            try await list.owner("POST", "/items", #"{"name":"eggs","target":4,"checked":true}"#)
            let eggs = try await list.owner(
                "POST", "/items", #"{"name":"eggs","quantity":{"target":6,"acquired":2}}"#
            ).text("id")
            // A second gateway has not cached the list, and reads only what the request asks for.
            try await GatewayHarness.run(key: gateway.key, ring: gateway.ring) { other in
                let answer = try await other.send(
                    "PATCH", "\(list.path)/items/\(eggs)",
                    #"{\#(change),"wishes":["\#(eggs)"]}"#,
                    token: list.ada.token)
                #expect(answer.json["checked"] as? Bool == true)
            }
            #expect(list.stored.list.items.map(\.id.hex) == [eggs])
        }
    }
}
