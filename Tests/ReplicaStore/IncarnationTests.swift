import GRDB
import ListCRDT
import ReplicaStore
import TestSupport
import Testing

@Suite("Restored backups and cloned profiles")
struct IncarnationTests {
    let server = ModelServer()

    @Test("A cloned profile takes a replica id of its own, and both lives' edits arrive")
    func clone() async throws {
        let original = try await Device(server)
        let list = try await original.newList("Party")
        let milk = try await original.add("milk", to: list, target: 9)
        let clone = try await Device(server, folder: try original.backup())
        #expect(try await clone.store.status().replica != original.store.status().replica)
        try await original.change(milk, of: list, .add(.quantity, 1))
        try await clone.change(milk, of: list, .add(.quantity, 2))
        try await clone.add("bread", to: list)
        for device in [original, clone, original, clone] { try await device.sync() }
        for device in [original, clone] {
            #expect(try await device.store.storedDocument(list) == server.document(list))
            #expect(try await device.store.pendingCount() == 0)
        }
        let items = try #require(server.document(list)?.list.items)
        #expect(items.map(\.name) == ["milk", "bread"])
        #expect(items[0].quantity?.acquired == 3)
    }

    @Test(
        "A device whose id is not of its person's takes one that is, and what waited under the old one arrives once"
    )
    func foreignID() async throws {
        let old = try await Device(server)
        let foreign = ReplicaID(of: Device.bob, random: 7)
        let file = try DatabaseQueue(
            path: try DataFolder(path: old.folder.path).storePath(of: Device.alice))
        try await file.write {
            try $0.execute(
                sql: "UPDATE device SET replica = ?",
                arguments: [Int64(bitPattern: foreign.rawValue)])
        }
        // An older server, which accepts replica ids that do not show to whom they belong.
        let lenient = ModelTransport(server, user: Device.bob, seed: 1)
        let known = try await old.newList("Party")
        let milk = try await old.add("milk", to: known, target: 9)
        _ = try await SyncEngine(store: old.store, transport: lenient).run(
            .everything, patience: .zero)
        try await old.change(milk, of: known, .add(.quantity, 1))
        lenient.set(.init(lostAnswers: 100))
        _ = try await SyncEngine(store: old.store, transport: lenient).run(
            .everything, patience: .zero)
        #expect(server.document(known)?.context.highest(of: foreign) == 4)
        try await old.add("bread", to: known)
        let new = try await old.newList("Picnic")
        try await old.add("juice", to: new)
        try file.close()
        try old.store.close()

        let device = try await Device(server, folder: old.folder)
        #expect(try await device.store.status().replica.belongs(to: Device.alice))
        #expect(try await device.sync().pending == 0)
        #expect(server.document(known)?.list.items.map(\.name) == ["milk", "bread"])
        #expect(server.document(known)?.list.items.first?.quantity?.acquired == 1)
        #expect(server.document(new)?.list.items.map(\.name) == ["juice"])
        for list in [known, new] {
            #expect(try await device.store.storedDocument(list) == server.document(list))
        }
    }

    @Test(
        "A backup restored in place loses no edit of either life, even when it mints the very counters of the lost one"
    )
    func restore() async throws {
        let first = try await Device(server)
        let list = try await first.newList("Party")
        let milk = try await first.add("milk", to: list, target: 9)
        try await first.sync()
        let backup = try first.backup()
        try await first.add("lost and found", to: list)
        try await first.change(milk, of: list, .add(.quantity, 1))
        try await first.sync()
        let replica = try await first.store.status().replica
        let second = try await first.restored(from: backup, server)
        #expect(try await second.store.status().replica == replica)
        try await second.add("after the restore", to: list)
        try await second.change(milk, of: list, .add(.quantity, 4))
        let before = try await second.store.status().replica
        #expect(try await second.sync().pending == 0)
        #expect(try await second.store.status().replica != before)
        let items = try #require(server.document(list)?.list.items)
        #expect(Set(items.map(\.name)) == ["milk", "lost and found", "after the restore"])
        #expect(items.first?.quantity?.acquired == 5)
        #expect(try await second.store.storedDocument(list) == server.document(list))
    }

    @Test(
        "What is added after a restore is kept, even if the lost life's item of the same dot was removed, and an answer was lost"
    )
    func removedOfAnotherLife() async throws {
        let first = try await Device(server)
        let list = try await first.newList("Party")
        try await first.sync()
        let backup = try first.backup()
        let milk = try await first.add("milk", to: list)
        try await first.sync()
        let other = try await Device(server)
        try await other.sync()
        try await other.store.edit { try $0.removeItem(milk, of: list) }
        try await other.sync()
        let second = try await first.restored(from: backup, server)
        #expect(try await second.add("rice", to: list) == milk, "two items have the same id")
        second.transport.set(.init(lostAnswers: 100))
        try await second.sync()
        second.transport.set(.init())
        #expect(try await second.sync().pending == 0)
        #expect(server.document(list)?.list.items.map(\.name) == ["rice"])
        #expect(try await second.store.storedDocument(list) == server.document(list))
    }

