package import ListCRDT
package import PlainText

/// The products of a list. Changing them collects `edits`.
package struct Products: Sendable {
    /// Beyond this many the least used are forgotten.
    package static let countMax = 2_000
    private static let mergesMax = 8

    /// The entries of a thing, and what is to become of them. There are several if names that were
    /// different have become the same to `Sameness`.
    private struct Slot {
        let thing: Text
        var stored: [Product] = []
        var product: Product?
        var isChanged = false
        var isCounted = false
    }

    private var slots: [Slot] = []
    private var places: [Text: Int] = [:]

    /// - Parameter entries: by id. At least those that are asked for, and those merged with them.
    package init(_ entries: [Product]) {
        for entry in entries {
            let place = place(for: Text(entry.details.name))
            slots[place].stored.append(entry)
            if slots[place].product?.absorb(entry) == nil { slots[place].product = entry }
        }
    }

    package init(of document: Document) {
        self.init(
            document.entries.compactMap {
                $0.key.collection == .products ? Product($0.key.id, $0.value) : nil
            })
    }

    // MARK: Reading

    /// Each with the names that were merged into it, and the ids of all their entries.
    package var all: [(product: Product, aliases: [String], entries: [EntryID])] {
        var groups = slots.map { (aliases: [String](), entries: $0.stored.map { $0.id }) }
        var standing: [Int] = []
        for (place, slot) in slots.enumerated() {
            guard let product = slot.product else { continue }
            let end = resolved(place)
            if end == place {
                standing.append(place)
            } else {
                groups[end].aliases.append(product.details.name)
                groups[end].entries += groups[place].entries
            }
        }
        return standing.compactMap { place in
            slots[place].product.map { ($0, groups[place].aliases, groups[place].entries) }
        }
    }

    /// The most often bought first, and then by name.
    package var byUse: [(product: Product, aliases: [String])] {
        all.map { (product: $0.product, aliases: $0.aliases) }.sorted {
            ($1.product.uses, $0.product.details.name) < ($0.product.uses, $1.product.details.name)
        }
    }

    package func named(_ name: Text) -> Product? {
        slots.isEmpty ? nil : places[Sameness.thing(name)].flatMap { slots[resolved($0)].product }
    }

    /// One that was merged into nothing, or in a circle, stands for itself.
    private func resolved(_ start: Int) -> Int {
        var place = start
        for _ in 0..<Self.mergesMax {
            guard let name = slots[place].product?.mergedInto,
                let next = places[Sameness.thing(Text(name))], slots[next].product != nil
            else { return place }
            place = next
        }
        return start
    }

    private mutating func place(for name: Text) -> Int {
        let thing = Sameness.thing(name)
        if let place = places[thing] { return place }
        places[thing] = slots.count
        slots.append(Slot(thing: thing))
        return slots.count - 1
    }

    // MARK: Changing

    /// Changes the product of this name, which is made if there is none.
    package mutating func change(_ name: Text, _ body: (inout Product) -> Void) {
        let own = place(for: name)
        let place = resolved(own)
        var product = slots[place].product ?? Product(name: Sameness.bare(name).string)
        body(&product)
        product.mergedInto = nil
        put(product, at: place)
    }

    private mutating func put(_ product: Product?, at place: Int) {
        (slots[place].product, slots[place].isChanged) = (product, true)
    }

    /// A purchase counts once, however many rows it had. Returns false if it was counted already.
    mutating func count(_ name: Text) -> Bool {
        let own = place(for: name)
        let place = resolved(own)
        defer { slots[place].isCounted = true }
        return !slots[place].isCounted
    }

    /// If the list has a product of the new name, the two become one. The old name leads to it.
    package mutating func rename(_ name: Text, to new: Text) {
        guard let known = places[Sameness.thing(name)], var product = named(name) else { return }
        let (source, own) = (resolved(known), place(for: new))
        let target = resolved(own) == source ? own : resolved(own)
        var old = product
        if resolved(own) != source, let other = slots[target].product {
            product = other
            product.absorb(old)
        } else {
            product.details.name = new.string
        }
        for place in slots.indices.filter({ $0 != source && resolved($0) == source }) {
            var alias = slots[place].product
            alias?.mergedInto = product.details.name
            put(alias, at: place)
        }
        (old.mergedInto, old.details.photo, product.mergedInto) = (product.details.name, nil, nil)
        put(old, at: source)
        put(product, at: target)
    }

    /// Whether the name only leads to a product.
    package func isAlias(_ name: Text) -> Bool {
        places[Sameness.thing(name)].map { resolved($0) != $0 } ?? false
    }

    /// Removes a product with the names that lead to it, or one of those names.
    package mutating func forget(_ name: Text) {
        guard let known = places[Sameness.thing(name)] else { return }
        for place in slots.indices.filter({ $0 == known || resolved($0) == known }) {
            put(nil, at: place)
        }
    }

    /// Takes what a file or a browser knew. What the list knows already stands.
    package mutating func adopt(_ other: Product, aliases: [String] = []) {
        let name = Text(other.details.name)
        change(name) {
            $0.absorb(other)
            $0.isHidden = $0.isHidden || other.isHidden
        }
        for words in aliases where named(Text(words)) == nil {
            var alias = Product(name: words)
            alias.mergedInto = named(name)?.details.name
            let place = place(for: Text(words))
            put(alias, at: place)
        }
    }

    /// What has to be written.
    package var edits: [EntryEdit] {
        var (edits, kept): ([EntryEdit], [(rank: UInt64, place: Int)]) = ([], [])
        var count = 0
        for (place, slot) in slots.enumerated() {
            guard let product = slot.product else {
                edits += removing(slot.stored)
                continue
            }
            guard !slot.stored.isEmpty || count - kept.count < Self.countMax else { continue }
            count += 1
            guard slot.isChanged else {
                let day = UInt64(clamping: product.lastUsed?.daysSince1970 ?? 0)
                kept.append((UInt64(clamping: product.uses) << 32 | day, place))
                continue
            }
            let (old, changes) = (slot.stored.first, product.changes(from: slot.stored.first))
            if !changes.isEmpty {
                let id = old?.id ?? Self.id(of: slot.thing)
                edits.append(EntryEdit(id: id, in: .products, changes: changes))
            }
            edits += removing(Array(slot.stored.dropFirst()))
        }
        guard count > Self.countMax else { return edits }
        let keys = kept.map { EntryKey(.products, EntryID(high: $0.rank, low: UInt64($0.place))) }
        return edits
            + EntryKey.order(of: keys).prefix(count - Self.countMax).flatMap {
                removing(slots[kept[$0].place].stored)
            }
    }

    private func removing(_ entries: [Product]) -> [EntryEdit] {
        entries.map { EntryEdit(id: $0.id, in: .products, changes: nil) }
    }

    /// The same on all devices, so that two which learn a thing at once make one entry.
    package static func id(of thing: Text) -> EntryID {
        let halves = [1, 2].map { (seed: UInt64) in
            thing.bytes.reduce(seed) { ($0 ^ $0 >> 29 ^ UInt64($1) &+ seed << 8).scattered }
        }
        return EntryID(high: halves[0], low: halves[1])
    }
}
