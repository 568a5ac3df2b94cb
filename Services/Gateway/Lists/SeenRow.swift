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

    /// A number without a unit counts in the stored one, which plus may have turned from kg into g.
    static func requireUnit(of seen: [Amount], in row: ItemRow) throws {
        guard let stored = row.counted?.unit, seen.map(\.words) != row.amounts.map(\.words),
            seen.contains(where: { $0.unit != Text(stored) })
        else { return }
        throw APIError(
            .invalidField,
            "The amount has changed since it was `seen`, and counts in “\(stored)”. Read the row again."
        )
    }
}
