package import ListCRDT
package import PlainText

/// What a list shows as one line: the wishes for the same thing. Nothing of it is stored.
package struct ItemRow: Sendable {
    package enum State: Hashable, Sendable { case open, checked, resting }

    package let state: State
    /// In the order of the list. There is at least one.
    package internal(set) var wishes: [Wish]
    /// Without an amount. The longest spelling, which is the plural if there is one. A preparation
    /// that its wishes do not share is left out.
    package private(set) var name: Text
    /// The first wish, with the note, category, shops, person and dates that only others have.
    package internal(set) var details: ItemDraft
    package let listKind: ListKind

    package var id: EntryID { wishes[0].id }
    package var ids: [EntryID] { wishes.map { $0.id } }

    /// The rows of a list, each in the place of its first wish. On a list with products, further rows of a
    /// thing follow its first.
    package static func all(_ wishes: [Wish], today: CivilDate, kind: ListKind = .unspecified)
        -> [ItemRow]
    {
        let table = RowTable(wishes, today: today, kind: kind)
        return kind.has(.products) ? table.rowsByThing : table.rows
    }

    /// What a bare name can mean: rows of one thing are taken together, unless they contradict
    /// each other.
    package static func byName(_ rows: [ItemRow]) -> [ItemRow] {
        var (all, places): ([ItemRow], [Text: [Int]]) = ([], [:])
        for row in rows {
            let thing = Sameness.thing(row.name)
            let place = places[thing]?.prefix(RowTable.variantsMax).first {
                all[$0].state == row.state && all[$0].agrees(with: row.details)
                    && !row.wishes.contains(where: all[$0].isSortedApart)
            }
            if let place {
                for wish in row.wishes { all[place].join(wish, named: row.name) }
            } else {
                places[thing, default: []].append(all.count)
                all.append(row)
            }
        }
        return all
    }

    init(_ wish: Wish, named name: Text, _ state: State, on kind: ListKind) {
        (self.state, wishes, self.name) = (state, [wish], name)
        details = wish.draft.shown(on: kind)
        listKind = kind
    }

    mutating func join(_ wish: Wish, named spelling: Text) {
        wishes.append(wish)
        if spelling != name {
            let (own, other) = (Sameness.bare(name), Sameness.bare(spelling))
            name = other.count > own.count ? other : own
        }
        if details.isCategoryGuessed, let chosen = wish.draft.chosenCategory {
            (details.category, details.isCategoryGuessed) = (chosen.string, false)
        }
        // A copy of such a sum is for no one recipe, and is no usual amount either.
        if details.recipeKey != wish.draft.recipeKey {
            (details.recipe, details.isPasted) = (nil, true)
            details.recipeID = nil
        }
        details.complete(with: wish.draft.shown(on: listKind))
        if details.calendarProperties.isBlank {
            details.calendarProperties = wish.draft.calendarProperties
        }
    }

    /// Whether neither has a note, shop, person or date that contradicts the other's.
    func agrees(with draft: ItemDraft) -> Bool {
        Self.agree(details.note.words, draft.note.words)
            && Self.agree(details.assignee, draft.assignee) && Self.agree(details.due, draft.due)
            && Self.agree(details.repetition, draft.repetition)
            && Self.agree(details.shops, draft.shops) && Self.agree(details.time, draft.time)
    }

    /// Whether a wish for the same thing needs a row of its own.
    func isSortedApart(from wish: Wish) -> Bool {
        if listKind.has(.separateLines) { return wish.task == .zero || wish.task != wishes[0].task }
        if listKind.has(.sections) {
            return details.category.words != wish.draft.shown(on: listKind).category.words
        }
        return !Self.agree(details.chosenCategory, wish.draft.chosenCategory)
    }

    static func agree<Detail: Equatable>(_ one: Detail?, _ other: Detail?) -> Bool {
        one == nil || other == nil || one == other
    }

    /// The names of those that it is for.
    package var recipes: [String] { Set(wishes.compactMap { $0.draft.recipe }).sorted() }

    /// Units that do not convert stand side by side.
    package var amounts: [Amount] { sums.map({ $0.amount }) }

    /// “1 kg + 2 tbsp sugar”
    package var words: Text { words(with: amounts) }

    package func words(with amounts: [Amount]) -> Text {
        [amounts.map({ $0.words }).joined(" + "), name].phrase
    }

    /// The fewest wishes that say the same: one for each amount.
    package var summed: [Wish] {
        var plain = Wish(id: id, details.loose)
        plain.updatedMilliseconds = wishes.reduce(0) { max($0, $1.updatedMilliseconds) }
        guard wishes.count > 1 || isRoundedUp else { return [plain] }
        plain.draft.say(name, nil)
        plain.draft.acquired = 0
        let sums = sums
        guard !sums.isEmpty else { return [plain] }
        return sums.enumerated().map { index, sum in
            var wish = plain
            wish.draft.say(name, sum.amount)
            if index > 0 { wish.id = wishes[sum.members[0]].id }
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
    /// Comparing a string, even to nil, would bring Unicode's tables into WebAssembly.
    package var isNil: Bool { map { _ in false } ?? true }
    package var isBlank: Bool { self?.isEmpty ?? true }
    package var words: Text? { flatMap { Text($0).nonEmpty } }
}
