package import ListCRDT
package import PlainText

/// What a list shows as one line: the wishes for the same thing. Nothing of it is stored.
package struct ItemRow: Sendable {
    package enum State: Hashable, Sendable { case open, checked, resting }

    package let state: State
    /// In the order of the list. There is at least one.
    package private(set) var wishes: [Wish]
    /// Without an amount. The longest spelling, which is the plural if there is one.
    package private(set) var name: Text
    /// The first wish, with the note, category, shops, person and dates that only others have.
    package internal(set) var details: ItemDraft
    /// Who gave it its category.
    private var sorter: ReplicaID

    package var id: EntryID { wishes[0].id }

    /// The rows of a list, each in the place of its first wish.
    package static func all(_ wishes: [Wish], today: CivilDate) -> [ItemRow] {
        RowTable(wishes, today: today).rows
    }

    init(_ wish: Wish, named name: Text, _ state: State) {
        (self.state, wishes, self.name) = (state, [wish], name)
        (details, sorter) = (wish.draft, wish.replica)
    }

    mutating func join(_ wish: Wish, named spelling: Text) {
        wishes.append(wish)
        if spelling.count > name.count { name = spelling }
        if details.category.isBlank { sorter = wish.replica }
        details.complete(with: wish.draft)
    }

    /// Another note, shop, person or date makes it another item.
    func agrees(with draft: ItemDraft) -> Bool {
        Self.agree(details.note.words, draft.note.words)
            && Self.agree(details.assignee, draft.assignee) && Self.agree(details.due, draft.due)
            && Self.agree(details.repetition, draft.repetition)
            && Self.agree(details.shops, draft.shops)
    }

    /// Two devices may guess different categories for one thing. One device that has it under two
    /// means two items, as the socks of two people on a packing list.
    func isSortedApart(from wish: Wish) -> Bool {
        wish.replica == sorter && !Self.agree(details.category.words, wish.draft.category.words)
    }

    private static func agree<Detail: Equatable>(_ one: Detail?, _ other: Detail?) -> Bool {
        one == nil || other == nil || one == other
    }

    // MARK: Sums

    /// The sum of the wishes whose units convert, in the finest of their units.
    struct Sum {
        var amount: Amount
        var acquired: Int64
        var unit: ItemUnit
        let id: EntryID

        mutating func add(_ other: Sum) {
            var other = other
            if other.unit.size < unit.size {
                convert(to: other.unit)
            } else {
                other.convert(to: unit)
            }
            amount.low = amount.low.plus(other.amount.low)
            amount.high = amount.high.plus(other.amount.high)
            acquired = acquired.plus(other.acquired)
            amount.unit = unit.spelled(for: amount.high)
        }

        private mutating func convert(to finer: ItemUnit) {
            let factor = unit.size / finer.size
            (amount.low, amount.high) = (amount.low.times(factor), amount.high.times(factor))
            (acquired, unit) = (acquired.times(factor), finer)
        }
    }

    /// The wishes that count, each as a sum of its own.
    var terms: [Sum] {
        var origins: Set<[Text]> = []
        return wishes.compactMap { wish in
            guard let amount = wish.draft.said.amount else { return nil }
            if let origin = wish.draft.origin.words,
                !origins.insert([origin, amount.words]).inserted
            {
                return nil
            }
            let unit = ItemUnit(stored: amount.unit)
            return Sum(amount: amount, acquired: wish.draft.acquired, unit: unit, id: wish.id)
        }
    }

    var sums: [Sum] {
        var (sums, places): ([Sum], [Text: Int]) = ([], [:])
        for term in terms {
            if let place = places[term.unit.dimension] {
                sums[place].add(term)
            } else {
                places[term.unit.dimension] = sums.count
                sums.append(term)
            }
        }
        return sums
    }

    /// Units that do not convert stand side by side.
    package var amounts: [Amount] { sums.map({ $0.amount }) }

    /// “1 kg + 2 tbsp sugar”
    package var words: Text { [amounts.map({ $0.words }).joined(" + "), name].phrase }

    /// The fewest wishes that say the same: one for each amount.
    package var summed: [Wish] {
        guard wishes.count > 1 else { return wishes }
        var plain = Wish(id: id, details)
        plain.updatedMilliseconds = wishes.reduce(0) { max($0, $1.updatedMilliseconds) }
        plain.draft.say(name, nil)
        (plain.draft.acquired, plain.draft.origin) = (0, nil)
        let sums = sums
        guard !sums.isEmpty else { return [plain] }
        return sums.enumerated().map { index, sum in
            var wish = plain
            wish.draft.say(name, sum.amount)
            if index > 0 { wish.id = sum.id }
            if let whole = sum.amount.whole {
                let factor = sum.unit.size / ItemUnit(stored: Text(whole.unit ?? "")).size
                wish.draft.acquired = sum.acquired.times(factor)
            }
            return wish
        }
    }

    /// Its amount, if that is one whole number.
    package var counted: Counted? {
        let all = summed
        guard all.count == 1, let target = all[0].draft.target, target > 0 else { return nil }
        return Counted(target, all[0].draft.unit, acquired: all[0].draft.acquired)
    }
}

extension String? {
    var isBlank: Bool { self?.isEmpty ?? true }
    var words: Text? { flatMap { Text($0).nonEmpty } }
}
