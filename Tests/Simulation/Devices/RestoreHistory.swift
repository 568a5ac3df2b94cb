internal import Accounts
internal import GatewayHTTP
internal import ItemRules
internal import ListCRDT
internal import ListCommands
internal import MemoryStorage
internal import ReplicaCore
internal import SyncProtocol
internal import TestSupport

/// A history around one restore of the server. Scripts, task apps and a guest edit beside the phones,
/// members change, and the owner may have no phone. Unlike `Ledger`, its checks excuse no loss.
final class RestoreHistory {
    enum Deed {
        case add(list: Int), take(list: Int, item: Int), remove(list: Int, item: Int)
        case sync, steps(Int, World.Mishap?), deliverLate
        case apiAdd(list: Int), apiTake(list: Int, item: Int), apiRemove(list: Int, item: Int)
        case taskAppAdd(list: Int), guestAdd, guestEnters
        case role(Role?, list: Int), toggleLink(list: Int), trash(list: Int, Bool)
        case backUp, restore, accept
    }

    private static let owner = Simulator.people[0]
    private static let guest = UserID(high: 9 << 32, low: 0)
    private static let guestLink = EntryID(high: 1, low: 1)
    private static let otherLink = EntryID(high: 1, low: 2)

    /// Without a backup, the restore loses both lists as a whole.
    static func deeds(_ random: inout SeededRandom) -> [(phone: Int, deed: Deed)] {
        let changesRights = random.below(3) > 0
        let usesTrash = random.below(4) == 0
        func draw(_ most: Int, mayAccept: Bool = false) -> [(Int, Deed)] {
            (0..<random.below(most)).map { _ in
                let list = random.below(2)
                let item = random.below(4)
                var choice: [Deed] = [
                    .add(list: list), .add(list: list), .take(list: list, item: item),
                    .remove(list: list, item: item), .sync, .sync, .sync, .sync, .sync,
                    .steps(2 + item, World.Mishap.allCases.randomElement(using: &random)),
                    .deliverLate, .apiAdd(list: list), .apiTake(list: list, item: item),
                    .apiRemove(list: list, item: item), .taskAppAdd(list: list), .guestAdd,
                ]
                let role = [nil, Role.viewer, .editor][random.below(3)]
                if changesRights {
                    choice += [.role(role, list: list), .role(role, list: list)]
                    choice += [.toggleLink(list: list), .guestEnters]
                }
                if usesTrash { choice.append(.trash(list: list, item < 2)) }
                if mayAccept { choice.append(.accept) }
                return (random.below(4), choice[random.below(choice.count)])
            }
        }
        let backup: [(Int, Deed)] = random.below(8) == 0 ? [] : [(0, .backUp)]
        let before = draw(10) + backup + draw(30)
        return before + [(0, .restore)] + draw(16, mayAccept: true)
    }

    private let world: World
    private let hasOwnerDevice: Bool
    private var backup: ShardTables
    private var hasAccepted = false
    private var hasUsedTrash = false
    private var addedCount = 0
    private var removed: Set<String> = []
    /// By phone and list: the items that the server had confirmed to it when it was restored.
    private var held: [[[String]]] = []
    /// The items that the guest had added and not sent when the server was restored.
    private var unsentOfGuest: [String] = []

    init(in world: World, hasOwnerDevice: Bool) throws {
        self.world = world
        self.hasOwnerDevice = hasOwnerDevice
        backup = world.server.shard.backup
        try world.found()
        let username = "G \(Guest.mark)"
        var guest = Caller(user: Self.guest, username: username)
        guest.guest = Guest(
            list: world.lists[0], link: Self.guestLink, host: Self.owner, username: username)
        world.server.guests[Self.guest] = guest
        try client(0).toggleLink(Self.guestLink)
        world.phones.append(Phone(of: Self.guest, lists: world.lists))
        world.phones[3].store.isGuest = true
        world.names[3] = "the guest"
        guard !hasOwnerDevice else { return }
        world.phones.removeFirst()
        world.names.removeFirst()
    }

