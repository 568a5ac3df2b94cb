package import ListCRDT
internal import PlainText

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
        if part.hasFinishedOccurrence(on: author.today) {
            guard count < 0 else { return [] }
            let kept = max(0, whole.target.plus(count))
            return part.untickingWithCount(by: author)
                + part.taking(kept.plus(whole.acquired.times(-1)))
        }
        let wasComplete = whole.remaining == 0
        let isComplete = whole.taking(count).remaining == 0
        if count > 0, isComplete {
            // The next occurrence of what repeats begins at 0.
            let repeats = part.details.repetition != nil
            return (repeats ? [] : counts) + part.edits(.tick, by: author)
        }
        guard wasComplete, !isComplete, part.state == .checked else { return counts }
        return counts + part.untickingWithCount(by: author)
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

    func taking(_ count: Int64) -> [EntryEdit] {
        guard count != 0 else { return [] }
        let unit = counted.map { ItemUnit(stored: Text($0.unit ?? "")) }
        let fitting = terms.filter { unit?.counts(as: $0.unit) == true }
        guard !fitting.isEmpty else {
            return [
                EntryEdit(
                    id: wishes[sums.first?.members[0] ?? 0].id, changes: [.add(.quantity, count)])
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
                        changes: draft.amending(to: fine) + [.add(.quantity, share)]))
            }
        }
        return edits
    }
}
