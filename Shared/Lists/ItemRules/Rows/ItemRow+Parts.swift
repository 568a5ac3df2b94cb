internal import ListCRDT
internal import PlainText

extension ItemRow {
    /// For each of `summed`, the shares that different recipes, pasted text, people and former sections have in it.
    package var parts: [[Wish]] {
        let members = sums.map { $0.members }
        return summed.enumerated().map { index, sum in
            let wishes = index < members.count ? members[index].map { self.wishes[$0] } : wishes
            let groups = groupedBySource(wishes.flatMap { $0.apartFromRaise })
            let isOnlyRaise =
                !sum.draft.recipe.isBlank && groups[0][0].draft.recipe.isBlank && groups.count == 1
            guard groups.count > 1 || isOnlyRaise else { return [sum] }
            return groups.compactMap { group in
                var part = ItemRow(seen: group)?.part(of: sum)
                if listKind.has(.products) { part?.draft.section = group[0].draft.section }
                return part
            }
        }
    }

    /// The fewest new items that say the same, and still tell what is for which recipe.
    package var copies: [ItemDraft] { parts.flatMap { $0.map { $0.draft } } }

    /// The sum with the amount and the source of this row.
    private func part(of sum: Wish) -> Wish {
        let own = summed[0].draft
        var part = sum
        part.draft.say(sum.draft.said.name, isRoundedUp ? exactSums[0].amount : own.said.amount)
        part.draft.acquired = own.acquired
        part.draft.recipe = wishes[0].draft.recipe
        part.draft.recipeID = wishes[0].draft.recipeID
        part.draft.isPasted = wishes[0].draft.isPasted
        return part
    }

    /// A wish that was lowered to nothing goes with the first that has an amount, and so does a twin
    /// with its twin. So the groups add up to the whole.
    private func groupedBySource(_ wishes: [Wish]) -> [[Wish]] {
        let measured = wishes.filter { $0.draft.said.amount != nil }
        let leading = measured.isEmpty ? wishes : measured
        var groups: [[Wish]] = []
        var groupBySource: [Text: Int] = [:]
        var groupByIdentity: [EntryID: Int] = [:]
        for wish in leading {
            let section = listKind.has(.products) ? Text(wish.draft.section ?? "") : ""
            let recipe = wish.draft.recipeKey ?? ""
            let source = [recipe, wish.draft.isPasted ? "+" : "-", section].joined("\n")
            let twinGroup = wish.identity == .zero ? nil : groupByIdentity[wish.identity]
            let index = twinGroup ?? groupBySource[source] ?? groups.count
            if index == groups.count {
                groups.append([])
                groupBySource[source] = index
            }
            groupByIdentity[wish.identity] = index
            groups[index].append(wish)
        }
        if !measured.isEmpty { groups[0] += wishes.filter { $0.draft.said.amount == nil } }
        return groups
    }
}

extension ItemDraft {
    /// Whether the name, the amount and what was taken are the same, as in “1 kg flour” and “1000 g flour”.
    package func asksForAsMuch(as other: ItemDraft) -> Bool {
        guard said.name == other.said.name else { return false }
        guard let amount = said.amount, let otherAmount = other.said.amount,
            amount.converts(to: otherAmount)
        else { return said.amount == other.said.amount && acquired == other.acquired }
        let own = ItemRow.Sum(amount, acquired: acquired)
        let theirs = ItemRow.Sum(otherAmount, acquired: other.acquired)
        return amount.low.times(own.unit.size) == otherAmount.low.times(theirs.unit.size)
            && amount.high.times(own.unit.size) == otherAmount.high.times(theirs.unit.size)
            && own.taken == theirs.taken
    }
}
