import ItemRules
import ListCRDT
import ListCommands
import MemoryStorage
import ReplicaCore
import RowLaws

/// The store of a device, with a template beside its lists, and with the mistakes of a `Fault`.
struct CheckedStore: InMemoryListStore {
    static let templateID = DocumentID(high: 13, low: 3)
    private static let template = {
        var document = Document(kind: .list)
        let (dot, eggs) = (
            Dot(ReplicaID(rawValue: 9), 9),
            ItemDraft(name: "eggs", target: Int64(Action.template.pieces))
        )
        _ = document.edit(
            EntryKey(.items, EntryID(dot: dot)), eggs.changes, dot: dot,
            stamp: Stamp(time: 1, replica: dot.replica))
        return document
    }()

    var memory: MemoryStore
    let fault: Fault?
    /// Nil during a sync.
    var action: Action?
    var undone = UndoStep()

    var pendingMoves: [PendingMove] {
        get { memory.pendingMoves }
        set { memory.pendingMoves = newValue }
    }

    func document(_ list: DocumentID) -> Document {
        list == Self.templateID ? Self.template : memory.document(list)
    }

    func syncState(of list: DocumentID) -> StoredDocument? {
        memory.index(of: list).map { StoredDocument(memory.lists[$0].standing, isEditor: true) }
    }

    func entry(_ key: EntryKey, in list: DocumentID) -> Entry? {
        if fault == .undoesBlindly, let change = undone.changes.first(where: { $0.key == key }) {
            return change.after
        }
        return document(list).entry(key)
    }

    mutating func perform(_ given: EntryWrite) -> (key: EntryKey, dot: Dot)? {
        var write = given
        switch (fault, write.intent) {
        case (.forgetsMoves, .change(let changes)) where changes.contains(.countsNoEdit): return nil
        case (.keepsTickedCopies, _) where action == .copy && write.key != nil: return nil
        case (.copiesWithoutRule, .change(let changes)) where memory.index(of: write.list) == 1:
            write.intent = .change(changes.filter { $0.field != .rule })
        case (let fault?, .change(let changes)):
            write.intent = .change(changes.filter { !fault.drops($0) })
        default: break
        }
        return memory.perform(write)
    }
}
