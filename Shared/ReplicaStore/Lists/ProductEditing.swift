internal import GRDB
package import ItemRules
package import ListCRDT
package import PlainText

/// The products and the shops of a list.
extension ReplicaWriter {
    func products(of list: DocumentID) throws -> Products {
        Products(
            try db.rows(
                "SELECT id, state FROM entry WHERE document = ? AND collection = ? ORDER BY id",
                [list.blob, DocumentCollection.products.rawValue]
            ).compactMap {
                Product(try $0.identifier("id"), try Entry(decoding: $0.bytes("state")))
            })
    }

    package mutating func changeProducts(of list: DocumentID, _ change: (inout Products) -> Void)
        throws
    {
        var products = try products(of: list)
        change(&products)
        try apply(products.edits, to: list)
    }

    /// The name that the product has.
    package func product(named name: String, in list: DocumentID) throws -> Text {
        let products = try products(of: list)
        if let known = products.named(Text(name)) { return Text(known.details.name) }
        let all = products.all.map {
            NameChoice.Candidate(id: $0.product.id, name: $0.product.details.name)
        }
        let id = try NameChoice.choose(
            name, "product", from: all, to: .destroy, exactly: takesExactNames)
        return Text(all.first { $0.id == id }?.name ?? name)
    }

    /// Returns false if the list has a shop of this name already.
    package mutating func addShop(named name: String, to list: DocumentID) throws -> Bool {
        try editable(list)
        let name = Text(try Self.checked(name, of: "shop")).trimmed.string
        let shops = try db.view(of: require(list)).list.allShops
        guard shops.named(name).isEmpty else { return false }
        try edit(
            list, EntryKey(.shops, EntryID(dot: nextDot(of: list))), shops.adding(.string(name)))
        return true
    }

    /// Without a new name it is removed. Returns the name that it had.
    package mutating func changeShop(named name: String, of list: DocumentID, to new: String?)
        throws
        -> String
    {
        try editable(list)
        let shops = try db.view(of: require(list)).list.allShops
        let all = shops.map {
            NameChoice.Candidate(id: $0.id, name: $0.title)
        }
        let id = try NameChoice.choose(
            name, "shop", from: all, to: .destroy, exactly: takesExactNames)
        if let new {
            guard shops.isFree(new, for: id) else {
                throw DeviceError.refused("shop_exists", "Another shop of this list has that name.")
            }
            try edit(
                list, EntryKey(.shops, id), [.set(.name, .string(Self.checked(new, of: "shop")))])
        } else if id == .zero {
            throw DeviceError.refused("usual_shop", "Every list keeps its usual shop.")
        } else {
            try remove(list, EntryKey(.shops, id))
        }
        return all.first { $0.id == id }?.name ?? name
    }
}
