package import ListCRDT
internal import PlainText

/// Taking a recipe off withdraws its share of each wish. The entry stays, so later edits merge with it.
extension Wish {
    /// Whether its share leaves when its recipe is taken off.
    package var isOpenForRecipe: Bool { draft.recipeKey != nil && !draft.checked }

    /// Whether it asks for more than its recipe.
    package var isRaised: Bool { raise != nil }

    /// Whether its recipe has left, and it asks for nothing.
    package var isOnlyWithinOther: Bool {
        !recipeAmount.isNil && draft.recipeKey == nil && draft.said.amount == nil
            && draft.within != nil
    }

    /// What its recipe asks for, with nothing taken.
    package var recipeShare: ItemDraft? {
        guard var share = apartFromRaise.first(where: { $0.isOpenForRecipe })?.draft else {
            return nil
        }
        share.acquired = 0
        return share
    }

    /// - Parameter host: a wish with an amount that stays in its row. What is in the trolley counts for
    ///   that one. Handing the count over would double it if two people take the recipe off.
    package func withdrawing(beside host: Wish?) -> EntryEdit {
        var changes = [recordingShare, .set(.withdrawn, .bool(true)), .countsNoEdit]
        if recipeAmount.isNil { changes += recordingRecipeAmount }
        if !isRaised { changes.append(.text(.within, host?.identity.hex)) }
        return EntryEdit(id: id, changes: changes + draft.leavingRecipe)
    }

    /// For a wish that `isOnlyWithinOther`, when that one leaves.
    package func following(_ host: Wish?) -> [EntryEdit] {
        guard let host else { return isKept ? [] : [removal] }
        guard draft.within != host.identity else { return [] }
        return [EntryEdit(id: id, changes: [.text(.within, host.identity.hex)])]
    }

    /// Undoes `withdrawing`.
    ///
    /// - Parameter earlier: the wish before its recipe was taken off.
    /// - Parameter isRecorded: whether its entry has both forms of its present amount.
    package func rejoiningRecipe(of earlier: Wish, isRecorded: Bool) -> EntryEdit {
        let changes: [FieldChange] = [
            .set(.withdrawn, .bool(false)), .text(.recipe, earlier.draft.recipe),
            .text(.recipeID, earlier.draft.recipeID?.hex),
            .text(.within, earlier.draft.within?.hex),
        ]
        return EntryEdit(id: id, changes: (isRecorded ? [] : [recordingShare]) + changes)
    }

    /// What has to go with a person's edit that makes it `new`, for the case that its recipe is taken off.
    package func recordingEdit(to new: Wish) -> [FieldChange] {
        let (old, now) = (draft.said, new.draft.said)
        var changes: [FieldChange] = []
        if old.amount != now.amount || old.name != now.name { changes.append(new.recordingShare) }
        let hasNewPhoto = new.draft.photo != nil && new.draft.photo != draft.photo
        let hasLostAmount = isWithdrawn && old.amount != nil && now.amount == nil
        if old.name != now.name || hasNewPhoto || hasLostAmount {
            changes.append(.set(.kept, .bool(true)))
        } else if !isKept, !new.draft.note.isBlank, new.draft.note.words != draft.note.words {
            changes.append(.keepingNote)
        }
        return changes
    }

    var recordingShare: FieldChange {
        guard isWithdrawn else { return draft.recordingShare(leaving: raise) }
        guard let own = draft.said.amount, let share = askedByRecipe else {
            return draft.recordingShare(other: askedByRecipe ?? draft.said.amount, hasShare: false)
        }
        var sum = ItemRow.Sum(own)
        if share.converts(to: own) { sum.add(ItemRow.Sum(share)) }
        return draft.recordingShare(other: sum.amount, hasShare: false)
    }
}

extension FieldChange {
    /// See `Fields.isKept`.
    package static var keepingNote: FieldChange { .set(.kept, .int(1)) }
}

extension ItemDraft {
    /// - Parameter rest: what is left of its amount without its recipe's share.
    func recordingShare(leaving rest: Amount?) -> FieldChange {
        recordingShare(other: rest, hasShare: true)
    }

    fileprivate func recordingShare(other amount: Amount?, hasShare: Bool) -> FieldChange {
        var (own, other) = (self, self)
        if amount != said.amount { other.say(said.name, amount) }
        // A count needs its unit.
        if other.said.amount == nil { other.unit = unit }
        var factor: Int64 = 1
        if let target, target > 0, other.target ?? 0 > 0,
            storedUnit.dimension == other.storedUnit.dimension,
            storedUnit.size > other.storedUnit.size
        {
            factor = storedUnit.size / other.storedUnit.size
            (own.target, own.unit) = (target.times(factor), other.unit)
        }
        let hasName = own.isUneven || other.isUneven
        let sides = [own, other].map {
            ShareAmounts.Side(
                name: hasName ? $0.name : nil, target: $0.target ?? 0, unit: $0.unit,
                isInName: $0.isUneven)
        }
        return ShareAmounts(
            withShare: sides[hasShare ? 0 : 1], withoutShare: sides[hasShare ? 1 : 0],
            factor: factor
        ).change
    }
}
