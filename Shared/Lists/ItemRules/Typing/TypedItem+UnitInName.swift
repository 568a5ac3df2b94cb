internal import PlainText

extension TypedItem {
    private static let containers: Vocabulary =
        "can jar bottle pack bag box tub carton Dose Glas lata"

    /// The item in the unit that was left in its name, if there is one.
    func withUnitFromName(of line: Text) -> TypedItem? {
        guard line.first?.digit != nil, name.contains(" ") else { return nil }
        return amount.unit.isEmpty ? inCloves : inOneContainer(line)
    }

    /// “400g tin beans” is one tin. Twice as much is two tins, and not one of 800 g.
    private func inOneContainer(_ line: Text) -> TypedItem? {
        guard let unit = ItemUnit.first(in: name)?.unit, unit.kind == .package,
            Self.containers.has(unit.dimension), unit.isSingular || unit.one == unit.many,
            Catalogue.first({ $0.find(whole: name) }) == nil,
            let item = TypedItem("1 " + line), ItemUnit.typed(item.amount.unit)?.kind == .package
        else { return nil }
        return item
    }

    /// “2 garlic cloves, crushed” are 2 cloves of garlic. “2 whole cloves” are a spice.
    private var inCloves: TypedItem? {
        let clause = name.split(",")[0].split(" (")[0]
        guard let (thing, word) = clause.cut(atLast: " "),
            ItemUnit.typed(word)?.dimension == "clove", Catalogue.first({ $0.find(thing) }) != nil
        else { return nil }
        let size = thing.cut(at: " ").flatMap { ItemWords.sizes.has($0.head) ? $0 : nil }
        let remark = name.dropFirst(clause.count)
        let words = [amount.words, size?.head ?? "", word, (size?.tail ?? thing) + remark]
        return TypedItem(words.phrase).flatMap { $0.isStorable ? $0 : nil }
    }
}
