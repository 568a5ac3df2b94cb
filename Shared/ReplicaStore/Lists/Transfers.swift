internal import GRDB
package import ItemRules
package import ListCRDT
internal import ReplicaCore

/// Moves and copies to another list. A row of the table `departure` hides a moved entry until its
/// `MoveEnding` is known.
extension ReplicaWriter {
    /// What has become of the moves that were under way.
    struct Settled {
        /// The lists that were edited, and those to which a wish has moved that is not there yet.
        var changed: Set<DocumentID> = []
        var sought: Set<DocumentID> = []
        /// The names of the items that are shown again, because a list does not take the move.
        var stayed: [String] = []
    }

    /// Returns the entries that it has made on `target`.
    package mutating func transfer(
        _ rows: [ItemRow], from source: DocumentID, to target: DocumentID, copying: Bool
    ) throws -> [EntryID] {
        if !copying { try editable(source) }
        let list = try destination(target, from: source)
        let transfer = try transfer(from: source, to: target)
        var named: Set<EntryID> = []
        let wishes = rows.flatMap(\.wishes).filter { named.insert($0.id).inserted }
        let copies = copying ? ItemRow.all(wishes, today: .today).flatMap(transfer.copies) : nil
        let room = transfer.makingRoom(
            for: wishes, among: list.items.map(Wish.init), isCopy: copying,
            by: Hand(user, on: .today))
        guard
            list.items.count - room.count(where: \.removesItem) + (copies?.count ?? wishes.count)
                <= ListLimits.items
        else {
            throw DeviceError.refused(
                "limit_exceeded", "A list holds at most \(ListLimits.items) items.")
        }
        try apply(room, to: target)
        if !room.isEmpty {
            try changeProducts(of: target) {
                $0.learn(from: room, to: list.items.map(Wish.init), today: .today)
            }
        }
        if let copies { return try copies.map { try add($0, to: target) } }
        return try wishes.map { wish in
            var edit = transfer.moving(wish)
            edit.changes?.append(.set(.position, .bytes(try end(of: target))))
            try send(wish, from: source, to: target, by: edit)
            return edit.id
        }
    }

    func transfer(from source: DocumentID, to target: DocumentID) throws -> Transfer {
        try Transfer(
            from: .init(source, db.view(of: require(source)).list),
            to: .init(target, db.view(of: require(target)).list))
    }

    /// The list, if items of `source` can go there.
    package func destination(_ target: DocumentID, from source: DocumentID) throws -> ListView {
        let (row, name) = (try require(target), try name(of: target))
        guard target != source else {
            throw DeviceError(.usage, "same_list", "The items are on “\(name)” already.")
        }
        try editable(target)
        guard !row.trashed else {
            throw DeviceError.refused("trashed", "“\(name)” is in the trash. Restore it first.")
        }
        return try db.view(of: row).list
    }

    /// Makes the edit of the target, and hides the wish until that is durable.
    mutating func send(
        _ wish: Wish, from source: DocumentID, to target: DocumentID, by arrival: EntryEdit,
        follows: Bool = false
    ) throws {
        let (entry, dot) = (
            try EntryRow.load(db, source, EntryKey(.items, wish.id)), try nextDot(of: target)
        )
        try forgetDeparture(of: arrival.id, from: target)
        try edit(target, arrival.key, arrival.changes { _ in entry } ?? [])
        try forgetDeparture(of: wish.id, from: source)
        try db.run(
            "INSERT INTO departure (source, entry, seen, state, follows, target, replica, counter) VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
            [
                source.blob, wish.id.blob, wish.seen.blob, (entry?.encoded() ?? []).blob, follows,
                target.blob,
                dot.replica.rawValue.column, dot.counter.column,
            ])
    }

    private func forgetDeparture(of entry: EntryID, from source: DocumentID) throws {
        try db.run(
            "DELETE FROM departure WHERE source = ? AND entry = ?", [source.blob, entry.blob])
    }

