/// One copy of a list, of a shelf (the lists that a person has) or of an account. It consists of
/// entries and of the context, the set of all operations that the copy has seen.
///
/// Documents form a join-semilattice: merges may happen in any order and any number of times, and
/// two copies with equal contexts are equal. The only assumption is that a dot (replica, counter)
/// never names two operations.
package struct Document: Hashable, Sendable {
    package let kind: DocumentKind
    package private(set) var context: Context
    /// What people see: the entries with a current version, but for items that have left the list.
    package private(set) var entries: EntryTable
    /// Those items, and entries without a current version, which only remember which versions were
    /// replaced until the missing operations arrive.
    package private(set) var hidden: EntryTable

    package init(kind: DocumentKind) {
        self.init(kind: kind, context: Context(), checked: EntryTable(), hidden: EntryTable())
    }

    /// Makes a document from stored entries, hidden ones included. They may be a part of the whole
    /// document. Adds the dots of their versions to `context` if it lacks them.
    package init(kind: DocumentKind, context: Context, entries: [EntryKey: Entry]) {
        self.kind = kind
        self.context = context
        (self.entries, hidden) = (EntryTable(reservingCapacity: entries.count), EntryTable())
        let all = Array(entries)
        for index in EntryKey.order(of: all.map { $0.key }) {
            let (key, entry) = all[index]
            if entry.isShown(at: key) {
                self.entries.append(key, entry)
            } else if !entry.isEmpty {
                hidden.append(key, entry)
            }
        }
        let standing = standing
        if !standing.isSubset(of: context) { self.context = context.union(standing) }
    }

    /// Requires that `context` contains the dots of all versions in `entries`.
    init(kind: DocumentKind, context: Context, checked entries: EntryTable, hidden: EntryTable) {
        self.kind = kind
        self.context = context
        self.entries = entries
        self.hidden = hidden
    }

    /// The dots of all current versions, that is, of those that were neither replaced nor removed.
    package var standing: Context {
        let listed = Context(entries.values.lazy.flatMap { $0.versions.lazy.map { $0.dot } })
        guard !hidden.isEmpty else { return listed }
        return listed.union(Context(hidden.values.lazy.flatMap { $0.versions.lazy.map { $0.dot } }))
    }

    /// All entries, hidden ones included. Costs O(n) if there are such.
    package var stored: EntryTable {
        var all = entries
        all.insert(Array(hidden))
        return all
    }

    /// An entry with a current version, also that of an item which has left the list.
    package func entry(_ key: EntryKey) -> Entry? {
        entries[key] ?? hidden[key].flatMap { $0.isVisible ? $0 : nil }
    }

    /// Merges a delta of the same document. A delta of another kind of document changes nothing.
    ///
    /// Only visits the entries that the delta names, unless it has loose dots: then it visits all.
    /// Returns how often equal stamps had different values, which is a sign of cloned replicas.
    @discardableResult
    package mutating func merge(_ delta: Delta) -> Int {
        guard kind == delta.kind else { return 0 }
        end(delta.loose)
        var collisions = 0
        var moves = Moves()
        for index in delta.entries.indices {
            collisions += mergeEntry(delta.entries[index].key, delta.entries[index].value, &moves)
        }
        carryOut(moves)
        for index in delta.entries.indices { context.formUnion(delta.entries[index].value.covered) }
        context.formUnion(delta.loose)
        return collisions
    }

    /// Entries to add to and to remove from the two tables, in ascending order. They are collected
    /// so that a merge rebuilds each table at most twice, however many entries change.
    private struct Moves {
        var shown: [(key: EntryKey, value: Entry)] = []
        var hidden: [(key: EntryKey, value: Entry)] = []
        var noLongerShown: [Int] = []
        var noLongerHidden: [Int] = []
    }

    private mutating func mergeEntry(_ key: EntryKey, _ change: EntryDelta, _ moves: inout Moves)
        -> Int
    {
        if let index = entries.index(of: key) {
            let collisions = entries.values[index].merge(change, seen: context)
            noteWhetherShown(index, &moves)
            return collisions
        }
        guard let index = hidden.isEmpty ? nil : hidden.index(of: key) else {
            var entry = Entry()
            let collisions = entry.merge(change, seen: context)
            if entry.isShown(at: key) {
                moves.shown.append((key, entry))
            } else if !entry.isEmpty {
                moves.hidden.append((key, entry))
            }
            return collisions
        }
        let collisions = hidden.values[index].merge(change, seen: context)
        noteWhetherHidden(index, &moves)
        return collisions
    }

    private func noteWhetherShown(_ index: Int, _ moves: inout Moves) {
        guard !entries.values[index].isShown(at: entries.keys[index]) else { return }
        moves.noLongerShown.append(index)
        if !entries.values[index].isEmpty { moves.hidden.append(entries[index]) }
    }

    private func noteWhetherHidden(_ index: Int, _ moves: inout Moves) {
        let isShown = hidden.values[index].isShown(at: hidden.keys[index])
        guard isShown || hidden.values[index].isEmpty else { return }
        moves.noLongerHidden.append(index)
        if isShown { moves.shown.append(hidden[index]) }
    }

    private mutating func carryOut(_ moves: Moves) {
        entries.remove(at: moves.noLongerShown)
        hidden.remove(at: moves.noLongerHidden)
        entries.insert(moves.shown)
        hidden.insert(moves.hidden)
    }

    private mutating func end(_ ended: Context) {
        guard !ended.isEmpty else { return }
        var moves = Moves()
        for index in hidden.indices {
            hidden.values[index].end(ended)
            noteWhetherHidden(index, &moves)
        }
        for index in entries.indices {
            entries.values[index].end(ended)
            noteWhetherShown(index, &moves)
        }
        carryOut(moves)
    }

    /// What a copy with the context `since` lacks. If it lacks nothing, the delta is empty.
    /// Otherwise the delta has every current version that the copy does not know, and as loose dots
    /// all operations that have no current version any more.
    ///
    /// The loose dots include some that the copy knows, because a document does not remember which
    /// operation replaced which. They are stored as ranges and cost few bytes.
    package func delta(since: Context) -> Delta {
        guard !context.isSubset(of: since) else { return Delta(kind: kind) }
        var lacking: [(key: EntryKey, value: EntryDelta)] = []
        for (key, entry) in stored {
            let versions = entry.versions.filter { !since.contains($0.dot) }
            if versions.isEmpty, entry.replaced.isEmpty { continue }
            lacking.append(
                (key, EntryDelta(covered: Context(), replaced: entry.replaced, versions: versions)))
        }
        return Delta(kind: kind, entries: lacking, loose: context.subtracting(standing))
    }

    /// The whole document as a delta.
    package var asDelta: Delta { delta(since: Context()) }

    /// Edits an entry by one operation, which is named `dot`, and returns the operation's delta.
    /// The new version joins the entry's current versions and then applies `changes`.
    ///
    /// Nothing happens and the delta is empty if `dot` is not new, or if the edit would leave an
    /// item without a name: the item has been removed meanwhile, or `changes` lack the name. In the
    /// second case `dot` can still be used.
    package mutating func edit(_ key: EntryKey, _ changes: [FieldChange], dot: Dot, stamp: Stamp)
        -> Delta
    {
        edit(key, changes, dot: dot, stamp: stamp, isCounted: false)
    }

    /// The same, but an operation on an item of a list is also counted in `Field.edits`.
    package mutating func editCounting(
        _ key: EntryKey, _ changes: [FieldChange], dot: Dot, stamp: Stamp
    ) -> Delta {
        edit(key, changes, dot: dot, stamp: stamp, isCounted: Document.needsName(key, in: kind))
    }

    private mutating func edit(
        _ key: EntryKey, _ changes: [FieldChange], dot: Dot, stamp: Stamp, isCounted: Bool
    ) -> Delta {
        let standing = entry(key)
        let before = standing?.shown ?? Fields()
        var fields = before
        fields.prepareAmount(for: changes)
        for change in changes { fields.apply(change.joining(standing), stamp: stamp) }
        fields.finishAmount(after: before)
        if isCounted { fields.countEdit(changes, dot: dot, after: standing?.edits) }
        guard !Document.needsName(key, in: kind) || fields[.name]?.text?.isEmpty == false else {
            return Delta(kind: kind)
        }
        return replace(key, standing, with: [Version(dot: dot, fields: fields)], dot: dot)
    }

    /// Removes an entry by one operation, which is named `dot`, and returns its delta. Versions
    /// that this copy has not seen yet survive the removal. If `dot` is not new, nothing happens
    /// and the delta is empty.
    package mutating func remove(_ key: EntryKey, dot: Dot) -> Delta {
        replace(key, entry(key), with: [], dot: dot)
    }

    /// Removes only the versions that the entry had `earlier`, as a removal would have done then.
    /// The delta is empty if none of them is left.
    package mutating func remove(_ key: EntryKey, asOf earlier: Entry, dot: Dot) -> Delta {
        let left = (entry(key)?.versions ?? []).filter { version in
            earlier.versions.contains { $0.dot == version.dot }
        }
        return left.isEmpty
            ? Delta(kind: kind) : replace(key, Entry(versions: left), with: [], dot: dot)
    }

    private mutating func replace(
        _ key: EntryKey, _ standing: Entry?, with versions: [Version], dot: Dot
    ) -> Delta {
        guard 1...Dot.maxCounter ~= dot.counter, !context.contains(dot) else {
            return Delta(kind: kind)
        }
        let seen = Context((standing?.versions ?? []).lazy.map { $0.dot })
        let change = EntryDelta(covered: Context(dot), replaced: seen, versions: versions)
        var moves = Moves()
        _ = mergeEntry(key, change, &moves)
        carryOut(moves)
        context.insert(dot)
        return Delta(kind: kind, key: key, change)
    }

    /// Whether the entry must have a name, as every item of a list must.
    static func needsName(_ key: EntryKey, in kind: DocumentKind) -> Bool {
        kind == .list && key.collection == .items
    }
}

extension Entry {
    func isShown(at key: EntryKey) -> Bool { key.collection == .items ? isListed : isVisible }
}
