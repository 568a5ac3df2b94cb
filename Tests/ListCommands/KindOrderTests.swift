import ItemRules
import ListCRDT
import ListCommands
import MemoryStorage
import PlainText
import ReplicaCore
import Testing

@Suite("A change of kind that arrives in parts")
struct KindOrderTests {
    @Test("No part of it, its undo or its redo leaves other devices an item to convert")
    func parts() throws {
        let list = DocumentID(high: 1, low: 1)
        let author = Author(UserID.zero, on: CivilDate(milliseconds: 0))
        var store = MemoryStore(.zero, replica: ReplicaID(rawValue: 1), lists: [list])
        func step(_ body: (ListEditor<MemoryStore>) throws -> Void) rethrows -> UndoStep {
            let editor = ListEditor(store, by: author)
            try body(editor)
            store = editor.store
            return editor.undoStep
        }
        _ = try step {
            try $0.run(.changeSettings([.text(.kind, "packing")]), on: list)
            try $0.run(.add(NewItems(text: "Mia:\napples\nsoap")), on: list)
        }
        let change = try step { try $0.run(.changeSettings([.text(.kind, "shopping")]), on: list) }
        let undo = step { $0.revert(change, isRedo: false) }
        _ = step { $0.revert(undo, isRedo: true) }

        var received = Document(kind: .list)
        for operation in store.lists[0].outbox {
            received.merge(operation.delta)
            let hasLateItem = received.entries.values.contains(where: \.mayNeedConversion)
            #expect(received.listKind != .shopping || !hasLateItem)
        }
        #expect(received.listKind == .shopping && received.list.items.count == 2)
    }
}
