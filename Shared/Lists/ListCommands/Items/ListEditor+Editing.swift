internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import ReplicaCore

extension ListEditor {
    func edit(_ shown: [ShownRow], _ entered: RowEdit, in list: DocumentID) {
        var edited: [ItemRow] = []
        var newName: Text?
        for each in shown {
            guard let row = row(each.items, in: list) else { continue }
            let edit = interpreting(entered, for: row, shownAs: each)
            newName = edit.newName
            write(edit, to: row, in: list)
            if edit.tick == nil, edit.amount != nil {
                followAmount(of: each, from: row, mayTick: edit.taken == nil, in: list)
            }
            takeAndTick(each, after: edit, to: row, in: list)
            edited.append(row)
        }
        correctProducts(of: edited, name: newName, details: entered.details, in: list)
    }

    func step(_ shown: [ShownRow], up: Bool, in list: DocumentID) {
        for each in shown {
            guard let row = row(each.items, in: list) else { continue }
            apply(row.edits(.step(up: up), by: author), to: list)
            followAmount(of: each, from: row, mayTick: true, in: list)
        }
    }

    /// The edit with the name and the amount that its line stands for.
    private func interpreting(_ entered: RowEdit, for row: ItemRow, shownAs shown: ShownRow)
        -> RowEdit
    {
        var edit = entered
        // The date, the count and the tick of an occurrence that is over say nothing about the next one.
        if hasPassed(shown, row) { edit.taken = nil }
        if edit.tick != nil || edit.postpones, hasPassed(shown, row) {
            edit.tick = nil
            edit.details.removeAll { $0.field == .due || entered.postpones && $0.field == .time }
        }
        let hasAmountInName =
            entered.amount == nil && entered.name.map(row.isAmountReplaced) == true
        guard let line = entered.line ?? (hasAmountInName ? entered.name : nil) else { return edit }
        var reading = row.reading(line)
        if let amounts = shown.amounts, let name = shown.name {
            reading = row.reading(line, having: amounts, named: name)
        }
        if case .change(let name, let amount, _) = reading {
            edit.name = name
            edit.amount = amount
        }
        return edit
    }

    /// Writes only what differs, with one operation for each item: conflicts are found in the last one.
    private func write(_ edit: RowEdit, to row: ItemRow, in list: DocumentID) {
        let amountWishes = row.wishes.filter { edit.amountItems?.contains($0.id) ?? true }
        let amountRow = ItemRow(seen: amountWishes) ?? row
        let wording =
            amountRow.edits(.change(name: edit.name, amount: edit.amount), by: author)
            + row.edits(.change(name: edit.name), by: author)
        let newName = edit.setsCategory ? nil : edit.newName
        let aisle = newName.flatMap { guessedAisle(of: row, renamedTo: $0, in: list) }
        for wish in row.wishes {
            let (occurrence, details) =
                edit.postpones
                ? wish.postponing(edit.details, today: author.today)
                : ([], wish.draft.completing(edit.details, today: author.today))
            var changes = wording.first { $0.id == wish.id }?.changes ?? []
            if let aisle, Text(wish.draft.category ?? "") != Text(aisle) {
                changes.append(.text(.laterGuess, aisle))
            }
            update(wish.id, details, after: changes + occurrence, in: list)
        }
    }

    /// Sets those of the fields that have another value.
    func update(
        _ id: EntryID, _ details: [FieldChange], after others: [FieldChange] = [],
        in list: DocumentID
    ) {
        guard let stored = item(id, in: list)?.shown else { return }
        var changed: [Field] = []
        for case .set(let field, let value) in details {
            let confirmsGuess = field == .category && stored.isCategoryGuessed
            // It may equal a value that a stored summary has overruled.
            let endsSummary = field == .progress && stored[.series] ?? .null != .null
            guard stored[field] ?? .null != value || confirmsGuess || endsSummary else { continue }
            changed += field == .weekdays || field == .rule ? [field, .repetition] : [field]
        }
        var changes = others
        for case .set(let field, let value) in details where changed.contains(field) {
            changes.append(.set(field, value))
        }
        if !changes.isEmpty { write(.change(changes), to: EntryKey(.items, id), in: list) }
    }

    /// After a new amount, a row is ticked just if nothing of it is left to get.
    private func followAmount(
        of shown: ShownRow, from before: ItemRow, mayTick: Bool, in list: DocumentID
    ) {
        guard let now = row(shown.items, in: list) else { return }
        apply(now.reopening(beyond: before.wishes, sawTick: !shown.wasOpen, by: author), to: list)
        guard mayTick, now.isLoweredToTaken(from: before),
            !now.hasFinishedOccurrence(on: author.today)
        else { return }
        var whole = shown
        whole.amounts = nil
        _ = tick([whole], in: list)
    }

    /// - Parameter before: the row before the edit.
    private func takeAndTick(
        _ shown: ShownRow, after edit: RowEdit, to before: ItemRow, in list: DocumentID
    ) {
        var seen = shown
        seen.occurrence = nil
        let count = edit.taken ?? 0
        switch edit.tick {
        case nil:
            if count != 0 { take(count, of: [seen], in: list) }
        case .ticked:
            // Taking the last would tick too, and so could complete a second occurrence.
            if let row = row(seen.items, in: list), !row.hasFinishedOccurrence(on: author.today) {
                apply(row.counting(count), to: list)
            }
            seen.amounts = amounts(shown.amounts, after: edit.amount)
            _ = tick([seen], in: list)
        case .unticked:
            var unticked = seen
            // Unticking a resting row would take back the date that was sent along.
            if edit.confirmsDate || edit.details.contains(where: { $0.field == .due }) {
                unticked.items = before.wishes.filter { $0.draft.checked }.map { $0.id }
            }
            // Unticking resets a complete count, so pieces are put back before it, and taken after it.
            if count < 0 { take(count, of: [seen], in: list) }
            untick([unticked], in: list)
            if count > 0 { take(count, of: [seen], in: list) }
        }
    }

    /// Who gives a row an amount has seen that one. Nil stands for all that the row has.
    private func amounts(_ shown: [Amount]?, after new: NewAmount?) -> [Amount]? {
        switch new {
        case nil: shown
        case .replaced(let pairs): shown.map { pairs.map { $0.new } + $0 }
        case .typed, .written, .stored: nil
        }
    }

    /// Writes the field again, even with the value that it has, which ends the conflict on all devices.
    func resolveConflict(
        of disputed: [EntryID], in shown: ShownRow, as choice: RowEdit, in list: DocumentID
    ) {
        let row = row(shown.items, in: list)
        let edits = row?.edits(.change(amount: choice.amount), by: author) ?? []
        apply(edits, to: list)
        for wish in wishes(disputed, in: list) where !edits.contains(where: { $0.id == wish.id }) {
            let changes =
                choice.amount == nil ? choice.details : [.moveTarget(wish.draft.target ?? 0)]
            write(.change(changes), to: EntryKey(.items, wish.id), in: list)
        }
        if let row, choice.amount != nil {
            followAmount(of: shown, from: row, mayTick: true, in: list)
        }
    }
}

extension RowEdit {
    fileprivate var newName: Text? {
        for case .set(.name, .string(let literal)) in details { return Text(literal) }
        return name
    }

    fileprivate var setsCategory: Bool { details.contains { $0.field == .category } }
}
