package import ItemRules
package import ListCRDT
package import PlainText

/// A store that has its documents in memory, and needs no code of its own to read them.
package protocol InMemoryListStore: ListStore {
    func document(_ list: DocumentID) -> Document
}

extension InMemoryListStore {
    package func entry(_ key: EntryKey, in list: DocumentID) -> Entry? {
        document(list).entry(key)
    }

    package func ids(of collection: DocumentCollection, in list: DocumentID) -> [EntryID] {
        let entries = document(list).entries
        return entries.keys[entries.range(of: collection)].map { $0.id }
    }

    package func count(of collection: DocumentCollection, in list: DocumentID) -> Int {
        document(list).entries.count(in: collection)
    }

    package func itemIDs(for things: [Text]?, in list: DocumentID) -> [EntryID] {
        document(list).list.items.map { $0.id }
    }

    package func wishesForGuessing(_ things: [Text], in list: DocumentID) -> [Wish] {
        document(list).list.items.map(Wish.init)
    }

    package func lastPosition(in list: DocumentID) -> [UInt8] { document(list).lastPosition }

    package func position(after position: [UInt8], in list: DocumentID) -> [UInt8]? {
        document(list).positions.filter { position.lexicographicallyPrecedes($0) }
            .min { $0.lexicographicallyPrecedes($1) }
    }
}

extension Document {
    package var lastPosition: [UInt8] { positions.max { $0.lexicographicallyPrecedes($1) } ?? [] }

    fileprivate var positions: [[UInt8]] {
        entries.values[entries.range(of: .items)].compactMap { $0.shown[.position]?.data }
    }
}
