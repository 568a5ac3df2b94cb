import Foundation
import ListCRDT
import TestSupport
import Testing

@Suite("Moves that a task app makes by adding and deleting")
struct CalDAVMoveTests {
    enum Order: CaseIterable { case addingFirst, deletingFirst, atOnce }

    private static let eggs = TaskApp.todo("a", "SUMMARY:6 eggs")
    /// Has the segments of a JPEG, and no picture.
    private static let jpeg: [UInt8] = [
        0xFF, 0xD8, 0xFF, 0xC0, 0, 11, 8, 0, 1, 0, 1, 1, 1, 0x11, 0, 0xFF, 0xDA, 0, 2, 0, 0xFF,
        0xD9,
    ]

    /// Adds the eggs, and gives them what no task has.
    @discardableResult
    private func addEggs(_ app: TaskApp) async throws -> ItemView {
        try await app.dav("PUT", app.home, "a", Self.eggs)
        let path = "\(app.home)/items/\(try #require(app.items(app.home).first).id.hex)"
        try await app.api("POST", "\(app.party)/shops", #"{"name":"Farm"}"#)
        let shop = try await app.api("POST", "\(app.home)/shops", #"{"name":"Farm"}"#).text("id")
        try await app.api(
            "PATCH", path, #"{"acquire":2,"assignee":"\#(app.user.hex)","shops":["\#(shop)"]}"#)
        _ = try await app.gateway.send(
            "PUT", "/v1/lists/\(path)/photo", token: app.session, type: "image/jpeg",
            bytes: Self.jpeg)
        let item = try #require(app.items(app.home).first)
        try #require(item.photo != nil)
        return item
    }

    private func move(
        _ text: String, _ order: Order, from source: String, to target: String, file: String = "a",
        in app: TaskApp
    ) async throws {
        @Sendable func add() async throws {
            #expect(try await app.dav("PUT", target, file, text).status == 201)
        }
        @Sendable func delete() async throws {
            #expect(try await app.dav("DELETE", source, "a").status == 204)
        }
        switch order {
        case .addingFirst: _ = try await (add(), delete())
        case .deletingFirst: _ = try await (delete(), add())
        case .atOnce:
            async let adding: Void = add()
            _ = try await (delete(), adding)
            try await eventually {
                try app.items(target).map(\.wasMoved) == [true] && app.items(source).isEmpty
            }
        }
    }

    @Test(
        "The item keeps all that a task lacks, and late edits follow it", arguments: Order.allCases)
    func moved(order: Order) async throws {
        try await TaskApp.run { app in
            let before = try await addEggs(app)
            let other = try await app.withNewToken()
            let stale = try await other.text(app.home, "a")
            try await move(Self.eggs, order, from: app.home, to: app.party, in: app)

            let items = try app.items(app.party)
            let eggs = try #require(items.first)
            #expect(try items.count == 1 && app.items(app.home).isEmpty)
            #expect(eggs.quantity == before.quantity && eggs.assignee == app.user)
            #expect(eggs.shops?.ids.count == 1 && eggs.photo == before.photo)
            try await app.api("GET", "\(app.party)/photos/\(eggs.photo?.hex ?? "")")
            let left = try app.document(app.home).entry(EntryKey(.items, before.id))
            #expect(left?.shown.movedTo?.hex == app.party)

            let noted = stale.replacing("SUMMARY", with: "DESCRIPTION:brown\nSUMMARY")
            #expect(try await other.dav("PUT", app.home, "a", noted).status == 204)
            #expect(try app.items(app.party).map(\.note) == ["brown"])
        }
    }

    @Test(
        "Edits on the way are merged with others', also under a new UID",
        arguments: [Order.addingFirst, .deletingFirst], ["a", "b"])
    func edited(order: Order, uid: String) async throws {
        try await TaskApp.run { app in
            let id = try await addEggs(app).id.hex
            let text = try await app.text(app.home, "a")
                .replacing("UID:a", with: "UID:\(uid)\nDESCRIPTION:brown")
            try await app.api("PATCH", "\(app.home)/items/\(id)", #"{"text":"12 eggs"}"#)
            try await move(text, order, from: app.home, to: app.party, file: uid, in: app)
            let lines = try await app.text(app.party, uid).split(separator: "\n")
            #expect(lines.contains("SUMMARY:12 eggs (✓ 2)") && lines.contains("UID:\(uid)"))
            #expect(try app.items(app.party).map(\.note) == ["brown"])
        }
    }

    @Test(
        "A packed item moves, though deleting keeps it, and moves back before it is fetched",
        arguments: [Order.addingFirst, .deletingFirst], [Order.addingFirst, .deletingFirst])
    func back(there: Order, back: Order) async throws {
        try await TaskApp.run { app in
            try await app.api("PATCH", app.home, #"{"kind":"packing"}"#)
            let tent = TaskApp.todo("a", "SUMMARY:tent", "STATUS:COMPLETED")
            try await app.dav("PUT", app.home, "a", tent)
            let ids = try app.items(app.home).map(\.id)
            try await move(tent, there, from: app.home, to: app.party, in: app)
            #expect(
                try app.items(app.home).isEmpty && app.items(app.party).map(\.checked) == [true])
            try await move(tent, back, from: app.party, to: app.home, in: app)
            #expect(try app.items(app.party).isEmpty && app.items(app.home).map(\.id) == ids)
        }
    }

    @Test(
        "A task that Larder has moved is moved back by a PUT that looks like a late edit",
        arguments: ["a", "b"])
    func backAfterLarder(file: String) async throws {
        try await TaskApp.run { app in
            let before = try await addEggs(app)
            try await app.transfer(from: app.home, to: app.party)
            let noted = TaskApp.todo("a", "SUMMARY:6 eggs", "DESCRIPTION:brown")
            #expect(try await app.dav("PUT", app.home, file, noted).status == 204)
            #expect(try await app.dav("DELETE", app.party, "a").status == 204)
            try await eventually { try await app.dav("GET", app.home, file).status == 200 }
            let eggs = try #require(app.items(app.home).first)
            #expect(eggs.id == before.id && eggs.note == "brown" && eggs.photo == before.photo)
            #expect(try app.items(app.party).isEmpty)

            try await app.transfer(from: app.home, to: app.party)
            #expect(try await app.dav("DELETE", app.party, file).status == 204)
            #expect(try app.items(app.home).isEmpty && app.items(app.party).isEmpty)
        }
    }

    @Test("A task that Larder has moved meanwhile ends on one list", arguments: [true, false])
    func racingLarder(addsFirst: Bool) async throws {
        try await TaskApp.run { app in
            let before = try await addEggs(app)
            let text = try await app.text(app.home, "a")
            let trip = try await app.gateway.send(
                "POST", "/v1/lists", #"{"name":"Trip"}"#, token: app.session
            ).text("id")
            try await app.transfer(from: app.home, to: app.party)
            if !addsFirst { #expect(try await app.dav("DELETE", app.home, "a").status == 404) }
            #expect(try await app.dav("PUT", trip, "a", text).status == 201)
            if addsFirst { #expect(try await app.dav("DELETE", app.home, "a").status == 204) }
            #expect(try app.items(trip).map(\.photo) == [before.photo])
            #expect(try app.items(app.home).isEmpty && app.items(app.party).isEmpty)
        }
    }

    enum Sign: CaseIterable { case seen, etagOfPut, etagOfDelete, otherClient }

    @Test("A late edit and a removal are no move if anything tells so", arguments: Sign.allCases)
    func removedAfterLateEdit(sign: Sign) async throws {
        try await TaskApp.run { app in
            try await addEggs(app)
            let text = sign == .seen ? try await app.text(app.home, "a") : Self.eggs
            let old = try await app.dav("GET", app.home, "a").headers["etag"]
            try await app.transfer(from: app.home, to: app.party)
            let noted = text.replacing("SUMMARY", with: "DESCRIPTION:brown\nSUMMARY")
            try await app.dav("PUT", app.home, "a", noted, etag: sign == .etagOfPut ? old : nil)
            #expect(try app.items(app.party).map(\.note) == ["brown"])
            // Its next PUT has to tell that it has the task from this list.
            let served = try await app.text(app.party, "a")
            #expect(served.contains("X-LARDER-SEEN") && !served.contains(noted))

            let new = try await app.dav("GET", app.party, "a").headers["etag"]
            let client = sign == .otherClient ? try await app.withNewToken() : app
            try await client.dav("DELETE", app.party, "a", etag: sign == .etagOfDelete ? new : nil)
            #expect(try app.items(app.home).isEmpty && app.items(app.party).isEmpty)
        }
    }

    @Test("All wishes of a row move, also those that a DELETE leaves")
    func row() async throws {
        try await TaskApp.run { app in
            try await app.dav("PUT", app.home, "a", Self.eggs)
            try await app.api("POST", "\(app.home)/items", #"{"name":"eggs","target":4}"#)
            try await app.api("POST", "\(app.party)/items", #"{"name":"eggs","target":1}"#)
            let text = try await app.text(app.home, "a")
            try await move(text, .deletingFirst, from: app.home, to: app.party, in: app)
            #expect(try app.items(app.home).isEmpty)
            #expect(try app.items(app.party).map(\.quantity?.target) == [1, 6, 4])
        }
    }

    @Test("The ETag of the copy holds for one more edit")
    func etag() async throws {
        try await TaskApp.run { app in
            try await addEggs(app)
            let etag = try #require(await app.dav("PUT", app.party, "a", Self.eggs).headers["etag"])
            try await app.dav("DELETE", app.home, "a")
            let noted = TaskApp.todo("a", "SUMMARY:6 eggs", "DESCRIPTION:brown")
            for status in [204, 412] {
                #expect(
                    try await app.dav("PUT", app.party, "a", noted, etag: etag).status == status)
            }
            #expect(try app.items(app.party).map(\.note) == ["brown"])
        }
    }

    @Test(
        "A copy leaves its original, and is an item of its own once either is edited",
        arguments: [false, true])
    func copy(editsOriginal: Bool) async throws {
        try await TaskApp.run { app in
            let original = try await addEggs(app)
            try await app.dav("PUT", app.party, "a", Self.eggs)
            #expect(try app.items(app.home) == [original])
            if editsOriginal {
                let done = TaskApp.todo("a", "SUMMARY:6 eggs", "STATUS:COMPLETED")
                try await app.dav("PUT", app.home, "a", done)
            } else {
                let id = try #require(app.items(app.party).first).id.hex
                try await app.api("PATCH", "\(app.party)/items/\(id)", #"{"note":"white"}"#)
            }
            let copies = try app.items(app.party)
            #expect(try await app.dav("DELETE", app.home, "a").status == 204)
            #expect(try app.items(app.home).isEmpty && app.items(app.party) == copies)
        }
    }

    @Test("A token for one list takes nothing from the other, and the same title is no move")
    func unrelated() async throws {
        try await TaskApp.run { app in
            try await addEggs(app)
            try await app.dav("DELETE", app.home, "a")
            try await app.dav("PUT", app.party, "b", TaskApp.todo("b", "SUMMARY:6 eggs"))
            let confined = try await app.withNewToken(#"{"name":"one","lists":["\#(app.party)"]}"#)
            #expect(try await confined.dav("PUT", app.party, "a", Self.eggs).status == 201)
            #expect(try app.items(app.party).map(\.assignee) == [nil, nil])
        }
    }
}
