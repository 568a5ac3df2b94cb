internal import ListCRDT
internal import PlainText

/// What people add to a recipe's amount on a shopping list is theirs, and stays when the recipe is taken off.
extension Wish {
    /// Records that its present amount is what its recipe asks for.
    var recordingRecipeAmount: [FieldChange] {
        guard draft.recipeKey != nil else { return [] }
        let amount = draft.said.amount ?? Amount(0, nil)
        return [.text(.recipeAmount, [Text(number: amount.high), amount.unit].phrase.string)]
    }

    /// The recipe's share and the raise as two wishes, or else only itself. A copy has no history by which to tell them apart.
    var apartFromRaise: [Wish] {
        guard let raise, let amount = draft.said.amount else { return [self] }
        var added = Wish(id: id.ofRaise, draft)
        added.draft.origin = draft.origin?.ofRaise
        added.draft.within = nil
        added.draft.recipe = nil
        added.draft.recipeID = nil
        added.draft.acquired = 0
        var rest = ItemRow.Sum(amount, acquired: draft.acquired)
        rest.add(ItemRow.Sum(Amount(low: -raise.low, high: -raise.high, unit: raise.unit)))
        guard rest.amount.high > 0 else {
            added.draft.acquired = draft.acquired
            return [added]
        }
        // A range that begins below the recipe's amount cannot be split at its lower end.
        let isRange = (1...rest.amount.high).contains(rest.amount.low)
        if !isRange { rest.amount.low = rest.amount.high }
        var share = self
        share.draft.say(draft.said.name, rest.amount)
        let storedSize = ItemUnit(stored: share.draft.said.amount?.unit ?? "").size
        share.draft.acquired = rest.acquired.times(rest.unit.size) / storedSize
        added.draft.say(draft.said.name, raise)
        return [share, added]
    }

    /// Nil while its amount is still that of its recipe, and 0 if the recipe gave none.
    var askedByRecipe: Amount? {
        guard draft.recipeKey != nil || isWithdrawn, let words = recipeAmount.words?.words,
            let parts = words.first?.integer
        else { return nil }
        return Amount(low: parts, high: parts, unit: Array(words.dropFirst()).phrase)
    }

    /// All of its amount, if that cannot be compared with the recipe's. A range above the recipe's amount leaves a range.
    var raise: Amount? {
        guard !isWithdrawn, let amount = draft.said.amount, let asked = askedByRecipe else {
            return nil
        }
        func excess(of end: Int64) -> Amount {
            let single = Amount(low: end, high: end, unit: amount.unit)
            var more = Amount.excess(single, over: asked.high == 0 ? nil : asked) ?? single
            // The list showed half an onion as one, so a raise to two adds one.
            if ItemUnit(stored: more.unit).isBoughtWhole { more.high -= more.high % Amount.parts }
            return more
        }
        var more = excess(of: amount.high)
        let least = excess(of: amount.low).high
        more.low = least > 0 ? least : more.high
        return more.high > 0 ? more : nil
    }
}

extension ItemRow {
    /// None of its present amount counts as added to its recipes.
    package var recordingRecipeAmounts: [EntryEdit] { each { $0.recordingRecipeAmount } }

    /// The wish of one recipe that these drafts leave with all of the row's amount, at the expense of another recipe.
    func soleHost(in drafts: [ItemDraft]) -> EntryID? {
        let measured = zip(wishes, drafts).filter { $1.said.amount != nil }
        guard measured.count == 1, let (host, _) = measured.first, host.isOpenForRecipe else {
            return nil
        }
        let emptiesAnother = wishes.contains {
            $0.isOpenForRecipe && $0.draft.recipeKey != host.draft.recipeKey
                && $0.draft.said.amount != nil
        }
        return emptiesAnother ? host.id : nil
    }

    /// One number for the row settles a recipe's “2–3” at its upper end, so that it keeps its share.
    var settlingRecipeRanges: ItemRow {
        var row = self
        for (index, wish) in wishes.enumerated() where wish.draft.recipeKey != nil {
            guard var own = wish.draft.said.amount, own.low != own.high else { continue }
            own.low = own.high
            row.wishes[index].draft.say(wish.draft.said.name, own)
        }
        return row
    }

    /// A raise to that amount first gives the recipes back what was taken from them. So minus and then plus changes no share.
    func refillingRecipes(upTo amount: Amount) -> ItemRow {
        var row = self
        for (index, wish) in wishes.enumerated() where wish.draft.origin == nil && !wish.isWithdrawn
        {
            guard let asked = wish.askedByRecipe, asked.converts(to: amount),
                let listed = row.exactSums.first(where: { $0.amount.converts(to: amount) }),
                let listedSize = listed.size, let wantedSize = Sum(amount).size,
                wantedSize > listedSize
            else { continue }
            let own = Sum(wish.draft.said.amount ?? Amount(low: 0, high: 0, unit: asked.unit))
            var finest = Sum(asked)
            guard own.amount.converts(to: asked), let ownSize = own.size,
                let askedSize = finest.size, askedSize > ownSize
            else { continue }
            finest.add(listed)
            finest.add(Sum(amount))
            let size = min(askedSize, ownSize.plus(wantedSize - listedSize))
            row.wishes[index].draft.say(wish.draft.said.name, finest.amount(of: size))
            if ownSize == 0 { row.wishes[index].draft.within = nil }
        }
        return row
    }
}

extension ItemDraft {
    /// It stays marked as pasted, since nobody has said that this is the usual amount.
    var leavingRecipe: [FieldChange] {
        recipeKey == nil ? [] : [.text(.recipe, nil), .text(.recipeID, nil)]
    }
}

extension EntryID {
    fileprivate var ofRaise: EntryID { EntryID(high: high, low: ~low) }
}
