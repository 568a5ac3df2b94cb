/// Counts the answers of a document's home shards to one write. Their number decides when the write
/// is confirmed.
///
/// Send the write to all of `home`, and feed this machine with `handle(_:)` until it returns an
/// outcome. Then forget it.
///
/// - Once `required` home shards have committed, the write is confirmed.
/// - At the deadline, or as soon as too few shards are left, it is left unconfirmed. It is never
///   called failed, because it may have happened.
///
/// While a replica moves there are two homes, and the write needs that many of each.
///
/// A home shard that misses the write gets it later, from a read or a survey. Answers may come
/// late, twice, or from shards that are not home; the last change nothing.
package struct WriteQuorum: Sendable {
    package enum Event: Hashable, Sendable {
        /// The shard has committed the write.
        case committed(ShardID)
        /// The shard refused the write, cannot be reached, or stopped. It may have committed all
        /// the same.
        case failed(ShardID)
        case deadline
    }

    package enum Outcome: Hashable, Sendable {
        /// The write is durable on `required` home shards.
        case confirmed
        /// It is not known what became of the write: tell the client "not confirmed".
        case unconfirmed
    }

    /// A set of indices into `home`, at most 64, with a bit for each. Every answer changes it, and
    /// an array would be copied for that.
    private struct Places {
        private var bits: UInt64 = 0

        var count: Int { bits.nonzeroBitCount }
        func count(among others: Places) -> Int { (bits & others.bits).nonzeroBitCount }
        mutating func insert(_ place: Int) { bits |= 1 << UInt64(place) }
        mutating func remove(_ place: Int) { bits &= ~(1 << UInt64(place)) }
        func contains(_ place: Int) -> Bool { bits >> UInt64(place) & 1 == 1 }
    }

    /// The shards of both homes.
    private var home: [ShardID]
    private var homes = (first: Places(), second: Places())
    private let required: Int
    private var committed = Places()
    private var failed = Places()

    /// - Parameters:
    ///   - home: the document's home shards, each once.
    ///   - second: the other home, while a replica moves.
    ///   - required: how many of them must commit, at least 1.
    package init(home: [ShardID], second: [ShardID]? = nil, required: Int) {
        self.home = home
        self.required = required
        for place in home.indices { homes.first.insert(place) }
        guard let second else {
            homes.second = homes.first
            return
        }
        self.home += second.filter { !home.contains($0) }
        for place in self.home.indices where second.contains(self.home[place]) {
            homes.second.insert(place)
        }
    }

    /// Returns the outcome as soon as there is one.
    package mutating func handle(_ event: Event) -> Outcome? {
        switch event {
        case .committed(let shard):
            guard let index = home.firstIndex(of: shard) else { return nil }
            // A commit after a failure counts.
            failed.remove(index)
            committed.insert(index)
        case .failed(let shard):
            guard let index = home.firstIndex(of: shard), !committed.contains(index) else {
                return nil
            }
            failed.insert(index)
        case .deadline:
            return .unconfirmed
        }
        let (first, second) = homes
        if min(committed.count(among: first), committed.count(among: second)) >= required {
            return .confirmed
        }
        let left = min(
            first.count - failed.count(among: first), second.count - failed.count(among: second))
        return left < required ? .unconfirmed : nil
    }
}
