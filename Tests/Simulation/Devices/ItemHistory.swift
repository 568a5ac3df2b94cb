internal import ListCommands
internal import MemoryStorage
internal import ItemRules
internal import ListCRDT
internal import ReplicaCore
internal import SyncProtocol
internal import TestSupport

/// A history in which every item has a name of its own, and anything may go wrong.
final class ItemHistory {
    enum Deed {
        case add(list: Int), take(item: Int), remove(item: Int), move(item: Int)
        case trash(list: Int, Bool)
        case sync, pull, steps(Int, World.Mishap?), deliverLate
        case backUp, rollBack, clone, skewClock
        case role(Role?, list: Int)
        case wait(minutes: UInt64), compact
        case backUpServer, restoreServer
    }

    private enum Fault: CaseIterable {
        case twins, wrongClocks, months, roles, trash, restores

        func deeds(phone: Int, list: Int, role: Role?) -> [[(Int, Deed)]] {
            let month = (0, Deed.wait(minutes: 31 * 24 * 60))
            return switch self {
            case .twins: [[(phone, .backUp)], [(phone, .rollBack)], [(phone, .clone)]]
            case .wrongClocks: [[(phone, .skewClock)]]
            case .months:
                [[(0, .wait(minutes: 100 * 24 * 60))] + (phone < 2 ? [] : [(0, .compact)])]
            case .roles: [[(phone, .role(role, list: list))]]
            case .trash:
                [
                    [(0, .trash(list: list, true)), (0, .sync)], [(0, .trash(list: list, false))],
                    [month],
                    [month, (0, .wait(minutes: 11))],
                ]
            case .restores: [[(0, .backUpServer)], [(0, .restoreServer)]]
            }
        }
    }

    /// Each history has some kinds of faults, so that the others excuse nothing.
    ///
    /// - Parameter hasAllPairs: whether those meet too that are known to break a promise together.
    static func deeds(_ random: inout SeededRandom, hasAllPairs: Bool) -> [(phone: Int, deed: Deed)]
    {
        var faults = Fault.allCases.filter { _ in random.below(3) == 0 }
        if !hasAllPairs, faults.contains(.twins) { faults.removeAll { $0 == .restores } }
        let hasMoves = hasAllPairs || !faults.contains(.twins)
        return (0..<12 + random.below(24)).flatMap { _ -> [(Int, Deed)] in
            let (phone, list, item) = (random.below(4), random.below(2), random.below(4))
            let role = [nil, Role.viewer, .editor][random.below(3)]
            let chosen = faults.flatMap { $0.deeds(phone: phone, list: list, role: role) }
            if !chosen.isEmpty, random.below(4) == 0 { return chosen[random.below(chosen.count)] }
            let usual: [Deed] = [
                .add(list: list), .add(list: list), .add(list: list), .take(item: item),
                .take(item: item),
                .remove(item: item), hasMoves ? .move(item: item) : .add(list: list), .sync, .sync,
                item == 0 ? .pull : .sync,
                .steps(1 + item, nil),
                .steps(2 + item, World.Mishap.allCases.randomElement(using: &random)),
                .steps(2, .answerIsLost), .deliverLate,
            ]
            return [(phone, usual[random.below(usual.count)])]
        }
    }

    private static let skewMilliseconds: UInt64 = 7_200_000

    private let world: World
    private var ledger = Ledger()
    private var backups: [Int: Phone] = [:]
    private var serverBackup: ShardTables

    init(in world: World) throws {
        self.world = world
        serverBackup = world.server.shard.backup
        try world.found()
        world.onStored = { [unowned self] in ledger.note($0) }
    }

    func play(_ deeds: [(phone: Int, deed: Deed)]) throws {
        for (phone, deed) in deeds { try play(deed, on: phone % world.phones.count) }
        world.tell("All sync")
        try world.comeToRest()
        if ledger.isSkewed, ledger.isRestored {
            // An edit from the future may stand in the way of a return until its time has come.
            try world.server.wait(Self.skewMilliseconds, with: [])
            try world.comeToRest()
        }
        try ledger.check(world)
    }

