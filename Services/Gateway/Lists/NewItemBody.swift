internal import Bus
internal import GatewayDocuments
package import GatewayHTTP
package import ItemRules
package import ListCRDT
package import ListCommands
internal import PlainText
internal import TextReading

/// The request body that creates items.
package struct NewItemBody: Decodable, Sendable {
    package let name, text, today: String?
    package let checked: Bool?
    let target: Int64?
    private let amount: GivenQuantity?
    let unit, note, category: String?
    private var now: TimeOfDay?
    /// Null says that the text is none.
    private let recipe: Given<String>?
    package let language: Language?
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
        amount = try fields.given(GivenQuantity.self, .quantity)?.value
        unit = try fields.decodeIfPresent(String.self, forKey: .unit)
        note = try fields.decodeIfPresent(String.self, forKey: .note)
        category = try fields.decodeIfPresent(String.self, forKey: .category)
        plan = try ItemPlan(fields)
        language = try fields.language()
        shops = try ItemShops(fields)
        after = try fields.given(String.self, .after)
    }

    /// Without a `now`, a text is read at the time of the caller's token, unless it is for another day.
    func takingTime(of caller: Caller, at milliseconds: UInt64) -> NewItemBody {
        let isForToday = today == nil || today == caller.today(at: milliseconds).text
        guard now == nil, isForToday else { return self }
        var body = self
        body.now = caller.timeOfDay(at: milliseconds)
        return body
    }

    /// A `name` is taken literally, and always makes an entry. A `text` is added as in the app.
    ///
    /// - Parameter mayDescribe: as `NewItems.mayDescribeList`.
    package func command(in list: Document, mayDescribe: Bool, clockChange: ClockChange? = nil)
        throws -> ListCommand
    {
        var items: NewItems
        if let name {
            let draft = ItemDraft(name: try Require.name(name, of: "an item").text ?? "")
            items = NewItems(literal: [draft])
        } else {
            items = NewItems(.texts([TypedText(try checkedText(), isRecipe: isRecipe)]))
        }
        items.details = try details(in: list)
        items.placement = try ItemPlacement(after: after, in: list)
        items.now = now
        items.clockChange = clockChange
        items.mayDescribeList = mayDescribe
        return .add(items)
    }

    /// What `text` says, for the answer. A repeated request has no result of its command.
    func typed(in list: Document, _ today: CivilDate) -> PastedItems {
        Language.typing(in: language) {
            LineReader(for: list, today: today, now: now).items(
                TypedText(Text(text ?? ""), isRecipe: isRecipe), hasOwnDate: plan.due?.value != nil)
        }
    }

    /// Whether `text` may bring a recipe's servings, method or source.
    var mayHaveRecipeDetails: Bool {
        guard let text else { return false }
        return text.contains { $0.isNewline || $0 == "{" } || Text(text).contains("://")
    }

    private var isRecipe: Bool? { recipe.map { $0.value != nil } }

    private func checkedText() throws -> Text {
        let words = Text(text ?? "")
        guard words.count <= GatewayLimits.textBytesMax,
            words.lines.count <= GatewayLimits.textLinesMax
        else {
            throw APIError(
                .limitExceeded,
                "The field `text` has at most \(GatewayLimits.textLinesMax) lines and \(GatewayLimits.textBytesMax) bytes."
            )
        }
        return words
    }

    private func details(in list: Document) throws -> GivenDetails {
        let counted = try amount.map { try quantity($0.target ?? 0, "quantity.target", from: 0) }
        var details = try plan.details(in: list)
        details.target = try target.map { try quantity($0, "target", from: 0) } ?? counted
        details.acquired = try quantity(amount?.acquired ?? 0, "quantity.acquired", from: 0)
        details.unit = unit
        details.note = note
        details.category = category
        details.isChecked = checked
        details.recipe = recipe?.value
        details.shops = try shops?.chosen(in: list)
        return details
    }
}
