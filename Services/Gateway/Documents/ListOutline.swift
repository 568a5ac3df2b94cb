package import PlainText
package import ItemRules
package import ListCRDT

/// What adding by `text` has to know of all items of a list. Working that out for an item costs far
/// more than seeing that the item has not changed, so it is kept with the list, and brought up to
/// date.
package struct ListOutline: Sendable {
    private struct Line {
        let id: EntryID
        /// Both are among `numbers`.
        let thing, category: Int
    }

    private struct Place: Comparable {
        let position: [UInt8]
        let id: EntryID

        static func < (left: Place, right: Place) -> Bool {
            left.position == right.position
                ? left.id < right.id : left.position.lexicographicallyPrecedes(right.position)
        }
    }

    /// About the memory that it takes for an item.
    private static let itemBytes = 200

    private var document = Document(kind: .list)
    /// In the order of the list.
    private var lines: [Line] = []
    private var numbers: [Text: Int] = [:]
    package private(set) var products = Products([])

    package init() {}

    package var bytes: Int {
        lines.count * Self.itemBytes + document.entries.count(in: .products) << 10
    }

    /// Where the list ends.
    package var lastPosition: [UInt8]? { lines.last.map { place(of: $0.id).position } }

    /// `new` may be an earlier state of the list, too.
    package mutating func update(to new: Document) {
        guard new.context != document.context else { return }
        // Forgets the words that renamed and removed items have left.
        if numbers.count > 4 * lines.count + 64 { self = ListOutline() }
        let items = document.entries.changes(to: new.entries, in: .items)
        let learnt = document.entries.changes(to: new.entries, in: .products)
        document = new
        if !learnt.gone.isEmpty || !learnt.come.isEmpty { products = Products(of: new) }
        if !items.gone.isEmpty {
            let gone = Set(items.gone)
            lines.removeAll { gone.contains($0.id) }
        }
        insert(items.come)
    }

    /// The wishes for the same things as the drafts, in the order of the list.
    package func wishes(like drafts: [ItemDraft]) -> [Wish] {
        let isWanted = marks(for: drafts.map(\.thing))
        return wishes(lines.filter { isWanted[$0.thing] })
    }

    package func ids(for things: [Text]) -> [EntryID] {
        let isWanted = marks(for: things)
        return lines.filter { isWanted[$0.thing] }.map(\.id)
    }

    /// The wishes on which `Aisles.sorting` depends: those for the same things, the first of each
    /// category, and the latest.
    package func wishesForGuessing(_ things: [Text]) -> [Wish] {
        let isWanted = marks(for: things)
        var isMet = [Bool](repeating: false, count: numbers.count)
        var telling: [Line] = []
        let latest = lines.count - Aisles.latestMax
        for (index, line) in lines.enumerated() {
            if isWanted[line.thing] || !isMet[line.category] || index >= latest {
                telling.append(line)
            }
            isMet[line.category] = true
        }
        return wishes(telling)
    }

    private func marks(for things: [Text]) -> [Bool] {
        var marks = [Bool](repeating: false, count: numbers.count)
        for thing in things {
            if let number = numbers[thing] { marks[number] = true }
        }
        return marks
    }

    private func wishes(_ lines: [Line]) -> [Wish] {
        lines.compactMap { document.item($0.id).map(Wish.init) }
    }

    private func place(of id: EntryID) -> Place {
        Place(
            position: document.entries[EntryKey(.items, id)]?.shown[.position]?.data ?? [], id: id)
    }

    private mutating func insert(_ ids: [EntryID]) {
        var start = 0
        for new in ids.map(place).sorted() {
            var end = lines.count
            if let last = lines.last, place(of: last.id) < new { start = end }
            while start < end {
                let middle = (start + end) / 2
                if place(of: lines[middle].id) < new { start = middle + 1 } else { end = middle }
            }
            guard let draft = document.item(new.id).map(Wish.init)?.draft else { continue }
            let line = Line(
                id: new.id, thing: number(of: Sameness.thing(draft.said.name)),
                category: number(of: Text(draft.category ?? "")))
            lines.insert(line, at: start)
        }
    }

    private mutating func number(of words: Text) -> Int {
        if let known = numbers[words] { return known }
        let next = numbers.count
        numbers[words] = next
        return next
    }
}
