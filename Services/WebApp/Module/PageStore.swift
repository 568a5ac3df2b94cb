import ItemRules
import ListCRDT
import ListCommands
import PlainText
import ReplicaCore

/// The page's storage as `ListEditor` uses it. It asks the page for rows, and collects the writes.
/// IndexedDB cannot answer at once, so the page notes what was missing, loads it, and runs the commands again.
final class PageStore: ListStore {
    /// Sent as `query: byte · list · key · argument: bytes`, and answered by `commandRows.ts`.
    private enum Query: UInt8 {
        case document, entry, ids, count, items, products, lastPosition, nextPosition, moves
        case wishesForGuessing, categoryOnOtherLists
    }

    final class List {
        var stored: StoredDocument
        var written: [EntryKey: Entry] = [:]
        /// The keys of the entries that became listed, and of those that ceased to be, once for each time.
        var (added, removed): ([EntryKey], [EntryKey]) = ([], [])

        init(_ stored: StoredDocument) { self.stored = stored }
    }

    private(set) var device: StoredDevice
    private(set) var lists: [List] = []
    private(set) var changedMoves: [PendingMove]?
    private(set) var failure: DecodingFailure?
    private var isComplete = true
    private let now: UInt64

    init(_ device: StoredDevice, wallClock: UInt64) {
        (self.device, now) = (device, device.now(wallClock: wallClock))
    }

    var pendingMoves: [PendingMove] {
        get { ask(.moves, .zero) { (reader) throws(DecodingFailure) in try reader.moves() } ?? [] }
        set { changedMoves = newValue }
    }

    func syncState(of list: DocumentID) -> StoredDocument? { open(list)?.stored }

    func entry(_ key: EntryKey, in list: DocumentID) -> Entry? {
        state(key, in: list).flatMap { $0.isVisible ? $0 : nil }
    }

    func ids(of collection: DocumentCollection, in list: DocumentID) -> [EntryID] {
        var keys = ids(.ids, list, collection).map { EntryKey(collection, $0) }
        for key in open(list)?.added ?? [] where key.collection == collection && !keys.contains(key)
        { keys.append(key) }
        return EntryKey.order(of: keys).map { keys[$0].id }
    }

    func count(of collection: DocumentCollection, in list: DocumentID) -> Int {
        let stored = ask(.count, list, EntryKey(collection, .zero)) {
            (reader) throws(DecodingFailure) in try reader.varint()
        }
        func count(_ keys: [EntryKey]?) -> Int { keys?.count { $0.collection == collection } ?? 0 }
        return Int(stored ?? 0) + count(open(list)?.added) - count(open(list)?.removed)
    }

    func itemIDs(for things: [Text]?, in list: DocumentID) -> [EntryID] {
        ids(.items, list, for: things)
    }

    func products(for things: [Text]?, in list: DocumentID) -> Products {
        var store = self
        return store.products(
            ids(things == nil ? .ids : .products, list, .products, for: things), in: list)
    }

    func wishesForGuessing(_ things: [Text], in list: DocumentID) -> [Wish] {
        json(.wishesForGuessing, list, .array(things.map { .string($0) })).wishes
    }

    func categoryOnOtherLists(of thing: Text) -> Text? {
        json(.categoryOnOtherLists, .zero, .string(thing)).text
    }

    func lastPosition(in list: DocumentID) -> [UInt8] { position(.lastPosition, list, []) ?? [] }

    func position(after left: [UInt8], in list: DocumentID) -> [UInt8]? {
        position(.nextPosition, list, left)
    }

    func perform(_ write: EntryWrite) -> (key: EntryKey, dot: Dot)? {
        guard let list = open(write.list), isComplete else { return nil }
        let standing = list.stored.standing
        let dot = standing.nextDot(of: device.replica)
        let (key, intent) = write.resolved(with: dot)
        var (clock, entries): (HybridClock, [EntryKey: Entry]) = (device.clock, [:])
        entries[key] = write.key == nil ? nil : state(key, in: write.list)
        var document = Document(kind: standing.kind, context: standing.context, entries: entries)
        let wasListed = document.entries[key] != nil
        guard let done = document.perform(intent, on: key, dot: dot, &clock, now: now) else {
            return nil
        }
        let listed = document.entries[key]
        if wasListed, listed == nil { list.removed.append(key) }
        if !wasListed, listed != nil { list.added.append(key) }
        list.written[key] = listed ?? document.hidden[key] ?? Entry()
        list.stored.standing.context = document.context
        device.stamp = done.stamp.time
        list.stored.operations.append(
            PendingOperation(
                sequence: 0, dot: dot, key: key, intent: intent, delta: done.delta,
                stampTime: done.stamp.time, atMilliseconds: now))
        return (key, dot)
    }

    private func open(_ id: DocumentID) -> List? {
        if let known = lists.last(where: { $0.stored.standing.id == id }) { return known }
        guard
            let stored = ask(
                .document, id, decode: { (reader) throws(DecodingFailure) in try reader.stored() })?
                .first
        else { return nil }
        lists.append(List(stored))
        return lists.last
    }

    private func state(_ key: EntryKey, in list: DocumentID) -> Entry? {
        open(list)?.written[key]
            ?? ask(.entry, list, key) { (reader) throws(DecodingFailure) in try reader.entry() }
    }

    private func ids(
        _ query: Query, _ list: DocumentID, _ collection: DocumentCollection = .items,
        for things: [Text]? = nil
    ) -> [EntryID] {
        let argument = (things.map { JSON.array($0.map { .string($0) }) } ?? .null).written().bytes
            .withBuffer { Array($0) }
        return ask(query, list, EntryKey(collection, .zero), argument) {
            (reader) throws(DecodingFailure) in try reader.identifiers()
        } ?? []
    }

    private func json(_ query: Query, _ list: DocumentID, _ argument: JSON) -> JSON {
        ask(query, list, .head, argument.written().bytes.withBuffer { Array($0) }) {
            (reader) throws(DecodingFailure) in try reader.json()
        } ?? .null
    }

    private func position(_ query: Query, _ list: DocumentID, _ left: [UInt8]) -> [UInt8]? {
        ask(query, list, .head, left) { (reader) throws(DecodingFailure) in
            reader.atEnd ? nil : try reader.rest()
        }
    }

    private func ask<Answer>(
        _ query: Query, _ list: DocumentID, _ key: EntryKey = .head, _ argument: [UInt8] = [],
        decode: (inout ByteReader) throws(DecodingFailure) -> Answer?
    ) -> Answer? {
        guard var reader = read(query, list, key, argument) else { return nil }
        do { return try decode(&reader) } catch { (failure, isComplete) = (error, false) }
        return nil
    }

    @inline(never) private func read(
        _ query: Query, _ list: DocumentID, _ key: EntryKey, _ argument: [UInt8]
    ) -> ByteReader? {
        var writer = ByteWriter()
        writer.raw([query.rawValue] + list.bytes)
        writer.key(key)
        writer.bytes(argument)
        var count: Int32 = 0
        let answer = hostRead(writer.bytes, &count)
        if answer == nil { isComplete = false }
        return answer.map { takeInput($0, count) }
    }
}

/// Takes a `Query`, and returns the answer's address and `count`. Nil if the page has yet to load it.
@_extern(wasm, module: "host", name: "read") @_extern(c)
private func hostRead(_ query: UnsafeRawPointer, _ count: UnsafeMutablePointer<Int32>)
    -> UnsafeRawPointer?
