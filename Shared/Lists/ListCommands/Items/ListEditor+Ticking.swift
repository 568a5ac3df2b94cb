internal import ItemRules
internal import ListCRDT
internal import PlainText

/// Ticking and taking.
extension ListEditor {
    func perform(_ action: RowAction, on shown: [ShownRow], in list: DocumentID) {
        for row in shown.compactMap({ row($0.items, in: list) }) {
            apply(row.edits(action, by: author), to: list)
        }
    }

    func tick(_ shown: [ShownRow], in list: DocumentID) -> ListCommandResult {
        let earlier = tickedBeside(shown, in: list)
        for each in shown {
            guard let row = row(each.items, in: list), !hasPassed(each, row) else { continue }
            let ticker = Author(author.person, on: each.tickedOn ?? author.today)
            let edits =
                each.amounts.map { row.ticking(having: $0, by: ticker) }
                ?? row.edits(.tick, by: ticker)
            apply(edits, to: list)
        }
        replace(earlier, by: shown, in: list)
        return ListCommandResult(nextDates: shown.map { nextDate(of: $0, in: list) })
    }

    func skip(_ shown: [ShownRow], in list: DocumentID) -> ListCommandResult {
        perform(.skip, on: current(shown, in: list), in: list)
        return ListCommandResult(nextDates: shown.map { nextDate(of: $0, in: list) })
    }

    func untick(_ shown: [ShownRow], in list: DocumentID) {
        perform(.untick, on: current(shown, in: list), in: list)
    }

    /// Those whose occurrence nobody has completed since.
    private func current(_ shown: [ShownRow], in list: DocumentID) -> [ShownRow] {
        shown.filter { each in row(each.items, in: list).map { !hasPassed(each, $0) } == true }
    }

    @discardableResult
    func take(_ count: Int64, of shown: [ShownRow], in list: DocumentID) -> ListCommandResult {
        let earlier = tickedBeside(shown, in: list)
        let before = wishes(shown.flatMap { $0.items }, in: list)
        perform(.take(count), on: current(shown, in: list), in: list)
        replace(earlier, by: shown, in: list)
        let hasChangedState = before.contains { old in
            wishes([old.id], in: list).contains {
                $0.draft.checked != old.draft.checked || $0.draft.series != old.draft.series
            }
        }
        return ListCommandResult(hasTicked: count > 0 && hasChangedState)
    }

    /// Whether somebody has ticked the occurrence that the person saw.
    func hasPassed(_ shown: ShownRow, _ row: ItemRow) -> Bool {
        shown.occurrence.map { row.hasPassed($0.due) } ?? false
    }

    private func nextDate(of shown: ShownRow, in list: DocumentID) -> CivilDate? {
        wishes(shown.items, in: list).first { isCompleted($0.draft, in: list) }?.draft.due
    }

    /// After a late tick, today's occurrence may be open already.
    private func isCompleted(_ draft: ItemDraft, in list: DocumentID) -> Bool {
        draft.isResting(on: author.today, kind: kind(of: list))
            || !draft.checked && draft.series?.last?.day == author.today
    }

    // MARK: Earlier ticks

    /// The other wishes for the things of these rows that are ticked already.
    private func tickedBeside(_ shown: [ShownRow], in list: DocumentID) -> [Wish] {
        let ids = shown.filter { !$0.isSingleItem }.flatMap { $0.items }
        guard kind(of: list).has(.products), !ids.isEmpty else { return [] }
        let things = wishes(ids, in: list).filter { !$0.draft.checked }.map { $0.draft.thing }
        guard !things.isEmpty else { return [] }
        let own = Set(shown.flatMap { $0.items })
        let others = store.itemIDs(for: things, in: list).filter { !own.contains($0) }
        return wishes(others, in: list).filter { $0.draft.checked && !$0.draft.remembersSection }
    }

    /// A row that is ticked replaces the ticked one that it would join, as an add does. Otherwise
    /// unticking it would ask for both.
    private func replace(_ earlier: [Wish], by shown: [ShownRow], in list: DocumentID) {
        guard !earlier.isEmpty else { return }
        let own = shown.filter { !$0.isSingleItem }.flatMap { $0.items }
        let ticked = wishes(own, in: list).filter { $0.draft.checked }
        let tickedIDs = Set(ticked.map { $0.id })
        let earlierIDs = Set(earlier.filter { !$0.isTakenPart(beside: ticked) }.map { $0.id })
        let listed = wishes(for: ticked.map { $0.draft.thing }, in: list)
        let joined = ItemRow.all(listed, today: author.today, kind: kind(of: list)).filter { row in
            row.ids.contains(where: tickedIDs.contains)
        }
        let replaced = joined.flatMap { $0.wishes }.filter { earlierIDs.contains($0.id) }
        remove(replaced, from: list, isReplaced: true)
    }
}
