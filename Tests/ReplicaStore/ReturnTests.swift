import ItemRules
import ListCRDT
import ReplicaCore
import ReplicaStore
import SyncProtocol
import TestSupport
import Testing

@Suite("Devices return what a restored server has lost")
struct ReturnTests {
    let server = ModelServer(takesReturns: true)

    /// Syncs until nothing is left to exchange, and expects that a new device gets the same.
    private func expectWhole(_ list: DocumentID, on devices: [Device]) async throws {
        for device in devices + devices { #expect(try await device.sync().pending == 0) }
        let fresh = try await Device(server)
        try await fresh.sync()
        for device in devices + [fresh] {
            #expect(try await device.store.storedDocument(list) == server.document(list))
            #expect(try await device.store.lists().map(\.trouble) == [nil])
        }
    }

    @Test("What was made, changed, counted, moved and removed since the backup is as it was")
    func everything() async throws {
        let (one, other) = (try await Device(server), try await Device(server))
        let list = try await one.newList("Party")
        let kept = try await one.add("milk", to: list, target: 3)
        let moved = try await one.add("tea", to: list)
        let removed = try await one.add("salt", to: list)
        try await one.sync()
        try await other.sync()
        let old = server.backup
        for clock in [server.clock, one.clock, other.clock] { clock.advance(60_000) }
        let changedAt = server.clock.now

        try await one.change(kept, of: list, .add(.quantity, 2))
        try await other.change(kept, of: list, .set(.note, .string("fresh")))
        try await one.add("bread", to: list)
        try await one.store.edit { try $0.move(moved, of: list, after: nil) }
        try await other.store.edit { try $0.removeItem(removed, of: list) }
        for device in [one, other, one] { try await device.sync() }
        let before = try #require(server.document(list))
        #expect(before.list.items.map(\.name) == ["tea", "milk", "bread"])

        server.restore(old)
        let report = try await one.sync()
        #expect(report.returned.count == 5)
        #expect(report.returned.sinceMilliseconds == changedAt)
        try await expectWhole(list, on: [one])
        #expect(server.document(list) == before, "one device that knows everything is enough")
        try await expectWhole(list, on: [one, other])
        #expect(server.document(list) == before)
    }

    @Test("A list that was purged while its owner restored it offline stays on the device")
    func purged() async throws {
        let device = try await Device(server)
        let list = try await device.newList("Party")
        try await device.add("milk", to: list)
        try await device.store.edit { try $0.edit(list, .head, [.set(.trashed, .bool(true))]) }
        try await device.sync()
        try await device.store.edit { try $0.edit(list, .head, [.set(.trashed, .bool(false))]) }
        server.purge(list)
        for _ in 0..<2 {
            #expect(try await device.sync().outcome == .complete)
            #expect(try await device.names(list) == ["milk"])
            #expect(try await device.store.status().troubles.map(\.status) == [.forbidden])
        }
    }

    @Test("An edit from the future does not keep its list from being returned")
    func wrongClock() async throws {
        let device = try await Device(server)
        try await device.sync()
        let old = server.backup
        let list = try await device.newList("Party")
        try await device.sync()
        server.restore(old)
        device.clock.advance(365 * 24 * 3_600_000)
        try await device.add("milk", to: list)
        try await expectWhole(list, on: [device])
        #expect(server.document(list)?.list.items.map(\.name) == ["milk"])
    }

    @Test("A move to a list that the server has lost arrives with the list")
    func moveToLostList() async throws {
        let device = try await Device(server)
        let source = try await device.newList("Groceries")
        try await device.add("milk", to: source)
        try await device.sync()
        let old = server.backup
        let target = try await device.newList("Party")
        try await device.sync()
        server.restore(old)
        _ = try await device.store.edit {
            try $0.transfer(
                $0.rows(named: ["milk"], in: source), from: source, to: target, copying: false)
        }
        #expect(try await device.sync().stayed.isEmpty)
        #expect(
            [source, target].map { server.document($0)?.list.items.map(\.name) } == [[], ["milk"]])
    }

    @Test("A list that the server has lost as a whole comes back, with the edits that wait")
    func wholeList() async throws {
        let device = try await Device(server)
        try await device.sync()
        let old = server.backup
        let list = try await device.newList("Party")
        let milk = try await device.add("milk", to: list)
        try await device.sync()
        server.restore(old)
        try await device.change(milk, of: list, .set(.checked, .bool(true)))
        try await device.add("bread", to: list)
        #expect(try await device.sync().returned.count == 2, "making the list, and the milk")
        try await expectWhole(list, on: [device])
        #expect(server.document(list)?.list.items.map(\.checked) == [true, false])
    }

