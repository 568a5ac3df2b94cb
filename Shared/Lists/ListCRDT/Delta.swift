/// What some operations did to a document, entry by entry. Several deltas can be merged into one,
/// which has the effect of all of them.
package struct Delta: Hashable, Sendable {
    package let kind: DocumentKind
    /// Sorted by key, each key once.
    package private(set) var entries: [(key: EntryKey, value: EntryDelta)]
    /// Operations that have no current version any more and whose entry is not named. Only the
    /// deltas of `Document.delta(since:)` have them. Disjoint from what the entries cover.
    package private(set) var loose: Context

    package init(kind: DocumentKind) {
        self.kind = kind
        entries = []
        loose = Context()
    }

    package init(kind: DocumentKind, key: EntryKey, _ change: EntryDelta) {
        self.kind = kind
        entries = change.isEmpty ? [] : [(key, change)]
        loose = Context()
    }

    /// Takes entries in any order, and merges those with equal keys.
    package init(
        kind: DocumentKind, entries: [(key: EntryKey, value: EntryDelta)],
        loose: Context = Context()
    ) {
        self.init(kind: kind)
        if Delta.areInOrder(entries) {
            self.entries = entries
        } else {
            for index in EntryKey.order(of: entries.map { $0.key })
            where !entries[index].value.isEmpty {
                add(entries[index])
            }
        }
        guard !loose.isEmpty else { return }
        self.loose = loose.subtracting(covered)
        end(self.loose)
    }

    private static func areInOrder(_ entries: [(key: EntryKey, value: EntryDelta)]) -> Bool {
        entries.indices.allSatisfy { index in
            !entries[index].value.isEmpty
                && (index == 0 || entries[index - 1].key < entries[index].key)
        }
    }

    /// Adds an entry whose key is equal to the last one's or greater.
    private mutating func add(_ entry: (key: EntryKey, value: EntryDelta)) {
        if let last = entries.indices.last, entries[last].key == entry.key {
            entries[last].value.merge(entry.value)
        } else {
            entries.append(entry)
        }
    }

    package var isEmpty: Bool { entries.isEmpty && loose.isEmpty }

    /// All operations that the entries cover.
    package var covered: Context {
        if let only = entries.first, entries.count == 1 { return only.value.covered }
        return Context(unsorted: entries.flatMap { $0.value.covered.runs })
    }

    /// All operations that this delta contains. Merging it adds them to the document's context.
    package var context: Context {
        loose.isEmpty ? covered : covered.union(loose)
    }

    package subscript(key: EntryKey) -> EntryDelta? {
        let index = index(of: key)
        return index < entries.count && entries[index].key == key ? entries[index].value : nil
    }

    /// Merges another delta of the same document. A delta of another kind of document changes
    /// nothing. Returns how often equal stamps had different values, which is a sign of cloned
    /// replicas.
    @discardableResult
    package mutating func merge(_ other: Delta) -> Int {
        guard kind == other.kind else { return 0 }
        end(other.loose)
        var other = other
        other.end(loose)
        let collisions =
            other.entries.count == 1 ? mergeOne(other.entries[0]) : mergeMany(other.entries)
        loose.formUnion(other.loose)
        if !loose.isEmpty { loose = loose.subtracting(covered) }
        return collisions
    }

    /// Drops versions that the other side knows to be replaced or removed.
    private mutating func end(_ ended: Context) {
        guard !ended.isEmpty else { return }
        for index in entries.indices {
            entries[index].value.versions.end(ended)
            entries[index].value.replaced.subtract(ended)
        }
        entries.removeAll { $0.value.isEmpty }
    }

    private mutating func mergeOne(_ entry: (key: EntryKey, value: EntryDelta)) -> Int {
        let index = index(of: entry.key)
        if index < entries.count, entries[index].key == entry.key {
            return entries[index].value.merge(entry.value)
        }
        entries.insert(entry, at: index)
        return 0
    }

    private mutating func mergeMany(_ others: [(key: EntryKey, value: EntryDelta)]) -> Int {
        var collisions = 0
        var joined: [(key: EntryKey, value: EntryDelta)] = []
        joined.reserveCapacity(entries.count + others.count)
        var next = 0
        for var entry in entries {
            while next < others.count, others[next].key < entry.key {
                joined.append(others[next])
                next += 1
            }
            if next < others.count, others[next].key == entry.key {
                collisions += entry.value.merge(others[next].value)
                next += 1
            }
            joined.append(entry)
        }
        joined.append(contentsOf: others[next...])
        entries = joined
        return collisions
    }

    /// The index of the key, or the one where it would be inserted.
    private func index(of key: EntryKey) -> Int {
        var low = 0
        var high = entries.count
        while low < high {
            let middle = (low + high) / 2
            if entries[middle].key < key { low = middle + 1 } else { high = middle }
        }
        return low
    }

    package static func == (left: Delta, right: Delta) -> Bool {
        left.kind == right.kind && left.loose == right.loose
            && left.entries.elementsEqual(right.entries, by: ==)
    }

    package func hash(into hasher: inout Hasher) {
        hasher.combine(kind)
        hasher.combine(loose)
        for entry in entries {
            hasher.combine(entry.key)
            hasher.combine(entry.value)
        }
    }
}
