package import ListCommands
internal import Foundation
internal import GRDB
package import ListCRDT
internal import ReplicaCore

/// Changes documents within one transaction: it creates operations, updates entries, and puts the
/// operations into the outbox.
///
/// Document rows are read once and written back by `finish()`, so a thousand edits of one document
/// write its row once.
package struct ReplicaWriter {
    let db: Database
    var device: DeviceRow
    /// Milliseconds since 1970, corrected if this device's clock is wrong.
    package let now: UInt64
    var clock: HybridClock
    /// Whether what is looked up by name needs all of its name.
    package var takesExactNames = false
    /// What undoes the last `run`.
    package internal(set) var undoStep = UndoStep()
    private var rows: [DocumentID: DocumentRow] = [:]
    private var opened: [DocumentID] = []
    /// Commands read an entry again right after they have written it.
    private var lastPut: (id: DocumentID, key: EntryKey, entry: Entry?)?

    package var user: UserID { device.user }

    init(_ db: Database, wallClock: UInt64) throws {
        self.db = db
        device = try DeviceRow.load(db)
        (now, clock) = (device.stored.now(wallClock: wallClock), device.stored.clock)
    }

    // MARK: Documents

    func row(_ id: DocumentID) throws -> DocumentRow? {
        try rows[id] ?? DocumentRow.load(db, id)
    }

    func require(_ id: DocumentID) throws -> DocumentRow {
        guard let row = try row(id) else {
            throw DeviceError.refused("unknown_list", "There is no list \(id.hex) here.")
        }
        return row
    }

    mutating func change(_ id: DocumentID, _ body: (inout DocumentRow) throws -> Void) throws {
        var row = try require(id)
        try body(&row)
        keep(row)
    }

    mutating func keep(_ row: DocumentRow) {
        if rows.updateValue(row, forKey: row.id) == nil { opened.append(row.id) }
    }

    func entry(_ key: EntryKey, in id: DocumentID) throws -> Entry? {
        if let lastPut, lastPut.id == id, lastPut.key == key { return lastPut.entry }
        return try EntryRow.load(db, id, key)
    }

    /// Hands the transaction over, so that its rows are not copied when they change. Assign it back afterwards.
    mutating func lend() -> ReplicaWriter {
        defer { (rows, opened) = ([:], []) }
        return self
    }

    // MARK: Operations

    /// The dot that the next operation on a document will get.
    func nextDot(of id: DocumentID) throws -> Dot {
        try row(id)?.standing.nextDot(of: device.replica) ?? Dot(device.replica, 1)
    }

    package mutating func edit(_ id: DocumentID, _ key: EntryKey, _ changes: [FieldChange]) throws {
        try operate(id, key, .change(changes))
    }

    /// Applies an edit under a new dot. Returns false if the document does not take it.
    @discardableResult
    mutating func operate(_ id: DocumentID, _ key: EntryKey, _ intent: Intent) throws -> Bool {
        var row = try require(id)
        let entry = try entry(key, in: id)
        var view = Document(
            kind: row.kind, context: row.context, entries: entry.map { [key: $0] } ?? [:])
        let dot = row.standing.nextDot(of: device.replica)
        var clock = clock
        guard let done = view.perform(intent, on: key, dot: dot, &clock, now: now) else {
            return false
        }
        // Check with the server's own rules. The server would refuse the whole push because of one
        // invalid operation.
        do throws(PushRefusal) { try done.delta.checkPush(from: device.replica) } catch {
            throw DeviceError(error)
        }
        (row.counter, self.clock) = (dot.counter, clock)
        row.context = view.context
        let operation = PendingOperation(
            sequence: 0, dot: dot, key: key, intent: intent, delta: done.delta,
            stampTime: done.stamp.time,
            atMilliseconds: now)
        try record(operation, of: id)
        try put(view[key], at: key, in: &row)
        keep(row)
        return true
    }

    /// Adds an operation at the end of the outbox.
    func record(_ operation: PendingOperation, of id: DocumentID) throws {
        try db.run(
            """
            INSERT INTO operation (document, replica, counter, collection, entry, intent, delta, stamp, at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
            """,
            [
                id.blob, operation.dot.replica.rawValue.column, operation.dot.counter.column,
                operation.key.collection.rawValue, operation.key.id.blob,
                Data(operation.intent.encoded()),
                Data(operation.delta.encoded()), operation.stampTime.column,
                operation.atMilliseconds.column,
            ])
    }

    // MARK: Merging what others did

    /// Merges what the server sent into a document.
    mutating func join(_ delta: Delta, into id: DocumentID) throws {
        if let latest = delta.latestStamp { clock.observe(latest) }
        var row = try require(id)
        let known =
            try row.context.isEmpty
            ? EntryRow.loadAll(db, id) : EntryRow.load(db, id, changedBy: delta)
        var view = Document(kind: row.kind, context: row.context, entries: known)
        view.merge(delta)
        row.context = view.context
        row.acknowledged = row.acknowledged.acknowledging(delta, at: device.replica)
        let keys = Set(known.keys).union(delta.entries.map(\.key)).sorted()
        var mayNeedConversion = false
        for key in keys where view[key] != known[key] {
            try put(view[key], at: key, in: &row)
            if let entry = view[key] { try db.addCandidates(of: entry, at: key, in: id) }
            let hasNewHead = key == .head && known[key] != nil
            if hasNewHead || view[key]?.mayNeedConversion == true { mayNeedConversion = true }
        }
        if mayNeedConversion { try db.addCandidate(.head(of: id)) }
        keep(row)
    }

    /// Stores an entry and updates what the document's row shows of it. An entry of a shelf also
    /// updates the row of the list that it names.
    mutating func put(_ entry: Entry?, at key: EntryKey, in row: inout DocumentRow) throws {
        try EntryRow.save(db, row.id, key, entry)
        lastPut = (row.id, key, entry)
        let shown = entry.flatMap { $0.isVisible ? $0.shown : nil }
        row.reflect(key, shown, for: device.user)
        guard row.kind == .shelf, key.collection == .items, key.id != row.id else { return }
        var list = try self.row(key.id) ?? DocumentRow(id: key.id, kind: .list)
        list.shelved = shown != nil
        list.name = list.name ?? shown?[.name]?.text
        keep(list)
    }

    /// Replaces the entries of a document.
    mutating func replace(_ id: DocumentID, by document: Document) throws {
        try EntryRow.deleteAll(db, id)
        lastPut = nil
        try db.addCandidate(.head(of: id))
        var row = try require(id)
        if row.kind == .shelf {
            for id in opened { try rows[id]?.save(db) }
            for list in try db.rows("SELECT id FROM document WHERE shelved") {
                try change(try list.identifier("id")) { $0.shelved = false }
            }
        }
        for (key, entry) in document.stored {
            try put(entry, at: key, in: &row)
            try db.addCandidates(of: entry, at: key, in: id)
        }
        keep(row)
    }

    // MARK: The device

    package mutating func takeNewReplica(_ replica: ReplicaID) throws {
        for id in opened { try rows[id]?.save(db) }
        opened = []
        rows = [:]
        try device.takeNewReplica(replica, db)
    }

    /// Stores the changed document rows and the clock.
    mutating func finish() throws {
        for id in opened { try rows[id]?.save(db) }
        // The clock has no property for its latest time; the next stamp is one tick later.
        device.stored.stamp = clock.next(now: 0).time
        try device.save(db)
    }
}

extension Document {
    /// The entry, whether it is listed or not.
    subscript(key: EntryKey) -> Entry? { entries[key] ?? hidden[key] }
}
