/// An entry as one operation left it: all that the operation saw of the entry, with its own changes
/// applied.
package struct Version: Hashable, Sendable {
    package let dot: Dot
    package internal(set) var fields: Fields

    package init(dot: Dot, fields: Fields) {
        self.dot = dot
        self.fields = fields
    }
}

extension [Version] {
    /// The one rule by which copies merge. Each of two sides has some versions, and knows some
    /// dots. A version is kept if both sides have it, or if one side has it and the other does not
    /// know its dot. If a side knows the dot but does not have the version, it was replaced or
    /// removed there.
    ///
    /// Both arrays are sorted by dot. Returns how often equal stamps had different values, which is
    /// a sign of cloned replicas.
    @inline(__always)
    mutating func join(_ others: [Version], knows: (Dot) -> Bool, othersKnow: (Dot) -> Bool) -> Int
    {
        if let only = others.first, others.count == 1, !knows(only.dot),
            allSatisfy({ othersKnow($0.dot) })
        {
            self = others  // the usual case: an edit of the current versions
            return 0
        }
        var result: [Version] = []
        var collisions = 0
        var next = 0
        for var version in self {
            while next < others.count, others[next].dot < version.dot {
                if !knows(others[next].dot) { result.append(others[next]) }
                next += 1
            }
            if next < others.count, others[next].dot == version.dot {
                collisions += version.fields.merge(others[next].fields)
                result.append(version)
                next += 1
            } else if !othersKnow(version.dot) {
                result.append(version)
            }
        }
        for index in next..<others.count where !knows(others[index].dot) {
            result.append(others[index])
        }
        self = result
        return collisions
    }

    mutating func end(_ ended: Context) {
        removeAll { ended.contains($0.dot) }
    }
}
