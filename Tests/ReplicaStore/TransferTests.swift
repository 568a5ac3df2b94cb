import ItemRules
import ListCRDT
import ListCommands
import ReplicaCore
import ReplicaStore
import SyncProtocol
import Testing

extension Device {
    func transfer(
        _ names: String..., from source: DocumentID, to target: DocumentID, copying: Bool = false
    ) async throws {
        _ = try await store.edit { writer in
            try writer.transfer(
                writer.rows(named: names, in: source), from: source, to: target, copying: copying)
        }
    }
}

@Suite("Moving and copying items to another list")
struct TransferTests {
    let server = ModelServer()
    let device: Device
    let home, party: DocumentID
    let milk: EntryID

    init() async throws {
        device = try await Device(server)
        (home, party) = (try await device.newList("Home"), try await device.newList("Party"))
        milk = try await device.add("milk", to: home, target: 2)
        try await device.add("bread", to: home)
        try await device.sync()
    }

    /// The names on both lists, as the server has them.
    private var stored: [[String]] {
        [home, party].map { server.document($0)?.list.items.map(\.name) ?? [] }
    }

    private var shown: [[String]] {
        get async throws { try await [device.names(home), device.names(party)] }
    }

    @Test("A move shows at once, and one sync completes it")
    func move() async throws {
        try await device.add("milk", to: home, target: 3)
        try await device.transfer("milk", "milk", from: home, to: party)
        #expect(try await shown == [["bread"], ["milk", "milk"]])
        let report = try await device.sync(.pending)
        #expect(report.outcome == .complete && report.pending == 0 && report.stayed.isEmpty)
        #expect(stored == [["bread"], ["milk", "milk"]])
        #expect(server.document(party)?.list.rows.map(\.counted?.target) == [5])
    }

    @Test(
        "A live update that follows a missed one is no late edit, and a real one is still merged",
        arguments: [false, true], [false, true])
    func missedUpdate(isMoved: Bool, hasLateEdit: Bool) async throws {
        let other = try await Device(server, seed: 2)
        try await other.sync()
        if hasLateEdit { try await other.change(milk, of: home, .text(.note, "oat")) }
        try await device.change(milk, of: home, .set(.checked, .bool(true)))
        try await device.sync()
        let missedCount = device.transport.requests.count
        if isMoved {
            try await device.transfer("milk", from: home, to: party)
        } else {
            try await device.store.edit { [home, milk] writer in
                _ = try writer.run(.clearTicked([ShownRow([milk])]), on: home)
            }
        }
        try await device.sync()
        var edited: [DocumentID] = []
        for part in device.transport.requests.dropFirst(missedCount).flatMap(\.documents) {
            guard let delta = part.delta else { continue }
            edited += try await other.store.join(delta, into: part.id)
        }
        #expect(edited == (isMoved && hasLateEdit ? [party] : []))
        try await other.sync()
        #expect(stored[0] == (hasLateEdit && !isMoved ? ["milk", "bread"] : ["bread"]))
        let kept = server.document(isMoved ? party : home)?.list.items.first { $0.name == "milk" }
        #expect(kept?.checked == (isMoved || hasLateEdit ? true : nil))
        #expect(kept?.note == (hasLateEdit ? "oat" : nil))
    }

