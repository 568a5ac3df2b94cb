import ItemRules
package import ListCRDT
import ListCommands
package import MemoryStorage
import ReplicaCore
import RowLaws

/// A device with two lists, which runs the shipped list commands.
package struct Device {
    static let dates = (0..<130).map { CivilDate(milliseconds: 1_800_000_000_000).adding(days: $0) }

    let person: Int
    let fault: Fault?
    var day = 0
    package var store: MemoryStore
    /// Those that have written something.
    var commandsRun: Set<RowCommand> = []

    init(_ person: Int, milliseconds: UInt64, fault: Fault?) {
        (self.person, self.fault) = (person, fault)
        store = MemoryStore(
            .zero, replica: ReplicaID(rawValue: UInt64(person + 1) << 32),
            lists: [DocumentID(high: 11, low: 1), DocumentID(high: 12, low: 2)])
        store.wallClock = milliseconds
    }

    var today: CivilDate { Self.dates[day] }
    package var lists: [Document] { store.lists.map(\.document) }

    func id(_ list: Int) -> DocumentID { store.lists[list].standing.id }

    func editor() -> ListEditor<CheckedStore> {
        ListEditor(
            CheckedStore(memory: store, fault: fault), by: Author(store.device.replica, on: today))
    }

    mutating func commit(_ editor: ListEditor<CheckedStore>) {
        editor.commit()
        store = editor.store.memory
    }

    /// Before any history, and on every device alike.
    mutating func setKinds(_ kinds: [Kind]) {
        for (list, kind) in kinds.enumerated() where kind != .none {
            let dot = Dot(ReplicaID(rawValue: 9), 1)
            _ = store.lists[list].document.edit(
                .head, [.text(.name, "List \(list)"), .text(.kind, kind.rawValue)], dot: dot,
                stamp: Stamp(time: 1, replica: dot.replica))
        }
    }

    /// Returns whether it has got anything.
    mutating func exchange(with server: inout [Document]) -> Bool {
        var hasNews = false
        for list in server.indices {
            let own = store.lists[list].document
            if server[list].context.isSubset(of: own.context) {
                server[list] = own
            } else {
                server[list].merge(own.delta(since: server[list].context))
                (store.lists[list].document, hasNews) = (server[list], true)
                for version in server[list].stored.values.flatMap(\.versions) {
                    store.device.stamp = max(
                        store.device.stamp, version.fields.latestStamp?.time ?? 0)
                }
            }
            (store.lists[list].outbox, store.lists[list].standing.acknowledged) = (
                [], server[list].context
            )
        }
        return hasNews
    }

    mutating func finishSync() {
        let editor = editor()
        store.finishSync(of: store.ids, with: editor)
        commit(editor)
    }
}