    func play(_ deeds: [(phone: Int, deed: Deed)]) throws {
        for (phone, deed) in deeds {
            try play(deed, on: phone % world.phones.count)
        }
        world.tell("All sync")
        try withoutNewRights(world.comeToRest)
        try checkEditorsReturned()
        // Each copy that comes back may change what the next one would do.
        for _ in world.phones {
            guard try world.server.acceptCopies(as: Self.owner) > 0 else { break }
            world.tell("The owner accepts, and all sync")
            try world.comeToRest()
        }
        try checkAllReturned()
        try checkGuestDelivered()
    }

    private func client(_ list: Int, of user: UserID = owner) -> APIClient {
        APIClient(server: world.server, list: world.lists[list], user: user)
    }

    // MARK: Deeds

    private func play(_ deed: Deed, on phone: Int) throws {
        switch deed {
        case .add(let list), .take(let list, _), .remove(let list, _):
            try edit(deed, of: list, on: phone)
        case .sync: try withoutNewRights { try world.sync(phone) }
        case .steps(let count, let mishap):
            try withoutNewRights {
                for step in 1...count { try world.step(phone, step == count ? mishap : nil) }
            }
        case .deliverLate: try withoutNewRights(world.deliverLate)
        case .backUp:
            world.tell("A backup is made")
            backup = world.server.shard.backup
        case .restore:
            world.tell("The server is restored")
            // A restore takes longer than a request is under way.
            for phone in world.phones.indices { world.crash(phone) }
            try world.deliverLate()
            held = world.phones.map { $0.store.lists.map(Self.confirmedNames) }
            unsentOfGuest = world.phones.filter(\.store.isGuest).flatMap {
                Self.unsentNames($0.store.lists[0], to: world.server.shard.document(world.lists[0]))
            }
            world.server.restore(backup)
        case .accept:
            world.tell("The owner accepts")
            hasAccepted = try world.server.acceptCopies(as: Self.owner) > 0 || hasAccepted
        default: try request(deed, about: world.phones[phone].store.user)
        }
    }

    private func edit(_ deed: Deed, of list: Int, on phone: Int) throws {
        let store = world.phones[phone].store
        guard store.stored(list).mayEdit, !store.stored(list).isTrashed,
            let command = command(deed, in: store.lists[list].document)
        else { return }
        let editor = world.phones[phone].editor(now: world.now)
        try editor.run(command, on: world.lists[list])
        world.phones[phone].commit(editor)
        world.tell("\(world.name(phone)): \(deed)")
    }

    private func request(_ deed: Deed, about person: UserID) throws {
        let guest = client(0, of: Self.guest)
        switch deed {
        case .apiAdd(let list), .apiTake(let list, _), .apiRemove(let list, _):
            let document = world.server.shard.document(world.lists[list])
            guard client(list).role != nil, let command = command(deed, in: document) else {
                return
            }
            try client(list).run(command)
        case .taskAppAdd(let list) where client(list).role != nil:
            try client(list).putTask(newName())
        case .guestAdd where guest.role != nil: try guest.run(adding())
        case .guestEnters where guest.role != nil: try guest.enter()
        case .role(let role, let list)
        where client(list).role != nil && person != Self.owner && person != Self.guest:
            world.tell("About \(person.high >> 32):")
            try client(list).give(role, to: person)
        case .toggleLink(let list) where client(list).role != nil:
            try client(list).toggleLink(Self.otherLink)
        case .trash(let list, let isTrashed) where client(list).role != nil:
            hasUsedTrash = true
            try client(list).run(.changeSettings([.set(.trashed, .bool(isTrashed))]))
        default: return
        }
        world.tell("The gateway: \(deed)")
    }

    private func command(_ deed: Deed, in document: Document) -> ListCommand? {
        let items = document.list.items
        switch deed {
        case .add, .apiAdd: return adding()
        case .take(_, let item) where !items.isEmpty, .apiTake(_, let item) where !items.isEmpty:
            let taken = items[item % items.count]
            return taken.quantity == nil
                ? nil : .take([ShownRow([taken.id])], count: 1)
        case .remove(_, let item) where !items.isEmpty,
            .apiRemove(_, let item) where !items.isEmpty:
            removed.insert(items[item % items.count].name)
            return .remove([ShownRow([items[item % items.count].id])])
        default: return nil
        }
    }

