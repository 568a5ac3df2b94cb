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
        case .untick: return unticking(by: author)
        case .startAgain: return each { $0.startingAgain(on: author.today, kind: listKind) }
        case .take(let count): return takingAndTicking(count, by: author)
        case .step(let up):
            let next = (counted ?? Counted(0, details.unit)).stepped(up: up)
            return changing(
                to: drafts(Amount(next.target, next.unit), preferring: author), by: author)
        case .change(let name, let amount, let details):
            var drafts = drafts(for: amount)
            if let name { for index in drafts.indices { drafts[index].rename(name) } }
            return changing(to: drafts, and: details, by: author)
        case .remove: return wishes.map { $0.removal }
        }
    }

    private func completing(by author: Author, isSkipped: Bool) -> [EntryEdit] {
        // What only asked for a repeating item is done with this occurrence.
        let spent = wishes.filter {
            details.repetition != nil && $0.draft.repetition == nil && $0.draft.isSeconding
        }
        return each { $0.completing(on: author.today, kind: listKind, isSkipped: isSkipped) }
            + spent.map { $0.replacement }
    }

    func each(_ changes: (Wish) -> [FieldChange]) -> [EntryEdit] {
        wishes.map { EntryEdit(id: $0.id, changes: changes($0)) }
            .filter { $0.changes?.isEmpty == false }
    }

    /// One operation for each wish, because conflicts are found in the last one.
    private func changing(
        to drafts: [ItemDraft], and details: [FieldChange] = [], by author: Author
    ) -> [EntryEdit] {
        // If its recipe is taken off meanwhile, the others still need that amount.
        let host = soleHost(in: drafts)
        let refillsRecipe = zip(wishes, drafts).contains {
            $0.isOpenForRecipe && $0.draft.said.amount == nil && $1.said.amount != nil
        }
        return zip(wishes, drafts).compactMap { wish, draft in
            var draft = draft
            let isAmended = draft.said.amount != wish.draft.said.amount
            if isAmended { draft.sign(author) }
            // An item that never had days gets no field for them.
            let own = draft.completing(details, today: author.today).filter {
                $0 != .set(.weekdays, .null) || draft.repetition?.days ?? 0 != 0
            }
            var changes = wish.draft.amending(to: draft) + own
            if isAmended, wish.recipeAmount.isNil { changes += wish.recordingRecipeAmount }
            if wish.id == host {
                changes.append(draft.recordingShare(leaving: draft.said.amount))
            } else if refillsRecipe, !isAmended, wish.isOpenForRecipe, draft.said.amount != nil {
                changes.append(wish.recordingShare)
            }
            return changes.isEmpty ? nil : EntryEdit(id: wish.id, changes: changes)
        }
    }
}
