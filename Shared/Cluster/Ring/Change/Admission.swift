package import ListCRDT

/// Whether a shard serves a request about a document.
package enum Admission: Sendable {
    case admitted
    /// The sender has an older table than the shard.
    case stale
    /// The document's partition is not the shard's.
    case foreign

    /// A sender with a newer table is believed.
    ///
    /// - Parameter table: the newest one that the shard knows.
    package init(
        of document: DocumentID, epoch: UInt64, at shard: ShardID, _ table: PlacementTable?
    ) {
        guard let table, epoch <= table.epoch else {
            self = .admitted
            return
        }
        let isHolder = table.isHolder(shard, of: Partition(of: document))
        self = epoch < table.epoch ? .stale : isHolder ? .admitted : .foreign
    }
}