    private func adding() -> ListCommand {
        .add(NewItems(literal: [ItemDraft(name: newName(), target: 1_000)]))
    }

    /// It has no number, which a task's title might lose to the amount.
    private func newName() -> String {
        addedCount += 1
        return "item " + String(repeating: "x", count: addedCount)
    }

    // MARK: Checks

    private static func confirmedNames(_ copy: MemoryStore.List) -> [String] {
        copy.document.list.items.filter { item in
            let versions = copy.document.entries[EntryKey(.items, item.id)]?.versions ?? []
            return versions.contains { copy.standing.acknowledged.contains($0.dot) }
        }.map(\.name)
    }

    private static func unsentNames(_ copy: MemoryStore.List, to stored: Document) -> [String] {
        copy.outbox.filter { $0.key.collection == .items && !stored.context.contains($0.dot) }
            .compactMap { copy.document.item($0.key.id)?.name }
    }

    /// A guest returns nothing, but what waited in their outbox arrives while their link works.
    private func checkGuestDelivered() throws {
        guard client(0, of: Self.guest).role != nil else { return }
        let stored = world.server.shard.document(world.lists[0])
        let names = Set(stored.list.items.map(\.name)).union(removed)
        for name in unsentOfGuest where !names.contains(name) {
            throw Broken("not delivered", "\(name) of the guest")
        }
    }

    /// Without the owner's device or consent, no sync changes members, links or the trash.
    private func withoutNewRights(_ syncs: () throws -> Void) throws {
        func rights() -> [[Entry?]] {
            world.lists.map(world.server.shard.document).map { list in
                list.entries.keys.filter { $0.collection == .members }.map { list.entries[$0] }
                    + (list.trashed == nil ? [] : [nil])
            }
        }
        let before = rights()
        try syncs()
        if !hasOwnerDevice, !hasAccepted, rights() != before { throw Broken("rights changed") }
    }

    private func eachCopy(_ check: (Int, Int, MemoryStore.List, Document) throws -> Void) rethrows {
        for (phone, device) in world.phones.enumerated() {
            for (list, copy) in device.store.lists.enumerated() {
                try check(phone, list, copy, world.server.shard.document(world.lists[list]))
            }
        }
    }

    private func checkItems(of phone: Int, _ list: Int, in stored: Document, _ kind: String) throws
    {
        let names = Set(stored.list.items.map(\.name)).union(removed)
        for name in held.isEmpty ? [] : held[phone][list] where !names.contains(name) {
            throw Broken(kind, "\(name) of \(world.name(phone)) on list \(list + 1)")
        }
    }

    /// An editor's items need nobody's consent, and their own edits do not wait for it.
    private func checkEditorsReturned() throws {
        try eachCopy { phone, list, copy, stored in
            let user = world.phones[phone].store.user
            guard !hasUsedTrash, user != Self.guest, stored.role(of: user)?.canEdit == true else {
                return
            }
            try checkItems(of: phone, list, in: stored, "not returned by itself")
            guard copy.outbox.isEmpty else { throw Broken("edits wait", world.name(phone)) }
        }
    }

    /// Every phone is done whose person would be a member if the server had its copy.
    private func checkAllReturned() throws {
        try eachCopy { phone, list, copy, stored in
            let caller = world.server.caller(world.phones[phone].store.user)
            var whole = stored
            if caller.guest == nil { whole.merge(copy.document.asDelta) }
            guard whole.role(of: caller) != nil else { return }
            if caller.guest == nil { try checkItems(of: phone, list, in: stored, "not returned") }
            let place = "list \(list + 1) on \(world.name(phone))"
            guard copy.outbox.isEmpty, copy.standing.trouble == nil else {
                throw Broken("stuck", place)
            }
            let isSame =
                caller.guest == nil
                ? copy.document == stored
                : copy.document.list.items == stored.list.items
                    && copy.document.context == stored.context
            guard isSame else { throw Broken("differs after a restore", place) }
        }
    }
}
