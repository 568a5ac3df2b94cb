internal import GatewayHTTP
internal import ItemRules
package import ListCRDT
package import ListCommands
internal import PlainText

extension ItemChanges {
    /// The commands that the body stands for. None if all its items are gone.
    package func commands(for item: EntryID, in list: Document, today: CivilDate) throws
        -> [ListCommand]
    {
        let ids = try entries(named: wishes, with: item)
        let listed = ids.compactMap(list.item).map(Wish.init)
        guard let row = ItemRow(seen: listed, kind: list.listKind) else { return [] }
        return try takingQuantity(of: list.item(ids[0])).commands(for: ids, row, in: list, today)
    }

    private func commands(
        for ids: [EntryID], _ row: ItemRow, in list: Document, _ today: CivilDate
    ) throws -> [ListCommand] {
        let shown = try shownRow(ids)
        let stored = asAnswered(row)
        let countsInStoredUnit = target == nil ? acquire != nil || unit != nil : unit == nil
        if countsInStoredUnit { try seen?.requireUnit(in: row) }

        try plan.requireOccurrence(from: stored, today: today)
        if postpones, plan.due == nil, plan.time == nil {
            throw APIError(.invalidField, "The field `postpone` goes with `due` or `time`.")
        }

        var edit = RowEdit(amount: try amount(replacing: stored))
        edit.details = try details(in: list, beyond: stored)
        edit.details += try plan.fitting(list.item(ids[0]), today: today)
        edit.taken = try checkedAcquire()
        edit.tick = checked.map { $0 ? .ticked : .unticked }
        edit.confirmsDate = plan.due != nil
        edit.postpones = postpones

        var commands: [ListCommand] = startsAgain ? [.startAgain([shown])] : []
        if edit.amount == nil {
            edit.line = try line()
        } else if let line = try line() {
            // `target` and `unit` go before the amount in the line.
            var rewriting = RowEdit()
            rewriting.line = line
            commands.append(.edit([shown], rewriting))
        }
        commands.append(.edit([shown], edit))
        if skips {
            guard row.details.repetition != nil else {
                throw APIError(.invalidField, "The field `skip` is for an item that repeats.")
            }
            commands.append(.skip([shown]))
        }
        if after != nil {
            let placement = try ItemPlacement(after: after, in: list, moving: ids)
            commands.append(.reorder([shown], to: placement))
        }
        return commands
    }

    private func shownRow(_ ids: [EntryID]) throws -> ShownRow {
        var shown = ShownRow(ids)
        shown.amounts = try seen?.checkedAmounts()
        // A line with an amount says what its sender saw.
        if let line = try line(), ItemDraft(line: line).said.amount != nil { shown.amounts = nil }
        shown.wasOpen = seen?.checked == false
        shown.occurrence = try seen?.checkedOccurrence()
        shown.isSingleItem = !isAboutRow
        return shown
    }

    /// The row or the item as the caller has read it. A field that comes back unchanged is no edit.
    private func asAnswered(_ row: ItemRow) -> ItemDraft {
        guard !wishes.isEmpty else { return row.wishes[0].draft.shown(on: row.listKind) }
        var draft = row.details
        // Somebody may have renamed only some of the wishes meanwhile.
        let isOneThing = row.wishes.allSatisfy { $0.draft.thing == draft.thing }
        draft.name = isOneThing ? row.name.string : ""
        draft.unit = row.counted?.unit
        return draft
    }

    /// What `target` and `unit` ask for. Nil if they change nothing.
    private func amount(replacing stored: ItemDraft) throws -> NewAmount? {
        let target = try checkedTarget()
        let line = try line()
        let repeatsUnit = target == nil && line == nil && unit?.value == stored.unit
        let newUnit = repeatsUnit ? nil : unit.map(\.value)
        guard target != nil || newUnit != nil else { return nil }

        let isGiven = target != nil || unit?.value != nil
        guard isGiven, let typed = line.flatMap({ ItemDraft(line: $0).said.amount }) else {
            return .stored(target: target, unit: newUnit)
        }
        guard let meant = typed.replacing(number: target, unit: unit?.value) else {
            throw APIError.unitDoesNotFit
        }
        if target == nil { return .written(meant) }
        return .stored(target: target, unit: newUnit ?? .some(meant.whole?.unit))
    }
}
