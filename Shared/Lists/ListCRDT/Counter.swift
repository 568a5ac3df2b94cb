/// A wanted quantity (the target) and how much of it has been acquired. Setting the target starts a
/// new epoch, in which nothing has been acquired yet.
///
/// Each replica only changes its own share, so shares are merged by taking the maximum, and two
/// people who each acquire one make two. The amounts are not limited by the target. Sums that would
/// overflow stop at the ends of Int64.
package struct Counter: Hashable, Sendable {
    /// What one replica has added to the acquired amount, and taken off it again.
    package struct Share: Hashable, Sendable {
        package let replica: ReplicaID
        package internal(set) var added: UInt64
        package internal(set) var taken: UInt64

        var net: Int64 { Int64(clamping: added) - Int64(clamping: taken) }
    }

    static var unset: Counter { Counter(epoch: .zero, target: 0) }

    /// The highest value of `added` and `taken`.
    static let maxCount = UInt64(Int64.max)

    package internal(set) var epoch: Stamp
    package internal(set) var base: Int64
    /// Sorted by replica, without empty shares.
    package internal(set) var shares: [Share]

    package init(epoch: Stamp, target: Int64) {
        self.init(epoch: epoch, base: target, shares: [])
    }

    init(epoch: Stamp, base: Int64, shares: [Share]) {
        self.epoch = epoch
        self.base = base
        self.shares = shares
    }

    package var target: Int64 { base }

    package var acquired: Int64 {
        var added: UInt64 = 0
        var taken: UInt64 = 0
        for share in shares {
            added = added.addingSaturated(share.added)
            taken = taken.addingSaturated(share.taken)
        }
        return added >= taken ? Int64(clamping: added - taken) : -Int64(clamping: taken - added)
    }

    /// What is still wanted, at least 0.
    package var remaining: Int64 {
        let (difference, overflow) = base.subtractingReportingOverflow(acquired)
        return overflow ? (base < 0 ? 0 : .max) : max(0, difference)
    }

    package func share(of replica: ReplicaID) -> Share {
        var (low, high) = (0, shares.count)
        while low < high {
            let middle = (low + high) / 2
            if shares[middle].replica == replica { return shares[middle] }
            if shares[middle].replica < replica { low = middle + 1 } else { high = middle }
        }
        return Share(replica: replica, added: 0, taken: 0)
    }

    /// Adds `amount`, which may be negative, to what `replica` has acquired in this epoch.
    package mutating func add(_ amount: Int64, by replica: ReplicaID) {
        guard amount != 0 else { return }
        var share = share(of: replica)
        if amount > 0 {
            share.added = min(Counter.maxCount, share.added.addingSaturated(amount.magnitude))
        } else {
            share.taken = min(Counter.maxCount, share.taken.addingSaturated(amount.magnitude))
        }
        _ = shares.joinSorted([share])
    }

    /// With each share so many times as large. `factor` is positive.
    func scaled(by factor: Int64) -> Counter {
        func times(_ count: UInt64) -> UInt64 {
            count > Counter.maxCount / factor.magnitude
                ? Counter.maxCount : count * factor.magnitude
        }
        return Counter(
            epoch: epoch, base: base,
            shares: shares.map {
                Share(replica: $0.replica, added: times($0.added), taken: times($0.taken))
            })
    }

    /// A count in the unit that followed its own, by `Field.scale`: 1 kg is 1000 g.
    package static func converted(_ count: Int64, by scale: Int64) -> Int64 {
        guard scale > 0 else { return scale < -1 ? -(count / scale) : count }
        let (product, isTooLarge) = count.multipliedReportingOverflow(by: scale)
        return isTooLarge ? (count < 0 ? .min : .max) : product
    }

    /// The counter with the later epoch wins as a whole. Only cloned replicas give equal epochs
    /// different targets. Then the greater target wins, and 1 is returned.
    @discardableResult
    package mutating func merge(_ other: Counter) -> Int {
        if epoch != other.epoch {
            if epoch < other.epoch { self = other }
            return 0
        }
        let collisions = base == other.base ? 0 : 1
        base = max(base, other.base)
        _ = shares.joinSorted(other.shares)
        return collisions
    }
}

extension Counter.Share: Joinable {
    var key: ReplicaID { replica }

    mutating func join(_ other: Counter.Share) -> Int {
        added = max(added, other.added)
        taken = max(taken, other.taken)
        return 0
    }
}

extension UInt64 {
    func addingSaturated(_ other: UInt64) -> UInt64 {
        let (sum, overflow) = addingReportingOverflow(other)
        return overflow ? .max : sum
    }
}
