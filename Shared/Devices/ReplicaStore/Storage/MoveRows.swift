internal import GRDB
internal import ItemRules
internal import ListCRDT
internal import ListCommands
internal import ReplicaCore

/// The table `departure` has a row for each copy of a `PendingMove`.
extension Database {
    func pendingMoves(from list: DocumentID? = nil) throws -> [PendingMove] {
        var moves: [PendingMove] = []
        for row in try rows(
            "SELECT * FROM departure WHERE source = coalesce(?, source) ORDER BY rowid",
            [list?.blob])
        {
            let source = ItemAddress(try row.identifier("source"), try row.identifier("entry"))
            let (target, snapshot) = (
                try row.identifier("target"), try snapshot(in: row, of: source)
            )
            let copy = Dot(try row.replica("replica"), try row.number("counter"))
            if let last = moves.last,
                (last.source, last.target, last.snapshot) == (source, target, snapshot)
            {
                moves[moves.count - 1].copies.append(copy)
            } else {
                let isLateEdit: Bool = try row.decode(forColumn: "follows")
                moves.append(
                    PendingMove(
                        source, to: target, snapshot: snapshot, isLateEdit: isLateEdit,
                        copies: [copy]))
            }
        }
        return moves
    }

    /// 0.3.0 has stored only what the item said. If it says something else now, it stays.
    private func snapshot(in row: Row, of source: ItemAddress) throws -> Entry {
        guard (row["state"] as DatabaseValue).isNull else {
            return try Entry(decoding: row.bytes("state"))
        }
        let entry = try EntryRow.load(self, source.list, source.key) ?? Entry()
        return try entry.content == row.bytes("seen") ? entry : Entry()
    }

    func replacePendingMoves(by moves: [PendingMove]) throws {
        try run("DELETE FROM departure")
        for move in moves {
            let state = move.snapshot.isVisible ? move.snapshot.encoded().blob : nil
            for copy in move.copies {
                try run(
                    "INSERT INTO departure (source, entry, seen, state, follows, target, replica, counter) VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
                    [
                        move.source.list.blob, move.source.id.blob, move.snapshot.content.blob,
                        state,
                        move.isLateEdit, move.target.blob, copy.replica.rawValue.column,
                        copy.counter.column,
                    ])
            }
        }
    }

    /// The items of a list that are hidden, because they are on their way to another.
    func departing(from list: DocumentID) throws -> Set<EntryID> {
        let hiding = try pendingMoves(from: list).filter { move in
            try EntryRow.load(self, list, move.source.key).map {
                PendingMove.hides($0, leftAs: move.snapshot)
            } ?? false
        }
        return Set(hiding.map(\.source.id))
    }
}

extension Entry {
    /// The column `seen`.
    fileprivate var content: [UInt8] {
        Intent.change(Wish(ItemView(.zero, self)).draft.changes).encoded()
    }
}
