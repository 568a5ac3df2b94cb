import Foundation
import ItemRules
import Larder
import ListCRDT
import ListFiles
import PlainText
import ReplicaStore
import Testing

extension FileList {
    static func all(in text: String) throws -> [FileList] {
        let reader = FileReader(Array(text.utf8), named: "", options: FileOptions(today: .today))
        if let problem = reader.problem { throw problem }
        return reader.lists
    }
}

@Suite("All lists in one file")
struct ListsFileTests {
    private func take(_ text: String, into device: Device) async throws -> [FileList] {
        _ = try await ListImport(FileList.all(in: text), prefix: "x", username: "bob")
            .run(into: device.store) { _ in }
        return try await device.store.allLists()
    }

    /// What an import brings back: not ids, times and members.
    private func content(_ lists: [FileList]) -> String {
        var lists = lists
        for index in lists.indices { (lists[index].id, lists[index].members) = (nil, []) }
        return FileWriter(.app, today: .today).write(lists, as: .json).string
    }

    /// As the app writes it.
    private let file = """
        {"lists": [
            {"name": "Camping", "template": true, "pinned": true, "items": []},
            {"name": "Groceries", "items": [
                {"name": "2 apples, red", "checked": true, "quantity": {"target": 3, "acquired": 1}, "unit": "kg",
                 "category": "Fruit", "note": "two\\nlines", "shops": ["00000000000000000000000000000000"]},
                {"name": "milk", "checked": false, "due": "2025-05-05", "repeat": "P2W",
                 "assignee": "0000000a00000000000000000000000f"}
            ], "shops": [{"id": "00000000000000000000000000000000", "aisles": ["Fruit", "Dairy"]}],
            "members": [{"name": "alice", "role": "owner"}]},
            {"name": "Old", "archived": true, "trashed": true, "items": [{"name": "tea", "checked": false}]}
        ]}
        """

    @Test("A file of the app makes the lists as they were, and what is exported then does so again")
    func roundTrip() async throws {
        let first = try await take(file, into: try await Device(ModelServer()))
        #expect(first.map(\.name) == ["Camping", "Groceries", "Old"])
        #expect(first.map(\.template) == [true, false, false])
        #expect(first.map(\.pinned) == [true, false, false])
        #expect(first.map(\.archived) == [false, false, true])
        #expect(first.map(\.trashed) == [false, false, true])
        let apples = try #require(first[1].drafts.first)
        #expect(apples.name == "2 apples, red" && apples.checked && apples.unit == "kg")
        #expect(apples.target == 3 && apples.acquired == 1)
        #expect(apples.category == "Fruit" && apples.note == "two\nlines")
        #expect(apples.shops?.ids == [.zero])
        let milk = try #require(first[1].drafts.last)
        #expect(milk.due?.text == "2025-05-05" && milk.repetition?.text == "P2W")
        #expect(milk.assignee?.hex == "0000000a00000000000000000000000f")
        #expect(first[1].shops.map(\.aisles) == [["Fruit", "Dairy"]])

        let again = try await take(
            try JSONText.write(FileWriter(.commandLine, today: .today).json(all: first)),
            into: try await Device(ModelServer(), user: Device.bob))
        #expect(content(again) == content(first))
        #expect(again.allSatisfy { $0.members.map(\.name) == ["bob"] })
    }
}
