package import GatewayHTTP
package import ListCRDT

/// Where the items of a list are.
package struct ItemOrder {
    struct Place: Comparable {
        let position: [UInt8]
        let id: EntryID

        init(_ id: EntryID, _ entry: Entry) {
            (position, self.id) = (entry.shown[.position]?.data ?? [], id)
        }

        static func < (left: Place, right: Place) -> Bool {
            left.position == right.position
                ? left.id < right.id : left.position.lexicographicallyPrecedes(right.position)
        }
    }

    private let places: [Place]

    /// - Parameter moved: items that are left out, because they are to get another place.
    package init(_ document: Document, without moved: Set<EntryID> = []) {
        places = document.entries.lazy
            .filter { $0.key.collection == .items && !moved.contains($0.key.id) }
            .map { Place($0.key.id, $0.value) }
    }

    package static func requireRoom(for more: Int, in document: Document) throws {
        guard document.entries.count(in: .items) + more <= ListLimits.items else {
            throw APIError(.limitExceeded, "A list holds at most \(ListLimits.items) items.")
        }
    }

    /// The positions between which an item has to be placed: after the named item, at the top
    /// (null), or at the end (field missing).
    package func gap(after: Given<String>?) throws -> (left: [UInt8]?, right: [UInt8]?) {
        switch after {
        case nil: return (places.max()?.position, nil)
        case .null: return (nil, places.min()?.position)
        case .value(let text):
            guard let place = places.first(where: { $0.id.hex == text }) else {
                throw APIError(.invalidField, "The field `after` names no other item on this list.")
            }
            return (place.position, places.lazy.filter { $0 > place }.min()?.position)
        }
    }
}
