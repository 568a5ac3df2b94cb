/// The name of a Postgres server. A zone's first server is named after the zone, `z1`. Further ones
/// have a suffix, `z1/b`, of the characters that a shard's name may have.
package struct ServerID: Hashable, Comparable, Sendable, CustomStringConvertible {
    package let zone: Zone
    /// Empty for the zone's first server.
    let suffix: String

    /// The zone's first server.
    package init(_ zone: Zone) { (self.zone, suffix) = (zone, "") }

    init?(_ zone: Zone, suffix: String) {
        guard suffix.isEmpty || ShardID(suffix) != nil else { return nil }
        (self.zone, self.suffix) = (zone, suffix)
    }

    package init?(_ name: String) {
        let parts = name.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count <= 2, parts.last?.isEmpty == false, let zone = Zone(String(parts[0]))
        else { return nil }
        self.init(zone, suffix: parts.dropFirst().joined())
    }

    package var isFirst: Bool { suffix.isEmpty }
    package var name: String { isFirst ? zone.name : "\(zone.name)/\(suffix)" }
    package var description: String { name }

    package static func < (left: ServerID, right: ServerID) -> Bool {
        (left.zone, left.suffix) < (right.zone, right.suffix)
    }
}
