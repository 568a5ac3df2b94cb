/// A last-writer-wins register: a value and the stamp of when it was written.
package struct Register: Hashable, Sendable {
    package var stamp: Stamp
    package var value: Value

    package init(stamp: Stamp, value: Value) {
        self.stamp = stamp
        self.value = value
    }

    /// The later stamp wins. Only cloned replicas write different values with equal stamps. Then
    /// the greater encoded bytes win, so that all copies still agree, and 1 is returned.
    @discardableResult
    package mutating func merge(_ other: Register) -> Int {
        if stamp != other.stamp {
            if stamp < other.stamp { self = other }
            return 0
        }
        if value == other.value { return 0 }
        if value.encodedPrecedes(other.value) { value = other.value }
        return 1
    }
}
