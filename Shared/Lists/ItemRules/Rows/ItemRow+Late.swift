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

    /// Opens the ticked wishes that somebody has raised. What was ticked counts as taken.
    ///
    /// - Parameter before: the wishes before the raise.
    /// - Parameter sawTick: if so, an amount that cannot be compared with the ticked one only says what was bought.
    package func reopening(beyond before: [Wish], sawTick: Bool, by author: Author) -> [EntryEdit] {
        let tickedAmounts = before.compactMap { $0.draft.said.amount }
        return wishes.flatMap { wish -> [EntryEdit] in
            guard wish.draft.checked, let amount = wish.draft.said.amount,
                !sawTick || tickedAmounts.contains(where: amount.converts),
                let row = ItemRow(seen: [wish]),
                let ticked = ItemRow(seen: before.filter { $0.id == wish.id }),
                let taken = row.settling(ticked.amounts)
            else { return [] }
            return row.untickingWithCount(by: author) + taken
        }
    }

    /// Whether all that is left of it was taken, since somebody has lowered it from `before`.
    package func isLoweredToTaken(from before: ItemRow) -> Bool {
        guard state == .open, let counted, counted.remaining == 0 else { return false }
        return Amount.excess(before.amounts.first, over: amounts.first)?.high ?? 0 > 0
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
        var (row, conversions) = (self, [EntryEdit]())
        // 1 lb cannot count 8 oz, so it becomes 16 oz.
        if settled(in: ItemUnit(stored: Text(whole.unit ?? ""))) % Amount.parts != 0,
            let seen = amounts.first(where: Amount(0, whole.unit).converts)?.whole
        {
            conversions = each { $0.draft.amending(to: $0.converted(toFiner: seen.unit).draft) }
            let converted = wishes.map { $0.converted(toFiner: seen.unit) }
            row = ItemRow(seen: converted, kind: listKind) ?? self
        }
        let fine = row.counted ?? whole
        let part = settled(in: ItemUnit(stored: Text(fine.unit ?? ""))) / Amount.parts
        return conversions + row.taking(max(0, part.plus(fine.acquired.times(-1))), isSettled: true)
    }
}

extension Wish {
    fileprivate func converted(toFiner unit: String?) -> Wish {
        let (name, amount) = draft.said
        guard let amount else { return self }
        var sum = ItemRow.Sum(amount, acquired: draft.acquired)
        let finer = ItemRow.Sum(Amount(0, unit))
        guard finer.unit.dimension == sum.unit.dimension, finer.unit.size < sum.unit.size else {
            return self
        }
        sum.add(finer)
        var wish = self
        wish.draft.say(name, sum.amount)
        wish.draft.acquired = sum.acquired
        return wish
    }
}
