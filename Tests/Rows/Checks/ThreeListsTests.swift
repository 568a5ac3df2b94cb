import ItemRules
import ListCRDT
import ListCommands
import MemoryStorage
import PlainText
import ReplicaCore
import TestSupport
import Testing

/// The row checker has two lists, and syncs that run to their end. Here items move among three, and each
/// list is synced by itself.
@Suite("Moves among three lists")
struct ThreeListsTests {
    private struct World {
        static let ids = (1...3).map { DocumentID(high: $0 * 77, low: $0) }
        var server = ids.map { _ in Document(kind: .list) }
        var devices = (1...3).map {
            MemoryStore(.zero, replica: ReplicaID(rawValue: $0 << 32), lists: ids)
        }

        init() {
            let role = Intent.change([.set(.role, .int(Role.editor.rawValue))])
            for list in 0..<3 { run(.write(role, to: EntryKey(.members, .zero)), on: list, by: 0) }
            run(.add(NewItems(text: "6 eggs")), on: 0, by: 0)
            meet()
        }

        func editor(_ who: Int) -> ListEditor<MemoryStore> {
            let today = CivilDate(milliseconds: 1_800_000_000_000)
            return ListEditor(devices[who], by: Author(devices[who].device.replica, on: today))
        }

        func shown(to who: Int) -> [(list: Int, wish: Wish)] {
            (0..<3).flatMap { list in editor(who).wishes(in: Self.ids[list]).map { (list, $0) } }
        }

        mutating func run(_ command: ListCommand, on list: Int, by who: Int) {
            for each in devices.indices { devices[each].wallClock += 10 }
            let editor = editor(who)
            #expect(throws: Never.self) { try editor.run(command, on: Self.ids[list]) }
            editor.commit()
            devices[who] = editor.store
        }

        mutating func sync(_ list: Int, by who: Int) {
            let own = devices[who].lists[list].document
            server[list].merge(own.delta(since: server[list].context))
            devices[who].join(server[list].delta(since: own.context), into: list)
            devices[who].lists[list].outbox = []
            devices[who].lists[list].standing.acknowledged = server[list].context
            let editor = editor(who)
            devices[who].finishSync(of: [Self.ids[list]], with: editor)
            editor.commit()
            devices[who] = editor.store
        }

        mutating func meet() {
            for _ in 1...12 {
                let before = server.map(\.context)
                for who in 0..<3 { for list in 0..<3 { sync(list, by: who) } }
                let isSent = devices.allSatisfy { $0.lists.allSatisfy(\.outbox.isEmpty) }
                if isSent, before == server.map(\.context) { return }
            }
            Issue.record("The devices do not come to rest.")
        }
    }

    @Test("The item ends on one list, with the latest note", arguments: SeededRandom.some(500))
    func moves(seeded: SeededRandom) {
        var (random, world) = (seeded, World())
        var note: String?
        for step in 0..<20 {
            let (who, other) = (
                Int.random(in: 0..<3, using: &random), Int.random(in: 0..<3, using: &random)
            )
            guard Bool.random(using: &random),
                let (list, wish) = world.shown(to: who).randomElement(using: &random)
            else {
                world.sync(other, by: who)
                continue
            }
            let row = [ShownRow([wish.id])]
            if other == list {
                note = "\(step)"
                world.run(.edit(row, RowEdit(details: [.text(.note, note)])), on: list, by: who)
            } else {
                world.run(.transfer(row, to: World.ids[other], isCopy: false), on: list, by: who)
            }
        }
        world.meet()
        for who in 0..<3 { #expect(world.shown(to: who).map(\.wish.draft.note) == [note]) }
    }

    @Test(
        "A list that only claims an item neither takes it nor changes it", arguments: [true, false])
    func claim(namesOwnList: Bool) {
        var world = World()
        let id = world.shown(to: 0)[0].wish.id.moved(from: World.ids[0], to: World.ids[1])
        let claim: [FieldChange] = [
            .text(.name, "junk"), .text(.list, namesOwnList ? nil : World.ids[0].hex),
            .set(.visited, Fields().visiting(World.ids)),
        ]
        for _ in 1...2 { world.run(.write(.change(claim), to: EntryKey(.items, id)), on: 1, by: 1) }
        world.meet()
        #expect(world.shown(to: 0).filter { $0.list == 0 }.map(\.wish.draft.name) == ["eggs"])
    }
}
