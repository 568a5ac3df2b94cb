internal import ListCRDT
internal import PlainText

/// Sorts wishes into rows, at a constant cost for each.
struct RowTable {
    private struct Key: Hashable {
        let thing: Text
        let state: ItemRow.State
    }

    /// How many rows of one thing, with different notes or dates, further wishes can join.
    private static let variantsMax = 32

    private(set) var rows: [ItemRow] = []
    private var places: [Key: [Int]] = [:]
    private let today: CivilDate

    init(_ wishes: [Wish], today: CivilDate) {
        self.today = today
        for wish in wishes { insert(wish) }
    }

    func places(of thing: Text, _ state: ItemRow.State) -> [Int] {
        places[Key(thing: thing, state: state)] ?? []
    }

    mutating func insert(_ wish: Wish) {
        let draft = wish.draft
        let name = draft.said.name
        let state: ItemRow.State =
            draft.checked ? .checked : draft.isResting(on: today) ? .resting : .open
        let key = Key(thing: Sameness.thing(name), state: state)
        let known = places[key] ?? []
        let place = known.first {
            rows[$0].agrees(with: draft) && !rows[$0].isSortedApart(from: wish)
        }
        if let place { return rows[place].join(wish, named: name) }
        if known.count < Self.variantsMax { places[key] = known + [rows.count] }
        rows.append(ItemRow(wish, named: name, state))
    }

    mutating func complete(_ place: Int, with draft: ItemDraft) {
        rows[place].details.complete(with: draft)
    }

    /// Nothing finds the row any more.
    mutating func close(_ place: Int, of thing: Text) {
        places[Key(thing: thing, state: rows[place].state)]?.removeAll { $0 == place }
    }
}