    /// Follows the operations that a replay has made again under new dots.
    func redirectDepartures(
        to target: DocumentID, from waiting: [PendingOperation], to redone: [PendingOperation]
    ) throws {
        let dots = Dictionary(waiting.map { ($0.sequence, $0.dot) }) { first, _ in first }
        for operation in redone {
            guard let old = dots[operation.sequence] else { continue }
            try db.run(
                "UPDATE departure SET replica = ?, counter = ? WHERE target = ? AND replica = ? AND counter = ?",
                [
                    operation.dot.replica.rawValue.column, operation.dot.counter.column,
                    target.blob, old.replica.rawValue.column, old.counter.column,
                ])
        }
    }

    /// Removes the entries whose copies are durable, and shows those again whose copies will not be.
    mutating func settleDepartures(to targets: Set<DocumentID>) throws -> Settled {
        var settled = Settled()
        for departure in try Departure.all(db) where targets.contains(departure.target) {
            let (source, key) = (departure.source, EntryKey(.items, departure.entry))
            let (from, target) = (try require(source).stored, try require(departure.target))
            let ending = MoveEnding(
                copies: departure.copies, areWaiting: departure.waits, from: from, to: target.stored
            )
            if ending == .underWay { continue }
            try forgetDeparture(of: key.id, from: source)
            let (entry, leaves) = (try EntryRow.load(db, source, key), ending == .arrived)
            if let wish = entry?.wish(key.id) {
                // What has changed meanwhile follows by `mend`.
                if leaves, departure.left != nil || wish.seen == departure.seen {
                    try remove(source, key, asOf: departure.left)
                }
                if !leaves { settled.stayed.append(wish.draft.name) }
            }
            guard from.mayEdit else { continue }
            try apply(
                Transfer.noting(
                    key.id, named: entry?.shown[.name]?.text, movedTo: target.id, isTaken: leaves,
                    follows: departure.follows),
                to: source)
            settled.changed.insert(source)
        }
        return settled
    }
}

/// An entry that is on its way to another list.
private struct Departure {
    let source, entry, target: Identifier
    let seen: [UInt8]
    /// The entry as it left. 0.3.0 has not kept it.
    let left: Entry?
    let follows: Bool
    /// The operations that make its copies, and whether any of them is in the outbox.
    var copies: [Dot] = []
    var waits = false

    static func all(_ db: Database) throws -> [Departure] {
        var all: [Departure] = []
        for row in try db.rows(
            """
            SELECT *, (target, replica, counter) IN (SELECT document, replica, counter FROM operation) AS waits,
                state IS NOT NULL AS hasState
            FROM departure ORDER BY source, entry
            """)
        {
            let next = Departure(
                source: try row.identifier("source"), entry: try row.identifier("entry"),
                target: try row.identifier("target"), seen: try row.bytes("seen"),
                left: try row.decode(Bool.self, forColumn: "hasState")
                    ? Entry(decoding: row.bytes("state")) : nil,
                follows: try row.decode(forColumn: "follows"))
            if all.last?.source != next.source || all.last?.entry != next.entry { all.append(next) }
            all[all.count - 1].copies.append(
                Dot(try row.replica("replica"), try row.number("counter")))
            if try row.decode(forColumn: "waits") { all[all.count - 1].waits = true }
        }
        return all
    }
}

extension Database {
    /// The entries of a list that are hidden, because they are on their way to another. One that
    /// somebody has changed since is not among them, until the change has followed it.
    func departing(from list: DocumentID) throws -> Set<EntryID> {
        let rows = try rows("SELECT entry, seen FROM departure WHERE source = ?", [list.blob])
        return Set(
            try rows.compactMap { row in
                let id = try row.identifier("entry")
                let wish = try EntryRow.load(self, list, EntryKey(.items, id))?.wish(id)
                return try wish?.seen == row.bytes("seen") ? id : nil
            })
    }
}

extension Entry {
    fileprivate func wish(_ id: EntryID) -> Wish? { isVisible ? Wish(ItemView(id, self)) : nil }
}

extension Wish {
    /// What it says, to tell later whether that has changed.
    fileprivate var seen: [UInt8] { Intent.change(draft.changes).encoded() }
}
