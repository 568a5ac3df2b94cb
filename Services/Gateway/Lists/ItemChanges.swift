internal import Bus
internal import GatewayDocuments
package import GatewayHTTP
internal import ItemRules
internal import ListCRDT
internal import PlainText

/// The request body that changes an item. A missing field stays as it is. Null removes what an item
/// need not have, such as its unit.
package struct ItemChanges: Decodable, Sendable {
    package let name, text: String?
    /// The wishes of the item's row, as the caller saw them.
    let wishes: [String]
    let seen: SeenRow?
    package let checked: Bool?
    /// Unticks, and nothing counts as acquired any more.
    let startsAgain: Bool
    /// Whether `due` and `time` hold only for the open occurrence.
    let postpones: Bool
    let skips: Bool
    /// The date where the person is.
    let today: String?
    let unit, note, category: Given<String>?
    let language: Language?
    let plan: ItemPlan
    let shops: ItemShops?
    var target, acquire: Int64?
    private let counted: Int64?
    private let updatedMilliseconds: UInt64?
    package let after: Given<String>?

    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: ItemKey.self)
        name = try fields.present(String.self, .name)
        let line = try fields.present(String.self, .text)
        text = name == nil ? line : nil
        wishes = try fields.present([String].self, .wishes) ?? []
        seen = try fields.present(SeenRow.self, .seen)
        checked = try fields.present(Bool.self, .checked)
        postpones = try fields.present(Bool.self, .postpone) ?? false
        skips = try fields.present(Bool.self, .skip) ?? false
        startsAgain = try fields.present(Bool.self, .startAgain) ?? false
        today = try fields.present(String.self, .today)
        unit = try fields.given(String.self, .unit)
        note = try fields.given(String.self, .note)
        category = try fields.given(String.self, .category)
        plan = try ItemPlan(fields)
        language = try fields.language()
        shops = try ItemShops(fields)
        target = try fields.present(Int64.self, .target)
        acquire = try fields.present(Int64.self, .acquire)
        counted = try fields.present(GivenQuantity.self, .quantity)?.target
        updatedMilliseconds = try fields.present(String.self, .updatedAt).map(Self.updateTime)
        after = try fields.given(String.self, .after)
    }

    private static func updateTime(_ text: String) throws -> UInt64 {
        guard let time = milliseconds(ofTime: text) else {
            throw APIError(
                .invalidField, "The field `updatedAt` is a time such as 2027-01-31T14:05:00Z.")
        }
        return time
    }

    /// Takes a changed `quantity` for a `target`, unless it comes with an outdated copy of the item.
    func takingQuantity(of item: ItemView?) -> ItemChanges {
        guard let item, target == nil, text == nil, wishes.count <= 1,
            counted != item.quantity?.target, !isOutdated(by: item)
        else { return self }
        var changes = self
        changes.target = counted
        return changes
    }

    /// The item's time is compared as answers give it, which may be a millisecond early.
    private func isOutdated(by item: ItemView) -> Bool {
        guard let updatedMilliseconds else { return false }
        return updatedMilliseconds != milliseconds(ofTime: timeText(item.updated.milliseconds))
    }

    /// Whether the caller speaks of a row, and not of one item.
    var isAboutRow: Bool { !wishes.isEmpty || seen != nil }

    /// Taking the last piece ticks too, and so does lowering the amount to what is taken.
    var mayTick: Bool {
        checked == true || acquire ?? 0 > 0 || target != nil || counted != nil || text != nil
            || unit != nil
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
        stored.apply(.text(.time, shown.time?.text), stamp: .zero)
        return changes.filter {
            guard case .set(let field, let value) = $0 else { return true }
            return stored[field] ?? .null != value
        }
    }
}
