import Accounts
import Bus
import Foundation
import GatewayDocuments
import GatewayHTTP
import ListCRDT
import Ring
import SyncProtocol
import Testing

/// Everything that had left Ada's list before the link was made has the word “secret” in it.
@Suite("What a guest reads of a list's past")
struct GuestViewTests {
    private struct Household {
        var list: LinkedList
        var milk = ""
        var device: Device

        var stored: Document { list.gateway.ring.document(list.id) ?? Document(kind: .list) }

        /// Milk was bought before, is listed again, and has had its note overwritten.
        init(_ gateway: GatewayHarness) async throws {
            list = try await LinkedList(gateway)
            device = Device(Caller(user: list.ada.user, username: "ada"), replica: 1)
            try await buy(#"{"name":"secret test","note":"secret of the note"}"#)
            try await buy(#"{"name":"milk"}"#)
            milk = try await add(#"{"name":"milk","note":"secret wish"}"#)
            try await list.owner("PATCH", "/items/\(milk)", #"{"note":"organic"}"#)
            let typo = try await add(#"{"name":"secret typo"}"#)
            try await list.owner("DELETE", "/items/\(typo)")
        }

        func add(_ json: String) async throws -> String {
            try await list.owner("POST", "/items", json).text("id")
        }

        func buy(_ json: String) async throws {
            let item = try await add(json)
            try await list.owner("PATCH", "/items/\(item)", #"{"checked":true}"#)
            try await list.owner("DELETE", "/items/\(item)")
        }

        mutating func invite() async throws -> LinkedList.Guest {
            list.link = try await list.owner("POST", "/links", #"{"role":"editor"}"#)
            return try await list.enter("Gil")
        }

        /// Pushes one edit from a device of Ada's.
        mutating func push(
            _ key: EntryKey, _ changes: [FieldChange], seeing seen: Document, from replica: UInt32,
            aheadBy milliseconds: UInt64 = 0
        ) async throws {
            device = Device(device.caller, replica: replica)
            device.documents[list.id] = seen
            device.edit(list.id, key, changes, now: wallClockMilliseconds() + milliseconds)
            #expect(try await sync(device.request([list.id]), list.ada.token).status == .ok)
        }

        func sync(_ request: SyncRequest, _ token: String) async throws -> SyncResponse.Part {
            let answer = try await list.gateway.send(
                "POST", "/v1/sync", token: token, type: SyncFormat.mediaType,
                bytes: request.encoded())
            return try #require(try SyncResponse(decoding: Array(answer.body)).documents.first)
        }

        func pull(since: Context, _ token: String) async throws -> Delta {
            let part = SyncRequest.Part(id: list.id, kind: .list, context: since)
            let request = SyncRequest(replica: ReplicaID(rawValue: 1), documents: [part])
            let answer = try await sync(request, token)
            #expect(answer.status == .ok)
            return answer.delta ?? Delta(kind: .list)
        }

        /// What a bridge passes on.
        func live(_ delta: Delta, for guest: LinkedList.Guest) throws -> Delta {
            let link = try #require(EntryID(hex: list.link.text("id")))
            let rights = Guest(
                list: list.id, link: link, host: list.ada.user, username: guest.username)
            let user = try #require(UserID(hex: guest.id))
            let change = LiveChange(
                document: list.id, author: list.ada.user, username: "ada", atMilliseconds: .max,
                trace: 0, delta: delta)
            switch try #require(GuestView(of: user, guest: rights, in: stored)).passing(change) {
            case .all: return delta
            case .part(let part): return try Delta(decoding: part.delta.encoded())
            case .nothing: return Delta(kind: .list)
            }
        }

        func get(_ path: String, _ token: String) async throws -> GatewayHarness.Answer {
            let answer = try await list.gateway.send("GET", list.path + path, token: token)
            #expect(answer.status == 200)
            return answer
        }

        func products(_ token: String) async throws -> [String] {
            try await get("/products", token).array("products").compactMap {
                $0["name"] as? String
            }.sorted()
        }

        func product(_ name: String) throws -> EntryKey {
            let found = stored.entries.first {
                $0.key.collection == .products && $0.value.shown[.name]?.text == name
            }
            return try #require(found).key
        }

        /// The ways of reading that give a secret away. Each context lacks one operation.
        func leaks(to token: String) async throws -> Set<String> {
            var ways: Set<String> = []
            for path in ["", "/history?limit=1000", "/products"] {
                let text = String(decoding: try await get(path, token).body, as: UTF8.self)
                if text.contains("secret") { ways.insert(path) }
            }
            if try await pull(since: Context(), token).hasSecret { ways.insert("whole") }
            let all = stored.context
            for dot in all.dots(limit: 100) ?? [] {
                let delta = try await pull(since: all.subtracting(Context(dot)), token)
                if delta.hasSecret { ways.insert("log") }
            }
            return ways
        }
    }

    @Test("No way of reading tells a guest what had left the list, and a member reads it all")
    func past() async throws {
        try await GatewayHarness.run { gateway in
            var home = try await Household(gateway)
            let guest = try await home.invite()
            #expect(try await home.leaks(to: guest.token).isEmpty)
            #expect(try await home.products(guest.token) == ["milk"])
            var copy = Document(kind: .list)
            copy.merge(try await home.pull(since: Context(), guest.token))
            #expect(copy.context == home.stored.context)
            #expect(copy.list.items == home.stored.list.items)

            let bob = try await gateway.register("bob")
            let body = #"{"token":"\#(guest.pass)"}"#
            _ = try await gateway.send("POST", "/v1/links/join", body, token: bob.token)
            #expect(
                try await home.leaks(to: bob.token) == [
                    "/history?limit=1000", "/products", "whole", "log",
                ])
        }
    }

    @Test("A guest gets what happens after the link was made")
    func present() async throws {
        try await GatewayHarness.run { gateway in
            var home = try await Household(gateway)
            let guest = try await home.invite()
            var copy = Document(kind: .list)
            copy.merge(try await home.pull(since: Context(), guest.token))
            try await home.list.owner("PATCH", "/items/\(home.milk)", #"{"note":"any"}"#)
            gateway.ring.forgetCounts()
            copy.merge(try await home.pull(since: copy.context, guest.token))
            #expect(!gateway.ring.reads.contains { $0.what == .whole })
            let latest = try await home.get("/history", guest.token).array("changes").first
            #expect(latest?["from"] as? String == "organic" && latest?["to"] as? String == "any")

            try await home.buy(#"{"name":"tea"}"#)
            copy.merge(try await home.pull(since: copy.context, guest.token))
            #expect(copy.context == home.stored.context)
            #expect(copy.hidden.count == 1 && copy.entries.count(in: .products) == 2)
            #expect(try await home.products(guest.token) == ["milk", "tea"])
        }
    }

    @Test(
        "What has left since the link leaves a guest's copy, and still merges with a late edit",
        arguments: [false, true])
    func leaving(isLive: Bool) async throws {
        try await GatewayHarness.run { gateway in
            var home = try await Household(gateway)
            let guest = try await home.invite()
            let (list, before) = (home.list, home.stored)
            let milk = EntryKey(.items, try #require(EntryID(hex: home.milk)))
            var copy = Document(kind: .list)
            copy.merge(try await home.pull(since: Context(), guest.token))
            let pushes: [[FieldChange]] = [
                [.set(.checked, .bool(true)), .removal], [.set(.note, .string("any"))],
            ]
            var newcomer = Document(kind: .list)
            for push in pushes {
                let delta = try await list.offline(seeing: before) { device in
                    for change in push {
                        device.edit(list.id, milk, [change], now: wallClockMilliseconds() + 1)
                    }
                }
                copy.merge(
                    try await isLive
                        ? home.live(delta, for: guest) : home.pull(since: copy.context, guest.token)
                )
                #expect(copy.list.items == home.stored.list.items)
                // Its first sync comes between the removal and the late edit.
                newcomer.merge(try await home.pull(since: newcomer.context, guest.token))
                #expect(newcomer.list.items == home.stored.list.items)
            }
            #expect(copy.item(milk.id)?.checked == true && copy.item(milk.id)?.note == "any")
        }
    }

    @Test(
        "A removal that arrives after the link reaches a guest, with its entry unless it is older",
        arguments: [0, 60_000] as [UInt64])
    func lateRemoval(age: UInt64) async throws {
        try await GatewayHarness.run { gateway in
            var home = try await Household(gateway)
            let guest = try await home.invite()
            var copy = Document(kind: .list)
            copy.merge(try await home.pull(since: Context(), guest.token))
            var following = copy
            let (list, milk) = (home.list, try #require(EntryID(hex: home.milk)))
            let delta = try await list.offline {
                $0.edit(
                    list.id, EntryKey(.items, milk), [.removal],
                    now: wallClockMilliseconds() + 1 - age)
            }
            following.merge(try home.live(delta, for: guest))
            copy.merge(try await home.pull(since: copy.context, guest.token))
            #expect(copy.list.items.isEmpty && copy.context == home.stored.context)
            #expect(following.list.items.isEmpty)
            let first = try await home.pull(since: Context(), guest.token)
            #expect(first.touches(.items) == (age == 0) && !first.hasSecret)
        }
    }

    @Test("What had left before the link stays hidden when its entry is written again")
    func rewritten() async throws {
        try await GatewayHarness.run { gateway in
            var home = try await Household(gateway)
            let party = try await gateway.groceries(of: home.list.ada.token)
            let ids = [
                try await home.add(#"{"name":"secret gift"}"#),
                try await home.add(#"{"name":"secret pills"}"#),
                try await home.add(#"{"name":"secret herb"}"#),
            ]
            let keys = ids.compactMap { EntryID(hex: $0) }.map { EntryKey(.items, $0) }
            let (offline, id) = (home.stored, home.list.id)
            let withdrawal: [FieldChange] = [.set(.withdrawn, .bool(true)), .countsNoEdit]
            try await home.list.owner(
                "POST", "/transfer", jsonText(["to": party, "items": [ids[0]]]))
            try await home.list.owner("DELETE", "/items/\(ids[1])")
            try await home.list.offline {
                $0.edit(id, keys[2], withdrawal, now: wallClockMilliseconds())
            }
            let guest = try await home.invite()

            let later: [(EntryKey, [FieldChange], seen: Document?)] = [
                (keys[0], [.set(.carried, .int(1)), .countsNoEdit], nil),
                (keys[0], [.set(.list, .string(party)), .countsNoEdit], nil),
                (keys[1], [.removal], offline), (keys[2], withdrawal, offline),
            ]
            for (key, changes, seen) in later {
                let delta = try await home.list.offline(seeing: seen) {
                    $0.edit(id, key, changes, now: wallClockMilliseconds() + 1_000)
                }
                #expect(try !home.live(delta, for: guest).hasSecret)
                #expect(try await home.leaks(to: guest.token).isEmpty)
            }
            let changes = try await home.get("/history", guest.token).array("changes")
            #expect(!changes.contains { $0["action"] as? String == "moved" })
        }
    }

    @Test("Later edits do not carry the past to a guest")
    func laterEdits() async throws {
        try await GatewayHarness.run { gateway in
            var home = try await Household(gateway)
            let late = try await home.add(#"{"name":"secret pills"}"#)
            let offline = home.stored
            try await home.list.owner("DELETE", "/items/\(late)")
            let guest = try await home.invite()

            let old = try home.product("secret test")
            try await home.push(old, [.set(.hidden, .bool(true))], seeing: home.stored, from: 1)
            // Renaming a product writes its note again, under new stamps.
            try await home.push(
                EntryKey(.products, EntryID(high: 7, low: 7)),
                [.set(.name, .string("test")), .set(.note, .string("secret of the note"))],
                seeing: home.stored, from: 2)
            var remover = Device(home.device.caller, replica: 3)
            remover.documents[home.list.id] = offline
            remover.remove(home.list.id, EntryKey(.items, try #require(EntryID(hex: late))))
            let request = remover.request([home.list.id])
            #expect(try await home.sync(request, home.list.ada.token).status == .ok)
            #expect(try await home.leaks(to: guest.token).isEmpty)
        }
    }

    @Test("Values that have lost, outdated tasks and records from a fast clock stay hidden")
    func remains() async throws {
        try await GatewayHarness.run { gateway in
            var home = try await Household(gateway)
            let tea = EntryKey(.items, EntryID(high: 7, low: 1))
            let sent: [FieldChange] = [
                .set(.name, .string("tea")), .set(.note, .string("secret blend")),
                .set(.calendarState, .string("{}")),
                .set(Field.calendarText[0], .bytes(Array("DESCRIPTION:secret blend".utf8))),
            ]
            try await home.push(tea, sent, seeing: home.stored, from: 1)
            let before = home.stored
            try await home.push(
                tea, [.set(.note, .string("green"))], seeing: before, from: 2, aheadBy: 1_000)
            try await home.push(tea, [.set(.checked, .bool(true))], seeing: before, from: 3)
            try await home.push(
                EntryKey(.moved, EntryID(high: 7, low: 2)), [.set(.name, .string("secret gift"))],
                seeing: home.stored, from: 4, aheadBy: 50_000)
            let guest = try await home.invite()
            #expect(try await home.leaks(to: guest.token).isEmpty)
            var copy = Document(kind: .list)
            copy.merge(try await home.pull(since: Context(), guest.token))
            #expect(copy.item(tea.id)?.note == "green" && copy.item(tea.id)?.checked == true)
        }
    }

    @Test("A guest who adds and buys a thing neither recalls its old product nor resets its count")
    func guessing() async throws {
        try await GatewayHarness.run { gateway in
            var home = try await Household(gateway)
            for _ in 1...3 { try await home.buy(#"{"name":"pills","note":"secret dose"}"#) }
            let guest = try await home.invite()
            let added = try await gateway.send(
                "POST", "\(home.list.path)/items", #"{"text":"pills"}"#, token: guest.token)
            #expect(added.status == 201)
            #expect(try await home.leaks(to: guest.token).isEmpty)

            var device = try guest.device()
            device.edit(
                home.list.id, try home.product("pills"),
                [.set(.name, .string("pills")), .set(.uses, .int(1))],
                now: wallClockMilliseconds() + 1_000)
            #expect(try await home.sync(device.request([home.list.id]), guest.token).status == .ok)
            #expect(try await home.leaks(to: guest.token).isEmpty)
            let all = try await home.get("/products", home.list.ada.token).array("products")
            #expect(all.first { $0["name"] as? String == "pills" }?["uses"] as? Int == 3)
        }
    }
}

extension Delta {
    fileprivate var hasSecret: Bool {
        entries.flatMap(\.value.versions).flatMap(\.fields.registers).contains {
            let value = $0.content.value
            return (value.text ?? String(decoding: value.data ?? [], as: UTF8.self))
                .contains("secret")
        }
    }
}
