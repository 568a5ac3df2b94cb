import ItemRules
import ListCRDT
import PlainText

/// A device with its copy of a list, which follows the rules.
struct Phone {
    let replica: ReplicaID
    var today = monday
    private(set) var document = Document(kind: .list)
    private var clock: HybridClock
    private var counter: UInt64 = 0
    /// Milliseconds. Phones disagree about the time.
    private let now: UInt64

    init(_ number: UInt64, now: UInt64 = 1_000) {
        replica = ReplicaID(rawValue: number << 32)
        (clock, self.now) = (HybridClock(replica: replica), now)
    }

    var hand: Hand { Hand(replica, on: today) }
    var wishes: [Wish] { document.list.items.map(Wish.init) }
    var products: Products { Products(of: document) }
    var rows: [ItemRow] { ItemRow.all(wishes, today: today) }
    var shown: [String] { rows.map { ($0.state == .open ? "" : "✓ ") + $0.words.string } }

    @discardableResult
    mutating func add(_ text: String, category: String? = nil) -> [Adding.Outcome] {
        var drafts = ItemDraft.all(typed: Text(text), today: today)
        for index in drafts.indices { drafts[index].category = category }
        let wishes = wishes
        let adding = Adding(drafts, to: wishes, knowing: products, by: hand)
        for (draft, _) in adding.fresh {
            let dot = Dot(replica, counter + 1)
            let position = Position.between(document.list.items.last?.position, nil, dot: dot)
            edit(EntryID(dot: dot), draft.changes + [.set(.position, .bytes(position))])
        }
        apply(adding.edits)
        remember { [today] in $0.learn(from: adding.edits, to: wishes, today: today) }
        return adding.results.map(\.outcome)
    }

    mutating func tick(_ row: Int = 0) { act(.tick, on: row) }

    mutating func act(_ action: RowAction, on row: Int = 0) {
        let row = rows[row]
        apply(row.edits(action, by: hand))
        remember { [today] in $0.note(action, on: row, today: today) }
    }

    mutating func remember(_ change: (inout Products) -> Void) {
        var products = products
        change(&products)
        apply(products.edits)
    }

    mutating func apply(_ edits: [EntryEdit]) {
        for each in edits {
            edit(each.id, each.changes { document.entries[$0] }, in: each.key.collection)
        }
    }

    mutating func edit(
        _ id: EntryID, _ changes: [FieldChange]?, in collection: DocumentCollection = .items
    ) {
        counter += 1
        let (key, dot) = (EntryKey(collection, id), Dot(replica, counter))
        guard let changes else { return _ = document.remove(key, dot: dot) }
        _ = document.edit(key, changes, dot: dot, stamp: clock.next(now: now))
    }

    mutating func hear(_ other: Phone) {
        let delta = other.document.delta(since: document.context)
        document.merge(delta)
        if let stamp = delta.latestStamp { clock.observe(stamp) }
    }
}

func meet(_ one: inout Phone, _ other: inout Phone) {
    one.hear(other)
    other.hear(one)
}
