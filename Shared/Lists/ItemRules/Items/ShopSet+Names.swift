package import ListCRDT
package import PlainText

extension [ShopView] {
    /// Whatever the case. Two people may each have added a shop of that name.
    package func named(_ name: String) -> [ShopView] {
        let wanted = Text(name).trimmed.caseless
        return filter { Text($0.title).caseless == wanted }
    }

    package func isFree(_ name: String, for shop: EntryID) -> Bool {
        let namesakes = named(name)
        return namesakes.isEmpty || namesakes.contains { $0.id == shop }
    }

    /// The same on all devices, so that two people who add a shop at once make one.
    package func id(forNew name: Text) -> EntryID {
        var id = Products.id(of: name.trimmed.caseless)
        while contains(where: { $0.id == id }) { id = EntryID(high: id.high, low: id.low &+ 1) }
        return id
    }

}
