import Bus
import Foundation
import GatewayDocuments
import GatewayHTTP
import ListCRDT
import Testing

@Suite("Items that have left, in the API")
struct RemovalTests {
    enum Way: CaseIterable { case removed, moved, withdrawn }

    /// Milk, for a recipe, is due and has a photo. Then it leaves, and only bread is listed.
    private func plant(_ way: Way, in list: LinkedList) async throws -> (
        id: String, recipe: String, photo: String
    ) {
        let recipe = Identifier(high: 3, low: 3).hex
        let photo = try await list.gateway.send(
            "PUT", "\(list.path)/items/\(list.add("bread", as: list.ada.token).text("id"))/photo",
            token: list.ada.token, type: "image/jpeg", bytes: PhotoTests.jpeg())
        try await list.owner("DELETE", "/items/\(photo.text("id"))/photo")
        let key = EntryKey(.items, EntryID(high: 7, low: 7))
        let leaving: [FieldChange] =
            switch way {
            case .removed: [.removal]
            case .moved: [.set(.list, .string(Identifier(high: 8, low: 8).hex)), .countsNoEdit]
            case .withdrawn: [.set(.withdrawn, .bool(true)), .countsNoEdit]
            }
        let texts: [(Field, String)] = [
            (.name, "milk"), (.due, "2020-01-06"), (.photo, photo.text("photo")), (.recipe, "Cake"),
            (.recipeID, recipe),
        ]
        try await list.offline { device in
            for changes in [texts.map { .set($0, .string($1)) }, leaving] {
                device.edit(list.id, key, changes, now: wallClockMilliseconds())
            }
        }
        try #require(list.stored.entry(key)?.isListed == false)
        return (key.id.hex, recipe, photo.text("photo"))
    }

    @Test("No reader shows an unlisted item", arguments: Way.allCases)
    func readers(way: Way) async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let milk = try await plant(way, in: list)
            let guest = try await list.enter("Gil").token
            for token in [list.ada.token, guest] {
                let shown = try await gateway.send("GET", list.path, token: token)
                for part in ["items", "rows"] {
                    #expect(shown.array(part).map { $0["name"] as? String } == ["bread"])
                }
                let summary = try await gateway.send("GET", "/v1/lists", token: token).array(
                    "lists")
                for count in ["itemCount", "openCount", "rowCount", "openRowCount"] {
                    #expect(summary.first?[count] as? Int == 1, "\(count)")
                }
            }
            let photos = try await gateway.send("GET", list.path + "/photos", token: guest)
            #expect(photos.json["photos"] as? [String] == [])
            #expect(!list.stored.usedPhotos.map(\.hex).contains(milk.photo))

            let token = try await gateway.send(
                "POST", "/v1/tokens", #"{"name":"tasks"}"#, token: list.ada.token)
            let login = Data("ada:\(token.text("token"))".utf8).base64EncodedString()
            let tasks = try await gateway.send(
                "REPORT", "/v1/caldav/lists/\(list.id.hex)/",
                """
                <c:calendar-query xmlns="DAV:" xmlns:c="urn:ietf:params:xml:ns:caldav"><prop>\
                <c:calendar-data/></prop><c:filter><c:comp-filter name="VCALENDAR"/></c:filter>\
                </c:calendar-query>
                """, headers: ["Authorization": "Basic \(login)", "Depth": "1"])
            let text = String(decoding: tasks.body, as: UTF8.self)
            #expect(text.contains("bread") && !text.contains("milk"))
        }
    }

    @Test("No request finds an unlisted item, or brings it back", arguments: Way.allCases)
    func requests(way: Way) async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let milk = try await plant(way, in: list)
            let (item, before) = ("/items/\(milk.id)", list.stored)
            let transfer =
                #""to":"\#(try await gateway.groceries(of: list.ada.token))","items":["\#(milk.id)"]"#
            let requests: [LinkedList.Request] = [
                ("PATCH", item, #"{"checked":true}"#), ("DELETE", item, nil),
                ("GET", item + "/photo", nil), ("DELETE", item + "/photo", nil),
                ("DELETE", "/ingredients/\(milk.recipe)", nil),
                ("POST", "/transfer", "{\(transfer)}"),
                ("POST", "/transfer", #"{\#(transfer),"copy":true}"#),
            ]
            for (method, below, body) in requests {
                #expect(
                    try await list.owner(method, below, body).code == "item_not_found", "\(below)")
            }
            let after = #"{"name":"tea","after":"\#(milk.id)"}"#
            #expect(try await list.owner("POST", "/items", after).code == "invalid_field")
            #expect(list.stored == before)

            let bread = before.list.items[0].id.hex
            try await list.owner(
                "PATCH", "/items/\(bread)", #"{"note":"rye","wishes":["\#(milk.id)"]}"#)
            let added = try await list.owner("POST", "/items", #"{"text":"milk"}"#)
            #expect(added.array("rows").map { $0["wishes"] as? [String] } == [[added.text("id")]])
            #expect(list.stored.hidden == before.hidden)
        }
    }

    @Test("A repeat finds no item that has been removed since")
    func repeated() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            func add() async throws -> GatewayHarness.Answer {
                try await gateway.send(
                    "POST", list.path + "/items", #"{"name":"milk"}"#, token: list.ada.token,
                    headers: ["Idempotency-Key": "a"])
            }
            try await list.owner("DELETE", "/items/\(add().text("id"))")
            #expect(try await add().code == "item_not_found")
        }
    }

    @Test("An edit that ends its item is answered as a success")
    func endingEdit() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let eggs = try await list.owner(
                "POST", "/items", #"{"text":"Cake\nServes 8\n3 eggs\n2 lemons"}"#)
            let item = "/items/\(eggs.text("id"))"
            try await list.owner("PATCH", item, #"{"note":"brown"}"#)
            try await list.owner("DELETE", "/ingredients/\(eggs.text("recipeId"))")
            #expect(list.stored.list.items.map(\.note) == ["brown"])
            #expect(try await list.owner("PATCH", item, #"{"note":null}"#).status == 200)
            #expect(list.stored.list.items.isEmpty)
        }
    }
}
