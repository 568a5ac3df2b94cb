import GatewayDocuments
import ListCRDT
import Ring
import Testing

/// Ada's lists: milk and bread on the first, nothing on the second.
private struct Lists {
    let gateway: GatewayHarness
    let token, home, party, milk, bread: String
    let user: UserID

    static func run(_ body: @escaping @Sendable (Lists) async throws -> Void) async throws {
        try await GatewayHarness.run { gateway in
            let (token, user) = try await gateway.register("ada")
            let (home, party) = try await (
                gateway.groceries(of: token), gateway.groceries(of: token)
            )
            let items = "/v1/lists/\(home)/items"
            let milk = try await gateway.send(
                "POST", items, #"{"name":"milk","target":2}"#, token: token)
            let bread = try await gateway.send("POST", items, #"{"name":"bread"}"#, token: token)
            try await body(
                Lists(
                    gateway: gateway, token: token, home: home, party: party, milk: milk.text("id"),
                    bread: bread.text("id"), user: user))
        }
    }

    @discardableResult
    func send(_ method: String, _ path: String, _ json: String? = nil) async throws
        -> GatewayHarness.Answer
    {
        try await gateway.send(method, "/v1/lists/" + path, json, token: token)
    }

    func transfer(
        _ items: [String], to target: String? = nil, copy: Bool = false, key: String = "",
        as other: String? = nil
    ) async throws -> GatewayHarness.Answer {
        try await gateway.send(
            "POST", "/v1/lists/\(home)/transfer",
            #"{"to":"\#(target ?? party)","items":\#(items),"copy":\#(copy)}"#,
            token: other ?? token, headers: key.isEmpty ? [:] : ["Idempotency-Key": key])
    }

    /// Makes only the first write of a move.
    func copyOnly(_ items: [String], to target: String? = nil, key: String) async throws {
        try isWritable(home, false)
        #expect(try await transfer(items, to: target, key: key).status == 503)
        try isWritable(home, true)
    }

    func needsCarrying(_ list: String) throws -> Bool {
        let document = try #require(DocumentID(hex: list).flatMap(gateway.ring.document))
        return document.hidden.values.contains(where: \.needsCarrying)
    }

    func share(_ list: String, with other: String, as role: String) async throws {
        let invitation = try await send("POST", "\(list)/invitations", #"{"role":"\#(role)"}"#)
        _ = try await gateway.send(
            "POST", "/v1/invitations/\(invitation.text("token"))", token: other)
    }

    func view(_ list: String) throws -> ListView {
        try #require(DocumentID(hex: list).flatMap(gateway.ring.document)).list
    }

    var names: [[String]] {
        get throws { try [home, party].map { try view($0).items.map(\.name) } }
    }

    func isWritable(_ list: String, _ writable: Bool) throws {
        gateway.ring.isWritable(try #require(DocumentID(hex: list)), writable)
    }
}

@Suite("Moving and copying items by the API")
struct TransferTests {
    @Test("Items keep their fields, and their person if that is a member")
    func fields() async throws {
        try await Lists.run { lists in
            let (bob, bobID) = try await lists.gateway.register("bob")
            try await lists.share(lists.home, with: bob, as: "editor")
            try await lists.send(
                "PATCH", "\(lists.home)/items/\(lists.milk)",
                #"{"acquire":1,"unit":"bottles","note":"oat","category":"Dairy","due":"2030-01-07","repeat":"P1W","assignee":"\#(lists.user.hex)"}"#
            )
            try await lists.send(
                "PATCH", "\(lists.home)/items/\(lists.bread)",
                #"{"checked":true,"assignee":"\#(bobID.hex)"}"#)
            let before = try lists.view(lists.home).items[0]
            let answer = try await lists.transfer([lists.bread, lists.milk])
            let after = try lists.view(lists.party).items
            #expect(answer.array("items").map { $0["id"] as? String } == after.map(\.id.hex))
            #expect(try lists.names == [[], ["milk", "bread"]])
            let milk = try #require(after.first)
            #expect(milk.quantity == before.quantity && milk.quantity?.acquired == 1)
            #expect([milk.unit, milk.note, milk.category] == ["bottles", "oat", "Dairy"])
            #expect([milk.due?.text, milk.repetition?.text] == ["2030-01-07", "P1W"])
            #expect(after.map(\.assignee) == [lists.user, nil] && after.last?.checked == true)
        }
    }

    @Test("A repeat with its key has the first one's answer", arguments: [false, true])
    func repeated(copy: Bool) async throws {
        try await Lists.run { lists in
            let both = [lists.milk, lists.bread]
            let ids = try await withThrowingTaskGroup(of: [String].self) { group in
                for _ in 0..<4 {
                    group.addTask {
                        try await lists.transfer(both, copy: copy, key: "a").array("items")
                            .compactMap { $0["id"] as? String }
                    }
                }
                return try await group.reduce(into: Set<[String]>()) { $0.insert($1) }
            }
            #expect(ids == [try lists.view(lists.party).items.map(\.id.hex)])
            #expect(try await lists.transfer(both, copy: copy, key: "a").array("items").count == 2)
            #expect(try lists.names == [copy ? ["milk", "bread"] : [], ["milk", "bread"]])
            let anew = try await lists.transfer(both, copy: copy, key: "b")
            #expect(anew.status == (copy ? 200 : 404))
            #expect(try lists.names[1].count == (copy ? 4 : 2))
        }
    }

    @Test(
        "Whichever write fails, the item is on a list; a repeat ends the move",
        arguments: ["", "a"])
    func failing(key: String) async throws {
        try await Lists.run { lists in
            try lists.isWritable(lists.party, false)
            #expect(try await lists.transfer([lists.milk], key: key).code == "not_confirmed")
            #expect(try lists.names == [["milk", "bread"], []])
            let late = try #require(lists.gateway.ring.submissions.last)
            try lists.isWritable(lists.party, true)
            try lists.isWritable(lists.home, false)
            #expect(try await lists.transfer([lists.milk], key: key).code == "not_confirmed")
            #expect(try lists.names == [["milk", "bread"], ["milk"]])
            try lists.isWritable(lists.home, true)
            #expect(try await lists.transfer([lists.milk], key: key).status == 200)
            _ = await lists.gateway.ring.write(late)
            #expect(try lists.names == [["bread"], ["milk"]])
            #expect(try lists.view(lists.party).items.first?.quantity?.target == 2)
        }
    }

    @Test("What is changed between the two writes moves along")
    func changed() async throws {
        try await Lists.run { lists in
            try await lists.copyOnly([lists.milk, lists.bread], key: "a")
            let milk = "\(lists.home)/items/\(lists.milk)"
            try await lists.send("PATCH", milk, #"{"note":"oat","acquire":1}"#)
            let answer = try await lists.transfer([lists.milk, lists.bread], key: "a")
            #expect(answer.json["stayed"] as? [String] == [])
            #expect(answer.array("items").map { $0["note"] as? String } == ["oat", nil])
            #expect(try lists.names == [[], ["milk", "bread"]])
            #expect(try lists.view(lists.party).items[0].quantity?.acquired == 1)
            #expect(try !lists.needsCarrying(lists.home))
        }
    }

    @Test(
        "An item stays if the other list does not take its change, and another move merges the two")
    func uncarried() async throws {
        try await Lists.run { lists in
            try await lists.copyOnly([lists.milk, lists.bread], key: "a")
            try await lists.send("PATCH", "\(lists.home)/items/\(lists.milk)", #"{"note":"oat"}"#)
            try lists.isWritable(lists.party, false)
            let answer = try await lists.transfer([lists.milk, lists.bread], key: "a")
            #expect(answer.json["stayed"] as? [String] == [lists.milk])
            #expect(try lists.view(lists.home).items.map(\.note) == ["oat"])
            try lists.isWritable(lists.party, true)
            #expect(try await lists.transfer([lists.milk], key: "b").status == 200)
            #expect(try lists.names == [[], ["bread", "milk"]])
            #expect(try lists.view(lists.party).items.map(\.note) == [nil, "oat"])
        }
    }

    @Test(
        "Of two moves to different lists the later stands, whichever ends first",
        arguments: [false, true], [#"{}"#, #"{"acquire":1}"#])
    func rivals(endsLaterFirst: Bool, editOfEarlierCopy: String) async throws {
        try await Lists.run { lists in
            let office = try await lists.gateway.groceries(of: lists.token)
            let targets = [lists.party, office]
            for target in targets {
                try await lists.copyOnly([lists.milk], to: target, key: target)
            }
            let copy = try lists.view(lists.party).items[0].id.hex
            let edited = try await lists.send(
                "PATCH", "\(lists.party)/items/\(copy)", editOfEarlierCopy)
            for target in endsLaterFirst ? targets.reversed() : targets {
                let answer = try await lists.transfer([lists.milk], to: target, key: target)
                #expect(answer.json["stayed"] as? [String] == [])
            }
            #expect(try lists.names == [["bread"], []])
            let taken = (edited.json["quantity"] as? [String: Int64])?["acquired"]
            #expect(try lists.view(office).items.map(\.quantity?.acquired) == [taken])
            #expect(try !lists.needsCarrying(lists.home) && !lists.needsCarrying(lists.party))
        }
    }

    @Test("Moves to three lists at once end on one")
    func atOnce() async throws {
        try await Lists.run { lists in
            var targets = [lists.party]
            for _ in 0..<2 { targets.append(try await lists.gateway.groceries(of: lists.token)) }
            try await withThrowingDiscardingTaskGroup { group in
                for target in targets {
                    group.addTask { _ = try await lists.transfer([lists.milk], to: target) }
                }
            }
            let names = try ([lists.home] + targets).flatMap { try lists.view($0).items }
            #expect(names.map(\.name) == ["bread", "milk"])
        }
    }

    @Test("A request that is refused changes neither list, and a viewer may only copy")
    func refused() async throws {
        try await Lists.run { lists in
            let (milk, none) = ([lists.milk], String(repeating: "1", count: 32))
            for items in [[], milk + milk, ["milk"]] {
                #expect(try await lists.transfer(items).code == "invalid_field")
            }
            #expect(try await lists.transfer(milk + [none]).code == "item_not_found")
            #expect(try await lists.transfer(milk, to: lists.home).code == "invalid_field")
            #expect(try await lists.transfer(milk, to: none).code == "list_not_found")
            let bob = try await lists.gateway.register("bob").token
            let bobs = try await lists.gateway.groceries(of: bob)
            #expect(try await lists.transfer(milk, to: bobs).code == "forbidden")
            #expect(try await lists.transfer(milk, to: bobs, copy: true, as: bob).status == 403)
            for list in [lists.home, lists.party] {
                try await lists.share(list, with: bob, as: "viewer")
            }
            #expect(try await lists.transfer(milk, copy: true, as: bob).code == "forbidden")
            #expect(try await lists.transfer(milk, to: bobs, as: bob).code == "forbidden")
            #expect(try await lists.transfer(milk, to: bobs, copy: true, as: bob).status == 200)
            try await lists.send("DELETE", lists.party)
            #expect(try await lists.transfer(milk).code == "invalid_field")
            #expect(try lists.names == [["milk", "bread"], []])
            #expect(try lists.view(bobs).items.map(\.name) == ["milk"])
        }
    }

    @Test("A list takes all of the items or none")
    func full() async throws {
        try await Lists.run { lists in
            let (id, replica) = (try #require(DocumentID(hex: lists.party)), ReplicaID(rawValue: 7))
            let entries = (1..<UInt64(ListLimits.items)).map { counter in
                let dot = Dot(replica, counter)
                let version = Version(dot: dot, fields: Fields())
                return (
                    EntryKey(.items, EntryID(dot: dot)),
                    EntryDelta(covered: Context([dot]), versions: [version])
                )
            }
            let write = Submission.Write(
                document: id, delta: Delta(kind: .list, entries: entries), isLogged: false)
            _ = await lists.gateway.ring.write(
                Submission(
                    author: lists.user, username: "ada", replica: replica, trace: 0, writes: [write]
                ))
            #expect(try await lists.transfer([lists.milk, lists.bread]).code == "limit_exceeded")
            #expect(try lists.view(lists.home).items.count == 2)
        }
    }
}
