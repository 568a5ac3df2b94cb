internal import ListCRDT
internal import PlainText

/// What was acquired stays, if the units convert.
package enum NewAmount: Sendable {
    /// 0 is none.
    case typed(Amount)
    /// The same for a rewritten line, whose unit programs expect to read back.
    case written(Amount)
    /// Replaces some amounts of a row such as “1 kg + 2 tbsp”, and leaves the others.
    case replaced([(old: Amount, new: Amount)])
    /// The fields as programs set them. Nil leaves one as it is.
    case stored(target: Int64?, unit: String??)
}

/// A row gets a new amount by changing its wishes by the difference. No wish is removed for that,
/// since a concurrent edit would bring it back with its old amount.
extension ItemRow {
    /// What each wish says afterwards.
    func drafts(for amount: NewAmount?) -> [ItemDraft] {
        switch amount {
        case nil, .stored(nil, nil): return wishes.map { $0.draft }
        case .typed(let amount):
            // 2000 ml show as 2 l, and can hold what others take of 1.5 l meanwhile.
            guard let whole = amount.whole, case let fine = whole.fine,
                fine.unit.words != whole.unit.words,
                fine.unit.words == counted?.unit.words
            else { return drafts(amount) }
            return drafts(Amount(fine.target, fine.unit))
        case .written(let amount): return drafts(amount)
        case .replaced(let pairs): return drafts(replacing: pairs)
        case .stored(let target, let unit):
            guard wishes.count == 1 else {
                return drafts(
                    Amount(
                        target ?? counted?.target ?? 0,
                        unit ?? counted?.unit ?? amounts.first?.unit.string))
            }
            var draft = details
            if let target {
                draft.unit = amounts.first?.unit.nonEmpty?.string ?? draft.unit
                (draft.name, draft.target) = (name.string, target)
            }
            if let unit { draft.unit = unit }
            return [draft]
        }
    }

    /// The last wishes change first, on every device. Plus and minus begin with the person's own,
    /// which nobody else's undo takes away.
    func drafts(_ amount: Amount, preferring author: Author? = nil) -> [ItemDraft] {
        let isSharedRange = amount.low != amount.high && isForRecipe && terms.count > 1
        if isSharedRange, let drafts = drafts(range: amount) { return drafts }
        return settlingRecipeRanges.refillingRecipes(upTo: amount).sharing(
            amount, preferring: author)
    }

    /// The lower end is shared like any number, so that recipes keep their shares. One wish gets the rest of the range.
    private func drafts(range: Amount) -> [ItemDraft]? {
        var drafts = drafts(Amount(low: range.low, high: range.low, unit: range.unit))
        let measured = drafts.indices.filter { drafts[$0].said.amount?.converts(to: range) == true }
        guard let index = measured.last(where: { drafts[$0].recipeKey == nil }) ?? measured.last,
            let own = drafts[index].said.amount
        else { return nil }
        var widened = Sum(own)
        widened.add(Sum(Amount(low: 0, high: range.high - range.low, unit: range.unit)))
        drafts[index].say(drafts[index].said.name, widened.amount)
        return drafts
    }

    private func sharing(_ amount: Amount, preferring author: Author?) -> [ItemDraft] {
        var (drafts, finest) = (wishes.map { $0.draft }, Sum(amount))
        var terms = terms.filter { $0.amount.high > 0 }
        if terms.isEmpty { terms = [plainTerm] }
        var fitting = terms.filter { $0.unit.dimension == finest.unit.dimension && $0.size != nil }
        func isOwn(_ term: Sum) -> Bool {
            term.members.contains { author?.owns(wishes[$0]) == true }
        }
        fitting = fitting.filter { !isOwn($0) } + fitting.filter(isOwn)
        // Less is taken from a recipe first, so that the usual amount stays. More is not added to one, which may be removed.
        let isLess = finest.size ?? 0 < fitting.reduce(0) { $0.plus($1.size ?? 0) }
        let comesLast = { (term: Sum) in wishes[term.members[0]].draft.isPasted == isLess }
        fitting = fitting.filter { !comesLast($0) } + fitting.filter(comesLast)
        var shares = [(term: fitting.first ?? terms[0], amount: amount)]
        if var rest = finest.size, fitting.count > 1, rest >= fitting[0].size ?? 0 {
            for term in fitting { finest.add(term) }
            shares = []
            for (index, term) in fitting.enumerated() where rest > 0 {
                let size = index == fitting.count - 1 ? rest : min(rest, term.size ?? 0)
                shares.append((term, size == term.size ? term.amount : finest.amount(of: size)))
                rest -= size
            }
        }
        var given = [Amount?](repeating: nil, count: wishes.count)
        for (term, amount) in shares { for member in term.members { given[member] = amount } }
        let host = wishes[shares[0].term.members[0]].identity
        let hosts = shares.map { wishes[$0.term.members[0]].identity }
        for index in drafts.indices {
            let (name, before) = drafts[index].said
            if let share = given[index] {
                guard share != before else { continue }
                drafts[index].say(name, share)
                if share.high == 0 { drafts[index].unit = share.unit.nonEmpty?.string }
                if before == nil, share.high > 0 { drafts[index].within = nil }
            } else {
                if before != nil { (drafts[index].name, drafts[index].target) = (name.string, 0) }
                let hasHost = before == nil && drafts[index].within.map(hosts.contains) == true
                if wishes[index].identity != host, !hasHost { drafts[index].within = host }
            }
        }
        return drafts
    }

    private func drafts(replacing pairs: [(old: Amount, new: Amount)]) -> [ItemDraft] {
        var drafts = wishes.map { $0.draft }
        for sum in sums {
            guard let new = pairs.first(where: { $0.old.converts(to: sum.amount) })?.new,
                let part = ItemRow(seen: sum.members.map { wishes[$0] })
            else { continue }
            for (member, draft) in zip(sum.members, part.drafts(new)) { drafts[member] = draft }
        }
        guard let host = drafts.firstIndex(where: { $0.said.amount != nil }) else { return drafts }
        for index in drafts.indices
        where drafts[index].said.amount == nil && wishes[index].draft.said.amount != nil {
            drafts[index].within = wishes[host].identity
        }
        return drafts
    }

    /// The wish that gets the first amount of a row. It has to have the row's note and dates.
    private var plainTerm: Sum {
        let complete = wishes.indices.filter {
            let draft = wishes[$0].draft
            return draft.note.words == details.note.words && draft.due == details.due
                && draft.repetition == details.repetition
        }
        var term = Sum(Amount(0, nil))
        term.members = [complete.first ?? 0]
        return term
    }
}

extension Amount {
    func converts(to other: Amount) -> Bool {
        ItemUnit(stored: unit).dimension == ItemUnit(stored: other.unit).dimension
    }

    /// By how much one amount is greater, at least 0. Nil if they cannot be compared.
    static func excess(_ amount: Amount?, over other: Amount?) -> Amount? {
        guard let amount, amount != other else { return Amount(0, nil) }
        guard let other else { return amount }
        var finest = ItemRow.Sum(amount)
        let less = ItemRow.Sum(other)
        guard finest.unit.dimension == less.unit.dimension, let size = finest.size,
            let taken = less.size
        else { return nil }
        finest.add(less)
        return finest.amount(of: max(0, size - taken))
    }
}
