internal import ListCRDT
internal import PlainText

/// Takes back one's own step, and leaves what others have done since.
package enum Undo {
    /// An item before the step, after it, and now. Nil where it is not on the list.
    package struct Item: Sendable {
        let before, after, now: Wish?
        /// False if it has at most been converted to another kind of list since the step.
        let isEditedSince: Bool

        package init(before: Wish?, after: Wish?, now: Wish?, isEditedSince: Bool = true) {
            (self.before, self.after, self.now) = (before, after, now)
            self.isEditedSince = isEditedSince
        }

        /// Whether the step has made it due later, as a tick does to what repeats.
        fileprivate var isPutOff: Bool {
            guard let before, let due = after?.draft.due else { return false }
            return before.draft.due.map { $0 < due } ?? true
        }
    }

    /// An edit with a `source` restores an item, and needs the entry from before the step if that was deleted.
    ///
    /// - Parameter isRedo: whether the step was an undo.
    package static func edits(_ items: [Item], isRedo: Bool) -> [EntryEdit] {
        // What has happened to a wish has also happened to the open one that it replaced.
        var overtaken: [EntryID: Int] = [:]
        for (index, item) in items.enumerated() where item.before == nil && item.isEditedSince {
            if let after = item.after, after.draft.shown != item.now?.draft.shown {
                overtaken[after.identity] = index
            }
        }
        var edits = items.map { undoing($0, isRedo: isRedo) }
        let hasTicked = !isRedo && items.contains { $0.isPutOff }
        for (index, item) in items.enumerated() where item.after == nil {
            // It was ticked before it was removed.
            if hasTicked, item.before?.draft.checked == false {
                edits[index][0].changes?.append(.set(.checked, .bool(false)))
            }
            if let old = item.before, !old.draft.checked, let new = overtaken[old.identity] {
                (edits[index], edits[new]) = ([], [])
            }
        }
        return edits.flatMap { $0 }
    }

    private static func undoing(_ item: Item, isRedo: Bool) -> [EntryEdit] {
        guard let after = item.after else {
            guard let removed = item.before else { return [] }
            let key = EntryKey(.items, removed.id)
            var edit = EntryEdit(key, adopting: key)
            edit.changes = [.restoration]
            return [edit]
        }
        guard let current = item.now else { return [] }
        let now = current.draft
        let changes: [FieldChange]?
        if let earlier = item.before {
            let (was, made) = (earlier.draft.counting(as: now), after.draft.counting(as: now))
            let fields = current.undoingOccurrence(
                details(was, made, now), from: after, to: earlier)
            changes = amount(was, made, now, isRedo: isRedo) + fields + tick(was, made, now)
        } else {
            // Once its recipe is taken off, all that is left of it is others'.
            changes = current.isWithdrawn && !after.isWithdrawn ? [] : withdrawing(after.draft, now)
        }
        return changes?.isEmpty == true ? [] : [EntryEdit(id: after.id, changes: changes)]
    }

    /// What others have raised a wish by, reopened, or made of it, stays.
    private static func withdrawing(_ added: ItemDraft, _ now: ItemDraft) -> [FieldChange]? {
        guard Sameness.thing(added.said.name) == Sameness.thing(now.said.name) else { return [] }
        guard now.checked || !added.checked else { return [] }
        guard let more = Amount.excess(now.said.amount, over: added.said.amount) else { return [] }
        guard more.high > 0 else { return nil }
        var rest = now
        rest.say(now.said.name, more)
        return now.amending(to: rest, isUndo: true) + now.leavingRecipe
    }

    private static func amount(
        _ before: ItemDraft, _ after: ItemDraft, _ now: ItemDraft, isRedo: Bool
    )
        -> [FieldChange]
    {
        var (draft, acquired): (ItemDraft, Int64?) = (now, nil)
        let (was, made, has) = (before.said.amount, after.said.amount, now.said.amount)
        let isAmended = was != made || before.unit.words != after.unit.words
        if isAmended, has == made, now.signatures == after.signatures {
            (draft.name, draft.target, draft.unit) = (before.name, before.target, before.unit)
            draft.amendedBy = before.amendedBy
            if before.acquired != after.acquired, now.acquired == after.acquired {
                acquired = before.acquired
            }
        } else if isAmended, let own = after.signatures.last, now.signatures.contains(own),
            !before.signatures.contains(own),
            let rest = rest(was, made, has, isLast: now.signatures.last == own)
        {
            draft.say(now.said.name, rest)
            // Nothing is left of what others have changed since, so they have nothing to undo.
            draft.amendedBy =
                rest == was ? before.amendedBy : now.signatures.filter { $0 != own }.phrase.string
        }
        // More would count as bought than the ticker saw.
        if now.checked, !after.checked, Amount.excess(draft.said.amount, over: has)?.high != 0 {
            (draft, acquired) = (now, nil)
        }
        if now.within == after.within, draft.said.amount == was { draft.within = before.within }
        let name = now.said.name == after.said.name ? before.said.name : now.said.name
        if name != draft.said.name { draft.rename(name) }
        let changes = now.amending(to: draft, acquired: acquired, isUndo: !isRedo)
        guard !isAmended, now.storedUnit.size == after.storedUnit.size else { return changes }
        // An outgrown tick has counted as taking all that it saw.
        let isOutgrown = !before.checked && after.checked && !now.checked && has != made
        let taken = (isOutgrown ? after.target ?? 0 : after.acquired).plus(
            before.acquired.times(-1))
        let back =
            taken > 0
            ? -min(taken, max(0, now.acquired.plus(max(0, before.acquired.times(-1)))))
            : min(
                taken.times(-1),
                max(0, max(before.acquired, now.target ?? 0).plus(now.acquired.times(-1))))
        return changes + (back == 0 ? [] : [.add(.quantity, back)])
    }

    /// The amount without one's own change, after others have changed it too. Nil leaves it.
    private static func rest(_ was: Amount?, _ made: Amount?, _ has: Amount?, isLast: Bool)
        -> Amount?
    {
        guard let raise = Amount.excess(made, over: was),
            isLast || Amount.excess(made, over: has)?.high == 0
        else { return nil }
        if raise.high == 0 { return Amount.excess(was, over: has)?.high ?? 0 > 0 ? was : nil }
        return Amount.excess(has, over: raise).flatMap { $0.high > 0 ? $0 : nil }
    }

    private static func details(_ before: ItemDraft, _ after: ItemDraft, _ now: ItemDraft)
        -> [FieldChange]
    {
        var changes: [FieldChange] = []
        let (made, has) = (after.texts, now.texts)
        for (index, (field, text)) in before.texts.enumerated()
        where field != .name && field != .unit && field != .within {
            let wasChanged = !field.holdsSame(text, made[index].text)
            if wasChanged, field.holdsSame(has[index].text, made[index].text) {
                let isGuess = field == .category && after.isCategoryGuessed
                // Somebody else has chosen a category since.
                if field == .guessedCategory, now.category.words != after.category.words {
                    continue
                }
                changes.append(isGuess ? .text(.laterGuess, text ?? "") : .text(field, text))
            }
        }
        if before.assignee != after.assignee, now.assignee == after.assignee {
            changes.append(.assignee(before.assignee))
        }
        return changes
    }

    private static func tick(_ before: ItemDraft, _ after: ItemDraft, _ now: ItemDraft)
        -> [FieldChange]
    {
        let isRaised = Amount.excess(now.said.amount, over: after.said.amount)?.high != 0
        guard before.checked != after.checked else { return [] }
        if now.checked == after.checked, now.checked || !isRaised {
            return [.set(.checked, .bool(before.checked))]
        }
        // Unticking what is open already would overrule somebody who is ticking the raised amount.
        return after.checked && isRaised ? [.set(.tickUndone, .null)] : []
    }
}

extension Field {
    /// An empty text is the same as none, except for `section`.
    fileprivate func holdsSame(_ one: String?, _ other: String?) -> Bool {
        one.words == other.words && (self != .section || one.isNil == other.isNil)
    }
}

extension ItemDraft {
    /// In grams, if kilograms have become grams since.
    fileprivate func counting(as now: ItemDraft) -> ItemDraft {
        guard let target, target > 0,
            case let fine = Counted(target, unit, acquired: acquired).fine,
            fine.unit.words == now.unit.words
        else { return self }
        var draft = self
        (draft.target, draft.unit, draft.acquired) = (fine.target, fine.unit, fine.acquired)
        return draft
    }

    /// What people see of it. An amount that was set and undone leaves a target of 0.
    fileprivate var shown: [FieldChange] {
        changes.filter { $0 != .setTarget(.quantity, 0) }
    }
}
