internal import ListCommands
internal import Accounts
internal import Bus
internal import GatewayDocuments
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import Ring
internal import TextReading
internal import TimeZones

/// The routes `/v1/lists/{list}/items` and `/v1/lists/{list}/items/{item}`.
package struct ItemRoutes: Sendable {
    package static let path = ListRoutes.path + "/items"

    let handler: ListHandler

    package init(handler: ListHandler) {
        self.handler = handler
    }

    package var routes: [Route] {
        [
            .signedIn(.post, Self.path) { call, caller in
                let (item, request) = try await call.keyedJSON(NewItemBody.self, by: caller)
                guard let added = try await add(item, to: call.list, once: request, by: caller)
                else {
                    return .json(
                        try await handler.answer(call.list, for: caller, today: item.today))
                }
                return .json(added, status: .created)
            },
            .signedIn(.patch, Self.path + "/{item}") { call, caller in
                let (item, list) = try (call.item, call.list)
                let (changes, request) = try await call.keyedJSON(ItemChanges.self, by: caller)
                return .json(try await change(item, of: list, changes, once: request, by: caller))
            },
            .signedIn(.delete, Self.path + "/{item}") { call, caller in
                try await remove(call.item, with: call.wishes, of: call.list, by: caller)
                return .noContent
            },
        ]
    }

    /// Nil if the text was only a link, which has become a recipe's source.
    private func add(
        _ item: NewItemBody, to list: DocumentID, once request: KeyedRequest?, by caller: Caller
    ) async throws -> ItemAnswer? {
        // Edits of the same entry wait for one another. New items need not, so each is added under
        // a random key that nobody else waits for.
        let place = EntryKey(.items, .random())
        let mayDescribe = caller.guest == nil && item.mayHaveRecipeDetails
        let edited = try await handler.edit(
            once: request, list, at: place, and: mayDescribe ? [.head] : [], reading: .whole,
            by: caller
        ) { edit in
            try Require.editor(caller, in: edit.reading)
            let outline = item.text.map { _ in handler.library.outline(of: edit.document, list) }
            let now = handler.library.now()
            try item.plan.requireOccurrence(from: nil, today: caller.today(item.today, at: now))
            let command = try item.takingTime(of: caller, at: now).command(
                in: edit.document, mayDescribe: mayDescribe,
                clockChange: caller.zone?.clockChange(after: Int(now / 1_000)))
            let result = try Language.typing(in: item.language) {
                try edit.run(command, by: caller, today: item.today, outline: outline)
            }
            return result.added.first.map { EntryKey(.items, $0.item) } ?? .head
        }
        guard edited.key != .head else { return nil }
        guard item.text != nil else { return try answer(edited, caller) }
        let reading = try await handler.fullReading(after: edited, by: caller)
        let today = try caller.today(item.today, at: handler.library.now())
        let typed = item.typed(in: reading.document, today)
        let kind = reading.document.listKind
        let wishes = handler.library.outline(of: reading.document, list).wishes(like: typed.drafts)
        var first = try answer(edited, caller)
        first.rows = ItemRow.all(wishes, today: today, kind: kind).map(RowAnswer.init)
        let keepsMethod = kind.has(.servings) && mayDescribe
        let name = Text(reading.document.entries[.head]?.shown[.name]?.text ?? "")
        let leftOut = typed.leftOut(keptAs: keepsMethod ? name : nil)
        let isShoppedFor = typed.recipe != nil && !keepsMethod
        first.leftOut = isShoppedFor || !leftOut.isEmpty ? leftOut : nil
        return first
    }

    private func change(
        _ item: EntryID, of list: DocumentID, _ changes: ItemChanges,
        once request: KeyedRequest?, by caller: Caller
    ) async throws -> ItemAnswer {
        let key = EntryKey(.items, item)
        let ids = try entries(named: changes.wishes, with: item)
        let keys = ids.map { EntryKey(.items, $0) }
        // The tick of a row replaces an earlier one of the same thing.
        let ticksRow = changes.mayTick && changes.isAboutRow
        let what: ReadPayload.What =
            if changes.after != nil || changes.shops != nil || ticksRow {
                .whole
            } else if changes.category != nil || changes.note.map({ $0.value ?? "" }) == "" {
                try await withProducts(keys, of: list, by: caller) { _ in true }
            } else if changes.name != nil || changes.text != nil {
                try await withProducts(keys, of: list, by: caller) {
                    $0.item(item)?.isCategoryGuessed == true
                }
            } else {
                .atLeast(keys)
            }
        let edited = try await handler.edit(
            once: request, list, at: key, and: keys, reading: what, by: caller
        ) { edit in
            try Require.editor(caller, in: edit.reading)
            // The others go on without it.
            func first(in list: Document) -> EntryKey {
                ([key] + keys).first { list.entries[$0] != nil } ?? key
            }
            guard edit.document.entries[first(in: edit.document)] != nil else {
                throw APIError.noSuchItem
            }
            let today = try caller.today(changes.today, at: edit.now)
            let outline = what == .whole ? handler.library.outline(of: edit.document, list) : nil
            try Language.typing(in: changes.language) {
                for command in try changes.commands(for: item, in: edit.document, today: today) {
                    try edit.run(command, by: caller, today: changes.today, outline: outline)
                }
            }
            return first(in: edit.document)
        }
        var result = try answer(edited, caller)
        guard ids.count > 1, changes.target != nil || changes.unit != nil || changes.text != nil
        else { return result }
        // Who gives a row an amount is answered with that of the row.
        let reading = try await handler.fullReading(after: edited, by: caller)
        if let sum = ItemRow(seen: ids.compactMap(reading.document.item).map(Wish.init))?.counted {
            (result.item.quantity, result.item.unit) = (ItemJSON.Quantity(sum), sum.unit)
        }
        return result
    }

    /// - Parameter wishes: further items, such as the others of its row. Those that are gone are ignored.
    private func remove(
        _ item: EntryID, with wishes: [String], of list: DocumentID, by caller: Caller
    )
        async throws
    {
        let ids = try entries(named: wishes, with: item)
        let keys = ids.map { EntryKey(.items, $0) }
        let what = try await withProducts(keys, of: list, by: caller) { document in
            ids.contains { document.item($0)?.checked == true }
        }
        _ = try await handler.library.edit(list, at: keys[0], and: keys, reading: what, by: caller)
        { edit in
            try Require.editor(caller, in: edit.reading)
            guard keys.contains(where: { edit.document.entries[$0] != nil }) else {
                throw APIError.noSuchItem
            }
            var shown = ShownRow(ids)
            shown.isSingleItem = wishes.isEmpty
            try edit.run(.remove([shown]), by: caller)
        }
    }

    /// Products come with the whole list. An edit of one item does not wait for a heavy one.
    private func withProducts(
        _ keys: [EntryKey], of list: DocumentID, by caller: Caller, if areNeeded: (Document) -> Bool
    ) async throws -> ReadPayload.What {
        let what = ReadPayload.What.atLeast(keys)
        guard what != .whole else { return what }
        let part = try await handler.library.read(list, .list, what, trace: caller.trace)
        return part.weight <= GatewayLimits.learningWeightMax && areNeeded(part.document)
            ? .whole : what
    }

    /// An edit may itself end its item, as by deleting the note that had kept it without its recipe.
    private func answer(_ edited: ListHandler.Edited, _ caller: Caller) throws -> ItemAnswer {
        let list = edited.reading.document
        guard let entry = list.entry(edited.key), entry.isListed || !edited.isRepeat else {
            throw APIError.noSuchItem
        }
        return ItemAnswer(
            ItemView(edited.key.id, entry), on: list.listKind, lastEditor: caller.username)
    }
}

extension ReadPayload.What {
    /// These entries, or the whole list if they are more than one read can name.
    fileprivate static func atLeast(_ keys: [EntryKey]) -> Self {
        keys.count <= ReadPayload.entriesMax ? .entries(keys) : .whole
    }
}

extension Call {
    var item: EntryID { get throws { try identifier("item", orElse: .itemNotFound) } }

    fileprivate var wishes: [String] {
        get throws { try query("wishes")?.split(separator: ",").map(String.init) ?? [] }
    }
}
