internal import GRDB
package import ItemRules
package import ListCRDT
internal import ReplicaCore
package import SyncProtocol

/// A list as `larder lists` shows it.
package struct ListSummary: Sendable {
    package let id: DocumentID
    package let name: String
    package let kind: ListKind
    package let role: Role?
    package let trashed: Bool
    package let openCount: Int
    package let itemCount: Int
    /// How many operations the server has not acknowledged.
    package let pending: Int
    /// Why the server refuses the list. `notConfirmed` is different: the server takes changes, but
    /// has lost a part of the list.
    package let trouble: SyncStatus?
}

extension ReplicaStore {
    /// The person's lists, sorted by name.
    package func lists() async throws -> [ListSummary] {
        try await read { db in
            let rows = try db.rows(
                """
                SELECT document.*, (SELECT count(*) FROM operation WHERE document = document.id) AS pending
                FROM document WHERE \(Database.shownLists) ORDER BY name COLLATE NOCASE, id
                """)
            return try rows.map { row in
                let document = try DocumentRow(row)
                let view = try db.view(of: document).list
                let items = view.rows
                return ListSummary(
                    id: document.id, name: document.name ?? document.id.hex, kind: view.kind,
                    role: document.role,
                    trashed: document.trashed, openCount: items.count { $0.state == .open },
                    itemCount: items.count, pending: try row.decode(forColumn: "pending"),
                    trouble: document.trouble)
            }
        }
    }

    /// Those of these documents of which the server has told nothing yet, and that were not made here.
    ///
    /// - Parameter ids: nil for the shelf and all lists.
    package func notArrived(among ids: [DocumentID]?) async throws -> [DocumentID] {
        try await read { db in
            let rows =
                try ids?.compactMap { try DocumentRow.load(db, $0) }
                ?? db.rows(
                    "SELECT * FROM document WHERE kind = ? OR shelved ORDER BY id",
                    [DocumentKind.shelf.rawValue]
                ).map(DocumentRow.init)
            return rows.filter {
                $0.context.isEmpty && $0.syncedAtMilliseconds == nil
                    && (ids != nil || $0.trouble == nil)
            }.map(\.id)
        }
    }

    /// The document as it is shown, without `Document.hidden`. Nil if it is not on this device.
    package func document(_ id: DocumentID) async throws -> Document? {
        try await read { db in try DocumentRow.load(db, id).map(db.view) }
    }

    /// With all entries, also those of items that have left.
    package func storedDocument(_ id: DocumentID) async throws -> Document? {
        try await read { db in
            try DocumentRow.load(db, id).map {
                Document(kind: $0.kind, context: $0.context, entries: try EntryRow.loadAll(db, id))
            }
        }
    }

    package func list(
        named name: String, to purpose: NameChoice.Purpose = .use, exactly: Bool = false
    ) async throws -> DocumentID {
        try await read { db in try db.list(named: name, to: purpose, exactly: exactly) }
    }

    /// All lists that the name could mean.
    package func lists(fitting name: String) async throws -> [DocumentID] {
        try await read { db in NameChoice.fitting(name, among: try db.listNames()).map(\.id) }
    }

    package func item(named name: String, in list: DocumentID, exactly: Bool = false) async throws
        -> EntryID
    {
        let rows = try await document(list)?.list.rows ?? []
        return try RowIndex(rows, done: false).row(name, to: .use, exactly: exactly).id
    }
}

extension ReplicaWriter {
    package func list(named name: String, to purpose: NameChoice.Purpose = .use) throws
        -> DocumentID
    {
        try db.list(named: name, to: purpose, exactly: takesExactNames)
    }

    package func member(named name: String, in list: DocumentID) throws -> UserID {
        let members = try db.view(of: require(list)).list.members
        return try NameChoice.choose(
            name, "member", from: members.map { NameChoice.Candidate(id: $0.user, name: $0.name) },
            exactly: takesExactNames)
    }

    /// Nil for none.
    package func shops(named names: [String], in list: DocumentID) throws -> ShopSet? {
        guard !names.isEmpty else { return nil }
        let shops = try db.view(of: require(list)).list.allShops
        let candidates = shops.map { NameChoice.Candidate(id: $0.id, name: $0.title) }
        return ShopSet(
            try names.map {
                try NameChoice.choose($0, "shop", from: candidates, exactly: takesExactNames)
            })
    }

    package func name(of list: DocumentID) throws -> String { try row(list)?.name ?? list.hex }
}

extension Database {
    /// SQL condition for the lists that are shown: those on the person's shelf, and those with
    /// operations that were not sent yet.
    static let shownLists = """
        kind = \(DocumentKind.list.rawValue) AND (shelved OR id IN (SELECT document FROM operation))
        """

    /// The document as it is shown: without the items that have left, or are on their way to another list.
    func view(of row: DocumentRow) throws -> Document {
        var entries = try EntryRow.loadListed(self, row.id)
        for id in try departing(from: row.id) { entries[EntryKey(.items, id)] = nil }
        return Document(kind: row.kind, context: row.context, entries: entries)
    }

    func list(named name: String, to purpose: NameChoice.Purpose, exactly: Bool) throws
        -> DocumentID
    {
        try NameChoice.choose(
            name, "list", from: listNames(), to: purpose, exactly: exactly, place: place)
    }

    fileprivate func listNames() throws -> [NameChoice.Candidate] {
        try rows(
            "SELECT id, name FROM document WHERE \(Self.shownLists) ORDER BY name COLLATE NOCASE, id"
        ).map { row in
            NameChoice.Candidate(
                id: try row.identifier("id"),
                name: try row.decode(String?.self, forColumn: "name") ?? "")
        }
    }
}
