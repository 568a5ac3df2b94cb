/// The parts into which a busy stream or queue is divided in a cluster, where a key lies on one node.
package enum ClusterParts {
    package static let count = 6

    /// What their names end in. With these endings, the parts of `larder:ring:`, `sync.` and
    /// `bulk.` fall into different sixths of the slots, so 2, 3 or 6 primaries get as many each.
    package static let endings = (0..<count).map { "part-\($0)of\(count)" }

    /// The same in every process.
    package static func index(for subject: [UInt8]) -> Int { RedisSlot.of(subject) % count }
}
