package import ItemRules
package import ListCRDT
import RowLaws

/// A device with two lists, which stores what the rules say as the app and the command line do.
package struct Device {

    /// What a step has done to an entry.
    struct Write {
        let list: Int
        let key: EntryKey
        let before: Entry?
        var after: Entry?
    }

    /// A moved wish is hidden until the server has it on the other list, or it changes.
    package struct Departure {
        package let list: Int
        package let wish: Wish
        let entry: Entry
        let follows: Bool
        /// The operation that makes it on the other list.
        package var copy: Dot
    }

    /// An operation, for a store that is to do the same. Without changes it is a removal.
    package struct Order {
        package let list: Int
        package let key: EntryKey
        package var changes: [FieldChange]?
        package var asOf: Entry?
    }

    let person: Int
    let fault: Fault?
    package var ids = [DocumentID(high: 11, low: 1), DocumentID(high: 12, low: 2)]
    package var lists = [Document(kind: .list), Document(kind: .list)]
    var day = 0
    package var milliseconds: UInt64
    package var departures: [Departure] = []
    var writes: [Write] = []
    var moves: [Departure] = []
    package var clock: HybridClock
    // What only a device with a real outbox has: dots that it must not use again, lists that it may
    // not mend, and the operations to store.
    package var counters: [UInt64] = [0, 0]
    package var isMendable = [true, true]
    package var orders: [Order]?

    package init(_ person: Int, milliseconds: UInt64, fault: Fault? = nil) {
        (self.person, self.milliseconds, self.fault) = (person, milliseconds, fault)
        clock = HybridClock(replica: ReplicaID(rawValue: UInt64(person + 1) << 32))
    }

    var hand: Hand { Hand(clock.replica, on: Self.dates[day]) }
    static let dates = (0..<130).map { CivilDate(milliseconds: 1_800_000_000_000).adding(days: $0) }

    func entry(_ list: Int, _ key: EntryKey) -> Entry? {
        guard let entry = lists[list].entries[key] else { return nil }
        return key.collection == .items && !departures.isEmpty
            && isHidden(Wish(ItemView(key.id, entry)), on: list) ? nil : entry
    }

    func wish(_ list: Int, _ id: EntryID) -> Wish? {
        entry(list, EntryKey(.items, id)).map { Wish(ItemView(id, $0)) }
    }

    package func wishes(_ list: Int) -> [Wish] {
        lists[list].entries.isEmpty
            ? [] : lists[list].list.items.map(Wish.init).filter { !isHidden($0, on: list) }
    }

    private func isHidden(_ wish: Wish, on list: Int) -> Bool {
        departures.contains {
            $0.list == list && $0.wish.id == wish.id && $0.wish.draft == wish.draft
                && $0.wish.arrived == wish.arrived
        }
    }

    // MARK: Writing

    private func nextDot(_ list: Int) -> Dot {
        Dot(clock.replica, max(counters[list], lists[list].context.highest(of: clock.replica)) + 1)
    }

    package mutating func write(_ list: Int, _ key: EntryKey, _ changes: [FieldChange]?) {
        let (before, dot) = (lists[list].entries[key], nextDot(list))
        orders?.append(Order(list: list, key: key, changes: changes))
        if let changes {
            _ = lists[list].edit(
                key, changes.filter { fault?.drops($0) != true }, dot: dot,
                stamp: clock.next(now: milliseconds))
        } else if before != nil {
            _ = lists[list].remove(key, dot: dot)
        }
        if let known = writes.firstIndex(where: { $0.list == list && $0.key == key }) {
            writes[known].after = lists[list].entries[key]
        } else {
            writes.append(
                Write(list: list, key: key, before: before, after: lists[list].entries[key]))
        }
    }

    mutating func apply(_ edits: [EntryEdit], to list: Int) {
        for edit in edits where fault?.drops(edit) != true {
            write(list, edit.key, edit.changes { lists[list].entries[$0] })
        }
    }

    package mutating func create(_ draft: ItemDraft, on list: Int, inPlaceOf old: EntryID? = nil) {
        let place = old.flatMap { lists[list].item($0)?.position } ?? end(of: list)
        write(
            list, EntryKey(.items, EntryID(dot: nextDot(list))),
            draft.changes + [.set(.position, .bytes(place))])
    }

    private func end(of list: Int) -> [UInt8] {
        let places = lists[list].entries.compactMap { $0.value.shown[.position]?.data }
        return Position.between(
            places.max { $0.lexicographicallyPrecedes($1) }, nil, dot: nextDot(list))
    }

    // MARK: Moving

    func transfer(from source: DocumentID, to list: Int) -> Transfer {
        Transfer(
            from: .init(source, shops: [], members: []),
            to: .init(ids[list], shops: [], members: []))
    }

    package mutating func send(_ wish: Wish, from list: Int, isFollowing: Bool = false) {
        let (target, undoable) = (1 - list, writes)
        let transfer = transfer(from: ids[list], to: target)
        let edit = isFollowing ? transfer.following(wish) : transfer.moving(wish)
        let changes = edit.changes { lists[list].entries[$0] } ?? []
        departures.removeAll { $0.list == target && $0.wish.id == edit.id }
        let copy = nextDot(target)
        write(
            target, edit.key,
            changes + (isFollowing ? [] : [.set(.position, .bytes(end(of: target)))]))
        let departure = Departure(
            list: list, wish: wish,
            entry: lists[list].entries[EntryKey(.items, wish.id)] ?? Entry(),
            follows: isFollowing, copy: copy)
        departures.append(departure)
        moves.append(departure)
        writes = undoable
    }

    // MARK: Syncing

    /// Returns whether it has got anything.
    mutating func exchange(with server: inout [Document]) -> Bool {
        var hasNews = false
        for list in lists.indices where lists[list].context != server[list].context {
            if server[list].context.isSubset(of: lists[list].context) {
                server[list] = lists[list]
                continue
            }
            server[list].merge(lists[list].delta(since: server[list].context))
            (lists[list], hasNews) = (server[list], true)
            for (_, entry) in lists[list].entries {
                for version in entry.versions { clock.observe(version.fields.latestStamp ?? .zero) }
            }
        }
        return hasNews
    }

    mutating func settle() {
        for departure in departures { end(departure, hasArrived: true) }
        departures = []
    }

    package mutating func end(_ departure: Departure, hasArrived: Bool) {
        let (list, key) = (departure.list, EntryKey(.items, departure.wish.id))
        if hasArrived {
            orders?.append(Order(list: list, key: key, asOf: departure.entry))
            _ = lists[list].remove(key, asOf: departure.entry, dot: nextDot(list))
        }
        apply(
            Transfer.noting(
                key.id, named: departure.wish.draft.name, movedTo: ids[1 - list],
                isTaken: hasArrived, follows: departure.follows),
            to: list)
    }

    package mutating func mend() {
        var waiting: [(list: Int, id: EntryID)] = []
        for list in lists.indices where isMendable[list] {
            for (key, entry) in lists[list].entries
            where key.collection != .items || entry.versions.count > 1 {
                while let mending = mending(key.id, on: list) {
                    if case .rewrite = mending {
                        waiting.append((list, key.id))
                        break
                    }
                    carryOut(mending, for: key.id, on: list)
                }
            }
        }
        for (list, id) in waiting where fault != .leavesOlderDevices {
            while let mending = mending(id, on: list) { carryOut(mending, for: id, on: list) }
        }
        for list in lists.indices
        where isMendable[list] && lists[list].entries.count > Mending.rememberedMax {
            apply(Mending.forgetting(in: lists[list]), to: list)
        }
    }

    private func mending(_ id: EntryID, on list: Int) -> Mending? {
        var trail = [Mending.Trace(of: id, on: ids[list]) { entry(list, $0) }]
        while true {
            let mending = Mending(trail)
            guard case .look(let other, let id) = mending else { return mending }
            trail.append(
                Mending.Trace(of: id, on: other) {
                    isMendable[1 - list] ? entry(1 - list, $0) : nil
                })
        }
    }

    private mutating func carryOut(_ mending: Mending, for id: EntryID, on list: Int) {
        switch mending {
        case .look: break
        case .edit(let edits): apply(edits, to: list)
        case .rewrite(let edit): apply([edit], to: list)
        case .follow: if let wish = wish(list, id) { send(wish, from: list, isFollowing: true) }
        }
    }
}
