/// Decides when old entries of a stream are removed, so that at most about `bytesMax` bytes stay. A
/// pure value.
///
/// Redis itself can only limit the number of entries, whatever their size. This needs one removal
/// for many entries instead of one with each, and removes whole nodes of the stream's tree, which
/// is also the cheapest way for the server.
package struct StreamPast: Sendable {
    private let step: Int
    private var bytes = 0
    /// The entry before which everything had already arrived when `bytes` began to count.
    private var mark: String?

    /// Usually between a third and all of `bytesMax` stays.
    package init(bytesMax: Int) { step = bytesMax / 3 }

    /// Counts bytes of entries that precede the entry `id`. Returns the id before which everything
    /// is to be removed now, or nil if nothing is.
    package mutating func add(_ more: Int, before id: @autoclosure () -> String?) -> String? {
        bytes += more
        guard bytes >= step else { return nil }
        // After a very large addition nothing older is worth keeping.
        let (isMuch, previous, latest) = (bytes >= 2 * step, mark, id())
        (bytes, mark) = (0, latest)
        return isMuch ? latest : previous
    }

    /// For the only reader of a stream: the commands to send once `entries` are processed.
    package mutating func removal(after entries: [StreamEntry], of stream: String) -> [RedisCommand]
    {
        let bytes = entries.reduce(0) { $0 + $1.byteCount }
        let old = add(bytes, before: entries.last.map { StreamEntry.successor(of: $0.id) })
        return old.map { [.trim(stream, before: $0)] } ?? []
    }
}

extension RedisCommand {
    /// Removes all entries before `id`. Redis removes whole nodes only, so a few may remain.
    package static func trim(_ stream: String, before id: String) -> RedisCommand {
        RedisCommand("XTRIM", .string(stream), "MINID", "~", .string(id))
    }
}
