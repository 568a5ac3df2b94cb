import ItemRules
import ListCRDT
import ReplicaStore
import SyncProtocol
import TestSupport
import Testing

extension Device {
    @discardableResult
    fileprivate func pull(_ scope: SyncScope = .everything) async throws -> SyncOutcome {
        try await SyncEngine(store: store, transport: transport)
            .run(scope, isPull: true, patience: .zero).outcome
    }
}

@Suite("A pull fetches news, and leaves the outbox to the next sync")
struct PullTests {
    let server = ModelServer(takesReturns: true)

    @Test("What others have done arrives, and the device's own edits stay here")
    func news() async throws {
        let (one, two) = (try await Device(server), try await Device(server))
        let list = try await one.newList("Shop")
        try await one.sync()
        #expect(try await two.pull() == .complete)
        try await two.add("jam", to: list)
        try await one.add("milk", to: list)
        try await one.sync()

        #expect(try await two.pull(.only([list])) == .complete)
        #expect(try await Set(two.names(list)) == ["jam", "milk"])
        #expect(try await two.store.pendingCount() == 1)
        #expect(two.transport.requests.flatMap(\.documents).allSatisfy { $0.delta == nil })
        #expect(try await two.store.status().syncedAtMilliseconds == nil)
    }

    @Test("A list that was made offline is not taken for one that the server has lost")
    func unsent() async throws {
        let device = try await Device(server)
        let list = try await device.newList("Shop")
        #expect(try await device.pull() == .complete)
        #expect(try await device.store.status().troubles.isEmpty)
        try await device.sync(.pending)
        #expect(server.document(list)?.list.name == "Shop")
    }

    @Test("A list that the server has lost stays whole, and only a sync returns it")
    func lost() async throws {
        let device = try await Device(server)
        let empty = server.backup
        let list = try await device.newList("Shop")
        try await device.add("milk", to: list)
        try await device.sync()
        server.restore(empty)
        for _ in 0..<2 { #expect(try await device.pull() == .complete) }
        #expect(try await device.names(list) == ["milk"])
        #expect(server.backup.isEmpty)
        try await device.sync()
        #expect(server.document(list)?.list.items.map(\.name) == ["milk"])
    }

    @Test("After a lost answer, a pull brings back no item that another has removed")
    func lostAnswer() async throws {
        let (one, two) = (try await Device(server), try await Device(server))
        server.tellsUnheard(true)
        let list = try await one.newList("Shop")
        try await one.sync()
        try await one.add("milk", to: list)
        one.transport.set(.init(lostAnswers: 100))
        _ = try await SyncEngine(store: one.store, transport: one.transport).run(
            .pending, patience: .zero)
        one.transport.set(.init())
        try await two.sync()
        try await two.store.edit { writer in
            try writer.perform(.remove, on: writer.rows(named: ["milk"], in: list), of: list)
        }
        try await two.add("jam", to: list)
        try await two.sync()

        #expect(try await one.pull() == .complete)
        #expect(try await one.names(list) == ["jam"])
        #expect(try await one.sync().pending == 0)
        #expect(server.document(list)?.list.items.map(\.name) == ["jam"])
    }

    @Test("Each list has an age of its own, which a failed pull does not change")
    func age() async throws {
        let device = try await Device(server)
        let (shop, party) = (try await device.newList("Shop"), try await device.newList("Party"))
        #expect(try await device.store.syncedAt([shop]) == nil)
        try await device.sync()
        let first = device.clock.now
        device.clock.advance(5_000)
        try await device.pull(.only([shop]))
        device.clock.advance(5_000)
        device.transport.set(.init(unreachable: true))
        #expect(try await device.pull() == .unfinished("lost"))
        _ = try await device.newList("Unsent")
        #expect(try await device.store.syncedAt([shop]) == first + 5_000)
        #expect(try await device.store.syncedAt([party]) == first)
        #expect(try await device.store.syncedAt(nil) == first)
    }

    @Test(
        "Among lost requests and answers, pulls lose and double nothing",
        arguments: 1...12 as ClosedRange<UInt64>)
    func faults(seed: UInt64) async throws {
        let devices = try await Device.three(server, seed: seed * 10)
        server.tellsUnheard(seed.isMultiple(of: 2))
        let list = try await devices[0].newList("Shop")
        for device in devices {
            try await device.sync()
            device.transport.set(.init(lostRequests: 15, lostAnswers: 30, repeated: 15))
        }
        var random = SeededRandom(seed: seed)
        var added: [String] = []
        for step in 0..<45 {
            let device = devices[Int(random.next() % 3)]
            switch random.next() % 3 {
            case 0: try await device.pull()
            case 1: try await device.sync()
            default:
                added.append("item \(step)")
                try await device.add("item \(step)", to: list)
            }
        }
        for device in devices {
            device.transport.set(.init())
            #expect(try await device.sync().pending == 0)
        }
        for device in devices {
            #expect(try await device.pull() == .complete)
            #expect(try await device.names(list).sorted() == added.sorted())
        }
    }
}
