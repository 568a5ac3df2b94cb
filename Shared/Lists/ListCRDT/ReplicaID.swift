/// Names a replica, which makes operations: a gateway, or one incarnation of a device's database. A
/// database that was cloned or restored from a backup becomes a new replica.
///
/// The id tells whose replica it is. So nobody can push operations under another person's id, and
/// everyone who has a list can see who made an operation. From the top, the 64 bits are a 0, 31
/// bits of the person's id (which the server drew) and 32 random bits. Ids that begin with a 1
/// belong to gateways, which write on behalf of anyone.
package struct ReplicaID: Hashable, Comparable, Sendable {
    package let rawValue: UInt64

    package init(rawValue: UInt64) {
        self.rawValue = rawValue
    }

    /// - Parameter random: drawn anew for each incarnation.
    package init(of user: UserID, random: UInt32) {
        rawValue = ReplicaID.beginning(of: user) << 32 | UInt64(random)
    }

    package func belongs(to user: UserID) -> Bool {
        rawValue >> 32 == ReplicaID.beginning(of: user)
    }

    package var isOfGateway: Bool { rawValue >> 63 == 1 }

    package func hasOwner(of other: ReplicaID) -> Bool { rawValue >> 32 == other.rawValue >> 32 }

    private static func beginning(of user: UserID) -> UInt64 { user.high >> 32 & 0x7FFF_FFFF }

    /// Exactly 16 lowercase hexadecimal digits, or nil.
    package init?(hex: String) {
        guard let value = Hexadecimal.value(of: Array(hex.utf8)) else { return nil }
        rawValue = value
    }

    package var hex: String {
        String(decoding: Hexadecimal.digits(of: rawValue), as: UTF8.self)
    }

    package static func < (left: ReplicaID, right: ReplicaID) -> Bool {
        left.rawValue < right.rawValue
    }
}
