/// The kind of a document. The numbers are part of the encoded form, and a document with an unknown
/// number cannot be decoded.
package enum DocumentKind: UInt8, Hashable, Sendable, CaseIterable {
    case list = 0
    /// The lists that a person has.
    case shelf = 1
    case account = 2
}

/// A group of entries in a document. Unknown collections are kept and passed on, so that later
/// versions of the program can add some.
package struct DocumentCollection: RawRepresentable, Hashable, Comparable, Sendable {
    package static let head = DocumentCollection(rawValue: 0)
    package static let items = DocumentCollection(rawValue: 1)
    package static let members = DocumentCollection(rawValue: 2)
    /// The shops in which a list is bought. The one with the zero id is the usual shop of a list
    /// that names none.
    package static let shops = DocumentCollection(rawValue: 3)
    /// Records of the items that had left a list, which releases up to 0.6.0 have stored. They are
    /// only read and deleted, see `StoredRecord`.
    package static let retired = DocumentCollection(rawValue: 4)
    package static let moved = DocumentCollection(rawValue: 5)
    /// What was bought from a list. See `Products` in ItemRules.
    package static let products = DocumentCollection(rawValue: 6)

    /// Whether a change of it is no news, and nobody is told if it is refused.
    package var isBookkeeping: Bool { self == .retired || self == .moved || self == .products }

    package let rawValue: UInt8

    package init(rawValue: UInt8) {
        self.rawValue = rawValue
    }

    package static func < (left: DocumentCollection, right: DocumentCollection) -> Bool {
        left.rawValue < right.rawValue
    }
}

/// Where an entry lies in its document.
package struct EntryKey: Hashable, Comparable, Sendable {
    /// The one entry that holds the document's own fields.
    package static let head = EntryKey(.head, .zero)

    package let collection: DocumentCollection
    package let id: EntryID

    package init(_ collection: DocumentCollection, _ id: EntryID) {
        self.collection = collection
        self.id = id
    }

    package static func < (left: EntryKey, right: EntryKey) -> Bool {
        left.collection == right.collection
            ? left.id < right.id : left.collection < right.collection
    }

    /// Hashes two whole words, which is faster than hashing the three parts.
    package func hash(into hasher: inout Hasher) {
        hasher.combine(id.high)
        hasher.combine(id.low ^ UInt64(collection.rawValue) << 56)
    }
}

extension EntryKey {
    /// The indices by ascending key. Each type that is sorted would add its own code to WebAssembly.
    @inline(never) package static func order(of keys: [EntryKey]) -> [Int] {
        keys.indices.sorted { keys[$0] < keys[$1] }
    }
}
