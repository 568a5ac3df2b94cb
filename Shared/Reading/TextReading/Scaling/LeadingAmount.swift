internal import ItemRules
internal import PlainText

/// The number with which a part of an ingredient's name begins, and its unit if it has one.
struct LeadingAmount {
    let amount: Amount
    let unit: ItemUnit?
    let rest: Text
    private let writtenUnit: Text

    init?(_ text: Text) {
        guard let number = TypedNumber(text) else { return nil }
        let clause = number.rest.split(",")[0].split(";")[0].trimmed
        let found = ItemUnit.first(in: clause)
        unit = found?.unit
        amount = Amount(number, unit)
        writtenUnit = found.map { clause.dropLast($0.rest.count) } ?? ""
        rest = found == nil ? number.rest : number.rest.cut(at: writtenUnit)?.tail ?? number.rest
    }

    /// Spells another amount in its place. A name is not translated, so “c. à soupe” does not become “tbsp”.
    func words(for other: Amount) -> Text {
        let (number, spoken) = other.said
        let isOwnSpelling = unit?.factor == 1 && ItemUnit.named(writtenUnit) == nil
        let isSameUnit = unit?.counts(as: ItemUnit(stored: spoken)) == true
        return isOwnSpelling && isSameUnit ? number + " " + writtenUnit : other.words
    }
}
