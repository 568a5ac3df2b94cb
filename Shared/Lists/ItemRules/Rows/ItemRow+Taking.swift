package import ListCRDT
internal import PlainText

extension Wish {
    /// Whether all of it was taken, and none of their amounts converts to its own. So it is with the first
    /// half of “2 kg + 6 apples” when the second is ticked.
    package func isTakenPart(beside others: [Wish]) -> Bool {
        guard let amount = draft.said.amount, draft.acquired > 0, draft.remaining == 0 else {
            return false
        }
        return !others.contains { $0.draft.said.amount?.converts(to: amount) == true }
    }
}

/// Counting how much of a row is in the trolley.
extension ItemRow {
    /// The wishes for one amount of a row such as “2 kg + 6 apples”, or the row if it has no other.
    ///
    /// - Parameter unit: one that converts to that of the amount, or nil for the first amount.
    package func part(measuredIn unit: ItemUnit?) -> ItemRow {
        let sums = sums
        let meant = sums.first { unit == nil || $0.unit.dimension == unit?.dimension }
        guard sums.count > 1, let meant else { return self }
        let members = wishes.indices.filter(meant.members.contains)
        return ItemRow(seen: members.map { wishes[$0] }, kind: listKind) ?? self
    }

    /// Whether it repeats and looks ticked. All of that occurrence counts as taken, though the tick has set the count to 0.
    package func hasFinishedOccurrence(on today: CivilDate) -> Bool {
        details.repetition != nil
            && wishes.allSatisfy {
                $0.draft.checked || $0.draft.isResting(on: today, kind: listKind)
            }
    }

    /// Changes only the count of the first amount, which stays between 0 and that amount. Without a whole
    /// number, as for “½ melon”, there is no last piece and so no bound.
    package func counting(_ count: Int64) -> [EntryEdit] {
        guard count != 0 else { return [] }
        let part = part(measuredIn: nil)
        guard let whole = part.counted else { return part.taking(count) }
        return part.taking(whole.taking(count).acquired.plus(whole.acquired.times(-1)))
    }

    /// Taking the last of the first amount ticks it, and putting that back opens it again.
    func takingAndTicking(_ count: Int64, by author: Author) -> [EntryEdit] {
        let part = part(measuredIn: nil)
        let counts = counting(count)
        guard let whole = part.counted else { return counts }
        if count < 0, part.isDone(on: author.today) {
            return part.puttingBack(min(whole.target, count.times(-1)), of: whole, by: author)
        }
        if part.hasFinishedOccurrence(on: author.today) { return [] }
        if count > 0, whole.taking(count).remaining == 0 {
            // The next occurrence of what repeats begins at 0.
            let repeats = part.details.repetition != nil
            return (repeats ? [] : counts) + part.edits(.tick, by: author)
        }
        return counts
    }

    /// Whether a tick stands for all of it, whatever its count says.
    package func isDone(on today: CivilDate) -> Bool {
        state == .checked || hasFinishedOccurrence(on: today)
    }

    /// Each amount of which all was taken is wanted in whole again.
    func unticking(by author: Author) -> [EntryEdit] {
        let complete = sums.filter { $0.amount.whole != nil && $0.taken >= $0.size ?? .max }
        let ids = complete.flatMap { $0.members }.map { wishes[$0].id }
        return each { $0.unticking(on: author.today, kind: listKind, anew: ids.contains($0.id)) }
    }

    /// What the tick stood for counts as taken once, and each person's pieces are subtracted from that.
    private func puttingBack(_ count: Int64, of whole: Counted, by author: Author) -> [EntryEdit] {
        let settled = taking(whole.remaining, isSettled: true)
        var row = self
        for edit in settled { row.count(edit) }
        return untickingWithCount(by: author) + settled + row.counting(-count)
    }

    /// Follows an edit that takes or puts back.
    mutating func count(_ edit: EntryEdit) {
        guard let index = wishes.firstIndex(where: { $0.id == edit.id }) else { return }
        for change in edit.changes ?? [] {
            switch change {
            case .add(.quantity, let count), .settle(let count):
                wishes[index].draft.acquired = wishes[index].draft.acquired.plus(count)
            default: break
            }
        }
        if wishes.count == 1 { details.acquired = wishes[0].draft.acquired }
    }

    func untickingWithCount(by author: Author) -> [EntryEdit] {
        each { $0.unticking(on: author.today, kind: listKind, anew: false) }
    }

    /// What was taken beyond its amount, as after it was lowered, is put back.
    var puttingBackSurplus: [EntryEdit] {
        guard state == .open, wishes.contains(where: { $0.draft.acquired > 0 }), let counted,
            counted.acquired > counted.target
        else { return [] }
        return taking(counted.target - counted.acquired)
    }

    /// - Parameter isSettled: whether a tick had stood for it. See `FieldChange.settle`.
    func taking(_ count: Int64, isSettled: Bool = false) -> [EntryEdit] {
        guard count != 0 else { return [] }
        func change(_ count: Int64) -> FieldChange {
            isSettled ? .settle(count) : .add(.quantity, count)
        }
        let unit = counted.map { ItemUnit(stored: Text($0.unit ?? "")) }
        let fitting = terms.filter { unit?.counts(as: $0.unit) == true }
        guard !fitting.isEmpty else {
            return [
                EntryEdit(
                    id: wishes[sums.first?.members[0] ?? 0].id, changes: [change(count)])
            ]
        }
        var (rest, edits): (Int64, [EntryEdit]) = (count, [])
        for (index, term) in fitting.enumerated() {
            let taken = max(0, term.acquired)
            let room = max(0, term.amount.low / Amount.parts - taken)
            let share = index == fitting.count - 1 ? rest : min(max(rest, -taken), room)
            rest -= share
            for member in term.members where share != 0 {
                let draft = wishes[member].draft
                guard share > 0 || draft.acquired > 0 || taken == 0 else { continue }
                // A twin in a coarser unit cannot count so finely.
                var fine = draft
                if draft.storedUnit.size != term.unit.size {
                    fine.say(draft.said.name, term.amount)
                }
                edits.append(
                    EntryEdit(
                        id: wishes[member].id,
                        changes: draft.amending(to: fine) + [change(share)]))
            }
        }
        return edits
    }
}
