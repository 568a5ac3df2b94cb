internal import Bus
internal import GatewayDocuments
package import GatewayHTTP
internal import ItemRules
internal import ListCRDT
internal import PlainText

enum ItemKey: String, CodingKey {
    case name, checked, unit, note, category, assignee, due, `repeat`, target, acquire, after, today
    case text, quantity, wishes, seen, shops, weekdays, updatedAt, time, turns, now, recipe
    case language
}

extension KeyedDecodingContainer<ItemKey> {
    /// Like an unknown field, an unknown language is ignored: callers pass on whichever their user has.
    fileprivate var language: Language? {
        .named((try? decode(String.self, forKey: .language)).map { Text($0) })
    }
}

/// The request body that creates items.
package struct NewItemBody: Decodable, Sendable {
    /// As in an answer, or only the target.
    private struct Quantity: Decodable, Sendable {
        let target, acquired: Int64

        private enum Key: CodingKey { case target, acquired }

        init(from decoder: any Decoder) throws {
            guard let fields = try? decoder.container(keyedBy: Key.self) else {
                (target, acquired) = (try decoder.singleValueContainer().decode(Int64.self), 0)
                return
            }
            target = try fields.present(Int64.self, .target) ?? 0
            acquired = try fields.present(Int64.self, .acquired) ?? 0
        }
    }

    package let name, text, today: String?
    package let checked: Bool?
    let target: Int64?
    private let amount: Quantity?
    let unit, note, category: String?
    private let now: TimeOfDay?
    /// Null says that the text is none.
    private let recipe: Given<String>?
    let language: Language?
    let plan: ItemPlan
    let shops: ItemShops?
    package let after: Given<String>?

    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: ItemKey.self)
        let line = try fields.present(String.self, .text)
        text = fields.contains(.name) ? nil : line
        name = text == nil ? try fields.decode(String.self, forKey: .name) : nil
        today = try fields.given(String.self, .today)?.value
        now = try ItemPlan.time(fields.given(String.self, .now)?.value, "now")
        recipe = try fields.given(String.self, .recipe)
        checked = try fields.given(Bool.self, .checked)?.value
        target = try fields.given(Int64.self, .target)?.value
        amount = try fields.given(Quantity.self, .quantity)?.value
        unit = try fields.decodeIfPresent(String.self, forKey: .unit)
        note = try fields.decodeIfPresent(String.self, forKey: .note)
        category = try fields.decodeIfPresent(String.self, forKey: .category)
        (plan, language) = (try ItemPlan(fields), fields.language)
        shops = try ItemShops(fields)
        after = try fields.given(String.self, .after)
    }

    /// At least one. Fields of the body go before what a line says.
    func drafts(_ lines: [ItemDraft], in list: Document, today: CivilDate) throws -> [ItemDraft] {
        let counted = try amount.map { try quantity($0.target, "quantity.target", from: 0) }
        let wanted = try target.map { try quantity($0, "target", from: 0) } ?? counted
        let acquired = try quantity(amount?.acquired ?? 0, "quantity.acquired", from: 0)
        let given = try plan.draft(in: list)
        let chosen = try shops?.chosen(in: list)
        return try lines.map { line in
            var draft = line
            (draft.shops, draft.language) = (chosen, language?.itemTag)
            if text != nil, wanted != nil || unit != nil, let typed = line.said.amount {
                draft.say(line.said.name, try typed.checked(number: wanted, unit: unit))
            } else {
                (draft.target, draft.unit) = (wanted ?? draft.target, unit ?? draft.unit)
            }
            (draft.acquired, draft.note, draft.category) = (
                acquired, note, category ?? line.category
            )
            (draft.checked, draft.assignee) = (
                checked ?? draft.checked, given.assignee ?? line.assignee
            )
            (draft.time, draft.turns, draft.recipe) = (
                given.time ?? line.time, given.turns ?? line.turns, recipe?.value ?? line.recipe
            )
            let fitting = given.repetition?.date(inPlaceOf: draft.due, today: today)
            (draft.due, draft.repetition) = (
                given.due ?? fitting ?? draft.due ?? draft.time.map { _ in today },
                given.repetition ?? draft.repetition
            )
            return draft
        }
    }

    func typed(in list: Document, _ today: CivilDate) throws -> PastedItems {
        if let name {
            return PastedItems([ItemDraft(name: try Require.name(name, of: "an item").text ?? "")])
        }
        let words = Text(text ?? "")
        guard words.count <= GatewayLimits.textBytesMax,
            words.lines.count <= GatewayLimits.textLinesMax
        else {
            throw APIError(
                .limitExceeded,
                "The field `text` has at most \(GatewayLimits.textLinesMax) lines and \(GatewayLimits.textBytesMax) bytes."
            )
        }
        let items = Language.typing(in: language) {
            LineReader(for: list, today: today, now: now)
                .items(words, isRecipe: recipe.map { $0.value != nil })
        }
        guard !items.drafts.isEmpty else {
            throw APIError(.invalidField, "The field `text` has no item.")
        }
        return items
    }
}

