internal import GatewayDocuments
internal import GatewayHTTP
internal import ItemRules
internal import ListCRDT
internal import ListCommands
internal import PlainText

/// The commands that the bodies of requests stand for.
extension ListEditor<RequestStore> {
    private var document: Document { store.edit.document }

    /// Returns the first item.
    ///
    /// - Parameter outline: nil for a `name`, which is taken literally and always makes an entry.
    func add(_ body: NewItemBody, to list: DocumentID, outline: ListOutline?, mayDescribe: Bool)
        throws -> EntryID
    {
        let typed = try body.typed(in: document, author.today)
        if mayDescribe, let recipe = typed.recipe { describe(list, as: recipe.settings) }
        let (drafts, placement) = (
            try body.drafts(typed.drafts, in: document, today: author.today),
            try placement(body.after)
        )
        guard let outline else { return try insert(drafts, into: list, at: placement)[0] }
        store.outline = outline
        return try add(outline.sorting(drafts), to: list, at: placement)[0].item
    }

    /// - Parameter ids: the item, and then the other wishes of its row that the caller has named.
    func change(_ ids: [EntryID], _ given: ItemChanges, in list: DocumentID) throws {
        let body = given.takingQuantity(of: document.item(ids[0]))
        try Language.typing(in: body.language) { try apply(body, to: ids, in: list) }
    }

    private func apply(_ body: ItemChanges, to ids: [EntryID], in list: DocumentID) throws {
        let (seen, before, line) = (
            try body.seen?.checkedAmounts(), row(ids, in: list), try body.line()
        )
        guard var shown = before?.details else { return }
        if let before, !body.wishes.isEmpty {
            (shown.name, shown.unit) = (before.name.string, before.counted?.unit)
        }
        let details =
            try body.details(in: document, beyond: shown)
            + body.plan.fitting(document.item(ids[0]), today: author.today)
        let countsInStoredUnit =
            body.target == nil ? body.acquire != nil || body.unit != nil : body.unit == nil
        if let before, countsInStoredUnit { try body.seen?.requireUnit(in: before) }
        var name = body.name == shown.name ? nil : body.name.map { Text($0) }
        let retyped = line.flatMap { before?.reading($0) }
        if case .change(let new, _, _) = retyped { name = new }
        if let name, body.category == nil || body.category?.value == shown.category {
            guessCategory(of: ids, renamedTo: name, in: list)
        }
        if let retyped { perform(retyped, on: [ids], in: list) }
        var (target, unit) = (try body.checkedTarget(), body.unit.map(\.value))
        if target == nil, line == nil, unit == .some(shown.unit) { unit = nil }
        var amount = NewAmount.stored(target: target, unit: unit)
        if target != nil || body.unit?.value != nil,
            let typed = line.flatMap({ ItemDraft(line: $0).said.amount })
        {
            let meant = try typed.checked(number: target, unit: body.unit?.value)
            amount =
                target == nil
                ? .written(meant) : .stored(target: target, unit: unit ?? .some(meant.whole?.unit))
        }
        perform(.change(amount: amount, details: details), on: [ids], in: list)
        if body.seen?.checked == false, body.checked == nil {
            reopenRaised(before?.wishes ?? [], in: list)
        }
        if let count = try body.checkedAcquire() { perform(.take(count), on: [ids], in: list) }
        if body.after != nil { reorder([ids], to: try placement(body.after, of: ids), in: list) }
        guard let checked = body.checked else { return }
        // Who gives the row an amount has seen that one.
        let givesAmount =
            body.target != nil || line.flatMap { ItemDraft(line: $0).said.amount } != nil
        if checked, let seen, !givesAmount, row(ids, in: list)?.amounts == before?.amounts {
            return tick(ids, having: seen, in: list)
        }
        // A date that was sent along is not taken back.
        let reached = ids.filter {
            checked || body.plan.due == nil || document.item($0)?.checked == true
        }
        perform(checked ? .tick : .untick(anew: false), on: [reached], in: list)
    }

    private func placement(_ after: Given<String>?, of moved: [EntryID] = []) throws
        -> ItemPlacement
    {
        guard let text = after?.value else { return after == nil ? .end : .top }
        guard let id = EntryID(hex: text), !moved.contains(id), document.item(id) != nil else {
            throw APIError(.invalidField, "The field `after` names no other item on this list.")
        }
        return .after(id)
    }
}
