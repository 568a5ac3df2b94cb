/// A cache that approximately keeps the most recently used values. It has two generations; when the
/// younger is full, the older is dropped and the younger takes its place. Each operation costs one
/// or two dictionary lookups.
package struct GenerationCache<Key: Hashable, Value> {
    private let generationMax: Int
    private var young: [Key: Value] = [:]
    private var old: [Key: Value] = [:]

    /// The cache holds at most `countMax` values, and always the `countMax / 2` last used.
    package init(countMax: Int) {
        generationMax = max(1, countMax / 2)
    }

    var count: Int { young.count + old.count }

    package mutating func value(for key: Key) -> Value? {
        if let value = young[key] { return value }
        guard let value = old.removeValue(forKey: key) else { return nil }
        insert(value, for: key)
        return value
    }

    package mutating func insert(_ value: Value, for key: Key) {
        if young.count >= generationMax {
            old = young
            young = [:]
        }
        young[key] = value
    }

    mutating func remove(_ key: Key) {
        young[key] = nil
        old[key] = nil
    }
}
