package import ListCRDT

/// Servers store the entry of an item that has left its list until compaction deletes it. It takes room
/// in its list, but not in anybody's quota.
extension Entry {
    package func isUnlisted(at key: EntryKey) -> Bool {
        key.collection == .items && isVisible && !isListed
    }

    /// The part of `weight` that `ReadPayload.What.listedWeight` leaves out.
    package func unlistedWeight(at key: EntryKey) -> Int { isUnlisted(at: key) ? weight : 0 }
}

extension EntryDelta {
    /// Whether its author's list did not show the item afterwards, but kept its entry.
    package func isUnlisted(at key: EntryKey) -> Bool {
        Entry(versions: versions).isUnlisted(at: key)
    }

    /// Whether its author's document did not show the entry afterwards.
    package func isRemoval(at key: EntryKey) -> Bool { versions.isEmpty || isUnlisted(at: key) }
}

extension Document {
    /// Like `growth(by:seen:)`, but as if unlisted entries weighed nothing.
    package func listedGrowth(by delta: Delta, seen: Context) -> Int {
        delta.entries.reduce(0) { sum, change in
            let key = change.key
            var entry = entries[key] ?? hidden[key] ?? Entry()
            let before = entry.weight - entry.unlistedWeight(at: key)
            entry.merge(change.value, seen: seen)
            return sum + entry.weight - entry.unlistedWeight(at: key) - before
        }
    }
}
