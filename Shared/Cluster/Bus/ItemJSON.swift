internal import Foundation
package import ListCRDT
internal import Ring

/// An item in JSON, the same in the HTTP API and at the bridge. `openapi.json` describes it.
package struct ItemJSON: JSONObject, Sendable {
    package struct Quantity: JSONObject, Sendable {
        let target, acquired, remaining: Int64

        package init(target: Int64, acquired: Int64, remaining: Int64) {
            (self.target, self.acquired, self.remaining) = (target, acquired, remaining)
        }

        package func writeFields(to json: inout JSONWriter) {
            json.field("acquired", acquired)
            json.field("remaining", remaining)
            json.field("target", target)
        }
    }

    private let item: ItemView
    /// As its kind of list shows it.
    private let category: String?
    /// Only present in the answer to one's own edit. The document records that a gateway made an
    /// edit, but not for whom.
    private let lastEditor: String?
    package var quantity: Quantity?
    /// The unit of the quantity, such as “kg”.
    package var unit: String?

    package init(_ item: ItemView, category: String?, lastEditor: String? = nil) {
        self.category = category
        (self.item, self.lastEditor, unit) = (item, lastEditor, item.unit)
        quantity = item.quantity.map {
            Quantity(target: $0.target, acquired: $0.acquired, remaining: $0.remaining)
        }
    }

    package func writeFields(to json: inout JSONWriter) {
        json.field("assignee", item.assignee?.hex)
        json.field("category", category)
        json.field("checked", item.checked)
        json.field("due", item.due?.text)
        json.field("id", Words.hex([item.id]))
        json.field("lastEditor", lastEditor)
        json.field("name", item.name)
        json.field("note", item.note)
        json.field("occurrence", item.repetition == nil ? nil : item.dates.occurrence?.text)
        json.field("photo", item.photo?.hex)
        if let quantity { json.field("quantity", quantity) }
        json.field("recipe", item.recipe)
        json.field("recipeId", item.recipeID?.hex)
        json.field("repeat", item.repetition?.text)
        json.field("rule", item.repetition?.recurrence.text)
        json.field("shops", item.shops?.ids.map(\.hex) ?? [])
        json.field("time", item.time?.text)
        json.field("turns", item.turns?.members.map(\.hex) ?? [])
        json.field("unit", unit)
        json.field("updatedAt", timeText(item.updated.milliseconds))
        json.field("weekdays", item.repetition?.dayCodes ?? [])
    }
}

/// The time in ISO 8601: `2026-01-31T12:00:00.123Z`. It ends with the year 9999. It may be a
/// millisecond early, which has to stay so: clients compare these texts with those that they have stored.
package func timeText(_ milliseconds: UInt64) -> String {
    Date(timeIntervalSince1970: Double(min(milliseconds, 253_402_300_799_000)) / 1_000)
        .formatted(Date.ISO8601FormatStyle(includingFractionalSeconds: true))
}

/// Reads a time of RFC 3339. Nil for one before 1970.
package func milliseconds(ofTime text: String) -> UInt64? {
    let form = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)/
    guard text.wholeMatch(of: form) != nil, CivilDate(String(text.prefix(10))) != nil,
        let date = try? Date.ISO8601FormatStyle(includingFractionalSeconds: text.contains("."))
            .parse(text)
    else { return nil }
    return UInt64(exactly: (date.timeIntervalSince1970 * 1_000).rounded())
}
