internal import GRDB
internal import ItemRules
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

    mutating func changeProducts(of list: DocumentID, _ change: (inout Products) -> Void)
        throws
    {
        var products = try products(of: list)
        change(&products)
        try apply(products.edits, to: list)
    }

    /// Returns the name that it had.
    package mutating func renameProduct(named name: String, of list: DocumentID, to new: Text)
        throws -> Text
    {
        var products = try products(of: list)
        let old = try product(named: name, among: products)
        guard !products.isAlias(Text(name)) else {
            throw DeviceError.refused("alias", "“\(name)” is another name of “\(old.string)”.")
        }
        let wishes = try db.wishes(for: [ItemDraft(name: old.string)], in: list)
        let edits = products.rename(old, to: new, listed: wishes, by: Hand(user, on: .today))
        try apply(edits + products.edits, to: list)
        return old
    }

    /// Returns the name of the product or alias that is gone.
    package mutating func forgetProduct(named name: String, of list: DocumentID) throws -> Text {
        var products = try products(of: list)
        let old =
            try products.isAlias(Text(name)) ? Text(name) : product(named: name, among: products)
        products.forget(old)
        try apply(products.edits, to: list)
        return old
    }

    /// The name that the product has.
    private func product(named name: String, among products: Products) throws -> Text {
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
        try edit(list, EntryKey(.shops, shops.id(forNew: Text(name))), shops.adding(.string(name)))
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
