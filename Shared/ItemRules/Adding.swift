package import ListCRDT
internal import PlainText

/// What adding does to a list. It never overwrites an amount or unticks an entry, since another
/// device may be doing the same or the opposite: what is wanted anew is a new entry.
package struct Adding: Sendable {
    package enum Outcome: Sendable {
        case added
        /// A new wish in an open row.
        case joined
        /// It was ticked, or resting.
        case reopened
        /// It has no amount, and is on the list. Twice is once.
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
    private let today: CivilDate
    /// Stands for the device in the ids of fresh wishes, which count their index.
    private static let unborn = UInt64.max

    /// - Parameter wishes: at least those of the list that are for the same things as the drafts.
    package init(_ drafts: [ItemDraft], to wishes: [Wish], today: CivilDate) {
        (table, self.today) = (RowTable(wishes, today: today), today)
        for draft in drafts { results.append(add(draft)) }
    }

    private mutating func add(_ draft: ItemDraft) -> (Outcome, Place) {
        let (name, amount) = draft.said
        let thing = Sameness.thing(name)
        if draft.checked {
            let same = amount == nil ? find(draft, thing, .checked) : nil
            return same.map { (.there, place(table.rows[$0].id)) } ?? (.added, make(draft))
        }
        if let open = find(draft, thing, .open) {
            wake(open, for: draft)
            guard amount != nil else { return (.there, complete(open, with: draft)) }
            var wish = draft
            wish.category = table.rows[open].details.category ?? draft.category
            if table.rows[open].details.repetition != nil {
                (wish.due, wish.repetition) = (nil, nil)
            }
            return (.joined, make(wish))
        }
        // With another amount it is a wish of its own, beside the one that repeats.
        if let resting = find(draft, thing, .resting),
            amount == nil || table.rows[resting].amounts.first == amount
        {
            wake(resting, for: draft)
            return (.reopened, complete(resting, with: draft))
        }
        guard let ticked = find(draft, thing, .checked), table.rows[ticked].id.high != Self.unborn
        else { return (.added, make(draft)) }
        let row = table.rows[ticked]
        table.close(ticked, of: thing)
        edits += row.removing.filter { $0.id.high != Self.unborn }
        return (.reopened, make(Self.again(row, as: draft), inPlaceOf: row.id))
    }

    private func find(_ draft: ItemDraft, _ thing: Text, _ state: ItemRow.State) -> Int? {
        table.places(of: thing, state).first { place in
            let row = table.rows[place]
            var asked = draft
            // The date of what is done says nothing. What repeats is the same on any of its dates.
            let isOtherDay =
                draft.repetition?.unit == .week && draft.due?.weekday != row.details.due?.weekday
                && draft.due != nil && draft.due != today
            if state == .checked && !draft.checked || row.details.repetition != nil && !isOtherDay {
                asked.due = nil
            }
            return row.agrees(with: asked)
                && !row.isSortedApart(from: Wish(id: EntryID(high: Self.unborn, low: 0), draft))
        }
    }

    private func place(_ id: EntryID) -> Place {
        id.high == Self.unborn && id.low < fresh.count ? .fresh(Int(id.low)) : .entry(id)
    }

    private mutating func make(_ draft: ItemDraft, inPlaceOf old: EntryID? = nil) -> Place {
        table.insert(Wish(id: EntryID(high: Self.unborn, low: UInt64(fresh.count)), draft))
        fresh.append((draft, old))
        return .fresh(fresh.count - 1)
    }

    /// What repeats and is added again is wanted now.
    private mutating func wake(_ row: Int, for draft: ItemDraft) {
        guard table.rows[row].details.repetition != nil, table.rows[row].id.high != Self.unborn
        else { return }
        let day = draft.due ?? today
        edits += table.rows[row].each { $0.waking(on: day) }.filter { $0.id.high != Self.unborn }
    }

    /// Gives a row the details that only the draft has.
    private mutating func complete(_ row: Int, with draft: ItemDraft) -> Place {
        let (id, known) = (table.rows[row].id, table.rows[row].details)
        var lacking = ItemDraft(name: "")
        if known.note.isBlank { lacking.note = draft.note }
        if known.category.isBlank { lacking.category = draft.category }
        if known.assignee == nil { lacking.assignee = draft.assignee }
        if known.shops == nil { lacking.shops = draft.shops }
        if known.due == nil { lacking.due = draft.due }
        if known.repetition == nil { lacking.repetition = draft.repetition }
        let changes = Array(lacking.changes.dropFirst())
        guard !changes.isEmpty else { return place(id) }
        table.complete(row, with: lacking)
        if case .fresh(let index) = place(id) {
            fresh[index].draft.complete(with: lacking)
        } else {
            edits.append(EntryEdit(id: id, changes: changes))
        }
        return place(id)
    }

    /// A ticked row as it is wanted again: with its note, category, shops and person, and with its
    /// amount unless there is a new one.
    private static func again(_ row: ItemRow, as draft: ItemDraft) -> ItemDraft {
        var (wish, kept) = (draft, row.details)
        (kept.due, kept.series) = (nil, nil)
        wish.category = kept.category.isBlank ? draft.category : kept.category
        wish.complete(with: kept)
        // Phones begin a line with a capital.
        if Text(draft.name).caseless == row.name.caseless { wish.name = row.name.string }
        if draft.said.amount == nil {
            wish.name = row.name.string
            if let amount = row.counted {
                (wish.target, wish.unit, wish.origin) = (amount.target, amount.unit, row.id.hex)
            }
        }
        return wish
    }
}