    @Test("A copy leaves the item, and a failed move changes neither list")
    func copy() async throws {
        try await device.transfer("milk", from: home, to: party, copying: true)
        await #expect(throws: CancellationError.self) {
            try await device.store.edit { [home, party] writer in
                let rows = try writer.rows(named: ["bread"], in: home)
                _ = try writer.transfer(rows, from: home, to: party, copying: false)
                throw CancellationError()
            }
        }
        try await device.sync()
        #expect(try await shown == [["milk", "bread"], ["milk"]])
        #expect(try await shown == stored)
    }

    @Test("An item keeps those of its shops whose names the other list has")
    func shops() async throws {
        let ids = (1...3).map { EntryID(high: 9, low: $0) }
        let shops = [(home, "Market"), (home, "Kiosk"), (party, "market")]
        try await device.store.edit { writer in
            for (id, (list, name)) in zip(ids, shops) {
                try writer.edit(list, EntryKey(.shops, id), [.set(.name, .string(name))])
            }
        }
        let both = try #require(ShopSet([ids[0], ids[1]]))
        try await device.change(milk, of: home, .set(.shops, .string(both.text)))
        try await device.transfer("milk", from: home, to: party)
        #expect(try await device.view(party).items.map { $0.shops?.ids } == [[ids[2]]])
    }

    @Test("A device that stops after any request leaves the item on a list, and goes on later")
    func stopped() async throws {
        try await device.transfer("milk", from: home, to: party)
        device.transport.set(.init(lostAnswers: 100))
        try await device.sync()
        #expect(stored == [["milk", "bread"], ["milk"]])
        device.transport.set(.init())
        try await device.sync(.only([home]))
        #expect(stored == [["milk", "bread"], ["milk"]], "it has not heard of the copy")
        try device.store.close()
        let again = try await Device(server, folder: device.folder)
        #expect(try await again.names(home) == ["bread"])
        try await again.sync()
        #expect(stored == [["bread"], ["milk"]])
    }

    enum Refusal: CaseIterable { case removed, viewer, full, lost, trashed }

    @Test("An item that the other list does not take never leaves", arguments: Refusal.allCases)
    func refused(_ refusal: Refusal) async throws {
        try await device.transfer("milk", from: home, to: party)
        switch refusal {
        case .removed: server.shutOut(party, true)
        case .viewer: server.refuse(party, .forbidden)
        case .full: server.refuse(party, .invalid)
        case .lost: server.restore(server.backup.filter { $0.key != party })
        case .trashed:
            let other = try await Device(server)
            try await other.sync()
            try await other.store.edit { [party] in try $0.setTrashed(party, true) }
            try await other.sync()
        }
        #expect(try await device.sync().stayed == ["milk"])
        #expect(try await device.view(home).items.first?.id == milk)
        #expect(try await device.sync().stayed.isEmpty)
        #expect(stored[0] == ["milk", "bread"])
    }

    @Test("An item is on one list when the trashed target of its move is restored")
    func restoredTarget() async throws {
        let other = try await Device(server)
        try await other.sync()
        try await device.transfer("milk", from: home, to: party)
        for isTrashed in [true, false] {
            try await other.store.edit { [party] in try $0.setTrashed(party, isTrashed) }
            for each in [other, device] { try await each.sync() }
        }
        #expect(stored == [["bread"], ["milk"]])
        #expect(server.document(party)?.list.items.first?.quantity?.target == 2)
    }

    @Test("A move whose operations are made again, after a wrong clock, still ends")
    func replayed() async throws {
        device.clock.advance(3_600_000)
        try await device.add("eggs", to: home, target: 6)
        try await device.transfer("eggs", from: home, to: party)
        #expect(try await device.sync().stayed.isEmpty)
        #expect(stored == [["milk", "bread"], ["eggs"]])
    }

    @Test("What somebody changes meanwhile follows, and what is added again is a new item")
    func changed() async throws {
        try await device.transfer("milk", "bread", from: home, to: party)
        _ = try await device.store.edit { [home] in
            try $0.add([ItemDraft(name: "bread")], to: home, on: .today)
        }
        let other = try await Device(server)
        try await other.sync()
        try await other.change(milk, of: home, .set(.note, .string("oat")))
        try await other.sync()
        try await device.sync()
        #expect(stored == [["bread"], ["milk", "bread"]])
        #expect(try await shown == stored)
        #expect(server.document(party)?.list.items.first?.note == "oat")
    }

    @Test("A late edit or a second move ends on the one moved item", arguments: [false, true])
    func late(movesToo: Bool) async throws {
        let other = try await Device(server)
        try await other.sync()
        try await device.transfer("milk", from: home, to: party)
        try await device.sync()
        try await other.change(milk, of: home, .set(.checked, .bool(true)))
        if movesToo { try await other.transfer("milk", from: home, to: party) }
        #expect(try await other.sync(.pending).pending == 0)
        #expect(stored == [["bread"], ["milk"]])
        let item = try #require(server.document(party)?.list.items.first)
        #expect(item.checked && item.quantity?.target == 2)
    }

    @Test("What has moved does not stay behind when a concurrent edit of it is removed")
    func leavesWhole() async throws {
        let other = try await Device(server)
        try await other.sync()
        try await other.change(milk, of: home, .set(.note, .string("cold")))
        try await other.sync()
        try await other.store.edit { [milk, home] in try $0.removeItem(milk, of: home) }
        try await device.change(milk, of: home, .set(.name, .string("oat milk")))
        try await device.transfer("oat milk", from: home, to: party)
        try await device.store.edit { [party] in
            try $0.perform(.remove, on: $0.rows(named: ["oat milk"], in: party), of: party)
        }
        for each in [device, other] { try await each.sync() }
        #expect(stored == [["bread"], []])
    }

    @Test("A tick that a raise has outgrown counts as taking, and no device writes the merge")
    func outgrown() async throws {
        let other = try await Device(server)
        try await other.sync()
        try await device.store.edit { [home] in
            try $0.perform(
                .change(amount: .stored(target: 12, unit: nil)),
                on: $0.rows(named: ["milk"], in: home), of: home)
        }
        try await device.sync()
        try await other.change(milk, of: home, .set(.checked, .bool(true)))
        try await other.sync()
        let item = try #require(server.document(home)?.item(milk))
        #expect(!item.checked && item.quantity?.remaining == 10 && item.versions == 2)
    }

    @Test("Staples that are copied and ticked every week take no more room after a compaction")
    func weekly() async throws {
        for number in 1...28 { try await device.add("staple \(number)", to: home, target: 2) }
        let staples = try await device.view(home).rows
        var sizes: [Int?] = []
        for _ in 1...10 {
            _ = try await device.store.edit { [home, party] in
                try $0.transfer(staples, from: home, to: party, copying: true)
            }
            let rows = try await device.view(party).rows
            try await device.store.edit { [party] in
                for row in rows { try $0.perform(.tick, on: [row], of: party) }
            }
            try await device.sync()
            #expect(stored[1].count == 30)
            server.compact(party)
            try await device.sync()
            sizes.append(try await device.store.storedDocument(party)?.stored.count)
        }
        #expect(sizes[7] == sizes[9])
    }

    @Test(
        "A new item that is moved and counted with a wrong clock keeps its count",
        arguments: [true, false])
    func wrongClock(goesHome: Bool) async throws {
        let (source, target) = goesHome ? (party, home) : (home, party)
        device.clock.advance(7_200_000)
        try await device.add("jam", to: source, target: 3)
        try await device.transfer("jam", from: source, to: target)
        try await device.store.edit {
            try $0.perform(.take(1), on: $0.rows(named: ["jam"], in: target), of: target)
        }
        #expect(try await device.sync().pending == 0)
        let jams = [source, target].map {
            server.document($0)?.list.items.filter { $0.name == "jam" }
        }
        #expect(jams.map { $0?.map { $0.quantity?.acquired } } == [[], [1]])
    }

    @Test("A late edit is carried once the list that it is for is out of the trash")
    func carriedLater() async throws {
        let other = try await Device(server, seed: 2)
        try await other.sync()
        try await device.transfer("milk", from: home, to: party)
        try await device.sync()
        try await device.store.edit { [party] in try $0.setTrashed(party, true) }
        try await device.sync()
        try await other.sync(.only([party]))
        try await other.change(milk, of: home, .text(.note, "oat"))
        try await other.sync()
        #expect(server.document(party)?.list.items.map(\.note) == [nil])
        try await other.store.edit { [party] in try $0.setTrashed(party, false) }
        try await other.sync()
        #expect(stored == [["bread"], ["milk"]])
        #expect(server.document(party)?.list.items.map(\.note) == ["oat"])
    }

    @Test("No late edit is written to a list that has left the shelf")
    func leftList() async throws {
        let other = try await Device(server, seed: 2)
        try await other.sync()
        try await device.transfer("milk", from: home, to: party)
        try await device.sync()
        _ = try await device.store.edit { [party] in
            try $0.run(editing: []) {
                try $0.run(
                    .write(.remove, to: EntryKey(.items, party)),
                    on: Shelf.document(of: Device.alice))
            }
        }
        try await other.change(milk, of: home, .text(.note, "oat"))
        try await other.sync(.only([home]))
        let known = try await device.store.document(party)?.context
        try await device.sync(.only([home]))
        #expect(try await device.store.document(party)?.context == known)
    }

    @Test("A person is told if the old list refuses the end of a move")
    func refusedEnd() async throws {
        try await device.transfer("milk", from: home, to: party)
        server.refuse(home, .invalid)
        #expect(try await device.sync().refused == 1)
        let refused = try await device.store.status().refused
        #expect(refused.map(\.item) == ["milk"] && refused[0].intent.movesAway)
    }

    @Test("An item that is moved there and back before a sync is there once")
    func andBack() async throws {
        try await device.transfer("milk", from: home, to: party)
        try await device.transfer("milk", from: party, to: home)
        try await device.sync()
        #expect(stored == [["bread", "milk"], []])
    }
}
