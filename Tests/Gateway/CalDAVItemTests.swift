import Accounts
import Bus
import GatewayDocuments
import GatewayHTTP
import ListCRDT
import Ring
import Testing

@Suite("CalDAV for items that leave their list, or get another amount")
struct CalDAVItemTests {
    @Test("A sync token tells of a removal once, and not of the upkeep that follows")
    func removal() async throws {
        try await TaskApp.run { app in
            try await app.dav("PUT", app.home, "a", TaskApp.todo("a", "SUMMARY:tea"))
            let key = EntryKey(.items, try #require(app.items(app.home).first).id)
            let listed = try await app.changes(app.home)
            try await app.api("DELETE", "\(app.home)/items/\(key.id.hex)")
            let removed = try await app.changes(app.home, since: listed.token)
            #expect(removed.changed == [] && removed.removed == ["a"])
            #expect(try await app.dav("GET", app.home, "a").status == 404)

            let rates = RequestRates(
                perSecond: 0, writtenBytesPerDay: GatewayLimits.writtenBytesPerDay)
            let library = Library(ring: app.gateway.ring, rates: rates, now: wallClockMilliseconds)
            for isCompaction in [false, true] {
                _ = try await library.edit(
                    try #require(DocumentID(hex: app.home)), at: key, reading: .whole,
                    by: Caller(user: app.user, username: "ada")
                ) { edit in
                    if isCompaction { return edit.remove(key) }
                    edit.change(key, [.set(.carried, .int(1)), .countsNoEdit])
                }
                let later = try await app.changes(app.home, since: removed.token)
                #expect(later.changed == [] && later.removed == [])
                #expect(try await app.changes(app.home, since: listed.token).removed == ["a"])
            }
        }
    }

    @Test("Deleting one's completed task keeps it once, if somebody has raised it since")
    func raisedAfterTick() async throws {
        try await TaskApp.run { app in
            try await app.dav("PUT", app.home, "a", TaskApp.todo("a", "SUMMARY:2 eggs"))
            let id = try #require(app.items(app.home).first).id.hex
            let ticked = TaskApp.todo("a", "SUMMARY:2 eggs", "STATUS:COMPLETED")
            try await app.dav("PUT", app.home, "a", ticked)
            try await app.api("PATCH", "\(app.home)/items/\(id)", #"{"text":"12 eggs"}"#)
            try await app.dav("DELETE", app.home, "a")
            #expect(try app.items(app.home).map(\.quantity?.remaining) == [10])
            try await app.dav("DELETE", app.home, "a")
            #expect(try app.items(app.home).isEmpty)
        }
    }

    enum Past: CaseIterable { case addedInLarder, addedByApp, moved, movedTwice, movedByApp }

    @Test(
        "A late edit brings an item back with what was done to it before its removal",
        arguments: Past.allCases, [false, true])
    func lateEdit(past: Past, isTicked: Bool) async throws {
        try await TaskApp.run { app in
            if past == .addedByApp {
                try await app.dav("PUT", app.home, "a", TaskApp.todo("a", "SUMMARY:6 eggs"))
            } else {
                try await app.api("POST", "\(app.home)/items", #"{"text":"6 eggs"}"#)
            }
            let (file, text) = try await app.onlyTask(of: app.home)
            var lists = [app.home]
            switch past {
            case .addedInLarder, .addedByApp: break
            case .moved: lists = try await app.transfer(along: [app.home, app.party])
            case .movedTwice:
                lists = try await app.transfer(along: [app.home, app.party, app.makeList()])
            case .movedByApp:
                try await app.dav("PUT", app.party, file, text)
                try await app.dav("DELETE", app.home, file)
                lists = [app.party]
            }
            let last = try #require(lists.last)
            let eggs = try #require(app.items(last).first).id
            let change = #"{"target":20,"checked":\#(isTicked)}"#
            try await app.api("PATCH", "\(last)/items/\(eggs.hex)", change)
            try await app.api("DELETE", "\(last)/items/\(eggs.hex)")
            for _ in 1...2 {
                #expect(try await app.dav("PUT", lists[0], file, Self.noted(text)).status < 300)
                let items = try lists.flatMap(app.items)
                #expect(items.map(\.id) == [eggs] && items.first?.note == "big")
                #expect(items.first?.quantity?.target == 20 && items.first?.checked == isTicked)
            }
        }
    }

    @Test("A late note and a late tick follow an item through two moves")
    func twoMoves() async throws {
        try await TaskApp.run { app in
            try await app.api("POST", "\(app.home)/items", #"{"text":"6 eggs"}"#)
            let (file, text) = try await app.onlyTask(of: app.home)
            let lists = try await app.transfer(along: [app.home, app.party, app.makeList()])
            let ticked = Self.noted(text).replacing(/STATUS:.*/, with: "STATUS:COMPLETED")
            for sent in [Self.noted(text), ticked] {
                try await app.dav("PUT", app.home, file, sent)
                #expect(try lists.map { try app.items($0).map(\.note) } == [[], [], ["big"]])
            }
            #expect(try app.items(lists[2]).map(\.checked) == [true])
        }
    }

    @Test("A late edit does not open a bought item that a new one has replaced")
    func replaced() async throws {
        try await TaskApp.run { app in
            let eggs = try await app.api("POST", "\(app.home)/items", #"{"text":"6 eggs"}"#)
            let (file, text) = try await app.onlyTask(of: app.home)
            try await app.api(
                "PATCH", "\(app.home)/items/\(eggs.text("id"))", #"{"checked":true}"#)
            try await app.api("POST", "\(app.home)/items", #"{"text":"3 eggs"}"#)
            #expect(try app.items(app.home).count == 1)
            try await app.dav("PUT", app.home, file, Self.noted(text))
            let open = try app.items(app.home).filter { !$0.checked }
            #expect(open.map(\.quantity?.target) == [3])
        }
    }

    private static func noted(_ text: String) -> String {
        text.replacing("END:VTODO", with: "DESCRIPTION:big\nEND:VTODO")
    }

    @Test("A task that is added again is a new item, and a late tick of it adds no third")
    func addedAgain() async throws {
        try await TaskApp.run { app in
            try await app.dav(
                "PUT", app.home, "a", TaskApp.todo("a", "SUMMARY:tax", "DESCRIPTION:old"))
            try await app.dav("DELETE", app.home, "a")
            #expect(
                try await app.dav("PUT", app.home, "a", TaskApp.todo("a", "SUMMARY:rent")).status
                    == 201)
            let rent = try #require(app.items(app.home).first)
            #expect(rent.name == "rent" && rent.note == nil)

            try await app.api("PATCH", "\(app.home)/items/\(rent.id.hex)", #"{"checked":true}"#)
            try await app.api("DELETE", "\(app.home)/items/\(rent.id.hex)")
            let done = TaskApp.todo("a", "SUMMARY:rent", "STATUS:COMPLETED")
            #expect(try await app.dav("PUT", app.home, "a", done).status == 204)
            #expect(try app.items(app.home).isEmpty)
        }
    }

    @Test("A task from Larder that moves with its subtask keeps its UID, and edits follow it")
    func subtask() async throws {
        try await TaskApp.run { app in
            try await app.api("POST", "\(app.home)/items", #"{"name":"cake"}"#)
            let file = try #require(await app.changes(app.home).changed.first)
            let uid = String(file.dropLast(".ics".count))
            let flour = TaskApp.todo("a", "SUMMARY:flour", "RELATED-TO:\(uid)")
            try await app.dav("PUT", app.home, "a", flour)
            let empty = try await app.changes(app.party).token

            try await app.transfer(from: app.home, to: app.party)
            let cake = try await app.text(app.party, file)
            #expect(cake.contains("UID:\(uid)\n"))
            #expect(try await app.text(app.party, "a").contains("RELATED-TO:\(uid)\n"))
            let arrived = try await app.changes(app.party, since: empty)
            #expect(Set(arrived.changed) == [file, "a"] && arrived.removed == [])

            try await app.transfer(from: app.party, to: app.home)
            #expect(
                Set(try await app.changes(app.party, since: arrived.token).removed) == [file, "a"])
            try await app.dav("PUT", app.party, file, cake.replacing(":cake", with: ":pie"))
            #expect(try await app.text(app.home, file).contains("SUMMARY:pie"))
            #expect(try app.items(app.party).isEmpty)
        }
    }

    @Test(
        "A new amount opens or ticks a row, unless the same request changes its status",
        arguments: [
            (#"{"checked":true}"#, "6 eggs", "COMPLETED", "6 eggs (✓ 4)", "NEEDS-ACTION"),
            (#"{"checked":true}"#, "6 eggs", "NEEDS-ACTION", "6 eggs", "NEEDS-ACTION"),
            (#"{"acquire":2}"#, "2 eggs (✓ 2)", "NEEDS-ACTION", "2 eggs", "COMPLETED"),
            (#"{"acquire":2}"#, "6 eggs", "COMPLETED", "6 eggs", "COMPLETED"),
        ])
    func amount(edit: String, title: String, status: String, newTitle: String, newStatus: String)
        async throws
    {
        try await TaskApp.run { app in
            let eggs = try await app.api(
                "POST", "\(app.home)/items", #"{"name":"eggs","target":4}"#)
            try await app.api("PATCH", "\(app.home)/items/\(eggs.text("id"))", edit)
            let file = try #require(await app.changes(app.home).changed.first)
            let sent = try await app.text(app.home, file)
                .replacing(/SUMMARY:.*/, with: "SUMMARY:" + title)
                .replacing(/STATUS:.*/, with: "STATUS:" + status)
            for _ in 1...2 {
                #expect(try await app.dav("PUT", app.home, file, sent).status == 204)
                let lines = try await app.text(app.home, file).split(separator: "\n")
                #expect(
                    lines.contains("SUMMARY:\(newTitle)") && lines.contains("STATUS:\(newStatus)"))
                #expect(try app.items(app.home).map(\.checked) == [newStatus == "COMPLETED"])
            }
        }
    }
}
