package import ListCRDT
internal import Ring
internal import Synchronization

/// Keeps lists from growing past `ListLimits.items` listed items without counting the items at each push.
///
/// An operation adds one item at most. So a list has no more items than when they were last
/// counted, plus one for each operation since. They are counted again only when this comes near the
/// limit.
package final class ItemQuota: Sendable {
    private struct Count {
        var items: UInt64
        /// Number of operations that the document had when its items were counted.
        var operations: UInt64
    }

    private static let documentsMax = 10_000

    private let counts = Mutex<[DocumentID: Count]>([:])

    package init() {}

    /// Whether a push is within the limit for certain, without counting the items.
    ///
    /// - Parameter context: the document's context before the push.
    package func allowsUncounted(_ delta: Delta, to id: DocumentID, _ context: Context) -> Bool {
        let touched = delta.entries.count { $0.collection == .items && !$1.isRemoval(at: $0) }
        return touched == 0
            || mostItems(of: id, context) + UInt64(touched) <= UInt64(ListLimits.items)
    }

    /// Whether a push is within the limit. Nil if the items had to be counted and the list could
    /// not be read.
    ///
    /// - Parameter context: the document's context before the push.
    /// - Parameter whole: reads the whole document. Called only near the limit.
    package func allows(
        _ delta: Delta, to id: DocumentID, _ context: Context, whole: () async -> Document?
    ) async -> Bool? {
        if allowsUncounted(delta, to: id, context) { return true }
        guard var document = await whole() else { return nil }
        let items = document.entries.count(in: .items)
        counts.withLock { counts in
            if counts.count >= Self.documentsMax { counts = [:] }
            counts[id] = Count(items: UInt64(items), operations: document.context.dotCount)
        }
        document.merge(delta)
        return document.entries.count(in: .items) <= max(items, ListLimits.items)
    }

    private func mostItems(of id: DocumentID, _ context: Context) -> UInt64 {
        let operations = context.dotCount
        guard let count = counts.withLock({ $0[id] }), operations >= count.operations else {
            return operations
        }
        return count.items + operations - count.operations
    }
}
