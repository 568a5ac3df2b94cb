import ItemRules
import ListCRDT
import ListCommands
import PlainText
import ReplicaStore
import Testing
import TextReading

@Suite("Rows on the command line")
struct RowEditingTests {
    private func add(_ text: Text, to list: DocumentID, _ device: Device) async throws -> [Adding
        .Outcome]
    {
        try await device.store.edit { writer in
            let read = LineReader(.unspecified, today: .today).items(text, isRecipe: false)
            return try writer.add(read.drafts, to: list, on: .today).map(\.outcome)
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

    @Test("A new item gets the category of its product on another list, unless that has sections")
    func categoryOfOtherList() async throws {
        let device = try await Device(ModelServer())
        let home = try await device.newList("Home")
        let party = try await device.newList("Party")
        _ = try await add("milk\ntea", to: home, device)
        try await device.store.edit { writer in
            let cellar = RowEdit(details: [.text(.category, "Cellar")])
            try writer.run(.edit(writer.rows(of: home).map(ShownRow.init), cellar), on: home)
            _ = try writer.add(NewItems(text: "2 l Milk"), to: party)
            try writer.changeHead(of: home, [.text(.kind, "packing")])
            _ = try writer.add(NewItems(text: "tea"), to: party)
        }
        #expect(
            try await device.view(party).items.map { $0.category == "Cellar" } == [true, false])
    }

    @Test("Removing takes a whole name in any spelling, and a part of one lists the candidates")
    func removing() async throws {
        let device = try await Device(ModelServer())
        let list = try await device.newList("Shop")
        _ = try await add("peanut butter\nsalted butter\n6 eggs", to: list, device)
        func find(_ name: String) async throws -> String {
            try await device.store.edit {
                try $0.rows(named: [name], in: list, to: .remove)[0].name.string
            }
        }
        #expect(try await find("Peanut Butter") == "peanut butter")
        #expect(try await find("egg") == "eggs")
        let hints = [
            ("peanut", "“peanut butter”"), ("butter", "“peanut butter” or “salted butter”"),
        ]
        for (part, names) in hints {
            let error = await #expect(throws: DeviceError.self) { try await find(part) }
            #expect(error?.description.hasSuffix("If you mean \(names), type it out.") == true)
        }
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
