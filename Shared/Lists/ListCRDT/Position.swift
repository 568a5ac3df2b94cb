/// Makes position keys, which order the items of a list and are compared bytewise. No two keys are
/// equal, there is always room between two of them, and items that one replica adds in a row stay
/// together.
///
/// The design follows Matthew Weidner's position strings: a key is a path through a tree of
/// waypoints. A waypoint belongs to one replica and holds that replica's keys in the order of a
/// number, here the counter of the dot that made the key. So no state has to be kept, and adding
/// one item after the other only makes the number grow. A key that is put before others has the
/// negated counter, so that adding upwards makes keys grow as slowly as adding downwards.
package enum Position {
    /// Makes a key between two others; nil stands for the beginning or the end. `dot` is the dot of
    /// the operation that places the item, and must be new.
    ///
    /// If `left` and `right` are not in order, or if they are invalid keys that leave no room
    /// between them, the new key comes after `left`.
    package static func between(_ left: [UInt8]?, _ right: [UInt8]?, dot: Dot) -> [UInt8] {
        let lower = left ?? []
        if let right, !lower.lexicographicallyPrecedes(right) {
            return between(left, nil, dot: dot)
        }
        let fitting = candidates(PositionPath(lower), right.flatMap { PositionPath($0) }, dot).first
        { key in
            lower.lexicographicallyPrecedes(key)
                && right.map { key.lexicographicallyPrecedes($0) } ?? true
        }
        return fitting ?? betweenUnknown(lower, right, dot)
    }

    /// Keys that may fit, the best first. If this replica made one of the neighbours, the new key
    /// continues from the one it made last, so that a run stays together. Otherwise the shortest
    /// key is the best. It lies in a waypoint that the replica has on the path already, so that
    /// keys do not grow with every item when several people add in turn.
    private static func candidates(_ left: PositionPath?, _ right: PositionPath?, _ dot: Dot)
        -> [[UInt8]]
    {
        let (replica, counter) = (dot.replica, Int64(clamping: dot.counter))
        let behind = left?.siblings(of: replica, at: counter) ?? []
        let before = right?.siblings(of: replica, at: -counter) ?? []
        let rightChild = left?.rightChild(of: replica, at: counter)
        let leftChild = right?.leftChild(of: replica, at: counter)

        var keys: [[UInt8]] = []
        let latest = (
            left: left?.counter(by: replica) ?? 0, right: right?.counter(by: replica) ?? 0
        )
        if latest.left > latest.right {
            keys += [behind.last, rightChild].compactMap { $0 }
        } else if latest.right > 0 {
            keys += [before.last, leftChild].compactMap { $0 }
        }
        return keys + behind + before + [rightChild, leftChild].compactMap { $0 }
    }

    /// Makes a key next to bytes that are not valid keys. If `right` begins with `lower`, the key
    /// goes below the first byte after that which is greater than 0.
    private static func betweenUnknown(_ lower: [UInt8], _ right: [UInt8]?, _ dot: Dot) -> [UInt8] {
        var prefix = lower
        if let right, right.starts(with: lower),
            let room = right[lower.count...].firstIndex(where: { $0 > 0 })
        {
            prefix = right[..<room] + [right[room] - 1]
        }
        return PositionPath.child(
            of: prefix, known: [], replica: dot.replica, value: Int64(clamping: dot.counter))
    }
}
