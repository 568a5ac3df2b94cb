internal import GatewayHTTP
internal import ItemRules
internal import ListCRDT
internal import ListCommands
internal import PlainText

enum ItemKey: String, CodingKey {
    case name, checked, unit, note, category, assignee, due, `repeat`, target, acquire, after, today
    case text, quantity, wishes, seen, shops, weekdays, updatedAt, time, turns, now, recipe
    case language, startAgain, rule, postpone, skip
}

extension KeyedDecodingContainer<ItemKey> {
    /// Like an unknown field, an unknown language is ignored: callers pass on whichever their user has.
    func language() throws -> Language? {
        .named(try given(String.self, .language)?.value.map { Text($0) })
    }
}

/// The field `quantity`: an object as in an answer, or only the target.
struct GivenQuantity: Decodable, Sendable {
    private enum Key: CodingKey { case target, acquired }

    let target, acquired: Int64?

    init(from decoder: any Decoder) throws {
        guard let fields = try? decoder.container(keyedBy: Key.self) else {
            target = try decoder.singleValueContainer().decode(Int64.self)
            acquired = nil
            return
        }
        target = try fields.present(Int64.self, .target)
        acquired = try fields.present(Int64.self, .acquired)
    }
}

/// The entries that a request is about, in the order of `wishes`.
func entries(named wishes: [String], with item: EntryID) throws -> [EntryID] {
    let ids = try entries(named: wishes, atMost: GatewayLimits.wishesMax)
    return ids.contains(item) ? ids : [item] + ids
}

func entries(named wishes: [String], atMost countMax: Int) throws -> [EntryID] {
    let ids = wishes.compactMap { EntryID(hex: $0) }
    guard ids.count == wishes.count, Set(ids).count == ids.count, ids.count <= countMax else {
        throw APIError(
            .invalidField,
            "The field `wishes` has the ids of at most \(countMax) items, each once.")
    }
    return ids
}

func quantity(_ number: Int64, _ field: String, from least: Int64) throws -> Int64 {
    guard (least...GatewayLimits.quantityMax).contains(number) else {
        throw APIError(
            .invalidField,
            "The field `\(field)` is a number from \(least) to \(GatewayLimits.quantityMax).")
    }
    return number
}

extension ItemPlacement {
    /// Reads the field `after`. Without it that is the end, and for null the top.
    init(after: Given<String>?, in list: Document, moving: [EntryID] = []) throws {
        guard let text = after?.value else {
            self = after == nil ? .end : .top
            return
        }
        guard let id = EntryID(hex: text), !moving.contains(id), list.item(id) != nil else {
            throw APIError(.invalidField, "The field `after` names no other item on this list.")
        }
        self = .after(id)
    }
}
