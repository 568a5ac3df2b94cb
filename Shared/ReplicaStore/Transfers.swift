internal import GRDB
package import ItemRules
package import ListCRDT
internal import ReplicaCore
internal import SyncProtocol

/// Moves and copies to another list. The server takes or refuses each list's changes by themselves,
/// so a moved entry is at first only hidden, by a row of the table `departure`. It is removed when
/// its copies are durable. The web app has the same steps in `departures.ts`.
extension ReplicaWriter {
    /// What has become of the moves that were under way.
    struct Settled {
        /// The lists from which entries were removed.
        var sources: [DocumentID] = []
        /// The names of the items that are shown again, because a list does not take the move.
        var stayed: [String] = []
    }

    /// Returns the entries that it has made on `target`.
    package mutating func transfer(
        _ rows: [ItemRow], from source: DocumentID, to target: DocumentID, copying: Bool
    ) throws -> [EntryID] {
        if !copying { try editable(source) }
        let list = try destination(target, from: source)
        let transfer = Transfer(from: try db.view(of: require(source)).list, to: list)
        let rows = Self.distinct(rows)
        let drafts = rows.map(transfer.drafts)
        guard list.items.count + drafts.joined().count <= ListLimits.items else {
            throw DeviceError.refused(
                "limit_exceeded", "A list holds at most \(ListLimits.items) items.")
        }
        return try zip(rows, drafts).flatMap { row, drafts in
            let made = try drafts.map { try add($0, to: target) }
            for wish in copying ? [] : row.wishes {
                try depart(wish, from: source, for: made, on: target)
            }
            return made
        }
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

    /// Takes each wish once, however often it was named.
    private static func distinct(_ rows: [ItemRow]) -> [ItemRow] {
        var seen: Set<EntryID> = []
        return rows.compactMap { ItemRow(seen: $0.wishes.filter { seen.insert($0.id).inserted }) }
    }

    /// - Parameter copies: new entries, whose ids are still the dots that made them.
    private func depart(
        _ wish: Wish, from source: DocumentID, for copies: [EntryID], on target: DocumentID
    ) throws {
        try forgetDeparture(of: wish.id, from: source)
        for copy in copies {
            try db.run(
                "INSERT INTO departure (source, entry, seen, target, replica, counter) VALUES (?, ?, ?, ?, ?, ?)",
                [
                    source.blob, wish.id.blob, wish.seen.blob, target.blob, copy.high.column,
                    copy.low.column,
                ])
        }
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
    mutating func settleDepartures() throws -> Settled {
        var settled = Settled()
        for departure in try Departure.all(db) {
            let (source, key) = (departure.source, EntryKey(.items, departure.entry))
            let target = try require(departure.target)
            let isOpen = target.shelved && !(target.isRefused && target.replay == nil)
            if departure.waits, isOpen { continue }
            try forgetDeparture(of: key.id, from: source)
            guard let wish = try EntryRow.load(db, source, key)?.wish(key.id),
                wish.seen == departure.seen
            else { continue }
            let row = try require(source)
            let isThere =
                !target.trashed && departure.copies.allSatisfy(target.acknowledged.contains)
            if isThere, row.role?.canEdit == true, row.trouble != .forbidden {
                try remove(source, key)
                if !settled.sources.contains(source) { settled.sources.append(source) }
            } else {
                settled.stayed.append(wish.draft.name)
            }
        }
        return settled
    }
}

/// An entry that is on its way to another list.
private struct Departure {
    let source, entry, target: Identifier
    let seen: [UInt8]
    /// The operations that make its copies, and whether any of them is in the outbox.
    var copies: [Dot] = []
    var waits = false

    static func all(_ db: Database) throws -> [Departure] {
        var all: [Departure] = []
        for row in try db.rows(
            """
            SELECT *, (target, replica, counter) IN (SELECT document, replica, counter FROM operation) AS waits
            FROM departure ORDER BY source, entry
            """)
        {
            let next = Departure(
                source: try row.identifier("source"), entry: try row.identifier("entry"),
                target: try row.identifier("target"), seen: try row.bytes("seen"))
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
    /// somebody has changed since is not among them: an edit outlives a removal.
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

extension ReplicaStore {
    func settleDepartures() async throws -> ReplicaWriter.Settled {
        let any = try await read { try $0.row("SELECT 1 FROM departure LIMIT 1") != nil }
        return any ? try await edit { try $0.settleDepartures() } : ReplicaWriter.Settled()
    }
}

extension Entry {
    fileprivate func wish(_ id: EntryID) -> Wish? { isVisible ? Wish(ItemView(id, self)) : nil }
}

extension Wish {
    /// What it says, to tell later whether that has changed.
    fileprivate var seen: [UInt8] { Intent.change(draft.changes).encoded() }
}