    @Test(
        "What another life did arrives live before the next sync: an edit after it is kept, under a dot of its own"
    )
    func liveFromAnotherLife() async throws {
        let first = try await Device(server)
        let list = try await first.newList("Party")
        try await first.sync()
        let backup = try first.backup()
        try await first.add("milk", to: list)
        try await first.add("bread", to: list)
        try await first.sync()
        let news = try #require(server.document(list)).delta(since: Context())
        let second = try await first.restored(from: backup, server)
        try await second.store.join(news, into: list)
        try await second.add("after the restore", to: list)
        #expect(try await second.names(list).contains("after the restore"))
        #expect(try await second.sync().pending == 0)
        let names = Set(try #require(server.document(list)).list.items.map(\.name))
        #expect(names == ["milk", "bread", "after the restore"])
    }

    @Test(
        "A life that took a new id because of one list keeps its items in another, although the other life adds one there under the same dot"
    )
    func newIDBecauseOfAnotherList() async throws {
        let device = try await Device(server)
        let (groceries, tools) = (
            try await device.newList("Food"), try await device.newList("Tools")
        )
        try await device.sync()
        let beginning = try device.backup()
        try await device.add("tea", to: groceries)
        try await device.sync()
        let firstLife = try device.backup()

        let second = try await device.restored(from: beginning, server)
        try await second.add("salt", to: groceries)
        let hammer = try await second.add("hammer", to: tools)
        let before = try await second.store.status().replica
        try await second.sync(.only([groceries]))
        #expect(try await second.sync().pending == 0)
        #expect(try await second.store.status().replica != before)

        let first = try await second.restored(from: firstLife, server)
        #expect(try await first.add("pliers", to: tools) == hammer, "two items have the same id")
        #expect(try await first.sync().pending == 0)
        let items = try #require(server.document(tools)?.list.items)
        #expect(Set(items.map(\.name)) == ["hammer", "pliers"])
        #expect(try await first.store.storedDocument(tools) == server.document(tools))
    }

    @Test(
        "An operation that the earlier life had delivered is not done twice, and does not win over a later one"
    )
    func delivered() async throws {
        let first = try await Device(server)
        let list = try await first.newList("Party")
        let milk = try await first.add("milk", to: list, target: 9)
        try await first.sync()
        try await first.change(milk, of: list, .add(.quantity, 1))
        try await first.change(milk, of: list, .set(.name, .string("soy milk")))
        let backup = try first.backup()
        try await first.sync()
        first.clock.advance(1_000)
        try await first.change(milk, of: list, .set(.name, .string("oat milk")))
        try await first.sync()
        let second = try await first.restored(from: backup, server)
        try await second.sync()
        let items = try #require(server.document(list)?.list.items)
        #expect(items.map(\.name) == ["oat milk"])
        #expect(try await second.store.storedDocument(list) == server.document(list))
    }

    @Test(
        "Devices edit, lose answers, are cloned and restored; in the end all have the same, and nothing is lost",
        arguments: 0..<rounds(UInt64(16), full: 48))
    func storm(seed: UInt64) async throws {
        var random = SeededRandom(seed: seed)
        var devices = [
            try await Device(server, seed: seed), try await Device(server, seed: seed + 100),
        ]
        let lists = [
            try await devices[0].newList("Party"), try await devices[0].newList("Picnic"),
        ]
        try await devices[0].sync()
        try await devices[1].sync()
        var backups: [(device: Int, folder: TemporaryFolder, kept: Set<String>)] = []
        var expected: [Set<String>] = [[], []]  // what each device must still have
        var delivered: Set<String> = []
        // A device that was copied is not restored from a backup as well. Among three independent
        // copies of one replica, two might give different items the same id.
        var copied: Set<Int> = []
        for step in 0..<60 {
            let index = Int(random.next() % UInt64(devices.count))
            let device = devices[index]
            server.clock.advance(Int64(random.next() % 2_000))
            device.clock.advance(Int64(random.next() % 2_000))
            switch random.next() % 12 {
            case 0...5:
                try await device.add("item \(step)", to: lists[Int(random.next() % 2)])
                expected[index].insert("item \(step)")
            case 6...8:
                device.transport.set(.init(lostRequests: 20, lostAnswers: 30, repeated: 20))
                if try await device.sync().pending == 0 { delivered.formUnion(expected[index]) }
            case 9: backups.append((index, try device.backup(), expected[index]))
            case 10:
                guard !copied.contains(index),
                    let backup = backups.last(where: { $0.device == index })
                else {
                    continue
                }
                devices[index] = try await device.restored(from: backup.folder, server)
                expected[index] = backup.kept
            default:
                guard devices.count < 4 else { continue }
                copied.insert(index)
                devices.append(
                    try await Device(server, seed: seed + UInt64(step), folder: try device.backup())
                )
                expected.append(expected[index])
            }
        }
        for device in devices + devices {
            device.transport.set(.init())
            #expect(try await device.sync().pending == 0, "seed \(seed)")
        }
        let names = try lists.flatMap { list in
            try #require(server.document(list)?.list.items.map(\.name))
        }
        #expect(
            Set(names).isSuperset(of: expected.reduce(delivered) { $0.union($1) }), "seed \(seed)")
        #expect(Set(names).count == names.count, "seed \(seed): an item was doubled")
        for (device, list) in devices.flatMap({ device in lists.map { (device, $0) } }) {
            let document = try await device.store.storedDocument(list)
            #expect(document?.context == server.document(list)?.context, "seed \(seed)")
            #expect(document == server.document(list), "seed \(seed)")
        }
    }
}
