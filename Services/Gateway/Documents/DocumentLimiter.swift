internal import GatewayHTTP
package import ListCRDT
package import Ring
internal import Synchronization

/// Keeps documents within the limits for their weight and for the number of ranges in their
/// contexts (`ListLimits`).
///
/// Pushes under way count as if they had arrived, so that many at once cannot exceed the limit
/// together. A push that makes a document lighter is never refused for its weight. One that removes
/// items does not, so it has room of its own, which compaction frees again.
package final class DocumentLimiter: Sendable {
    /// The most that a removal adds to the weight of its entry.
    private static let removalBytes = 512

    private let underWay = Mutex<[DocumentID: Int]>([:])

    package init() {}

    /// Reserves room for a push until `leave` is called. This judges without the document's
    /// entries, so it assumes that the push adds its full weight. Returns false if that may be too
    /// much: then the entries have to be looked at.
    package func take(_ delta: Delta, in id: DocumentID, _ access: Access) -> Bool {
        Self.mayAddRanges(delta, to: access.context, upTo: ListLimits.contextRanges)
            && take(delta, in: id, growth: delta.weight, of: access.weight, upTo: ListLimits.weight)
    }

    /// Reserves room for a push until `leave` is called, judging by the entries that it changes,
    /// which `reading` has to contain. Returns false if there is no room.
    ///
    /// - Parameter isOwn: whether this is an edit of the gateway itself, which adds one range at
    ///   most. It may always remove things, so that an owner can get rid of someone who fills the
    ///   list.
    package func take(
        _ delta: Delta, in id: DocumentID, _ reading: DocumentReading, isOwn: Bool = false
    )
        -> Bool
    {
        let growth = reading.document.growth(by: delta, seen: reading.context)
        let listedGrowth = reading.document.listedGrowth(by: delta, seen: reading.context)
        // Products must not use up the room that is kept for ticks.
        let changesOnly = delta.entries.allSatisfy { key, change in
            StoredRecord.collections.contains(key.collection)
                || reading.document.entries[key] != nil || change.isRemoval(at: key)
        }
        // What only takes items off passes however heavy the list is, or nobody could make room.
        let isPlainRemoval = listedGrowth < 0 && growth <= Self.removalBytes * delta.entries.count
        let weightMax =
            listedGrowth <= 0
            ? isPlainRemoval ? .max : GatewayLimits.removalWeightMax
            : ListLimits.weight + (changesOnly ? ListLimits.weightSpare : 0)
        // A device that is new to a document with too many ranges may still remove things from it.
        let removes = min(growth, listedGrowth) < 0
        let rangesMax =
            !removes ? ListLimits.contextRanges : isOwn ? .max : 2 * ListLimits.contextRanges
        // Listing an item again needs room too, or what a removal has added could be kept.
        return Self.mayAddRanges(delta, to: reading.context, upTo: rangesMax)
            && take(
                delta, in: id, growth: max(growth, listedGrowth), of: reading.weight,
                upTo: weightMax)
    }

    /// Frees the room reserved for a push, once its outcome is known.
    package func leave(_ delta: Delta, _ id: DocumentID) {
        let weight = delta.weight
        underWay.withLock { underWay in
            let rest = underWay[id, default: 0] - weight
            underWay[id] = rest > 0 ? rest : nil
        }
    }

    private func take(
        _ delta: Delta, in id: DocumentID, growth: Int, of weight: Int, upTo limit: Int
    ) -> Bool {
        let most = delta.weight
        return underWay.withLock { underWay in
            let others = underWay[id, default: 0]
            guard growth <= 0 || weight + others + growth <= limit else { return false }
            underWay[id] = others + most
            return true
        }
    }

    private static func mayAddRanges(_ delta: Delta, to context: Context, upTo limit: Int) -> Bool {
        if context.rangeCount < limit { return true }
        return context.union(delta.context).rangeCount <= context.rangeCount
    }
}