    private func play(_ deed: Deed, on phone: Int) throws {
        switch deed {
        case .add, .take, .remove, .move, .trash: return try edit(deed, on: phone)
        case .sync: try world.sync(phone)
        case .pull: try world.pull(phone)
        case .steps(let count, let mishap):
            for step in 1...count { try world.step(phone, step == count ? mishap : nil) }
        case .deliverLate: try world.deliverLate()
        default:
            world.tell("\(world.name(phone)): \(deed)")
            try suffer(deed, on: phone)
        }
    }

    private func suffer(_ deed: Deed, on phone: Int) throws {
        switch deed {
        case .backUp:
            backups[phone] = world.phones[phone]
            ledger.hasTwins = true
        case .rollBack:
            guard let backup = backups[phone] else { return }
            ledger.lose(world.phones[phone])
            world.crash(phone)
            world.phones[phone] = backup
            ledger.twin(backup)
        case .clone where world.phones.count == Simulator.people.count:
            world.phones.append(world.phones[phone])
            ledger.twin(world.phones[phone])
        case .skewClock:
            world.phones[phone].skewMilliseconds ^= Self.skewMilliseconds
            ledger.isSkewed = true
        case .role(let role, let list):
            let (user, id) = (world.phones[phone].store.user, world.lists[list])
            guard world.server.shard.document(id).role(of: Simulator.people[0]) != nil,
                user != Simulator.people[0]
            else { return }
            ledger.hasRefusals = true
            world.server.give(role, to: user, in: id)
        case .wait(let minutes):
            // No request is under way for so long.
            for phone in world.phones.indices { world.crash(phone) }
            try world.deliverLate()
            try world.server.wait(minutes * 60_000, with: world.lists)
            ledger.hasWaited = true
        case .compact: ledger.noteCompacted(try world.server.compact(world.lists))
        case .backUpServer: serverBackup = world.server.shard.backup
        case .restoreServer:
            ledger.isRestored = true
            world.server.restore(serverBackup)
        default: break
        }
    }

    /// Does nothing that a screen would not offer.
    private func edit(_ deed: Deed, on phone: Int) throws {
        let editor = world.phones[phone].editor(now: world.now)
        let rows = [0, 1].map(world.phones[phone].store.stored)
        let open = [0, 1].filter { rows[$0].mayEdit && !rows[$0].isTrashed }
        let items = open.flatMap { list in
            editor.wishes(in: world.lists[list]).map { (list: list, wish: $0) }
        }
        var words = "\(deed)"
        switch deed {
        case .add(let list) where open.contains(list):
            let name = ledger.add()
            try editor.run(
                .add(NewItems(literal: [ItemDraft(name: name, target: 1_000)])),
                on: world.lists[list])
            words = "adds \(name) to list \(list + 1)"
        case .take(let item) where !items.isEmpty, .remove(let item) where !items.isEmpty,
            .move(let item) where !items.isEmpty && open.count == 2:
            let (list, wish) = items[item % items.count]
            ledger.note(
                deed, of: wish.draft.name,
                isOnBothLists: items.count { $0.wish.draft.name == wish.draft.name } > 1)
            words = "\(deed) \(wish.draft.name) on list \(list + 1)"
            let rows = [ShownRow([wish.id])]
            let command: ListCommand =
                switch deed {
                case .take: .take(rows, count: 1)
                case .remove: .remove(rows)
                default: .transfer(rows, to: world.lists[1 - list], isCopy: false)
                }
            try editor.run(command, on: world.lists[list])
        case .trash(let list, let isTrashed)
        where rows[list].mayEdit && rows[list].isTrashed != isTrashed:
            ledger.hasRefusals = true
            try editor.run(
                .changeSettings([.set(.trashed, .bool(isTrashed))]), on: world.lists[list])
        default: return
        }
        world.tell("\(world.name(phone)) \(words)")
        world.phones[phone].commit(editor)
    }
}
