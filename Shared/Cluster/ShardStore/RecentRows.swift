package import ListCRDT
internal import Synchronization

/// A cache of committed rows, which lets the owner of a shard write them again without reading them
/// first. Only the owner commits, so the cache agrees with the tables. After a batch whose outcome
/// is unknown, its rows must be forgotten, so that they are read again.
package final class RecentRows<Key: Hashable & Sendable, Row: Sendable>: Sendable {
    private typealias Rows = [Key: (row: Row, bytes: Int)]

    /// Two generations of rows, each with half of the room. When the recent rows have filled
    /// theirs, the earlier ones are dropped and the recent ones take their place. So a row that is
    /// written again from time to time stays, without the cost of keeping all rows in order.
    private struct Known {
        var recent: Rows = [:]
        /// May hold old versions of recent rows.
        var earlier: Rows = [:]
        /// Bytes of the recent rows.
        var bytes = 0

        subscript(key: Key) -> Row? { (recent[key] ?? earlier[key])?.row }

        mutating func forget(_ key: Key) {
            bytes -= recent.removeValue(forKey: key)?.bytes ?? 0
            earlier[key] = nil
        }
    }

    private let known = Mutex(Known())
    private let generationBytesMax: Atomic<Int>
    private let bytes: @Sendable (Row) -> Int

    /// - Parameter bytes: about how much memory a row takes.
    package init(bytesMax: Int, bytes: @escaping @Sendable (Row) -> Int) {
        generationBytesMax = Atomic(bytesMax / 2)
        self.bytes = bytes
    }

    package subscript(key: Key) -> Row? { known.withLock { $0[key] } }

    package var count: Int { known.withLock { $0.recent.count + $0.earlier.count } }

    package func rows(of keys: some Sequence<Key>) -> [Key: Row] {
        known.withLock { known in
            keys.reduce(into: Dictionary(minimumCapacity: keys.underestimatedCount)) { found, key in
                if let row = known[key] { found[key] = row }
            }
        }
    }

    /// Changes how much memory the rows may take. What is too much is dropped as others come.
    package func limit(to bytesMax: Int) {
        generationBytesMax.store(bytesMax / 2, ordering: .relaxed)
    }

    /// Adds or replaces rows. A row that would take more than half the cache is not kept.
    package func keep(_ fresh: [Key: Row]) {
        let generationBytesMax = generationBytesMax.load(ordering: .relaxed)
        known.withLock { known in
            for (key, row) in fresh {
                let size = bytes(row)
                guard size <= generationBytesMax else {
                    known.forget(key)
                    continue
                }
                if known.bytes + size > generationBytesMax { known = Known(earlier: known.recent) }
                let former = known.recent.updateValue((row, size), forKey: key)
                known.bytes += size - (former?.bytes ?? 0)
            }
        }
    }

    /// Drops the rows that were not written since the last call.
    package func age() {
        // They are freed after the lock is released.
        _ = known.withLock { known in
            defer { known = Known(earlier: known.recent) }
            return known.earlier
        }
    }

    package func forgetAll() { known.withLock { $0 = Known() } }

    /// Looks at every key.
    func forget(where isGone: (Key) -> Bool) {
        forget(known.withLock { $0.recent.keys.filter(isGone) + $0.earlier.keys.filter(isGone) })
    }

    package func forget(_ keys: some Sequence<Key>) {
        known.withLock { known in
            for key in keys { known.forget(key) }
        }
    }
}

package typealias VersionCache = RecentRows<DocumentID, DocumentVersion>

extension VersionCache {
    package convenience init(bytesMax: Int = 16 << 20) {
        self.init(bytesMax: bytesMax) { 100 + 24 * $0.context.ranges.count }
    }
}

/// In this cache an empty entry means that the table has no row for it.
package typealias EntryCache = RecentRows<ApplyPlan.EntryPlace, Entry>

extension EntryCache {
    package convenience init(bytesMax: Int = 64 << 20) {
        self.init(bytesMax: bytesMax) { 200 + $0.memoryBytes }
    }
}
