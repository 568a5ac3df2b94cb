/// One change that an operation makes to an entry's fields.
package enum FieldChange: Hashable, Sendable {
    case set(Field, Value)
    /// Sets the target of a counter. This starts a new epoch, in which nothing has been acquired
    /// yet.
    case setTarget(Field, Int64)
    /// Adds to the acquired amount of a counter; a negative amount takes off it. If there is no
    /// counter yet, it starts with the target 0.
    case add(Field, Int64)
    /// Counts so much more of `Field.quantity` as acquired, because a tick had stood for it. It counts once,
    /// however many replicas do so concurrently.
    case settle(Int64)
    /// Sets the target of `Field.quantity`. What is acquired stays, also what others acquire at the
    /// same time.
    case moveTarget(Int64)
    /// Merges the versions of another entry with their stamps, as if they were concurrent ones. An
    /// entry that has a position keeps it.
    case adopt([Fields])
    /// Says that the operation is no person's edit of its item, and so outlives no removal.
    case countsNoEdit

    /// Adopts an entry, with other values in some of the fields that it has.
    package init(adopting entry: Entry, but values: [(Field, Value)]) {
        self = .adopt(
            entry.versions.map { version in
                var fields = version.fields
                for (field, value) in values { fields.replace(field, by: value) }
                return fields
            })
    }

    /// What is adopted meets each version of the entry, also one that has lost against another.
    func joining(_ entry: Entry?) -> FieldChange {
        guard case .adopt(let adopted) = self, let own = entry?.versions, own.count > 1 else {
            return self
        }
        return .adopt(own.map { $0.fields }.filter { !adopted.contains($0) } + adopted)
    }
}
