internal import ListCommands
internal import MemoryStorage
internal import ItemRules
internal import ListCRDT
internal import ReplicaCore
internal import SyncProtocol

/// What people did to each item of an `ItemHistory`, and what they were told of it. From that alone
/// follows what the lists must have in the end.
struct Ledger {
    private struct Item {
        var taken: Int64 = 0
        var isRemoved = false
        var isMoved = false
        /// Whether somebody was told that it stays on its list, or has lost the phone that moved it.
        var mayStay = false
        /// Whether an edit of it was set aside, still waits on a phone, or was lost with one.
        var lacksEdit = false
        /// Whether that is so of the edit that put it on a list.
        var mayLack = false
        /// Whether it was counted while a phone had two lives, or showed it on both lists. The same
        /// count by the same replica is one.
        var mayCountOnce = false
        /// Whether an edit of it was in an outbox that was copied.
        var hasTwin = false
        /// Whether compaction has deleted an entry of it. A later edit brings it back as its author saw it.
        var isCompacted = false
    }

    /// Whether roles have changed, or a list was in the trash.
    var hasRefusals = false
    var isRestored = false
    var hasWaited = false
    var isSkewed = false
    var hasTwins = false
    private var hasLostPhone = false
    private var hasSetAside = false
    private var items: [String: Item] = [:]

    /// Returns its name.
    mutating func add() -> String {
        let name = "item \(items.count + 1)"
        items[name] = Item()
        return name
    }

    mutating func note(_ deed: ItemHistory.Deed, of name: String, isOnBothLists: Bool) {
        switch deed {
        case .take:
            items[name]?.taken += 1
            if hasTwins || isOnBothLists { items[name]?.mayCountOnce = true }
        case .remove: items[name]?.isRemoved = true
        default: items[name]?.isMoved = true
        }
    }

    mutating func note(_ stored: Phone.Stored) {
        for write in stored.writes.documents where !write.setAside.isEmpty {
            hasSetAside = true
            excuse(write.setAside)
        }
        for name in stored.stayed { items[name]?.mayStay = true }
    }

    mutating func noteCompacted(_ names: [String]) {
        for name in names { items[name]?.isCompacted = true }
    }

    /// The phone is put back to a backup.
    mutating func lose(_ phone: Phone) {
        hasLostPhone = true
        excuse(phone.store.lists.flatMap(\.outbox))
        for move in phone.store.pendingMoves {
            items[move.snapshot.shown[.name]?.text ?? ""]?.mayStay = true
        }
    }

    /// The phone has a second life: as a clone, or as a backup that is in use again.
    mutating func twin(_ phone: Phone) {
        hasTwins = true
        for name in phone.store.lists.flatMap(\.outbox).filter({ !$0.takesAway }).compactMap(
            \.itemName)
        {
            items[name]?.hasTwin = true
        }
    }

    private mutating func excuse(_ operations: [PendingOperation]) {
        for operation in operations {
            guard let name = operation.itemName else { continue }
            guard !operation.takesAway else {
                items[name]?.mayStay = true
                continue
            }
            items[name]?.lacksEdit = true
            // An item whose move is refused has to stay where it was.
            if case .change(let changes) = operation.intent, case .adopt = changes.first {
                continue
            }
            if operation.intent != .change([.add(.quantity, 1)]) { items[name]?.mayLack = true }
        }
    }

    /// Call it when all is at rest.
    mutating func check(_ world: World) throws {
        let lists = world.lists.map(world.server.shard.document)
        // What a restore has lost comes back only from devices that have it, and may return it.
        let mayHaveLost = isRestored && (hasRefusals || hasLostPhone || hasWaited)
        if hasSetAside, !hasRefusals, !mayHaveLost { throw Broken("set aside for no reason") }
        for (number, phone) in world.phones.enumerated() {
            for (copy, list) in zip(phone.store.lists, lists) {
                excuse(copy.outbox)
                guard list.role(of: phone.store.user) != nil,
                    copy.standing.trouble == nil || !mayHaveLost
                else {
                    if hasRefusals || mayHaveLost { continue }
                    throw Broken(
                        "lost", "\(world.name(number)) is not on list \(copy.standing.id.high)")
                }
                guard copy.outbox.isEmpty, copy.standing.trouble == nil, copy.document == list
                else {
                    throw Broken(
                        "differs", "list \(copy.standing.id.high) on \(world.name(number))")
                }
            }
            guard phone.store.pendingMoves.isEmpty else {
                throw Broken("a move never ends", world.name(number))
            }
        }
        let isPurged = lists.contains { $0.closed != nil || $0.entries[.head] == nil }
        for (name, item) in items.sorted(by: { $0.key < $1.key }) {
            let found = lists.map { $0.list.items.filter { $0.name == name } }
            try check(name, item, found, mayHaveLost: mayHaveLost || isPurged)
        }
    }

    private func check(_ name: String, _ item: Item, _ found: [[ItemView]], mayHaveLost: Bool)
        throws
    {
        let all = Array(found.joined())
        // One life knows the other's edit by its stamp, in the item that it has made.
        if item.hasTwin, isSkewed || item.isMoved || item.isRemoved, !all.isEmpty { return }
        if hasTwins, item.mayCountOnce, item.hasTwin, all.count == 1 { return }
        if found.contains(where: { $0.count > 1 }) {
            throw Broken("doubled", "\(name) is twice on a list")
        }
        if all.count > 1,
            !item.isMoved
                || !(item.mayStay || item.lacksEdit || item.isCompacted || hasRefusals
                    || mayHaveLost)
        {
            throw Broken("on both lists", name)
        }
        if all.isEmpty, !item.isRemoved, !item.mayLack, !mayHaveLost { throw Broken("lost", name) }
        for taken in all.map({ $0.quantity?.acquired ?? 0 }) where taken != item.taken {
            let mayLack =
                item.lacksEdit || item.mayCountOnce || item.isCompacted || mayHaveLost
                || item.isMoved && (hasRefusals || item.mayStay)
            guard taken < item.taken, mayLack else {
                throw Broken(
                    taken < item.taken ? "count lost" : "count doubled",
                    "\(name) has \(taken), not \(item.taken)")
            }
        }
    }
}

extension PendingOperation {
    /// Whether it is a removal, or the second half of a move.
    fileprivate var takesAway: Bool {
        !Entry(versions: delta.entries.first?.value.versions ?? []).isListed
    }

    fileprivate var itemName: String? {
        delta.entries.first?.value.versions.first?.fields[.name]?.text
    }
}
