package import ListCRDT
internal import PlainText

extension [ShopView] {
    /// Whatever the case. Two people may each have added a shop of that name.
    package func named(_ name: String) -> [ShopView] {
        let wanted = Text(name).trimmed.caseless
        return filter { $0.name.map { Text($0).caseless } == wanted }
    }

    /// The fields of a new shop. It begins with the order of the first.
    package func adding(_ name: Value) -> [FieldChange] {
        [.set(.name, name), .text(.aisles, first?.aisles.map { Text($0) }.joined("\n").string)]
    }
}
