import ItemRules
import ListCRDT
import ListCommands
import MemoryStorage
import PlainText
import ReplicaCore
import Testing

@Suite("Late edits of items that 0.6.0 has deleted, and what it has left unsent")
struct StoredRecordTests {
    private var (ada, ben): (Device, Device) = (Device(1), Device(2))
    private var server: [Document] = Device.lists.map { _ in Document(kind: .list) }
    private let eggs: EntryID

    /// Both have 6 eggs for a cake on the first list.
    init() {
        for list in Device.lists.indices {
            ada.store(
                [.set(.role, .int(Role.editor.rawValue))], EntryKey(.members, .zero), on: list)
            ada.store([.text(.name, "list \(list)"), .text(.kind, "shopping")], .head, on: list)
        }
        eggs = EntryID(dot: ada.memory.nextDot(0))
        ada.store(
            [
                .text(.name, "eggs"), .setTarget(.quantity, 6), .set(.position, .bytes([128])),
                .text(.recipe, "Cake"),
            ], EntryKey(.items, eggs))
        ada.exchange(with: &server)
        ben.exchange(with: &server)
    }

    private var item: EntryKey { EntryKey(.items, eggs) }
    private var note: [FieldChange] { [.text(.note, "brown")] }
    private var raise: [FieldChange] {
        [.moveTarget(20), .add(.amendments, 1), .text(.recipeAmount, "36000")]
    }

    /// Both are updated and sync. Then they show this, and have nothing more to write.
    private mutating func expectAfterSyncs(
        _ shown: [[String]], sourceLocation: SourceLocation = #_sourceLocation
    ) {
        for _ in 1...5 {
            ada.sync(with: &server)
            ben.sync(with: &server)
        }
        for device in [ada, ben] {
            #expect(device.shown == shown, sourceLocation: sourceLocation)
            #expect(device.isSettled, sourceLocation: sourceLocation)
        }
    }

    // MARK: Put away

    @Test("A late raise finds the tick of an item that was put away")
    mutating func putAway() {
        ada.putAway(eggs)
        ben.store(raise, item)
        expectAfterSyncs([["20 eggs, 6 taken, for Cake"], [], []])
    }

    @Test("Its record brings back no item that was removed since")
    mutating func putAwayAndRemoved() {
        ada.putAway(eggs)
        ben.run(.remove([ShownRow([eggs])]))
        expectAfterSyncs([[], [], []])
    }

    @Test("Nor does it tick one that a revert has brought back")
    mutating func putAwayAndReverted() {
        let open = ada.entry(item)
        ada.putAway(eggs)
        ada.run(.write(.change([FieldChange(adopting: open, but: []), .restoration]), to: item))
        expectAfterSyncs([["6 eggs, for Cake"], [], []])
    }

    // MARK: Taken off

    @Test("A late raise stays without the share of a recipe that was taken off")
    mutating func takenOffAndRaised() {
        ada.takeOff(eggs)
        ben.store(raise, item)
        expectAfterSyncs([["14 eggs"], [], []])
    }

    @Test("So does a late note")
    mutating func takenOffAndNoted() {
        ada.takeOff(eggs)
        ben.store(note, item)
        expectAfterSyncs([["eggs, brown"], [], []])
    }

    @Test("Another late edit does not keep the item")
    mutating func takenOffAndReordered() {
        ada.takeOff(eggs)
        ben.store([.set(.position, .bytes([64]))], item)
        expectAfterSyncs([[], [], []])
    }

    @Test("A late tick keeps it with its recipe")
    mutating func takenOffAndTicked() {
        ada.takeOff(eggs)
        ben.store([.set(.checked, .bool(true))], item)
        expectAfterSyncs([["✓ 6 eggs, for Cake"], [], []])
    }

    // MARK: Moved

