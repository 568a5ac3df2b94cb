package import ItemRules
internal import GRDB
package import ListCRDT
package import ListCommands
package import PlainText
package import ReplicaCore

/// A transaction as `ListEditor` uses it. It keeps its first error, and does nothing after that.
package struct SQLiteListStore: ListStore {
    private static let latestForGuessing = 1_000

    fileprivate var writer: ReplicaWriter
    fileprivate var failure: (any Error)?

    package var pendingMoves: [PendingMove] {
        mutating get { attempt { try $0.db.pendingMoves() } ?? [] }
        set { attempt { try $0.db.replacePendingMoves(by: newValue) } }
    }

    /// The copy of a list that has left the shelf is out of date, and so is the role in it.
    package mutating func syncState(of list: DocumentID) -> StoredDocument? {
        guard let row = attempt({ try $0.row(list) }) else { return nil }
        var stored = row.stored
        if !row.shelved { stored.isEditor = false }
        return stored
    }

    package mutating func entry(_ key: EntryKey, in list: DocumentID) -> Entry? {
        attempt { try $0.entry(key, in: list).flatMap { $0.isVisible ? $0 : nil } }
    }

    package mutating func ids(of collection: DocumentCollection, in list: DocumentID) -> [EntryID] {
        select("id", collection, list, "ORDER BY id") { try $0.identifier("id") }
    }

    package mutating func count(of collection: DocumentCollection, in list: DocumentID) -> Int {
        let sql = """
            SELECT count(*) FROM entry INDEXED BY entryInOrder
            WHERE document = ? AND collection = ? AND isListed
            """
        return attempt { try $0.db.value(Int.self, sql, [list.blob, collection.rawValue]) } ?? 0
    }

    package mutating func itemIDs(for things: [Text]?, in list: DocumentID) -> [EntryID] {
        let things = things.map(Set.init)
        return select("id, name", .items, list, "AND name IS NOT NULL ORDER BY position, id") {
            try things?.contains(ItemDraft(name: $0.decode(forColumn: "name")).thing) == false
                ? nil : $0.identifier("id")
        }
    }

    /// The latest items stand in for the first of each category, which has no index.
    package mutating func wishesForGuessing(_ things: [Text], in list: DocumentID) -> [Wish] {
        let all = itemIDs(for: nil, in: list)
        let latest = all.suffix(Self.latestForGuessing)
        let isLong = all.count > latest.count
        let earlier = isLong ? itemIDs(for: things, in: list).filter { !latest.contains($0) } : []
        return (earlier + latest).compactMap { id in
            entry(EntryKey(.items, id), in: list).map { Wish(ItemView(id, $0)) }
        }
    }

    /// That of the product which was bought most often.
    package mutating func categoryOnOtherLists(of thing: Text) -> Text? {
        let id = Products.id(of: thing)
        let sql = """
            SELECT id FROM document WHERE \(Database.shownLists) AND EXISTS (
                SELECT 1 FROM entry WHERE document = document.id AND collection = ? AND entry.id = ?
            ) ORDER BY name COLLATE NOCASE, id
            """
        let arguments: StatementArguments = [DocumentCollection.products.rawValue, id.blob]
        let lists = attempt { try $0.db.rows(sql, arguments) { try $0.identifier("id") } }
        var sorted: [Product] = []
        for list in lists ?? [] where ListSettings(head: entry(.head, in: list)).kind.has(.products)
        {
            guard let product = Product(id, entry(EntryKey(.products, id), in: list)) else {
                continue
            }
            if product.mergedInto == nil, product.details.category != nil { sorted.append(product) }
        }
        return sorted.max { $0.uses < $1.uses }?.details.category.map { Text($0) }
    }

    package mutating func lastPosition(in list: DocumentID) -> [UInt8] {
        position(above: [], "DESC", list) ?? []
    }

    package mutating func position(after left: [UInt8], in list: DocumentID) -> [UInt8]? {
        position(above: left, "ASC", list)
    }

    package mutating func perform(_ write: EntryWrite) -> (key: EntryKey, dot: Dot)? {
        attempt { writer in
            let dot = try writer.nextDot(of: write.list)
            let (key, intent) = write.resolved(with: dot)
            return try writer.operate(write.list, key, intent) ? (key, dot) : nil
        }
    }

    private mutating func position(above: [UInt8], _ order: String, _ list: DocumentID) -> [UInt8]?
    {
        let rest = "AND position > ? ORDER BY position \(order) LIMIT 1"
        return select("position", .items, list, rest, [above.blob]) { try $0.bytes("position") }
            .first
    }

    private mutating func select<Found>(
        _ columns: String, _ collection: DocumentCollection, _ list: DocumentID, _ rest: String,
        _ arguments: StatementArguments = [], _ read: (Row) throws -> Found?
    ) -> [Found] {
        let sql =
            "SELECT \(columns) FROM entry WHERE document = ? AND collection = ? AND isListed \(rest)"
        return attempt {
            try $0.db.rows(sql, [list.blob, collection.rawValue] + arguments, as: read).compactMap {
                $0
            }
        } ?? []
    }

    @discardableResult
    private mutating func attempt<Found>(_ body: (inout ReplicaWriter) throws -> Found?) -> Found? {
        do { return failure == nil ? try body(&writer) : nil } catch { failure = error }
        return nil
    }
}

extension ReplicaWriter {
    /// Returns what redoes it.
    package mutating func undo(_ step: UndoStep, isRedo: Bool) throws -> UndoStep {
        try run(editing: step.lists) { $0.undo(step, isRedo: isRedo) }
        return undoStep
    }

    /// Runs list commands, if the person may edit these lists.
    @discardableResult
    package mutating func run<Found>(
        editing lists: [DocumentID], today: CivilDate = .today,
        _ commands: (ListEditor<SQLiteListStore>) throws -> Found
    ) throws -> Found {
        for list in lists { try editable(list) }
        let editor = ListEditor(SQLiteListStore(writer: lend()), by: Author(user, on: today))
        let result = Result { try commands(editor) }
        editor.commit()
        self = editor.store.writer
        if let failure = editor.store.failure { throw failure }
        undoStep = editor.undoStep
        for address in editor.report.unresolved { try db.addCandidate(address) }
        do { return try result.get() } catch let error as CommandError { throw DeviceError(error) }
    }
}
