package import ListCRDT
package import ReplicaCore

/// Deletes the entries of items that left a list long ago. Carry late edits first.
package struct Compaction: Sendable {
    /// A removal and a late edit may each take 40 days to arrive.
    package static let keptDays: UInt64 = 90

    /// The oldest first. Each is one operation.
    package let steps: [(key: EntryKey, intent: Intent)]

    /// - Parameter now: milliseconds since 1970.
    package init(of list: Document, at now: UInt64) {
        let kept = Self.keptDays * 86_400_000
        self.init(of: list, unchangedSince: now > kept ? now - kept : 0)
    }

    /// For a list that needs room sooner.
    package init(of list: Document, unchangedSince milliseconds: UInt64) {
        let records = StoredRecord.collections.flatMap { list.entries[list.entries.range(of: $0)] }
        let left = Array(list.hidden[list.hidden.range(of: .items)]) + records
        let dated = left.compactMap { key, entry in
            entry.shown.latestStamp.map { (stamp: $0, key: key, entry: entry) }
        }
        let old = dated.filter { $0.stamp.milliseconds < milliseconds }
        steps = old.sorted { ($0.stamp, $0.key) < ($1.stamp, $1.key) }.map { _, key, entry in
            // An edit that nobody could carry is never deleted: its item is listed here again.
            let isStranded = entry.needsCarrying && entry.isWanted
            return (key, isStranded ? .change([.set(.list, .null)]) : .removeAsOf(entry))
        }
    }
}
