internal import GatewayHTTP
internal import ItemRules
internal import ListCRDT
internal import ListCommands
internal import PlainText

/// A row as the sender of a change has read it. The other fields of `RowAnswer` are ignored.
struct SeenRow: Decodable, Sendable {
    private struct Said: Decodable, Sendable {
        let number: String
        let unit: String?
    }

    let checked: Bool
    private let amounts: [Said]
    private let unit, due: String?

    func checkedOccurrence() throws -> ShownRow.Occurrence? {
        try due.map { ShownRow.Occurrence(due: try ItemPlan.date($0, "seen.due")) }
    }

    func checkedAmounts() throws -> [Amount] {
        let read = amounts.prefix(GatewayLimits.wishesMax).compactMap {
            Amount(field: Text($0.number), unit: Text($0.unit ?? ""))
        }
        guard read.count == amounts.count else {
            throw APIError(.invalidField, "The field `seen` has `amounts` as a row has them.")
        }
        return read
    }

    /// A number without a unit counts in the stored one, which plus may have turned from kg into g.
    func requireUnit(in row: ItemRow) throws {
        guard let now = row.counted, let first = amounts.first else { return }
        let (seen, stored) = (Text(unit ?? first.unit ?? ""), Text(now.unit ?? ""))
        if ItemUnit(stored: seen).counts(as: ItemUnit(stored: stored)) { return }
        throw APIError(
            .invalidField,
            "The row counts in “\(now.unit ?? "pieces")”, which is not the unit that was `seen`. Read it again."
        )
    }
}