    @Test(
        "A late edit follows all moves of its item", arguments: [[1], [1, 2], [1, 0], [1, 2, 0]])
    mutating func moved(way: [Int]) {
        ben.store(note, item)
        for (source, target) in zip([0] + way, way) {
            ada.finish(ada.beginMove(eggs, from: source, to: target))
        }
        expectAfterSyncs((0...2).map { $0 == way.last ? ["6 eggs, brown, for Cake"] : [] })
    }

    @Test("Also if the item has moved on before the first move was recorded", arguments: [0, 2])
    mutating func movedOnEarly(to last: Int) {
        ben.store(note, item)
        let first = ada.beginMove(eggs, from: 0, to: 1)
        ada.finish(ada.beginMove(eggs, from: 1, to: last))
        ada.finish(first)
        expectAfterSyncs((0...2).map { $0 == last ? ["6 eggs, brown, for Cake"] : [] })
    }

    @Test("It finds the tick of an item that was moved and put away")
    mutating func movedAndPutAway() {
        ben.store(note, item)
        ada.finish(ada.beginMove(eggs, from: 0, to: 1))
        ada.putAway(Device.id(eggs, on: 1), on: 1)
        expectAfterSyncs([[], ["✓ 6 eggs, brown, for Cake"], []])
    }

    @Test("An item that is moved back after the update stays")
    mutating func movedBack() {
        ada.finish(ada.beginMove(eggs, from: 0, to: 1))
        let row = ShownRow([Device.id(eggs, on: 1)])
        ada.run(.transfer([row], to: Device.lists[0], isCopy: false), on: 1)
        expectAfterSyncs([["6 eggs, for Cake"], [], []])
    }

    // MARK: Unsent

    @Test("An unsent deletion removes the item, unless it was edited", arguments: [false, true])
    mutating func unsentDeletion(isEdited: Bool) {
        ada.store(nil, item)
        if isEdited { ben.run(.edit([ShownRow([eggs])], RowEdit(details: note))) }
        expectAfterSyncs([isEdited ? ["6 eggs, brown, for Cake"] : [], [], []])
    }

    @Test("An unsent edit outlives a new removal, and meets what the remover has done")
    mutating func unsentEdit() {
        ada.store(note, item)
        ben.run(.take([ShownRow([eggs])], count: 2))
        ben.run(.remove([ShownRow([eggs])]))
        ben.sync(with: &server)
        expectAfterSyncs([["6 eggs, 2 taken, brown, for Cake"], [], []])
    }

    @Test("A pending move ends, and takes a late edit along", arguments: [false, true])
    mutating func pendingMove(isEdited: Bool) {
        ada.memory.pendingMoves = [ada.beginMove(eggs, from: 0, to: 1)]
        #expect(ada.shown == [[], ["6 eggs, for Cake"], []])
        if isEdited { ben.store(note, item) }
        ben.sync(with: &server)
        expectAfterSyncs([[], [isEdited ? "6 eggs, brown, for Cake" : "6 eggs, for Cake"], []])
    }

    @Test("It does not bring back a copy that somebody has removed")
    mutating func pendingMoveOfRemoved() {
        ada.memory.pendingMoves = [ada.beginMove(eggs, from: 0, to: 1)]
        ada.exchange(with: &server)
        ben.sync(with: &server)
        ben.run(.remove([ShownRow([Device.id(eggs, on: 1)])]), on: 1)
        ben.sync(with: &server)
        expectAfterSyncs([[], [], []])
    }
}

/// A device with three lists, which first runs 0.6.0 and then this version.
private struct Device {
    static let lists: [DocumentID] = (1...3).map { DocumentID(high: 0, low: $0) }

    var memory: MemoryStore

    init(_ number: UInt64) {
        memory = MemoryStore(.zero, replica: ReplicaID(rawValue: number << 32), lists: Self.lists)
        memory.wallClock = 1_000
    }

    /// The id that an item of the first list has on another.
    static func id(_ id: EntryID, on list: Int) -> EntryID {
        id.moved(from: lists[0], to: lists[list])
    }

