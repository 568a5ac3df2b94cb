/// The id of a list tells who founded it. So nobody can found a list in the place of another
/// person's that the servers have lost, and its founder can bring it back.
///
/// From the top, the 128 bits are 64 random ones, the 32 with which the ids of the founder's
/// replicas begin, and the text `list`. Lists that are older than this rule have random ids.
extension Identifier {
    private static let listEnding: UInt64 = 0x6C69_7374

    /// - Parameter random: drawn anew for each list.
    package init(ofListBy founder: UserID, random: UInt64) {
        self.init(
            high: random, low: ReplicaID(of: founder, random: 0).rawValue | Self.listEnding)
    }

    /// Whether the id says that this person founded the list.
    package func isOfList(by user: UserID) -> Bool {
        namesFounder && ReplicaID(rawValue: low).belongs(to: user)
    }

    /// Whether this person may found a list with this id, because it names them or nobody.
    package func mayBeFounded(by user: UserID) -> Bool { !namesFounder || isOfList(by: user) }

    private var namesFounder: Bool { low & 0xFFFF_FFFF == Self.listEnding }
}
