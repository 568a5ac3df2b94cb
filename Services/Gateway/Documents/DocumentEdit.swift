internal import Accounts
package import ListCRDT

/// An edit in progress: what was read, and the operations made so far.
package struct DocumentEdit {
    package let id: DocumentID
    package private(set) var reading: DocumentReading
    package private(set) var delta: Delta
    /// All dots that it has taken.
    private(set) var minted = Context()
    package let life: ReplicaLife
    package let now: UInt64
    /// Whether it has read the list's products, and whether more of them cannot get it refused.
    package var (hasProducts, hasRoom) = (false, false)
    /// The dots of the products that its author, a guest, may neither use nor change.
    package var hiddenProducts = Context()
    private var observed = Stamp.zero

    init(_ id: DocumentID, _ reading: DocumentReading, life: ReplicaLife, now: UInt64) {
        self.id = id
        self.reading = reading
        self.life = life
        self.now = now
        delta = Delta(kind: reading.document.kind)
    }

    package var document: Document { reading.document }

    package mutating func change(_ key: EntryKey, _ changes: [FieldChange]) {
        operate(key) { $0.editCounting(key, changes, dot: $1, stamp: $2) }
    }

    /// Makes the following stamps later than this one.
    package mutating func observe(_ stamp: Stamp?) { observed = max(observed, stamp ?? .zero) }

    package mutating func remove(_ key: EntryKey) {
        operate(key) { document, dot, _ in document.remove(key, dot: dot) }
    }

    /// Makes one operation. `key` is nil if it depends on the dot.
    package mutating func operate(_ key: EntryKey?, _ body: (inout Document, Dot, Stamp) -> Delta) {
        let seen = key.flatMap { reading.document.entry($0)?.shown.latestStamp }
        let known = reading.context.highest(of: life.replica)
        let (dot, stamp) = life.mint(
            on: id, after: max(observed, seen ?? .zero), known: known, now: now)
        let made = body(&reading.document, dot, stamp)
        if made.isEmpty, life.takeBack(dot.counter...dot.counter, on: id) { return }
        minted.insert(dot)
        delta.merge(made)
    }
}

extension Identifier {
    /// A random id, from the system's secure source. Ids that are reserved for accounts and shelves
    /// are left out.
    package static func random() -> Identifier {
        while true {
            let id = Identifier(high: .random(in: .min ... .max), low: .random(in: .min ... .max))
            if !id.isDerived { return id }
        }
    }
}
