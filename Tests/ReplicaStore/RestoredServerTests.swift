import ListCRDT
import ReplicaStore
import SyncProtocol
import TestSupport
import Testing

@Suite("A server restored from a backup, and devices that know more than it does")
struct RestoredServerTests {
    let server = ModelServer()

    /// Makes two edits: checks the milk, which the server had, and adds bread.
    private func edit(_ list: DocumentID, on device: Device) async throws {
        let milk = try await device.store.item(named: "milk", in: list)
        try await device.change(milk, of: list, .set(.checked, .bool(true)))
        try await device.add("bread", to: list)
    }

    /// Expects that the whole list can be read, that both edits still wait to be sent, and that
    /// nothing was set aside.
    private func expectKept(_ list: DocumentID, on device: Device, _ trouble: SyncStatus)
        async throws
    {
        #expect(try await device.names(list) == ["milk", "bread"])
        #expect(try await device.view(list).items.first?.checked == true)
        #expect(try await device.store.pendingCount() == 2)
        #expect(try await device.store.status().refused.isEmpty)
        let shown = try await device.store.lists()
        #expect(shown.map(\.name) == ["Party"])
        #expect(shown.map(\.trouble) == [trouble])
    }

    @Test(
        "A list made after the backup stays on the device, whole, with edits made since; a newer backup gets them",
        arguments: [true, false])
    func unknownList(isAskedFirst: Bool) async throws {
        let device = try await Device(server)
        try await device.sync()
        let old = server.backup
        let list = try await device.newList("Party")
        try await device.add("milk", to: list)
        try await device.sync()
        let newer = server.backup

        server.restore(old)
        if isAskedFirst { try await device.sync() }
        try await edit(list, on: device)
        #expect(try await device.sync(.pending).outcome == .complete)
        try await expectKept(list, on: device, .gone)

        let asked = device.transport.requests.count
        #expect(try await device.sync().outcome == .complete)
        let requests = device.transport.requests.dropFirst(asked)
        // The first sync of everything also finds out about the shelf, and offers it in a second one.
        #expect(requests.count == (isAskedFirst ? 1 : 2))
        #expect(
            requests.flatMap(\.documents).allSatisfy { $0.delta?.isEmpty != false },
            "what it cannot take is not sent again")

