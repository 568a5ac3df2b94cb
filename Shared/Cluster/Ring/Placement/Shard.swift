/// The name of a shard: 1 to 32 characters of `a`…`z`, `0`…`9` and `-`. The shard's Postgres schema
/// and its Redis streams are named after it.
package struct ShardID: Hashable, Comparable, Sendable, CustomStringConvertible {
    package static let bytesMax = 32

    package let name: String

    package init?(_ name: String) {
        let fits = (1...Self.bytesMax).contains(name.utf8.count)
        guard fits, name.utf8.allSatisfy(Self.isAllowed) else { return nil }
        self.name = name
    }

    package var description: String { name }

    /// 7 for `s7`, as the ring names its shards.
    var number: Int? { name.hasPrefix("s") ? UInt32(name.dropFirst()).map(Int.init) : nil }

    /// Compares bytes, so that every machine sorts alike.
    package static func < (left: ShardID, right: ShardID) -> Bool {
        left.name.utf8.lexicographicallyPrecedes(right.name.utf8)
    }

    /// The order for people, in which s2 comes before s10.
    package func isListed(before other: ShardID) -> Bool {
        (number ?? 0, self) < (other.number ?? 0, other)
    }

    private static func isAllowed(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "0")...UInt8(ascii: "9"),
            UInt8(ascii: "-"):
            true
        default: false
        }
    }
}

/// The name of a zone, which is a group of shards that fail together, usually those on one Postgres
/// server. 1 to 64 bytes of UTF-8.
package struct Zone: Hashable, Comparable, Sendable, CustomStringConvertible {
    package static let bytesMax = 64

    package let name: String

    package init?(_ name: String) {
        guard (1...Self.bytesMax).contains(name.utf8.count) else { return nil }
        self.name = name
    }

    package var description: String { name }

    // Compares bytes and not by Unicode equivalence, because machines with different Unicode tables
    // must agree.
    package static func == (left: Zone, right: Zone) -> Bool {
        left.name.utf8.elementsEqual(right.name.utf8)
    }

    package static func < (left: Zone, right: Zone) -> Bool {
        left.name.utf8.lexicographicallyPrecedes(right.name.utf8)
    }

    package func hash(into hasher: inout Hasher) {
        for byte in name.utf8 { hasher.combine(byte) }
    }
}

/// A shard, which stores all documents of some partitions, and the server that it is on for life.
package struct Shard: Hashable, Sendable {
    package let id: ShardID
    package let server: ServerID

    package init(id: ShardID, server: ServerID) {
        self.id = id
        self.server = server
    }

    /// A shard on the zone's first server.
    package init(id: ShardID, zone: Zone) { self.init(id: id, server: ServerID(zone)) }

    package var zone: Zone { server.zone }
}
