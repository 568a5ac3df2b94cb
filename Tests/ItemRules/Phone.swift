import Testing
import ReplicaCore
import MemoryStorage
import ListCommands
import ItemRules
import ListCRDT
import PlainText
import TextReading

/// A device with its copy of a list, which follows the rules.
struct Phone {
    let replica: ReplicaID
    var today = monday
    private var store: MemoryStore

    /// - Parameter now: milliseconds. Phones disagree about the time.
    init(_ number: UInt64, now: UInt64 = 1_000) {
        replica = ReplicaID(rawValue: number << 32)
        store = MemoryStore(.zero, replica: replica, lists: [.zero])
        store.wallClock = now
    }

    var document: Document { store.document(.zero) }
    var hand: Author { Author(replica, on: today) }
    var wishes: [Wish] { document.list.items.map(Wish.init) }
    var products: Products { Products(of: document) }
    var rows: [ItemRow] { ItemRow.all(wishes, today: today, kind: document.listKind) }
    var shown: [String] { rows.map(Self.words) }

    static func words(_ row: ItemRow) -> String {
        (row.state == .open ? "" : "✓ ") + row.words.string
    }

    @discardableResult
    mutating func add(_ text: String, category: String? = nil) -> [Adding.Outcome] {
        var drafts = LineReader(.unspecified, today: today).items(Text(text), isRecipe: false)
            .drafts
        for index in drafts.indices {
            drafts[index].category = category ?? ""
            // Each line counts as typed by itself.
            drafts[index].isPasted = false
        }
        return run(.add(NewItems(.drafts(drafts))))?.added.map(\.outcome) ?? []
    }

    mutating func tick(_ row: Int = 0) { act(.tick, on: row) }

    mutating func retype(_ line: Text) { act(rows[0].reading(line)) }

    mutating func act(_ action: RowAction, on row: Int = 0) {
        run(ListCommand(action, on: [rows[row]]))
    }

    @discardableResult
    mutating func run(_ command: ListCommand) -> ListCommandResult? {
        let editor = ListEditor(store, by: hand)
        defer { store = editor.store }
        do { return try editor.run(command, on: .zero) } catch { Issue.record(error) }
        return nil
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
        run(.write(changes.map { .change($0) } ?? .remove, to: EntryKey(collection, id)))
    }

    mutating func hear(_ other: Phone) {
        store.join(other.document.delta(since: document.context), into: 0)
    }
}

func meet(_ one: inout Phone, _ other: inout Phone) {
    one.hear(other)
    other.hear(one)
}
