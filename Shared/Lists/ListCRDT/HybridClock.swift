/// A hybrid logical clock. Each stamp is later than all that it gave or observed before, whatever
/// the wall clock does.
///
/// When the 65,536 stamps of a millisecond are used up, the next ones come from the following
/// millisecond. At the end of the 48 bits (the year 10889) the clock stands still: it does not wrap
/// around.
package struct HybridClock: Sendable {
    package let replica: ReplicaID
    private var latest: UInt64 = 0

    package init(replica: ReplicaID) {
        self.replica = replica
    }

    /// The stamp for an operation made at `now`, in milliseconds since 1970.
    package mutating func next(now: UInt64) -> Stamp {
        let wall = min(now, (1 << 48) - 1) << 16
        latest = max(wall, latest == .max ? .max : latest + 1)
        return Stamp(time: latest, replica: replica)
    }

    /// Makes all following stamps later than `stamp`, which was received.
    package mutating func observe(_ stamp: Stamp) {
        latest = max(latest, stamp.time)
    }
}
