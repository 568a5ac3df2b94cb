package import ListCRDT

/// The changes that a device has returned to servers, as people are told of them.
package struct ReturnedChanges: Hashable, Sendable {
    /// How many edits these were, no matter whose.
    package private(set) var count: UInt64 = 0
    /// When the oldest of them was made, in milliseconds since 1970. Nil if no time is known: what
    /// was removed or replaced has none any more, and counting an item leaves none.
    package private(set) var sinceMilliseconds: UInt64?

    package init() {}

    /// - Parameters:
    ///   - delta: what the device returned.
    ///   - held: what the server had before.
    ///   - durable: what was durable once. The rest was never lost: it waited on the device.
    package init(in delta: Delta, lackedBy held: Context, durable: Context) {
        guard delta.kind == .list else { return }  // a shelf only names the lists
        count = delta.context.intersection(durable).subtracting(held).dotCount
        // Making a list takes two operations: one for its head, one for its owner.
        if held.isEmpty, count > 0 { count -= 1 }
        for entry in delta.entries {
            for version in entry.value.versions where durable.contains(version.dot) {
                noteTime(version.madeMilliseconds)
            }
        }
    }

    package mutating func add(_ other: ReturnedChanges) {
        count += other.count
        noteTime(other.sinceMilliseconds)
    }

    private mutating func noteTime(_ milliseconds: UInt64?) {
        guard let milliseconds else { return }
        sinceMilliseconds = min(sinceMilliseconds ?? milliseconds, milliseconds)
    }
}

extension Version {
    /// When its operation was made. Nil if the latest stamp may be that of an earlier one.
    fileprivate var madeMilliseconds: UInt64? {
        guard let stamp = fields.latestStamp, stamp.replica == dot.replica else { return nil }
        for counter in fields.toldCounters {
            for share in counter.content.shares where share.replica == dot.replica { return nil }
        }
        return stamp.milliseconds
    }
}
