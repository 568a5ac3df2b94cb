/// Limits of one list and of one push. Whatever exceeds one is refused, and the error names the
/// limit.
package enum ListLimits {
    package static let items = 20_000
    /// The most that all entries of a document may weigh (`Entry.weight`), in bytes. Documents are
    /// read and sent as a whole, so they have to fit in memory. There is room for 20,000 usual
    /// items of some 500 bytes each.
    package static let weight = 12 << 20
    /// The weight of a usual item, for estimates.
    package static let usualWeight = 500
    /// Extra weight for changes of existing entries, so that the items of a full list can still be
    /// ticked off and removed.
    package static let weightSpare = 6 << 20
    /// Ranges of dots in a document's context. Each device that ever changed the document has at
    /// least one, and every sync carries all of them.
    package static let contextRanges = 20_000
    /// Members and invitations of a list. All of them are read whenever somebody's role is checked.
    package static let members = 1_000
    package static let operationsInPush = 1_000
    package static let nameCharacters = 500
    package static let noteCharacters = 10_000
    package static let categoryCharacters = 100
    package static let unitCharacters = 40
    /// Any single value, also in fields that this version of the program does not know.
    package static let valueBytes = 65_536
    /// Enough for a thousand insertions, each between the two items that were placed last.
    package static let positionBytes = 4_096
    package static let photoBytes = 256 << 10
    /// The photos of a list, and their bytes. With these its export can still be imported.
    package static let photos = 1_000
    package static let albumBytes = 36 << 20
}
