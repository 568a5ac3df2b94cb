package import ListCRDT
package import PlainText

/// All that people do to a row. It reaches the wishes that they saw, and no others.
package enum RowAction: Sendable {
    case tick
    /// Passes over the open occurrence of what repeats.
    case skip
    /// What was acquired in whole is wanted in whole again.
    case untick
    /// Unticks it, and nothing of it counts as acquired.
    case startAgain
    /// Counts so many of the row's unit as acquired, or puts them back. Taking the last ticks the row.
    case take(Int64)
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
        case .untick:
            let isComplete = counted.map { $0.acquired >= $0.target } ?? false
            return each { $0.unticking(on: author.today, kind: listKind, anew: isComplete) }
        case .startAgain: return each { $0.startingAgain(on: author.today, kind: listKind) }
        case .take(let count): return takingAndTicking(count, by: author)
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
}
