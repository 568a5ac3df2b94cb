package import ListCRDT

/// What a person intended with an edit, without reference to the CRDT.
package enum Act: Hashable, Sendable {
    case add(name: String)
    case rename(String)
    case check(Bool)
    case acquire(Int64)
    case move
    case remove
    /// Deletes the item's entry, as compaction and the unsent removals of earlier releases do.
    case delete

    var removes: Bool { self == .remove || self == .delete }

    package var setsName: String? {
        switch self {
        case .add(let name), .rename(let name): name
        default: nil
        }
    }
}

/// One edit in the history of a run: what a device did, what it had seen by then, and what became
/// of the edit. Times are milliseconds since the run began.
package struct Operation: Sendable {
    package let dot: Dot
    package let key: EntryKey
    package let act: Act
    /// The operations that the device had received or made before this one.
    package let seen: Context
    /// Those of `seen` that it does not overrule: it was done again on top of them, with the time
    /// that it had before its author knew of them.
    package var concurrent = Context()
    package let madeAt: Int
    package var acknowledgedAt: Int?
    /// The delta as the device made it. Nil once it is part of `ListHistory.reference`.
    package var delta: Delta?

    package init(
        dot: Dot, key: EntryKey, act: Act, seen: Context, madeAt: Int = 0,
        acknowledgedAt: Int? = nil,
        delta: Delta? = nil
    ) {
        self.dot = dot
        self.key = key
        self.act = act
        self.seen = seen
        self.madeAt = madeAt
        self.acknowledgedAt = acknowledgedAt
        self.delta = delta
    }
}

/// Every operation that devices made on one list, and the list's state before.
package struct ListHistory: Sendable {
    package let name: String
    /// The operations in the list before the run.
    package let beginning: Context
    package private(set) var operations: [Operation]
    /// The join of all deltas ever made: the state that every copy must reach if nothing is lost.
    package private(set) var reference: Document

    package init(name: String, beginning: Document? = nil, operations: [Operation] = []) {
        self.name = name
        self.operations = []
        reference = beginning ?? Document(kind: .list)
        self.beginning = reference.context
        add(operations)
    }

    package mutating func add(_ more: some Sequence<Operation>) {
        for var operation in more {
            if let delta = operation.delta { reference.merge(delta) }
            operation.delta = nil
            operations.append(operation)
        }
    }
}