    func entry(_ key: EntryKey, on list: Int = 0) -> Entry {
        memory.lists[list].document.entry(key) ?? Entry()
    }

    private var editor: ListEditor<MemoryStore> {
        ListEditor(memory, by: Author(memory.device.replica, on: monday))
    }

    var shown: [[String]] {
        Self.lists.map { list in
            ItemRow.all(editor.wishes(in: list), today: monday, kind: .shopping).map { row in
                let taken = row.counted?.taken ?? 0
                let parts: [String?] = [
                    (row.state == .open ? "" : "✓ ") + row.words.string,
                    taken == 0 ? nil : "\(taken) taken", row.details.note,
                ]
                return (parts.compactMap(\.self) + row.recipes.map { "for \($0)" })
                    .joined(separator: ", ")
            }
        }
    }

    var isSettled: Bool { memory.pendingMoves.isEmpty && memory.lists.allSatisfy(\.outbox.isEmpty) }

    // MARK: As 0.6.0 wrote it

    /// One operation, which counts no edit. Nil deletes the entry.
    @discardableResult
    mutating func store(_ changes: [FieldChange]?, _ key: EntryKey, on list: Int = 0) -> Dot {
        let dot = memory.nextDot(list)
        var clock = memory.device.clock
        let stamp = clock.next(now: memory.wallClock)
        (memory.device.stamp, memory.lists[list].standing.counter) = (stamp.time, dot.counter)
        var document = memory.lists[list].document
        _ =
            changes.map { document.edit(key, $0, dot: dot, stamp: stamp) }
            ?? document.remove(key, dot: dot)
        memory.lists[list].document = document
        return dot
    }

    mutating func putAway(_ id: EntryID, on list: Int = 0) {
        let key = EntryKey(.items, id)
        store([.set(.checked, .bool(true))], key, on: list)
        let ticked = FieldChange(adopting: entry(key, on: list), but: [])
        store([ticked], EntryKey(.retired, id), on: list)
        store(nil, key, on: list)
    }

    mutating func takeOff(_ id: EntryID) {
        store(nil, EntryKey(.items, id))
        store([.set(.takenOff, .bool(true))], EntryKey(.retired, id))
    }

    /// - Parameter id: the one that the item has on the first list.
    mutating func beginMove(_ id: EntryID, from source: Int, to target: Int) -> PendingMove {
        let address = ItemAddress(Self.lists[source], Self.id(id, on: source))
        let snapshot = entry(address.key, on: source)
        let copy = store(
            [FieldChange(adopting: snapshot, but: []), .set(.list, .null)],
            EntryKey(.items, Self.id(id, on: target)), on: target)
        return PendingMove(
            address, to: Self.lists[target], snapshot: snapshot, isLateEdit: false, copies: [copy])
    }

    mutating func finish(_ move: PendingMove) {
        guard let list = memory.index(of: move.source.list) else { return }
        if entry(move.source.key, on: list) == move.snapshot {
            store(nil, move.source.key, on: list)
        }
        store(
            [.text(.movedTo, move.target.hex), .text(.name, "eggs")],
            EntryKey(.moved, move.source.id), on: list)
    }

    // MARK: As this version does it

    mutating func run(_ command: ListCommand, on list: Int = 0) {
        let editor = editor
        do { _ = try editor.run(command, on: Self.lists[list]) } catch { Issue.record(error) }
        editor.commit()
        memory = editor.store
    }

    mutating func exchange(with server: inout [Document]) {
        for list in server.indices {
            let own = memory.lists[list].document
            server[list].merge(own.delta(since: server[list].context))
            memory.join(server[list].delta(since: own.context), into: list)
            memory.lists[list].standing.acknowledged = server[list].context
            memory.lists[list].outbox = []
        }
    }

    mutating func sync(with server: inout [Document]) {
        exchange(with: &server)
        let editor = editor
        memory.finishSync(of: Self.lists, with: editor)
        editor.commit()
        memory = editor.store
    }
}
