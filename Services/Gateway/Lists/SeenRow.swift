internal import ItemRules
internal import PlainText

/// A row as the sender of a change has read it. The other fields of `RowAnswer` are ignored.
struct SeenRow: Decodable, Sendable {
    private struct Said: Decodable, Sendable {
        let number: String
        let unit: String?
    }

    let checked: Bool
    private let amounts: [Said]

    func checkedAmounts() throws -> [Amount] {
        let read = amounts.prefix(GatewayLimits.wishesMax).compactMap {
            Amount(field: Text($0.number), unit: Text($0.unit ?? ""))
        }
        guard read.count == amounts.count else {
            throw APIError(.invalidField, "The field `seen` has `amounts` as a row has them.")
        }
        return read
    }
}
