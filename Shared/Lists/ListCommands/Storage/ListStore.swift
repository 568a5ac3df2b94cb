package import ItemRules
package import ListCRDT
package import PlainText
package import ReplicaCore

/// The storage of a host, within one transaction. Reads see the transaction's own writes.
///
/// Nothing throws. A store that fails, or has yet to load a row, answers as if there were no such
/// row and stops writing. Its host then discards the transaction, and reports the error or runs the
/// command again.
package protocol ListStore {
    /// In the order in which they began.
    var pendingMoves: [PendingMove] { mutating get set }

    /// Without operations and entries. Nil if the person does not have the list.
    mutating func syncState(of list: DocumentID) -> StoredDocument?
    /// Nil if it has no current version. Of all reads, only this one gives items that are not listed.
    mutating func entry(_ key: EntryKey, in list: DocumentID) -> Entry?
    /// In ascending order. It may include removed entries.
    mutating func ids(of collection: DocumentCollection, in list: DocumentID) -> [EntryID]
    mutating func count(of collection: DocumentCollection, in list: DocumentID) -> Int

    // A command asks these five before it writes what they concern, so an index may answer them.

    /// At least the items for these things, or all for nil, in the order of the list.
    mutating func itemIDs(for things: [Text]?, in list: DocumentID) -> [EntryID]
    /// At least the products for these things and those merged with them, or all for nil.
    mutating func products(for things: [Text]?, in list: DocumentID) -> Products
    /// What `Aisles.sorting` needs for these things, in the order of the list. Of each wish it reads only
    /// the name, the category, whether that is a guess, and the language.
    mutating func wishesForGuessing(_ things: [Text], in list: DocumentID) -> [Wish]
    /// Empty if there is no item.
    mutating func lastPosition(in list: DocumentID) -> [UInt8]
    mutating func position(after position: [UInt8], in list: DocumentID) -> [UInt8]?

    /// The category that the person's other lists have for a thing, or empty if it is to have none.
    /// A store that has not read those lists answers nil.
    mutating func categoryOnOtherLists(of thing: Text) -> Text?

    /// Makes one operation. Nil if the document does not take it.
    mutating func perform(_ write: EntryWrite) -> (key: EntryKey, dot: Dot)?
    /// Whether there is room for an edit that the command can do without.
    mutating func accepts(optional edit: EntryEdit) -> Bool
}

extension ListStore {
    package mutating func products(for things: [Text]?, in list: DocumentID) -> Products {
        products(ids(of: .products, in: list), in: list)
    }

    package mutating func products(_ ids: [EntryID], in list: DocumentID) -> Products {
        Products(ids.compactMap { Product($0, entry(EntryKey(.products, $0), in: list)) })
    }

    package func categoryOnOtherLists(of thing: Text) -> Text? { nil }

    package func accepts(optional edit: EntryEdit) -> Bool { true }
}

/// An operation that has no dot yet.
package struct EntryWrite {
    package typealias Gap = (left: [UInt8]?, right: [UInt8]?)

    package let list: DocumentID
    /// Nil for a new item.
    package var key: EntryKey?
    package var intent: Intent
    /// The positions between which the item is placed.
    var gap: Gap?

    package func resolved(with dot: Dot) -> (key: EntryKey, intent: Intent) {
        let key = key ?? EntryKey(.items, EntryID(dot: dot))
        guard case .change(var changes) = intent else { return (key, intent) }
        if let gap {
            changes.append(.set(.position, .bytes(Position.between(gap.left, gap.right, dot: dot))))
        }
        return (key, .change(changes))
    }
}
