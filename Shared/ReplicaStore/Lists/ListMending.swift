internal import GRDB
internal import ItemRules
internal import ListCRDT
internal import ReplicaCore

/// Carries out `Mending`.
extension ReplicaWriter {
    private func isMendable(_ list: DocumentID) throws -> Bool {
        try row(list).map { $0.shelved && $0.stored.isMendable } == true
    }

    mutating func mend(_ settled: inout Settled) throws {
        try mendItems(&settled, rewrites: false)
        try mendItems(&settled, rewrites: true)
        for list in try db.crowded() where try isMendable(list) {
            try apply(Mending.forgetting(in: db.view(of: require(list))), to: list)
            settled.changed.insert(list)
        }
    }

    private mutating func mendItems(_ settled: inout Settled, rewrites: Bool) throws {
        for (list, id) in try db.unmended() where try isMendable(list) {
            var trail = [try trace(id, on: list)]
            while case .look(let next, let id) = Mending(trail) {
                trail.append(try isMendable(next) ? trace(id, on: next) : Mending.Trace(on: next))
                if try isMendable(next) { settled.sought.insert(next) }
            }
            switch (Mending(trail), trail[0].wish) {
            case (.edit(let edits), _):
                try apply(edits, to: list)
                settled.changed.insert(list)
            case (.follow(let target), let wish?):
                try send(
                    wish, from: list, to: target,
                    by: transfer(from: list, to: target).following(wish), follows: true)
                settled.changed.insert(target)
            case (.rewrite(let edit), _) where rewrites:
                try apply([edit], to: list)
                settled.changed.insert(list)
            default: break
            }
        }
    }

    private func trace(_ id: EntryID, on list: DocumentID) throws -> Mending.Trace {
        let isAway =
            try db.row(
                "SELECT 1 FROM departure WHERE source = ? AND entry = ?", [list.blob, id.blob])
            != nil
        return try Mending.Trace(of: id, on: list) { key in
            try EntryRow.load(db, list, key).flatMap { $0.isVisible && !isAway ? $0 : nil }
        }
    }
}

extension Database {
    private static let (items, retired, moved) = (
        DocumentCollection.items.rawValue, DocumentCollection.retired.rawValue,
        DocumentCollection.moved.rawValue
    )

    /// The ids that are in two collections, and the items that are reconciled. The second byte of an
    /// encoded entry counts its versions twice.
    fileprivate func unmended() throws -> [(list: DocumentID, id: EntryID)] {
        try rows(
            """
            SELECT document, id, max(collection) AS collection, state FROM entry AS one
            WHERE collection = \(Self.items) AND substr(state, 2, 1) > x'03'
                OR collection IN (\(Self.retired), \(Self.moved)) AND EXISTS (
                    SELECT 1 FROM entry WHERE document = one.document AND id = one.id
                        AND collection IN (\(Self.items), \(Self.retired)) AND collection < one.collection)
            GROUP BY document, id ORDER BY document, id
            """
        ).filter { row in
            try row.decode(UInt8.self, forColumn: "collection") != Self.items
                || Entry(decoding: row.bytes("state")).shown[.reconciled] != nil
        }.map { (try $0.identifier("document"), try $0.identifier("id")) }
    }

    /// The lists that remember too much.
    fileprivate func crowded() throws -> [DocumentID] {
        try rows(
            """
            SELECT DISTINCT document FROM entry WHERE collection IN (\(Self.retired), \(Self.moved))
            GROUP BY document, collection HAVING count(*) > \(Mending.rememberedMax) ORDER BY document
            """
        ).map { try $0.identifier("document") }
    }
}