        server.restore(newer)
        #expect(try await device.sync().pending == 0)
        #expect(server.document(list)?.list.items.map(\.name) == ["milk", "bread"])
        #expect(server.document(list)?.list.items.first?.checked == true)
        #expect(try await device.store.lists().map(\.trouble) == [nil])
    }

    @Test(
        "An older state of a list is joined, never taken for it; edits of what it lacks wait, and are not set aside"
    )
    func olderState() async throws {
        let (author, device) = (try await Device(server), try await Device(server))
        let list = try await author.newList("Party")
        try await author.sync()
        let old = server.backup
        try await author.add("milk", to: list)
        try await author.sync()
        try await device.sync()
        let newer = server.backup

        server.restore(old)
        try await device.sync()
        #expect(try await device.names(list) == ["milk"])
        #expect(try await device.store.lists().map(\.trouble) == [.notConfirmed])
        // A device that never had the milk goes on editing the list.
        let other = try await Device(server, seed: 9)
        try await other.sync()
        try await other.add("candles", to: list)
        try await other.sync()

        try await edit(list, on: device)
        for _ in 0..<2 {
            #expect(try await device.sync().outcome == .complete)
            #expect(Set(try await device.names(list)) == ["milk", "bread", "candles"])
            #expect(try await device.store.pendingCount() == 2)
            #expect(try await device.store.lists().map(\.trouble) == [.invalid])
            #expect(try await device.store.status().refused.isEmpty)
        }
        #expect(
            device.transport.requests.last?.documents.allSatisfy { $0.delta?.isEmpty != false }
                == true)

        // Restores a newer backup, merged with what the server received since.
        var whole = newer
        for (id, document) in server.backup { whole[id]?.merge(document.asDelta) }
        server.restore(whole)
        #expect(try await device.sync().pending == 0)
        #expect(server.document(list) == (try await device.store.storedDocument(list)))
        #expect(try await device.store.lists().map(\.trouble) == [nil])
    }

    @Test("What came live, between two syncs, is as safe as what a sync brought")
    func live() async throws {
        let (author, device) = (try await Device(server), try await Device(server))
        let list = try await author.newList("Party")
        try await author.sync()
        try await device.sync()
        let old = server.backup
        try await author.add("milk", to: list)
        try await author.sync()
        let news = try #require(server.document(list)).delta(since: try #require(old[list]).context)
        try await device.store.join(news, into: list)
        server.restore(old)
        try await edit(list, on: device)
        try await device.sync()
        try await expectKept(list, on: device, .invalid)
    }

    @Test("New items go on reaching a server that has lost some of the list")
    func newItems() async throws {
        let device = try await Device(server)
        let list = try await device.newList("Party")
        try await device.sync()
        let old = server.backup
        try await device.add("milk", to: list)
        try await device.sync()
        server.restore(old)
        try await device.add("bread", to: list)
        try await device.add("tea", to: list)
        #expect(try await device.sync().pending == 0)
        #expect(server.document(list)?.list.items.map(\.name) == ["bread", "tea"])
        #expect(try await device.names(list) == ["milk", "bread", "tea"])
        #expect(try await device.store.lists().map(\.trouble) == [.notConfirmed])
    }

    @Test(
        "Who is no member any more, or not yet again, keeps the list and what waits, until they are let in"
    )
    func shutOut() async throws {
        let device = try await Device(server)
        let list = try await device.newList("Party")
        try await device.add("milk", to: list)
        try await device.sync()
        try await edit(list, on: device)
        server.shutOut(list, true)
        for _ in 0..<2 {
            #expect(try await device.sync().outcome == .complete)
            try await expectKept(list, on: device, .forbidden)
        }
        server.shutOut(list, false)
        #expect(try await device.sync().pending == 0)
        #expect(server.document(list) == (try await device.store.storedDocument(list)))
    }

    @Test("A clock that ran ahead costs a list nothing either when the server has lost it")
    func clockAhead() async throws {
        let device = try await Device(server)
        let list = try await device.newList("Party")
        try await device.sync()
        let old = server.backup
        try await device.add("milk", to: list)
        try await device.sync()
        let newer = server.backup
        server.restore(old)
        device.clock.advance(3_600_000)
        try await edit(list, on: device)
        #expect(try await device.sync().outcome == .complete)
        try await expectKept(list, on: device, .gone)
        server.restore(newer)
        #expect(try await device.sync().pending == 0)
        #expect(server.document(list)?.list.items.map(\.name) == ["milk", "bread"])
    }

    @Test(
        "A shelf from the backup takes no list off this device, not even when an answer had been lost"
    )
    func shelf() async throws {
        let device = try await Device(server)
        try await device.sync()
        let old = server.backup
        _ = try await device.newList("Party")
        try await device.sync()
        server.restore(old)
        device.transport.set(.init(lostAnswers: 100))
        _ = try await device.newList("Trip")
        try await device.sync()
        device.transport.set(.init())
        #expect(try await device.sync().pending == 0)
        #expect(try await device.store.lists().map(\.name) == ["Party", "Trip"])
    }

    @Test(
        "The server is put back again and again: no device loses an item; when all is there again, all have the same",
        arguments: 0..<rounds(UInt64(12), full: 32))
    func storm(seed: UInt64) async throws {
        var random = SeededRandom(seed: seed)
        let devices = try await Device.three(server, seed: seed)
        let list = try await devices[0].newList("Party")
        for device in devices { try await device.sync() }
        var backups = [server.backup]
        var all = server.backup
        for step in 0..<60 {
            let device = devices[Int(random.next() % 3)]
            let before = Set(try await device.names(list))
            switch random.next() % 10 {
            case 0...2: try await device.add("item \(step)", to: list)
            case 3...4:
                guard let item = try await device.view(list).items.randomElement(using: &random)
                else { continue }
                try await device.change(item.id, of: list, .set(.checked, .bool(!item.checked)))
            case 5...7:
                device.transport.set(.init(lostRequests: 10, lostAnswers: 20, repeated: 20))
                try await device.sync()
                for (id, document) in server.backup { all[id]?.merge(document.asDelta) }
            case 8: backups.append(server.backup)
            default: server.restore(backups[Int(random.next() % UInt64(backups.count))])
            }
            #expect(
                Set(try await device.names(list)).isSuperset(of: before),
                "seed \(seed), step \(step)")
            #expect(try await device.store.status().refused.isEmpty, "seed \(seed), step \(step)")
        }
        server.restore(all)
        for device in devices + devices {
            device.transport.set(.init())
            #expect(try await device.sync().pending == 0, "seed \(seed)")
        }
        for device in devices {
            #expect(
                try await device.store.storedDocument(list) == server.document(list), "seed \(seed)"
            )
        }
    }
}
