internal import ReplicaCore
internal import ListCommands
internal import GRDB
internal import ItemRules
package import ListCRDT
package import PlainText

/// The products and the shops of a list.
extension ReplicaWriter {
    mutating func products(of list: DocumentID) throws -> Products {
        try run(editing: []) { $0.store.products(for: nil, in: list) }
    }

    /// Returns the name that it had.
    package mutating func renameProduct(named name: String, of list: DocumentID, to new: Text)
        throws -> Text
    {
        let products = try products(of: list)
        let old = try product(named: name, among: products, to: .destroy)
        guard !products.isAlias(Text(name)) else {
            throw DeviceError.refused("alias", "“\(name)” is another name of “\(old.string)”.")
        }
        try run(.renameProduct(old, to: new), on: list)
        return old
    }

    /// Returns the name of the product or alias that is gone.
    package mutating func forgetProduct(named name: String, of list: DocumentID) throws -> Text {
        let products = try products(of: list)
        let isAlias = products.isAlias(Text(name)) && isSpelledOut(name, among: products)
        let old = try isAlias ? Text(name) : product(named: name, among: products, to: .remove)
        try run(.forgetProduct(old), on: list)
        return old
    }

    /// The name that the product has.
    private func product(
        named name: String, among products: Products, to purpose: NameChoice.Purpose
    ) throws -> Text {
        if let known = products.named(Text(name)), isSpelledOut(name, among: products) {
            return Text(known.details.name)
        }
        let all = products.all.map {
            NameChoice.Candidate(id: $0.product.id, name: $0.product.details.name)
        }
        let id = try NameChoice.choose(
            name, "product", from: all, to: purpose, exactly: takesExactNames)
        return Text(all.first { $0.id == id }?.name ?? name)
    }

    /// With exact names, “banana” does not mean “bananas”.
    private func isSpelledOut(_ name: String, among products: Products) -> Bool {
        let names = products.all.flatMap { [$0.product.details.name] + $0.aliases }
        return !takesExactNames || names.contains { Text($0).caseless == Text(name).caseless }
    }

    /// Returns false if the list has a shop of this name already.
    package mutating func addShop(named name: String, to list: DocumentID) throws -> Bool {
        try editable(list)
        let name = Text(try Self.checked(name, of: "shop")).trimmed.string
        return try run(editing: []) {
            do { try $0.run(.addShop(name: name), on: list) } catch CommandError.shopExists {
                return false
            }
            return true
        }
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
            name, "shop", from: all, to: new == nil ? .remove : .destroy, exactly: takesExactNames)
        if let new {
            try run(.renameShop(id, to: Self.checked(new, of: "shop")), on: list)
        } else if id == .zero {
            throw DeviceError.refused("usual_shop", "Every list keeps its usual shop.")
        } else {
            try run(.write(.remove, to: EntryKey(.shops, id)), on: list)
        }
        return all.first { $0.id == id }?.name ?? name
    }
}
