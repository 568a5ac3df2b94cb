package import ReplicaCore
package import RowLaws
internal import MemoryStorage
internal import ListCRDT
internal import RowChecker
internal import TestSupport

/// A history of the checker of rows whose syncs are real, and judged by its laws. They need to know
/// what each person has seen. So a sync is repeated, through all mishaps, before anybody acts again.
package final class RowHistory {
    package enum Deed: Sendable {
        /// The seed of the action.
        case act(UInt64)
        case perform(Action, row: Int = 0)
        case sync([World.Mishap?])
        /// The server takes all edits, and the answer is lost.
        case push
        case waitMonths, backUpServer, restoreServer
    }

    static func deeds(_ random: inout SeededRandom) -> [(phone: Int, deed: Deed)] {
        (0..<12 + random.below(14)).map { _ in
            let mishaps = (0..<random.below(10)).map { _ in
                random.below(2) == 0 ? nil : World.Mishap.allCases.randomElement(using: &random)
            }
            let deed: Deed =
                switch random.below(24) {
                case 0: .waitMonths
                case 1: .backUpServer
                case 2: .restoreServer
                case 3..<5: .push
                case 5..<11: .sync(mishaps)
                default: .act(random.next())
                }
            return (random.below(Simulator.people.count), deed)
        }
    }

    private let world: World
    private var household = Household(clocks: Simulator.people.map { _ in 0 })
    private var backup: ShardTables

    init(in world: World) throws {
        self.world = world
        try world.found()
        backup = world.server.shard.backup
    }

    /// Plays steps that were written down. Throws what they break.
    package static func replay(_ deeds: [(phone: Int, deed: Deed)], limits: SyncLimits) throws {
        try RowHistory(in: World(limits, isTold: false)).play(deeds)
    }

    func play(_ deeds: [(phone: Int, deed: Deed)]) throws {
        do {
            for (phone, deed) in deeds {
                try play(deed, on: phone)
            }
            try meet()
        } catch let violation as RowLaws.Violation { throw Broken("\(violation)") }
    }

    private func play(_ deed: Deed, on phone: Int) throws {
        switch deed {
        case .act(let seed):
            var random = SeededRandom(seed: seed)
            household[phone].store = world.phones[phone].store
            guard
                case .act(_, let action, let row) = household.randomAct(
                    of: phone, { random.below($0) })
            else { return }
            try play(.perform(action, row: row), on: phone)
        case .perform(let action, let row):
            world.tell("\(world.name(phone)): \(action), row \(row)")
            world.phones[phone].store.wallClock = world.now
            household[phone].store = world.phones[phone].store
            try household.play(.act(phone, action, row: row))
            world.server.shard.now += 10  // as its clock
            world.phones[phone].store = household[phone].store
        case .sync(let mishaps):
            for mishap in mishaps { try world.step(phone, mishap) }
            try world.deliverLate()
            try world.sync(phone)
            guard try world.sync(phone) == .complete else {
                throw Broken("spinning", world.name(phone))
            }
            try look(phone..<phone + 1)
        case .push: try push(phone)
        case .waitMonths: try world.server.wait(100 * SimulatedServer.day, with: world.lists)
        case .backUpServer: backup = world.server.shard.backup
        case .restoreServer:
            try meet()
            world.tell("The server is restored")
            world.server.restore(backup)
            try meet()
        }
    }

    /// Nobody may see half of an action, so it has to be all or nothing.
    private func push(_ phone: Int) throws {
        let store = world.phones[phone].store
        let isKnown = zip(store.lists, world.lists).allSatisfy { copy, id in
            world.server.shard.document(id).context.dots(of: store.device.replica).isSubset(
                of: copy.standing.acknowledged)
        }
        guard isKnown, store.pendingMoves.isEmpty else { return }
        var machine = SyncMachine(SyncLimits(), seed: 1)
        machine.want(world.lists, now: 0)
        guard case .exchange(let planned) = machine.next(now: 0) else {
            throw Broken("nothing is sent")
        }
        _ = try world.server.answer(
            store.pack(planned, wallClock: world.now).request, of: store.user)
        world.tell("\(world.name(phone)) pushes, and gets no answer")
        household.sent(by: phone)
    }

    private func meet() throws {
        for phone in world.phones.indices { try play(.sync([]), on: phone) }
        try world.comeToRest()
        try look(world.phones.indices)
    }

    private func look(_ online: Range<Int>) throws {
        for phone in online {
            household[phone].store = world.phones[phone].store
            guard household[phone].lists == world.lists.map(world.server.shard.document) else {
                throw Broken("differs", world.name(phone))
            }
        }
        try household.look(online)
    }
}
