import Foundation
import GRDB
import ItemRules
import LarderKit
import ListCRDT
import ListCommands
import ReplicaCore
import ReplicaStore
import SyncProtocol
import TestSupport
import Testing

/// Each test begins with a list that shows bread, and has the entries of three items that have left.
@Suite("Items that have left a list")
struct UnlistedTests {
    private static let gone = ["radishes", "mangoes", "walnuts"]
    private let server = ModelServer()
    private let device: Device
    private let home, party: DocumentID
    private let ids: [EntryID]

    init() async throws {
        device = try await Device(server)
        (home, party) = (try await device.newList("Home"), try await device.newList("Party"))
        ids = try await device.store.edit { [home] writer in
            try (["bread"] + Self.gone).map { name in
                var draft = ItemDraft(name: name, target: 2)
                draft.due = CivilDate("2020-01-01")
                draft.recipe = name == "walnuts" ? "Cake" : nil
                return try writer.add(draft, to: home)
            }
        }
        try await device.transfer("mangoes", from: home, to: party)
        try await device.sync()
        try await device.store.edit { [home, party, ids] writer in
            try writer.run(.remove([ShownRow([ids[1]])]), on: home)
            try writer.run(.takeOffRecipe([ShownRow([ids[3]])]), on: home)
            try writer.perform(.remove, on: writer.rows(of: party), of: party)
        }
        try await device.sync()
        try #require(try await device.store.storedDocument(home)?.hidden.count == 3)
    }

    private func larder(_ words: [String]) async throws -> CommandResult {
        try await CommandResult.of(
            #require(Program.path), words + ["--data", device.folder.path, "--offline"],
            environment: [:])
    }

    @Test("No command and no export shows, counts or finds them", .enabled(if: Program.path != nil))
    func commandLine() async throws {
        let reads =
            [
                ["show", "Home"], ["show", "Home", "--json"], ["today"], ["today", "--json"],
                ["export"],
            ]
            + ["text", "markdown", "csv", "json"].map { ["export", "Home", "--format", $0] }
        for words in reads {
            let output = try await larder(words).output
            #expect(output.contains("bread"), "\(words)")
            #expect(!(Self.gone + ["Cake"]).contains(where: output.contains), "\(words): \(output)")
        }
        #expect(try await larder(["lists"]).output.contains("1 of 1 open"))
        for (name, id) in zip(Self.gone, ids.dropFirst()) {
            for words in [["why", "Home", name], ["check", "Home", id.hex]] {
                let refused = try await larder(words)
                #expect(refused.status == 1 && refused.errors.contains("no item"), "\(refused)")
            }
        }
        #expect(try await larder(["rm", "Home", "--recipe", "Cake"]).status == 1)
    }

    @Test("LarderKit and the list commands see none of them")
    func kit() async throws {
        let store = LarderStore(replica: device.store)
        let list = try await store.list(named: "Home")
        #expect(try await store.rows(of: list).map(\.name) == ["bread"])
        #expect(try await store.products(of: list).isEmpty)
        let last = try await device.view(home).items[0].position
        try await device.store.edit { [home, ids] writer in
            try writer.run(editing: []) { editor in
                #expect(editor.store.count(of: .items, in: home) == 1)
                #expect(editor.store.ids(of: .items, in: home) == [ids[0]])
                #expect(editor.store.itemIDs(for: nil, in: home) == [ids[0]])
                #expect(editor.store.wishesForGuessing([], in: home).map(\.id) == [ids[0]])
                #expect(editor.store.lastPosition(in: home) == last)
                #expect(editor.store.position(after: last, in: home) == nil)
                #expect(editor.store.entry(EntryKey(.items, ids[1]), in: home)?.isListed == false)
            }
        }
        for name in Self.gone { try await store.add("3 \(name)", to: list) }
        #expect(try await store.rows(of: list).map(\.amount) == ["2", "3", "3", "3"])
    }

    @Test("Neither reading the list nor merging a change of another item decodes them")
    func notDecoded() async throws {
        let other = try await Device(server, seed: 2)
        try await other.sync()
        try await other.change(ids[0], of: home, .text(.note, "rye"))
        try await other.sync()
        try execute("UPDATE entry SET state = x'' WHERE NOT isListed")
        #expect(try await device.sync().outcome == .complete)
        try await device.add("tea", to: home)
        #expect(try await device.view(home).items.map(\.note) == ["rye", nil])
    }

    @Test("A device deletes them when the server has")
    func compacted() async throws {
        server.compact(home)
        try await device.sync()
        let stored = try await device.store.storedDocument(home)
        #expect(stored == server.document(home) && stored?.hidden.isEmpty == true)
    }

    @Test("The migration finds those that an earlier release has stored as items")
    func migrated() async throws {
        try device.store.close()
        try execute(
            """
            DROP TABLE candidate; DROP INDEX entryToCarry; DROP INDEX entryInOrder;
            ALTER TABLE entry DROP COLUMN isListed; ALTER TABLE entry DROP COLUMN needsCarrying;
            ALTER TABLE entry DROP COLUMN replica; ALTER TABLE entry DROP COLUMN counter;
            CREATE INDEX entryInOrder ON entry (position); CREATE INDEX entryToRepair ON entry (document);
            DELETE FROM grdb_migrations WHERE identifier LIKE '0008-%'
            """)
        let again = try await Device(server, folder: device.folder)
        let count = try await again.store.edit { [home] writer in
            try writer.run(editing: []) { $0.store.count(of: .items, in: home) }
        }
        #expect(count == 1)
        server.compact(home)
        try await again.sync()
        #expect(try await again.store.storedDocument(home) == server.document(home))
    }

    @Test("A refused removal keeps its item's name, and a refused conversion is not told")
    func refused() async throws {
        try await device.change(ids[0], of: home, .text(.category, "Bakery"), .countsNoEdit)
        try await device.store.edit { [home, ids] in try $0.removeItem(ids[0], of: home) }
        #expect(try await device.store.pendingChanges(of: home).map(\.item) == ["bread"])
        server.refuse(home, .invalid)
        #expect(try await device.sync().refused == 1)
        let refused = try await device.store.status().refused
        #expect(refused.map(\.item) == ["bread"] && refused[0].intent.removes)
    }

    @Test("An edit that has waited for room does not bring back an item that was removed since")
    func retried() async throws {
        try await device.change(ids[0], of: home, .text(.note, "rye"))
        server.refuse(home, .invalid)
        try await device.sync()
        server.refuse(home, nil)
        try execute("UPDATE setAside SET waitsForRoom = 1")
        device.clock.advance(1_000)
        try await device.store.edit { [home, ids] in try $0.removeItem(ids[0], of: home) }
        try await device.sync()
        #expect(try await device.store.status().refused.isEmpty)
        #expect(server.document(home)?.list.items.isEmpty == true)
    }

    private func execute(_ sql: String) throws {
        let path = "\(device.folder.path)/\(Device.alice.hex).sqlite"
        try DatabaseQueue(path: path).write { try $0.execute(sql: sql) }
    }
}
