internal import ListCRDT
internal import PlainText

/// Sorts wishes into rows, at a constant cost for each.
struct RowTable {
    private struct Key: Hashable {
        let thing: Text
        let state: ItemRow.State
        var identity = EntryID.zero
    }

    /// What all wishes of a row have in common, so that it hides none of them.
    private struct Kind: Equatable {
        var isMeasured: Bool
        var note: Text?
        var due: CivilDate?
        var repetition: Repetition?

        func completed(with other: Kind) -> Kind {
            Kind(
                isMeasured: isMeasured || other.isMeasured, note: note ?? other.note,
                due: due ?? other.due, repetition: repetition ?? other.repetition)
        }

        func covers(_ other: Kind) -> Bool { other.completed(with: self) == self }
    }

    /// How many rows of one thing, with different notes or dates, further wishes can join.
    static let variantsMax = 32
    /// A wish may be within one that is within another.
    private static let hostsMax = 4

    var rows: [ItemRow] = []
    private var kinds: [Kind] = []
    private var places: [Key: [Int]] = [:]
    /// What the wishes of each identity say together.
    private var hosts: [Key: Kind] = [:]
    private var links: [Key: EntryID] = [:]
    private let today: CivilDate
    let listKind: ListKind

    init(_ wishes: [Wish], today: CivilDate, kind: ListKind) {
        (self.today, listKind) = (today, kind)
        let readings = wishes.map { read($0.draft) }
        if wishes.contains(where: { $0.draft.origin != nil || $0.draft.within != nil }) {
            for (wish, reading) in zip(wishes, readings) where wish.identity != .zero {
                var key = reading.key
                key.identity = wish.identity
                let together = hosts[key]?.completed(with: reading.kind) ?? reading.kind
                // A twin that contradicts the others has a row of its own, and lends them nothing.
                guard together.covers(reading.kind) else { continue }
                hosts[key] = together
                if wish.draft.isSeconding, wish.draft.within != .zero {
                    links[key] = wish.draft.within
                }
            }
        }
        for (wish, reading) in zip(wishes, readings) { insert(wish, reading) }
    }

    func places(of thing: Text, _ state: ItemRow.State) -> [Int] {
        places[Key(thing: thing, state: state)] ?? []
    }

    var rowsByThing: [ItemRow] {
        var groups = rows.indices.map { [$0] }
        for (_, same) in places {
            for place in same { groups[place] = place == same[0] ? same : [] }
        }
        return groups.flatMap { $0.map { rows[$0] } }
    }

    func isMeasured(_ place: Int) -> Bool { kinds[place].isMeasured }

    mutating func insert(_ wish: Wish) { insert(wish, read(wish.draft)) }

    /// Nothing finds the row any more.
    mutating func close(_ place: Int, of thing: Text) {
        places[Key(thing: thing, state: rows[place].state)]?.removeAll { $0 == place }
    }

    private typealias Reading = (name: Text, key: Key, kind: Kind)

    private func read(_ draft: ItemDraft) -> Reading {
        let (name, amount) = draft.said
        let state: ItemRow.State =
            draft.checked ? .checked : draft.isResting(on: today, kind: listKind) ? .resting : .open
        let kind = Kind(
            isMeasured: amount != nil, note: draft.note.words, due: draft.due,
            repetition: draft.repetition)
        return (name, Key(thing: Sameness.thing(name), state: state), kind)
    }

    private mutating func insert(_ wish: Wish, _ reading: Reading) {
        var (key, kind) = (reading.key, reading.kind)
        key.identity = wish.identity
        var within = wish.draft.within
        // Twins go together, or one would keep a note that only the other shows.
        if let twins = hosts[key], twins.covers(kind) {
            (kind, within) = (twins, links[key] ?? within)
        }
        for _ in 0..<Self.hostsMax where !kind.isMeasured {
            key.identity = within ?? .zero
            guard let host = hosts[key], host.covers(kind) else { break }
            (kind, within) = (host, links[key])
        }
        let known = places[reading.key] ?? []
        let place = known.first {
            kinds[$0] == kind && rows[$0].agrees(with: wish.draft)
                && !rows[$0].isSortedApart(from: wish)
        }
        if let place { return rows[place].join(wish, named: reading.name) }
        if known.count < Self.variantsMax { places[reading.key] = known + [rows.count] }
        rows.append(ItemRow(wish, named: reading.name, key.state, on: listKind))
        kinds.append(kind)
    }
}
