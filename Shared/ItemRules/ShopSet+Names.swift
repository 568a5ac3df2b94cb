package import ListCRDT
internal import PlainText

extension [ShopView] {
    /// Whatever the case. Two people may each have added a shop of that name.
    package func named(_ name: String) -> [ShopView] {
        let wanted = Text(name).trimmed.caseless
        return filter { $0.name.map { Text($0).caseless } == wanted }
    }
}
