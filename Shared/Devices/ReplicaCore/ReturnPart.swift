package import ListCRDT

/// What a device returns in one request to servers that have lost it. It is what the operations
/// amount to, under their own dots, so that joining it revives nothing and counts nothing twice.
package struct ReturnPart: Sendable {
    package static let bytesMax = 400_000
    /// Gateways may have to look at every entry that a request names.
    package static let entriesMax = 900

    package private(set) var delta: Delta
    /// Whether nothing is left to return after this.
    package private(set) var isLast = true

    /// The next part of what a copy with the context `held` lacks of the document.
    ///
    /// Head and members come first, because they tell who may return the rest. What was removed
    /// or replaced comes with the last part. Otherwise an item whose newest version is still to
    /// come would be gone for a moment.
    package init(
        of document: Document, lackedBy held: Context, bytesMax: Int = bytesMax
    ) {
        var lacking = document.delta(since: held)
        if lacking.isEmpty {
            // Other devices have returned the rest meanwhile, but they need not know of everything
            // that earlier parts of this one have replaced.
            let ended = document.context.subtracting(document.standing)
            lacking = Delta(kind: document.kind, entries: [], loose: ended)
        }
        self.init(lacking, bytesMax: bytesMax)
    }

    /// The same with only what was durable once, for a device that may have to do again what waits:
    /// it may have a clone, or its clock was wrong.
    ///
    /// - Parameter waiting: what waits in the outbox, joined. The server keeps the versions that it
    ///   replaces until it gets there.
    package init(
        of document: Document, lackedBy held: Context, durable: Context, waiting: Delta,
        bytesMax: Int = bytesMax
    ) {
        let lacking = document.delta(since: held)
        var entries: [(key: EntryKey, value: EntryDelta)] = []
        var loose = durable.intersection(lacking.context)
        for (key, entry) in lacking.entries {
            let versions = entry.versions.filter { durable.contains($0.dot) }
            let change = EntryDelta(covered: Context(), versions: versions)
            loose = loose.subtracting(change.covered)
            entries.append((key, change))
        }
        for (_, change) in waiting.entries {
            loose = loose.subtracting(change.replaced.intersection(held))
        }
        self.init(
            Delta(kind: document.kind, entries: entries, loose: loose), bytesMax: bytesMax)
    }

    private init(_ lacking: Delta, bytesMax: Int) {
        delta = lacking
        var inOrder: [(key: EntryKey, value: EntryDelta)] = []
        for isItem in [false, true] {
            for entry in lacking.entries where (entry.key.collection == .items) == isItem {
                inOrder.append(entry)
            }
        }
        var bytes = 0
        for (index, entry) in inOrder.enumerated() {
            bytes += entry.value.encoded().count
            guard index > 0, bytes > bytesMax || index >= Self.entriesMax else { continue }
            delta = Delta(kind: lacking.kind, entries: Array(inOrder[..<index]))
            isLast = false
            return
        }
    }
}
