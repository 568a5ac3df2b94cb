package import ListCRDT
package import PlainText

/// All that people do to a row. It reaches the wishes that they saw, and no others.
package enum RowAction: Sendable {
    case tick
    /// Passes over the open occurrence of what repeats.
    case skip
    /// With `anew`, what was acquired in whole is wanted in whole again.
    case untick(anew: Bool)
    /// Unticks it, and nothing of it counts as acquired.
    case startAgain
    /// Counts so many of the row's unit as acquired, or puts them back.
    case take(Int64)
    /// The same within 0 and the target. Taking the last ticks the row.
    case pick(Int64)
    /// A press of plus or minus.
    case step(up: Bool)
    case change(name: Text? = nil, amount: NewAmount? = nil, details: [FieldChange] = [])
    case remove
}

extension ItemRow {
    /// The row of wishes that somebody saw together, whatever has become of them. Nil for none.
    package init?(seen wishes: [Wish], kind: ListKind = .unspecified) {
        guard let first = wishes.first else { return nil }
        self.init(
            first, named: first.draft.said.name, first.draft.checked ? .checked : .open, on: kind)
        for wish in wishes.dropFirst() { join(wish, named: wish.draft.said.name) }
    }

    package func edits(_ action: RowAction, by author: Author) -> [EntryEdit] {
        switch action {
        case .tick: return completing(by: author, isSkipped: false)
        case .skip: return details.repetition == nil ? [] : completing(by: author, isSkipped: true)
        case .untick(let anew):
            let isComplete = counted.map { $0.acquired >= $0.target } ?? false
            return each { $0.unticking(on: author.today, kind: listKind, anew: anew && isComplete) }
        case .startAgain: return each { $0.startingAgain(on: author.today, kind: listKind) }
        case .take(let count): return taking(count)
        case .pick(let count):
            guard let whole = counted else { return [] }
            let now = max(0, min(whole.target, whole.acquired.plus(count)))
            let taken = taking(now.plus(whole.acquired.times(-1)))
            guard count > 0, now == whole.target else { return taken }
            return (details.repetition == nil ? taken : []) + edits(.tick, by: author)
        case .step(let up):
            let next = (counted ?? Counted(0, details.unit)).stepped(up: up)
            return changing(
                to: drafts(Amount(next.target, next.unit), preferring: author), by: author)
        case .change(let name, let amount, let details):
            var drafts = drafts(for: amount)
            if let name { for index in drafts.indices { drafts[index].rename(name) } }
            return changing(to: drafts, anew: amount?.countsAnew ?? false, and: details, by: author)
        case .remove: return Mending.removing(wishes)
        }
    }

    private func completing(by author: Author, isSkipped: Bool) -> [EntryEdit] {
        // What only asked for a repeating item is done with this occurrence.
        let spent = wishes.filter {
            details.repetition != nil && $0.draft.repetition == nil && $0.draft.isSeconding
        }
        return each { $0.completing(on: author.today, kind: listKind, isSkipped: isSkipped) }
            + Mending.retiring(spent)
    }

    /// What was taken beyond its amount, as after it was lowered, is put back.
    var puttingBackSurplus: [EntryEdit] {
        guard state == .open, wishes.contains(where: { $0.draft.acquired > 0 }), let counted,
            counted.acquired > counted.target
        else { return [] }
        return taking(counted.target - counted.acquired)
    }

    func each(_ changes: (Wish) -> [FieldChange]) -> [EntryEdit] {
        wishes.map { EntryEdit(id: $0.id, changes: changes($0)) }
            .filter { $0.changes?.isEmpty == false }
    }

    /// One operation for each wish, because conflicts are found in the last one.
    private func changing(
        to drafts: [ItemDraft], anew: Bool = false, and details: [FieldChange] = [],
        by author: Author
    ) -> [EntryEdit] {
        // If its recipe is taken off meanwhile, the others still need that amount.
        let host = soleHost(in: drafts)
        return zip(wishes, drafts).compactMap { wish, draft in
            var draft = draft
            let isAmended = draft.said.amount != wish.draft.said.amount
            if isAmended { draft.sign(author) }
            let restarts = anew && (wishes.count == 1 || draft.acquired != 0)
            // An item that never had days gets no field for them.
            let own = draft.completing(details, today: author.today).filter {
                $0 != .set(.weekdays, .null) || draft.repetition?.days ?? 0 != 0
            }
            var changes = wish.draft.amending(to: draft, acquired: restarts ? 0 : nil) + own
            if isAmended, wish.recipeAmount.isNil { changes += wish.recordingRecipeAmount }
            if changes.isEmpty, wish.id == host { changes = wish.confirmingRecipeAmount }
            return changes.isEmpty ? nil : EntryEdit(id: wish.id, changes: changes)
        }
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
