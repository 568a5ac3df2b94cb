package import ListCRDT
package import PlainText

/// A request of the JSON API, or what was typed into an editor, is carried out after the edits that
/// its author has missed, and is not merged with them. These give it the outcome of the merge.
extension ItemRow {
    /// The tick of somebody who saw these amounts.
    package func ticking(having seen: [Amount], by author: Author) -> [EntryEdit] {
        if wishes.allSatisfy({ $0.draft.checked }) { return [] }
        return settling(seen) ?? edits(.tick, by: author)
    }

    /// Whether it repeats, and a tick has taken it past the occurrence that somebody saw.
    package func hasPassed(_ occurrence: CivilDate?) -> Bool {
        wishes.contains { wish in
            guard let series = wish.draft.series else { return false }
            return occurrence.map(series.hasCompleted) ?? true
        }
    }

    /// What a rewritten line changes, for somebody who saw this name and these amounts.
    package func reading(_ line: Text, having amounts: [Amount], named name: Text) -> RowAction {
        var seen = ItemRow(Wish(ItemDraft(name: name.string)), named: name, state, on: listKind)
        for amount in amounts {
            var draft = ItemDraft(name: "")
            draft.say(name, amount)
            seen.join(
                Wish(id: EntryID(high: 0, low: UInt64(seen.wishes.count)), draft), named: name)
        }
        return seen.reading(line)
    }

    /// Opens the ticked wishes that somebody has raised without seeing the tick.
    ///
    /// - Parameter before: the wishes before the raise.
    package func reopening(beyond before: [Wish], by author: Author) -> [EntryEdit] {
        wishes.flatMap { wish -> [EntryEdit] in
            guard wish.draft.checked, let row = ItemRow(seen: [wish]),
                let ticked = ItemRow(seen: before.filter { $0.id == wish.id }),
                let taken = row.settling(ticked.amounts)
            else { return [] }
            return row.untickingWithCount(by: author) + taken
        }
    }

    /// Counts these amounts as taken. Nil if they cover the row.
    private func settling(_ amounts: [Amount]) -> [EntryEdit]? {
        func settled(in unit: ItemUnit) -> Int64 {
            let sum = amounts.map({ Sum($0) }).first { $0.unit.dimension == unit.dimension }
            return sum.map { $0.amount.high.times($0.unit.size) / unit.size } ?? 0
        }
        guard details.repetition == nil,
            sums.contains(where: { $0.amount.high > settled(in: $0.unit) })
        else { return nil }
        guard let whole = counted else { return [] }
        let part = settled(in: ItemUnit(stored: Text(whole.unit ?? ""))) / Amount.parts
        return taking(max(0, part.plus(whole.acquired.times(-1))))
    }
}
