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
        /// The list says so already. No row changes.
        case there
    }

    package enum Place: Sendable {
        case entry(EntryID)
        /// An index of `newEntries`.
        case newEntry(Int)
    }

    package typealias Result = (outcome: Outcome, place: Place)

    /// They go to the end, unless they take the position of one that `edits` remove.
    package internal(set) var newEntries: [(draft: ItemDraft, inPlaceOf: EntryID?)] = []
    package internal(set) var edits: [EntryEdit] = []
    /// One for each draft.
    package private(set) var results: [Result] = []

    var table: RowTable
    let author: Author
    private var products: Products
    /// What a template's lines have asked of each listed row so far, by the row's id.
    var templateLines: [EntryID: ItemDraft] = [:]

    /// How many wishes of a row are looked at, so that adding costs the same on any list.
    static let lookedAtMax = 64

    var kind: ListKind { table.listKind }

    /// - Parameter drafts: one with an `origin` is a template's line, which asks for at least so much.
    /// - Parameter wishes: at least those of the list that are for the same things as the drafts.
    package init(
        _ drafts: [ItemDraft], to wishes: [Wish], knowing products: Products = Products([]),
        kind: ListKind = .unspecified, by author: Author
    ) {
        table = RowTable(wishes, today: author.today, kind: kind)
        self.author = author
        self.products = kind.has(.products) ? products : Products([])
        for draft in drafts { results.append(add(draft.shown(on: kind))) }
    }

    /// Prepares the rows of a list for these wishes from another list, as an add would.
    package static func makingRoom(
        for drafts: [ItemDraft], among wishes: [Wish], kind: ListKind, by author: Author
    ) -> [EntryEdit] {
        var adding = Adding([], to: wishes, kind: kind, by: author)
        for draft in drafts {
            _ = adding.clearTickedRows(matching: draft)
            adding.putBackSurplus(inRowsMatching: draft)
        }
        return adding.edits
    }

    private mutating func add(_ draft: ItemDraft) -> Result {
        if kind.has(.separateLines) { return addSeparateLine(draft) }
        if draft.checked { return addTicked(draft) }
        if kind.has(.keepsTicked), let result = addBesideTickedRow(draft) { return result }

        let clearedRows = clearTickedRows(matching: draft)
        putBackSurplus(inRowsMatching: draft)
        let openRows = rows(matching: draft, in: .open)
        products.learn(from: clearedRows.flatMap { $0.wishes }, today: author.today, kind: kind)
        let product = products.named(draft.said.name)

        if kind.has(.products), let result = addBesideRecipes(draft, to: openRows, of: product) {
            return result
        }
        let asked = includingEarlierLines(draft, for: openRows)
        if let result = addIfCovered(asked, by: openRows + rows(matching: draft, in: .resting)) {
            return result
        }
        if openRows.isEmpty { return addAsNewRow(draft, inPlaceOf: clearedRows, of: product) }
        return join(openRows, with: asked, of: product)
    }

    /// Each task or ingredient has its own row. Only a template leaves out what is listed.
    private mutating func addSeparateLine(_ draft: ItemDraft) -> Result {
        guard draft.isFromTemplate else { return (.added, insert(draft)) }
        let places = table.places(of: draft.thing, .open) + table.places(of: draft.thing, .resting)
        let listed = places.map { table.rows[$0] }.first { row in
            !row.id.isPlaceholder && row.details.category.words == draft.category.words
        }
        guard let listed else { return (.added, insert(draft)) }
        return (.there, .entry(listed.id))
    }

    /// A line such as “[x] milk”.
    private mutating func addTicked(_ draft: ItemDraft) -> Result {
        guard draft.said.amount == nil, let same = rows(matching: draft, in: .checked).first else {
            return (.added, insert(draft))
        }
        return (.there, place(of: table.rows[same].id))
    }

    /// What is packed is never replaced. Nil if the draft needs an entry of its own.
    private mutating func addBesideTickedRow(_ draft: ItemDraft) -> Result? {
        guard let index = rows(matching: draft, in: .checked).first else { return nil }
        let row = table.rows[index]
        guard !row.id.isPlaceholder else { return nil }
        if draft.isFromTemplate, row.has(atLeast: draft.said.amount) {
            return (.there, .entry(row.id))
        }
        guard draft.said.amount == nil, draft.note.isBlank else { return nil }
        edits += row.edits(.untick, by: author)
        return (.reopened, .entry(row.id))
    }

    /// A recipe neither recalls the usual amount nor stands in for it. Nil if no recipe is involved.
    private mutating func addBesideRecipes(
        _ draft: ItemDraft, to openRows: [Int], of product: Product?
    ) -> Result? {
        let outcome: Outcome = openRows.isEmpty ? .added : .joined
        if !draft.recipe.isBlank {
            // A template that was saved with a recipe on it asks, as for any item, only for what is lacking.
            return draft.isFromTemplate && !openRows.isEmpty
                ? nil : (outcome, insert(product?.completing(draft) ?? draft))
        }
        let isOpenOnlyForRecipes = openRows.allSatisfy { index in
            table.rows[index].wishes.allSatisfy { !$0.draft.recipe.isBlank }
        }
        guard !openRows.isEmpty, isOpenOnlyForRecipes else { return nil }
        let wish = apart(from: openRows.map { table.rows[$0] }, draft)
        return (outcome, insert(product?.recalled(for: wish) ?? wish))
    }

    /// The thing is not open. It gets the details that it had when it was last bought.
    private mutating func addAsNewRow(
        _ draft: ItemDraft, inPlaceOf clearedRows: [ItemRow], of product: Product?
    ) -> Result {
        let wish = product?.recalled(for: draft) ?? draft
        guard let first = clearedRows.first else { return (.added, insert(wish)) }
        // Without an amount all devices choose the same place, since their wishes are twins.
        let own = clearedRows.first { $0.wishes.contains(where: author.owns) }
        let replaced = draft.said.amount == nil ? first : own ?? first
        return (.reopened, insert(wish, inPlaceOf: replaced.id))
    }

    // MARK: Rows

    /// The indices of the rows that the draft could belong to.
    private func rows(matching draft: ItemDraft, in state: ItemRow.State) -> [Int] {
        let wish = Wish(id: EntryID(placeholder: 0), draft)
        return table.places(of: draft.thing, state).filter { index in
            let row = table.rows[index]
            var asked = draft
            let replacesTickedRow = state == .checked && !draft.checked
            if replacesTickedRow || isSameSeries(draft, as: row) { asked.due = nil }
            return row.agrees(with: asked) && !row.isSortedApart(from: wish)
        }
    }

    /// What repeats is the same on any of its dates, but “every Monday” is not “every Friday”.
    private func isSameSeries(_ draft: ItemDraft, as row: ItemRow) -> Bool {
        guard row.details.repetition != nil else { return false }
        guard let repetition = draft.repetition, let due = draft.due else { return true }
        let namesWeekday = repetition.unit == .week && repetition.days == 0 && due != author.today
        return !namesWeekday || due.weekday == row.details.due?.weekday
    }

    /// Takes the ticked rows of the thing off the list, so that next week's is as long as this one.
    private mutating func clearTickedRows(matching draft: ItemDraft) -> [ItemRow] {
        guard kind.has(.products) else { return [] }
        var cleared: [ItemRow] = []
        for index in rows(matching: draft, in: .checked) {
            let row = table.rows[index]
            let first = cleared.first?.details
            let agreesWithFirst =
                ItemRow.agree(row.details.category.words, first?.category.words)
                && ItemRow.agree(row.details.assignee, first?.assignee)
                && ItemRow.agree(row.details.shops, first?.shops)
            let isKept = row.wishes.contains { $0.draft.remembersSection }
            guard !row.id.isPlaceholder, agreesWithFirst, !isKept else { continue }
            table.close(index, of: draft.thing)
            edits += row.wishes.filter { !$0.id.isPlaceholder }.map { $0.replacement }
            cleared.append(row)
        }
        return cleared
    }

    /// Otherwise the fifth egg of a row that was lowered to 4 would count against the new wish.
    private mutating func putBackSurplus(inRowsMatching draft: ItemDraft) {
        for index in rows(matching: draft, in: .open) {
            for edit in table.rows[index].puttingBackSurplus where !edit.id.isPlaceholder {
                edits.append(edit)
                table.rows[index].count(edit)
            }
        }
    }

    // MARK: New entries

    var nextPlaceholderID: EntryID { EntryID(placeholder: newEntries.count) }

    func place(of id: EntryID) -> Place {
        id.isPlaceholder && id.low < newEntries.count ? .newEntry(Int(id.low)) : .entry(id)
    }

    mutating func insert(_ draft: ItemDraft, inPlaceOf old: EntryID? = nil) -> Place {
        table.insert(Wish(id: nextPlaceholderID, draft))
        newEntries.append((draft, old))
        return .newEntry(newEntries.count - 1)
    }
}

extension EntryID {
    /// The id of a wish that is not stored yet, by its index in `Adding.newEntries`.
    init(placeholder index: Int) { self.init(high: .max, low: UInt64(index)) }

    var isPlaceholder: Bool { high == .max }
}

extension ItemDraft {
    /// Only for a draft that is being added.
    var isFromTemplate: Bool { origin != nil }
}
