package import ListCRDT
internal import PlainText

/// What adding does to a list. It never overwrites an amount or unticks an entry, since another
/// device may be doing the same or the opposite: what is wanted anew is a new entry.
package struct Adding: Sendable {
    package enum Outcome: Sendable {
        case added
        /// The thing is open already, and more of it is wanted.
        case joined
        /// It was ticked, or resting.
        case reopened
        /// The list says so already. The wish is recorded, and no row changes.
        case there
    }

    package enum Place: Sendable {
        case entry(EntryID)
        /// An index of `fresh`.
        case fresh(Int)
    }

    /// New entries. They go to the end, unless they take the position of one that `edits` remove.
    package private(set) var fresh: [(draft: ItemDraft, inPlaceOf: EntryID?)] = []
    package private(set) var edits: [EntryEdit] = []
    /// One for each draft.
    package private(set) var results: [(outcome: Outcome, place: Place)] = []

    private var table: RowTable
    private var products: Products
    private let author: Author
    /// Stands for the device in the ids of fresh wishes, which count their index.
    private static let unborn = UInt64.max
    /// How many wishes of a row are looked at, so that adding costs the same on any list.
    private static let lookedAtMax = 64

    /// - Parameter drafts: one with an `origin` is a template's line, which asks for at least so much.
    /// - Parameter wishes: at least those of the list that are for the same things as the drafts.
    package init(
        _ drafts: [ItemDraft], to wishes: [Wish], knowing products: Products = Products([]),
        kind: ListKind = .unspecified, by author: Author
    ) {
        (table, self.author, self.products) = (
            RowTable(wishes, today: author.today, kind: kind), author,
            kind.has(.products) ? products : Products([])
        )
        for draft in drafts { results.append(add(draft)) }
    }

    /// Retires the ticked rows in whose place these wishes come from another list.
    static func makingRoom(
        for drafts: [ItemDraft], among wishes: [Wish], kind: ListKind, by author: Author
    )
        -> [EntryEdit]
    {
        var adding = Adding([], to: wishes, kind: kind, by: author)
        for draft in drafts { _ = adding.retire(for: draft, Sameness.thing(draft.said.name)) }
        return adding.edits
    }

    private var kind: ListKind { table.listKind }

    private mutating func add(_ given: ItemDraft) -> (Outcome, Place) {
        var draft = given
        if draft.isCategoryGuessed, kind.has(.sections) { draft.category = nil }
        if !kind.has(.takesRecipes) { draft.isCategoryGuessed = false }
        let (name, amount) = draft.said
        let thing = Sameness.thing(name)
        if let result = addToSection(draft, thing) { return result }
        if draft.checked {
            let same = amount == nil ? find(draft, thing, .checked).first : nil
            return same.map { (.there, place(table.rows[$0].id)) } ?? (.added, make(draft))
        }
        let (ticked, open) = (retire(for: draft, thing), find(draft, thing, .open))
        if kind.has(.takesRecipes) {
            products.learn(from: ticked.flatMap { $0.wishes }, today: author.today, kind: kind)
            // A recipe neither recalls the usual amount nor stands in for it.
            let isForRecipe = !draft.recipe.isBlank
            if isForRecipe
                || !open.isEmpty
                    && open.allSatisfy({
                        table.rows[$0].wishes.allSatisfy { !$0.draft.recipe.isBlank }
                    })
            {
                let product = products.named(name)
                let wish =
                    (isForRecipe ? product?.completing(draft) : product?.recalled(for: draft))
                    ?? draft
                return (open.isEmpty ? .added : .joined, make(wish))
            }
        }
        for index in open + find(draft, thing, .resting) {
            guard let host = host(for: draft, in: table.rows[index]) else { continue }
            return (
                table.rows[index].state == .open ? .there : .reopened,
                second(host, in: index, with: draft)
            )
        }
        let product = products.named(name)
        guard !open.isEmpty else {
            guard let old = Recall(draft, from: ticked, by: author) else {
                return (.added, make(product?.recalled(for: draft) ?? draft))
            }
            let isOverruled =
                !kind.has(.guesses) || ticked.contains { product?.overrules($0) == true }
            let wish = isOverruled ? product?.recalled(for: draft) : product?.completing(old.draft)
            return (.reopened, make(wish ?? old.draft, inPlaceOf: old.place))
        }
        return join(open, with: draft, of: product)
    }

    /// - Parameter open: the open rows of the draft's thing, at least one.
    private mutating func join(_ open: [Int], with draft: ItemDraft, of product: Product?) -> (
        Outcome, Place
    ) {
        let (name, amount) = draft.said
        var wish = draft
        if yieldsCategory(draft) {
            wish.category = table.rows[open[0]].details.category ?? draft.category
        }
        if let amount {
            // More of the usual belongs in its row.
            if draft.note.isBlank, let note = product?.details.note.words,
                open.contains(where: { table.rows[$0].details.note.words == note })
            {
                wish.note = note.string
            }
            for row in open.map({ table.rows[$0] })
            where draft.origin != nil && row.id.high != Self.unborn {
                if let more = row.lacking(amount, for: wish) { wish.say(name, more) }
            }
            // It is no twin of an earlier use, but of one that another device makes meanwhile.
            while let origin = wish.origin,
                open.contains(where: { table.rows[$0].wishes.contains { $0.identity == origin } })
            {
                wish.origin = EntryID(high: origin.high &+ 1, low: origin.low)
            }
            return (.joined, make(wish))
        }
        wish.origin = nil
        for index in open
        where !table.isMeasured(index) && table.rows[index].details.repetition == nil {
            if let place = replaceOwn(in: index, by: wish, within: nil) { return (.there, place) }
        }
        let count = table.rows.count
        let made = make(wish)
        guard table.rows.count == count else { return (.joined, made) }
        fresh[fresh.count - 1].draft.within = .zero
        return (.there, made)
    }

    /// What is different where categories are sections: each task is its own, and nothing packed is replaced.
    private mutating func addToSection(_ draft: ItemDraft, _ thing: Text) -> (Outcome, Place)? {
        if kind.has(.tasks) {
            let listed = (table.places(of: thing, .open) + table.places(of: thing, .resting)).map {
                table.rows[$0]
            }.first {
                draft.origin != nil && $0.id.high != Self.unborn
                    && $0.details.category.words == draft.category.words
            }
            return listed.map { (.there, .entry($0.id)) } ?? (.added, make(draft))
        }
        guard kind.has(.keepsTicked), !draft.checked,
            let row = find(draft, thing, .checked).first.map({ table.rows[$0] }),
            row.id.high != Self.unborn
        else { return nil }
        if draft.origin != nil, row.has(atLeast: draft.said.amount) {
            return (.there, .entry(row.id))
        }
        guard draft.said.amount == nil, draft.note.isBlank else { return nil }
        edits += row.edits(.untick(anew: true), by: author)
        return (.reopened, .entry(row.id))
    }

    /// Whether it takes the category of the row that it joins.
    private func yieldsCategory(_ draft: ItemDraft) -> Bool {
        kind.has(.guesses) || draft.isCategoryGuessed
    }

    private func find(_ draft: ItemDraft, _ thing: Text, _ state: ItemRow.State) -> [Int] {
        table.places(of: thing, state).filter { place in
            let row = table.rows[place]
            var asked = draft
            // The date of what is done says nothing. What repeats is the same on any of its dates.
            let isOtherDay =
                draft.repetition?.unit == .week && draft.due?.weekday != row.details.due?.weekday
                && draft.due != nil && draft.due != author.today && draft.repetition?.days == 0
            if state == .checked && !draft.checked || row.details.repetition != nil && !isOtherDay {
                asked.due = nil
            }
            return row.agrees(with: asked)
                && !row.isSortedApart(from: Wish(id: EntryID(high: Self.unborn, low: 0), draft))
        }
    }

    /// Takes the ticked rows of the thing off the list, so that next week's is as long as this one.
    private mutating func retire(for draft: ItemDraft, _ thing: Text) -> [ItemRow] {
        guard kind.has(.products) else { return [] }
        var rows: [ItemRow] = []
        for index in find(draft, thing, .checked) where table.rows[index].id.high != Self.unborn {
            let (row, first) = (table.rows[index], rows.first?.details)
            guard ItemRow.agree(row.details.category.words, first?.category.words),
                ItemRow.agree(row.details.assignee, first?.assignee),
                ItemRow.agree(row.details.shops, first?.shops)
            else { continue }
            table.close(index, of: thing)
            edits += Mending.retiring(row.wishes.filter { $0.id.high != Self.unborn })
            rows.append(row)
        }
        return rows
    }

    /// The wish that says already what the draft asks for: one that repeats, one that the same words
    /// have recalled, or enough for a template.
    private func host(for draft: ItemDraft, in row: ItemRow) -> Wish? {
        let (amount, known) = (draft.said.amount, row.details)
        guard draft.note.isBlank || !known.note.isBlank else { return nil }
        let wishes = row.wishes.prefix(Self.lookedAtMax)
        let isResting = row.state == .resting && row.amounts.first == amount
        let isEnough =
            (isResting || draft.origin != nil && row.id.high != Self.unborn)
            && row.has(atLeast: amount)
        if known.repetition != nil {
            return amount == nil || isEnough ? wishes.first { $0.draft.repetition != nil } : nil
        }
        guard draft.repetition == nil, draft.due == nil || known.due != nil else { return nil }
        if amount != nil { return isEnough ? wishes.first { $0.draft.said.amount != nil } : nil }
        return wishes.first { Recall.isKept(in: $0.draft) }
    }

    /// Records the wish without an amount of its own. What repeats is wanted now.
    private mutating func second(_ host: Wish, in index: Int, with draft: ItemDraft) -> Place {
        guard host.id.high != Self.unborn else { return place(host.id) }
        let day = draft.due ?? author.today
        edits += table.rows[index].each { $0.waking(on: day) }.filter { $0.id.high != Self.unborn }
        var wish = draft
        wish.say(draft.said.name, nil)
        (wish.due, wish.repetition, wish.origin, wish.within) = (nil, nil, nil, host.identity)
        if yieldsCategory(draft) { wish.category = table.rows[index].details.category }
        if replaceOwn(in: index, by: wish, within: host.identity) == nil {
            table.rows[index].wishes.append(Wish(id: unbornID, wish))
            fresh.append((wish, nil))
        }
        return .entry(host.id)
    }

    /// A person's plain wish takes the place of their earlier one, with its details. It is a new
    /// entry all the same, since somebody may be ticking the old one.
    private mutating func replaceOwn(in index: Int, by draft: ItemDraft, within: EntryID?) -> Place?
    {
        let own = table.rows[index].wishes.suffix(Self.lookedAtMax).lastIndex {
            (author.owns($0) || $0.id.high == Self.unborn) && $0.draft.said.amount == nil
                && $0.draft.repetition == nil && $0.draft.acquired == 0 && $0.draft.recipe.isBlank
                && (draft.isCategoryGuessed || !$0.draft.isCategoryGuessed)
                && (within == nil || $0.draft.isSeconding && $0.draft.within == within)
        }
        guard let own else { return nil }
        let old = table.rows[index].wishes[own]
        table.rows[index].details.complete(with: draft)
        if case .fresh(let made) = place(old.id) {
            fresh[made].draft.complete(with: draft)
            return .fresh(made)
        }
        var wish = old.draft.loose
        wish.complete(with: draft)
        (wish.origin, wish.within, wish.target) = (old.identity, within ?? .zero, nil)
        table.rows[index].wishes[own] = Wish(id: unbornID, wish)
        edits.append(EntryEdit(id: old.id, changes: nil))
        fresh.append((wish, old.id))
        return .fresh(fresh.count - 1)
    }

    private var unbornID: EntryID { EntryID(high: Self.unborn, low: UInt64(fresh.count)) }

    private func place(_ id: EntryID) -> Place {
        id.high == Self.unborn && id.low < fresh.count ? .fresh(Int(id.low)) : .entry(id)
    }

    private mutating func make(_ draft: ItemDraft, inPlaceOf old: EntryID? = nil) -> Place {
        table.insert(Wish(id: unbornID, draft))
        fresh.append((draft, old))
        return .fresh(fresh.count - 1)
    }
}

extension ItemRow {
    fileprivate func has(atLeast amount: Amount?) -> Bool {
        guard let wanted = amount.map({ Sum($0) }) else { return true }
        guard let listed = sum(like: wanted) else { return false }
        return listed.amount.high.times(listed.unit.size)
            >= wanted.amount.high.times(wanted.unit.size).plus(listed.taken)
    }

    /// What a template's line has to ask for, if it joins this row. Nil for its own amount.
    fileprivate func lacking(_ amount: Amount, for line: ItemDraft) -> Amount? {
        var wanted = Sum(amount)
        guard details.note.words == line.note.words, details.due == line.due,
            details.repetition == line.repetition, let listed = sum(like: wanted),
            let size = wanted.size, let there = listed.size
        else { return nil }
        let rest = size.plus(listed.taken) - there
        wanted.add(listed)
        return rest > 0 && rest != size ? wanted.amount(of: rest) : nil
    }

    private func sum(like other: Sum) -> Sum? {
        sums.first { $0.unit.dimension == other.unit.dimension }
    }
}
