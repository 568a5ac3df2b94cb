package import ListCRDT

/// Where the entries of the directory are. Its root, `DocumentID.directory`, has the first accounts.
/// Each later one is in a document that its user id leads to, and in a trie of names.
package enum DirectoryLayout {
    /// The root takes accounts while it is lighter than this, in bytes: some 500.
    package static let rootWeightMax = 128 << 10
    /// The same for the ranges in its context, of which each start of a gateway may add one.
    package static let rootRangesMax = 1_000
    /// A node of the trie takes names while it has fewer. Concurrent writers may add a few more.
    package static let namesInNode = 64

    /// The key of an account's entry, in every document of the directory.
    package static func key(of user: UserID) -> EntryKey { EntryKey(.items, user) }

    /// An account may have an entry in the root and one beyond it, because gateways of 0.2.0 wrote
    /// only the root. Of each field the later value counts.
    package static func account(_ entries: [Entry?]) -> Fields {
        var shown = Fields()
        for case let entry? in entries { _ = shown.merge(entry.shown) }
        return shown
    }

    /// The key of the entry that says that a node has a child. Its field `name` has the child's
    /// prefix, which ends in this character.
    package static func key(ofChild character: UInt8) -> EntryKey {
        EntryKey(.items, EntryID(high: 0, low: UInt64(character)))
    }
}
