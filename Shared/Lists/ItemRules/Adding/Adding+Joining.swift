internal import ListCRDT
internal import PlainText

/// Adding a thing that is on the list already.
extension Adding {
    // MARK: The list says so already

    /// If one of these rows asks for as much, a template adds nothing, and a person a wish without an amount.
    mutating func addIfCovered(_ draft: ItemDraft, by rows: [Int]) -> Result? {
        for index in rows {
            let row = table.rows[index]
            guard let existing = wish(covering: draft, in: row) else { continue }
            // A wish without an amount would stay behind as a row of its own when the others are removed.
            if draft.recipe.isBlank && !draft.isFromTemplate || row.state != .open {
                addDuplicate(of: existing, in: index, from: draft)
            }
            return (row.state == .open ? .there : .reopened, place(of: existing.id))
        }
        return nil
    }

    /// One that repeats, one that the same words have recalled, or enough for a template.
    private func wish(covering draft: ItemDraft, in row: ItemRow) -> Wish? {
        let hasNewNote = !draft.note.isBlank && row.details.note.isBlank
        guard !hasNewNote else { return nil }
        let amount = draft.said.amount
        let wishes = row.wishes.prefix(Self.lookedAtMax)
        let restsWithSameAmount = row.state == .resting && row.amounts.first == amount
        let asksForAtLeast = draft.isFromTemplate && !row.id.isPlaceholder
        let hasEnough = (restsWithSameAmount || asksForAtLeast) && row.has(atLeast: amount)

        if row.details.repetition != nil {
            return amount == nil || hasEnough ? wishes.first { $0.draft.repetition != nil } : nil
        }
        let hasNewDate = draft.due != nil && row.details.due == nil
        guard draft.repetition == nil, !hasNewDate else { return nil }
        if amount == nil, !asksForAtLeast { return wishes.first { Recall.isKept(in: $0.draft) } }
        return hasEnough ? wishes.first { $0.draft.said.amount != nil } ?? wishes.first : nil
    }

    /// What repeats becomes due now.
    private mutating func addDuplicate(of existing: Wish, in index: Int, from draft: ItemDraft) {
        guard !existing.id.isPlaceholder else { return }
        let waking = table.rows[index].each { $0.draft.waking(on: draft.due ?? author.today) }
        edits += waking.filter { !$0.id.isPlaceholder }

        var duplicate = draft
        duplicate.say(draft.said.name, nil)
        duplicate.due = nil
        duplicate.repetition = nil
        duplicate.origin = nil
        duplicate.within = existing.identity
        if draft.isCategoryGuessed { duplicate.category = table.rows[index].details.category }
        guard replaceOwnWish(in: index, by: duplicate, within: existing.identity) == nil else {
            return
        }
        table.rows[index].wishes.append(Wish(id: nextPlaceholderID, duplicate))
        newEntries.append((duplicate, nil))
    }

    // MARK: More is wanted

    /// - Parameter openRows: those of the draft's thing, at least one.
    mutating func join(_ openRows: [Int], with draft: ItemDraft, of product: Product?) -> Result {
        var wish = draft
        if draft.isCategoryGuessed {
            wish.category = table.rows[openRows[0]].details.category ?? draft.category
        }
        guard draft.said.amount != nil else { return joinWithoutAmount(openRows, with: wish) }

        let rows = openRows.map { table.rows[$0] }
        // More of the usual belongs in its row.
        if draft.note.isBlank, let note = product?.details.note.words,
            rows.contains(where: { $0.details.note.words == note })
        {
            wish.note = note.string
        }
        return (.joined, insert(draft.isFromTemplate ? toppingUp(rows, with: wish) : wish))
    }

    /// Lines from several sections of a template ask for their sum if they belong to one listed row.
    mutating func includingEarlierLines(_ line: ItemDraft, for openRows: [Int]) -> ItemDraft {
        guard line.isFromTemplate, let amount = line.said.amount else { return line }
        let rows = openRows.map { table.rows[$0] }.filter { row in
            !row.id.isPlaceholder && row.isJoined(by: line) && row.sum(like: .init(amount)) != nil
        }
        let inSameCategory = rows.first { $0.details.category.words == line.category.words }
        guard let listed = inSameCategory ?? rows.first else { return line }
        var asked = line
        if let earlier = templateLines[listed.id]?.said.amount.map({ ItemRow.Sum($0) }) {
            var sum = ItemRow.Sum(amount)
            guard sum.unit.dimension == earlier.unit.dimension else { return line }
            sum.add(earlier)
            asked.say(line.said.name, sum.amount)
        }
        templateLines[listed.id] = asked
        return asked
    }

