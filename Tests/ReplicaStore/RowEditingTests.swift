import ItemRules
import ListCRDT
import ListCommands
import PlainText
import ReplicaStore
import Testing

@Suite("Rows on the command line")
struct RowEditingTests {
    private func add(_ text: Text, to list: DocumentID, _ device: Device) async throws -> [Adding
        .Outcome]
    {
        try await device.store.edit { writer in
            try writer.add(ItemDraft.all(typed: text, today: .today), to: list, on: .today).map(
                \.outcome)
        }
    }

    @Test("A ticked item that is added again is open in its place, and nothing of it is taken")
    func reopened() async throws {
        let device = try await Device(ModelServer())
        let list = try await device.newList("Party")
        let milk = try await device.add("milk", to: list, target: 3)
        try await device.change(milk, of: list, .add(.quantity, 3), .set(.checked, .bool(true)))
        #expect(try await add("tea\nMilk\ntea", to: list, device) == [.added, .reopened, .there])
        let items = try await device.view(list).items
        #expect(
            items.map(\.name) == ["milk", "tea"] && !items[0].checked
                && items[0].quantity?.remaining == 3)
    }

    @Test("A bare name means all rows of the thing, and with an amount it means one")
    func several() async throws {
        let device = try await Device(ModelServer())
        let list = try await device.newList("Party")
        _ = try await add("milk\n2 tbsp milk", to: list, device)
        let found = try await device.store.edit {
            try $0.rows(named: ["milk", "mi", "2 tbsp milk"], in: list)
        }
        #expect(found.map(\.wishes.count) == [2, 2, 1])
    }

    @Test("A name means the row in any spelling, and the id of a later wish means that wish")
    func choosing() async throws {
        let device = try await Device(ModelServer())
        let list = try await device.newList("Party")
        _ = try await add("12 eggs\n1 egg\n½ cucumber", to: list, device)
        _ = try await add("[x] 6 eggs", to: list, device)
        let last = try await device.view(list).items[1].id.hex
        let found = try await device.store.edit { writer in
            try writer.rows(named: ["Egg", "½ cucumber", "cuc", last], in: list)
                + writer.rows(named: ["eggs"], in: list, done: true)
        }
        #expect(
            found.map(\.words.string) == ["13 eggs", "½ cucumber", "½ cucumber", "1 egg", "6 eggs"])
    }
}
