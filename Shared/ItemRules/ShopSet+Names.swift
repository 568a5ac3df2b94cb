package import ListCRDT
internal import PlainText

extension ListView {
    /// Whatever the case. Two people may each have added a shop of that name.
    package func shops(named name: String) -> [ShopView] {
        let wanted = Text(name).trimmed.caseless
        return allShops.filter { $0.name.map { Text($0).caseless } == wanted }
    }
}

extension ShopSet {
    /// The shops of the same names on another list. Nil if that has none of them.
    package func carried(from source: ListView, to target: ListView) -> ShopSet? {
        let names = source.shops(in: self).compactMap { $0.name }
        return ShopSet(names.flatMap { target.shops(named: $0) }.map { $0.id })
    }
}