    @Test("A return is told once, whichever answer is lost", arguments: 1...6, [true, false])
    func toldOnce(lost: Int, hasWaitingEdit: Bool) async throws {
        let device = try await Device(server)
        try await device.sync()
        let old = server.backup
        let list = try await device.newList("Party")
        try await device.add("milk", to: list)
        try await device.sync()
        server.restore(old)
        if hasWaitingEdit { try await device.add("bread", to: list) }
        device.transport.set(.init(lostAnswer: device.transport.requests.count + lost))
        #expect(try await device.sync().returned.count + device.sync().returned.count == 2)
        device.transport.set(.init())
        try await expectWhole(list, on: [device])
    }

    @Test("A list comes back also if it was lost while the device found out about a clone")
    func lostWhileFindingOut() async throws {
        let device = try await Device(server)
        try await device.sync()
        let (server, old) = (server, server.backup)
        let list = try await device.newList("Party")
        try await device.sync()
        device.transport.set(.init(lostAnswers: 100))
        try await device.add("milk", to: list)
        try await device.sync()
        server.tellsUnheard(false)
        device.transport.set(.init(then: { server.restore(old) }))
        for _ in 0..<2 { try await device.sync() }
        try await expectWhole(list, on: [device])
        #expect(server.document(list)?.list.items.map(\.name) == ["milk"])
    }

    @Test("A long list comes back in several requests, none of them too large")
    func parts() async throws {
        let device = try await Device(server)
        try await device.sync()
        let old = server.backup
        let list = try await device.newList("Party")
        let note = String(repeating: "long ", count: 200)
        try await device.store.edit { writer in
            for number in 0..<1_000 {
                _ = try writer.add(.init(name: "item \(number)", note: note), to: list)
            }
        }
        try await device.sync()
        server.restore(old)
        let asked = device.transport.requests.count
        #expect(try await device.sync().returned.count == 1_001)
        try await expectWhole(list, on: [device])
        let returned = device.transport.requests.dropFirst(asked).filter { request in
            request.documents.contains { $0.isReturn && $0.delta?.isEmpty == false }
        }
        #expect(returned.count >= 3)
        #expect(returned.allSatisfy { $0.encoded().count < SyncFormat.requestBytesMax })
    }

    @Test(
        "Requests are lost, and most servers put back again and again: in the end all is there, and nothing that was removed",
        arguments: 0..<rounds(UInt64(12), full: 32))
    func storm(seed: UInt64) async throws {
        var random = SeededRandom(seed: seed)
        let (losesAnswers, isPutBack) = (seed % 2 == 0, seed % 4 > 0)
        let devices = try await Device.three(server, seed: seed)
        let list = try await devices[0].newList("Party")
        for device in devices { try await device.sync() }
        var backups = [server.backup]
        // The items that each device has edited without hearing yet that it arrived.
        var waiting: [Set<String>] = [[], [], []]
        for step in 0..<60 {
            let index = Int(random.next() % 3)
            let device = devices[index]
            let items = try await device.view(list).items
            switch random.next() % 10 {
            case 0...2:
                try await device.add("item \(step)", to: list)
                waiting[index].insert("item \(step)")
            case 3:
                guard let item = items.randomElement(using: &random) else { continue }
                try await device.change(item.id, of: list, .set(.checked, .bool(!item.checked)))
                waiting[index].insert(item.name)
            case 4 where items.count > 5:
                let item = items[Int(random.next() % UInt64(items.count))]
                try await device.store.edit { try $0.removeItem(item.id, of: list) }
            case 4...7:
                device.transport.set(
                    .init(lostRequests: 10, lostAnswers: losesAnswers ? 20 : 0, repeated: 20))
                if try await device.sync().pending == 0 { waiting[index] = [] }
            case 8: backups.append(server.backup)
            case 9 where isPutBack:
                server.restore(backups[Int(random.next() % UInt64(backups.count))])
            default: continue
            }
        }
        var all = Document(kind: .list)
        for device in devices {
            device.transport.set(.init())
            all.merge(try #require(try await device.store.storedDocument(list)).asDelta)
        }
        let names = Set(all.list.items.map(\.name))
        // A server that got a removal back from a device does not know what was removed. If an
        // answer about that was lost, its maker cannot tell it from a clone's, and makes it again.
        let doubtful: Set<String> =
            losesAnswers && isPutBack ? waiting.reduce(into: []) { $0.formUnion($1) } : []
        for device in devices + devices {
            #expect(try await device.sync().pending == 0, "seed \(seed)")
        }
        for device in devices {
            let document = try await device.store.storedDocument(list)
            #expect(document == server.document(list), "seed \(seed)")
            let shown = Set(document?.list.items.map(\.name) ?? [])
            #expect(shown.isSuperset(of: names), "seed \(seed)")
            #expect(shown.subtracting(names).isSubset(of: doubtful), "seed \(seed)")
            #expect(try await device.store.status().refused.isEmpty, "seed \(seed)")
        }
    }
}