    /// A template's line that asks only for what the rows lack.
    private func toppingUp(_ rows: [ItemRow], with line: ItemDraft) -> ItemDraft {
        var wish = line
        for row in rows where !row.id.isPlaceholder {
            if let missing = row.amountMissing(for: line) { wish.say(line.said.name, missing) }
        }
        return apart(from: rows, wish)
    }

    /// A template's line is no twin of an earlier use, but of one that another device makes meanwhile.
    func apart(from rows: [ItemRow], _ line: ItemDraft) -> ItemDraft {
        var wish = line
        let identities = Set(rows.flatMap { $0.wishes.map { $0.identity } })
        while let origin = wish.origin, identities.contains(origin) {
            wish.origin = EntryID(high: origin.high &+ 1, low: origin.low)
        }
        return wish
    }

    private mutating func joinWithoutAmount(_ openRows: [Int], with draft: ItemDraft) -> Result {
        var wish = draft
        wish.origin = nil
        for index in openRows {
            let isPlain = !table.isMeasured(index) && table.rows[index].details.repetition == nil
            if isPlain, let place = replaceOwnWish(in: index, by: wish, within: nil) {
                return (.there, place)
            }
        }
        let rowCount = table.rows.count
        let place = insert(wish)
        let hasOwnRow = table.rows.count > rowCount
        if hasOwnRow { return (.joined, place) }
        newEntries[newEntries.count - 1].draft.within = .zero
        return (.there, place)
    }

    // MARK: Replacing one's own wish

    /// A person's plain wish takes the place of their earlier one, with its details. It is a new
    /// entry all the same, since somebody may be ticking the old one. Nil if they have none.
    private mutating func replaceOwnWish(in index: Int, by draft: ItemDraft, within: EntryID?)
        -> Place?
    {
        let latest = table.rows[index].wishes.suffix(Self.lookedAtMax)
        guard let own = latest.lastIndex(where: { canReplace($0, by: draft, within: within) })
        else { return nil }
        let old = table.rows[index].wishes[own]
        table.rows[index].details.complete(with: draft)
        if case .newEntry(let number) = place(of: old.id) {
            newEntries[number].draft.complete(with: draft)
            return .newEntry(number)
        }

        var wish = old.draft.loose.shown(on: kind)
        wish.complete(with: draft)
        wish.origin = old.identity
        wish.within = within ?? .zero
        wish.target = nil
        table.rows[index].wishes[own] = Wish(id: nextPlaceholderID, wish)
        edits.append(old.replacement)
        newEntries.append((wish, old.id))
        return .newEntry(newEntries.count - 1)
    }

    private func canReplace(_ wish: Wish, by draft: ItemDraft, within: EntryID?) -> Bool {
        guard author.owns(wish) || wish.id.isPlaceholder else { return false }
        let old = wish.draft
        let isPlain =
            old.said.amount == nil && old.repetition == nil && old.acquired == 0
            && old.recipe.isBlank && old.calendarProperties.isBlank
        let wouldLoseChoice = old.shown(on: kind).isCategoryGuessed && !draft.isCategoryGuessed
        let duplicatesSameWish = within == nil || old.isSeconding && old.within == within
        return isPlain && !wouldLoseChoice && duplicatesSameWish
    }
}

extension ItemRow {
    /// Whether so much is still to be got.
    func has(atLeast amount: Amount?) -> Bool {
        guard let wanted = amount.map({ Sum($0) }) else { return true }
        guard let listed = sum(like: wanted) else { return false }
        let needed = wanted.amount.high.times(wanted.unit.size).plus(listed.taken)
        return listed.amount.high.times(listed.unit.size) >= needed
    }

    /// What a template's line has to ask for, if it joins this row. Nil for its own amount.
    fileprivate func amountMissing(for line: ItemDraft) -> Amount? {
        guard isJoined(by: line), var wanted = line.said.amount.map({ Sum($0) }),
            let listed = sum(like: wanted), let wantedSize = wanted.size,
            let listedSize = listed.size
        else { return nil }
        let missing = wantedSize.plus(listed.taken) - listedSize
        // The sum has the finer of both units.
        wanted.add(listed)
        return missing > 0 && missing != wantedSize ? wanted.amount(of: missing) : nil
    }

    fileprivate func isJoined(by line: ItemDraft) -> Bool {
        details.note.words == line.note.words && details.due == line.due
            && details.repetition == line.repetition
    }

    fileprivate func sum(like other: Sum) -> Sum? {
        sums.first { $0.unit.dimension == other.unit.dimension }
    }
}
