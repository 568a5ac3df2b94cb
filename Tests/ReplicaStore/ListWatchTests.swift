import Foundation
import ItemRules
import ListCRDT
import ListCommands
import PlainText
import ReplicaCore
import ReplicaStore
import Testing

@Suite("Who a watched change is put down to")
struct ListWatchTests {
    private let device: Device
    private let list: DocumentID
    private static let bobsDot = Dot(ReplicaID(of: Device.bob, random: 1), 1)

    init() async throws {
        device = try await Device(ModelServer())
        list = try await device.newList("Party")
        try await device.sync()
    }

    /// Stores bob's new item, and returns the live update that tells of it.
    private func bobAddsEggs() async throws -> LiveMessage.Change? {
        var document = Document(kind: .list)
        let delta = document.edit(
            EntryKey(.items, EntryID(dot: Self.bobsDot)), [.set(.name, .string("eggs"))],
            dot: Self.bobsDot, stamp: Stamp(time: 1 << 16, replica: Self.bobsDot.replica))
        try await device.store.join(delta, into: list)
        let text = base64(delta.encoded())
        let json = #"{"change":{"list":"\#(list.hex)","by":"bob","delta":"\#(text)"}}"#
        guard case .change(let change) = try LiveMessage(json: json) else { return nil }
        return change
    }

    private func authors(_ lines: [ListWatch.Line]) -> [String] {
        lines.map { "\($0.by ?? "nobody") \($0.item ?? "")" }.sorted()
    }

    @Test("An edit of this device has its author without a server", arguments: [false, true])
    func own(isSent: Bool) async throws {
        let watch = try await ListWatch(device.store, list) { [] }
        try await device.add("milk", to: list)
        if isSent { try await device.sync() }
        #expect(authors(try await watch.look()) == ["alice milk"])
        #expect(try await watch.look().isEmpty)
    }

    @Test("An item that leaves is told as removed, unless another takes its place")
    func leaving() async throws {
        let add: @Sendable (Text) async throws -> Void = { [device, list] text in
            try await device.store.edit { _ = try $0.add(NewItems(text: text), to: list) }
        }
        try await add("cheddar")
        let watch = try await ListWatch(device.store, list) { [] }
        try await add("cheddar")
        #expect(try await watch.look().map(\.what) == ["added"])
        #expect(try await !device.store.pendingChanges(of: list).contains(where: \.intent.removes))
        try await device.store.edit { [list] in
            try $0.perform(.remove, on: $0.rows(of: list), of: list)
        }
        #expect(try await watch.look().map(\.what) == ["removed"])
    }

    @Test("A live update names the author of its own changes only")
    func live() async throws {
        let watch = try await ListWatch(device.store, list) { [] }
        try await device.add("milk", to: list)
        let update = try await bobAddsEggs()
        #expect(authors(try await watch.look(after: update)) == ["alice milk", "bob eggs"])
    }

    @Test("What another process has fetched is not this device's edit")
    func fetched() async throws {
        let json = #"[{"by":"bob","item":{"id":"\#(EntryID(dot: Self.bobsDot).hex)"}}]"#
        let history = try JSONDecoder().decode([HistoryAnswer.Change].self, from: Data(json.utf8))
        let watch = try await ListWatch(device.store, list) { history }
        try await device.add("milk", to: list)
        let update = try await bobAddsEggs()
        #expect(authors(try await watch.look()) == ["alice milk", "bob eggs"])
        #expect(try await watch.look(after: update).isEmpty)
    }
}