/// The request body that changes an item. A missing field stays as it is. Null removes what an item
/// need not have, such as its unit.
package struct ItemChanges: Decodable, Sendable {
    package let name, text: String?
    /// The wishes of the item's row, as the caller saw them.
    let wishes: [String]
    let seen: SeenRow?
    package let checked: Bool?
    /// The date where the person is.
    let today: String?
    let unit, note, category: Given<String>?
    let language: Language?
    let plan: ItemPlan
    let shops: ItemShops?
    var target, acquire: Int64?
    private let counted: Int64?
    private let updatedAt: String?
    package let after: Given<String>?

    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: ItemKey.self)
        name = try fields.present(String.self, .name)
        let line = try fields.present(String.self, .text)
        text = name == nil ? line : nil
        wishes = try fields.present([String].self, .wishes) ?? []
        seen = try fields.present(SeenRow.self, .seen)
        checked = try fields.present(Bool.self, .checked)
        today = try fields.present(String.self, .today)
        unit = try fields.given(String.self, .unit)
        note = try fields.given(String.self, .note)
        category = try fields.given(String.self, .category)
        (plan, language) = (try ItemPlan(fields), fields.language)
        shops = try ItemShops(fields)
        target = try fields.present(Int64.self, .target)
        acquire = try fields.present(Int64.self, .acquire)
        // Releases up to 0.4.0 ignore these two, whatever they hold.
        counted =
            (try? fields.decode([String: Int64].self, forKey: .quantity))?["target"]
            ?? (try? fields.decode(Int64.self, forKey: .quantity))
        updatedAt = try? fields.decode(String.self, forKey: .updatedAt)
        after = try fields.given(String.self, .after)
    }

    /// Takes a changed `quantity` for a `target`, unless it comes with an outdated copy of the item.
    func takingQuantity(of item: ItemView?) -> ItemChanges {
        guard let item, target == nil, text == nil, wishes.count <= 1,
            counted != item.quantity?.target,
            updatedAt == nil || updatedAt == timeText(item.updated.milliseconds)
        else { return self }
        var changes = self
        changes.target = counted
        return changes
    }

    /// The entries that are to be changed, in the order of `wishes`.
    func entries(with item: EntryID) throws -> [EntryID] {
        let ids = wishes.compactMap { EntryID(hex: $0) }
        guard ids.count == wishes.count, Set(ids).count == ids.count,
            ids.count <= GatewayLimits.wishesMax
        else {
            throw APIError(
                .invalidField,
                "The field `wishes` has the ids of at most \(GatewayLimits.wishesMax) items, each once."
            )
        }
        return ids.contains(item) ? ids : [item] + ids
    }

    func line() throws -> Text? {
        guard let words = text.map({ Text($0).trimmed }) else { return nil }
        guard !words.isEmpty, words.count <= GatewayLimits.textBytesMax, words.lines.count == 1
        else {
            throw APIError(.invalidField, "The field `text` is one line, and not empty.")
        }
        return words
    }

    func checkedTarget() throws -> Int64? { try target.map { try quantity($0, "target", from: 0) } }

    func checkedAcquire() throws -> Int64? {
        try acquire.map { try quantity($0, "acquire", from: -GatewayLimits.quantityMax) }
    }

    /// What is the same for each wish, whatever it holds.
    ///
    /// - Parameter shown: the item or the row. What it says already is accepted, and left out.
    func details(in list: Document, beyond shown: ItemDraft) throws -> [FieldChange] {
        var changes: [FieldChange] = []
        if let name, name != shown.name {
            changes.append(.set(.name, try Require.name(name, of: "an item")))
        }
        if let note { changes.append(.set(.note, note.value.map { .string($0) } ?? .null)) }
        if let category {
            changes.append(.set(.category, category.value.map { .string($0) } ?? .null))
        }
        if let shops {
            changes.append(
                .set(.shops, try shops.chosen(in: list).map { .string($0.text) } ?? .null))
        }
        changes += try plan.changes(in: list, of: shown).map(FieldChange.set)
        var stored = Fields()
        for change in shown.changes { stored.apply(change, stamp: .zero) }
        return changes.filter {
            guard case .set(let field, let value) = $0 else { return true }
            return stored[field] ?? .null != value
        }
    }
}

extension Amount {
    /// The amount of a `text`, with the `target` and the `unit` that are given beside it.
    func checked(number: Int64?, unit: String?) throws -> Amount {
        guard let amount = replacing(number: number, unit: unit) else {
            throw APIError(.invalidField, "The field `unit` does not go with “\(words.string)”.")
        }
        return amount
    }
}

private func quantity(_ number: Int64, _ field: String, from least: Int64) throws -> Int64 {
    guard (least...GatewayLimits.quantityMax).contains(number) else {
        throw APIError(
            .invalidField,
            "The field `\(field)` is a number from \(least) to \(GatewayLimits.quantityMax).")
    }
    return number
}
