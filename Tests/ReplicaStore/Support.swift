import ReplicaCore
import ListCommands
import MemoryStorage
import Foundation
import ItemRules
import ListCRDT
import ReplicaStore
import Synchronization

/// A clock that moves only when a test advances it.
final class TestClock: Sendable {
    private let milliseconds: Mutex<UInt64>

    init(_ milliseconds: UInt64 = 1_700_000_000_000) { self.milliseconds = Mutex(milliseconds) }

    var now: UInt64 { milliseconds.withLock { $0 } }

    func advance(_ by: Int64) { milliseconds.withLock { $0 = UInt64(Int64($0) + by) } }

    var reading: ReplicaStore.WallClock { { self.now } }
}

/// A folder that is removed after the test.
final class TemporaryFolder: Sendable {
    let path = NSTemporaryDirectory() + "larder-test-" + UUID().uuidString

    init() throws {
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
    }

    deinit { try? FileManager.default.removeItem(atPath: path) }
}

/// One device of a person: a store in a folder of its own, and a connection to the model server.
struct Device: Sendable {
    let folder: TemporaryFolder
    let store: ReplicaStore
    let clock: TestClock
    let transport: ModelTransport

    static let alice = UserID(high: 0xA << 32, low: 1)
    static let bob = UserID(high: 0xB << 32, low: 2)

    init(
        _ server: ModelServer, user: UserID = alice, seed: UInt64 = 1,
        folder: TemporaryFolder? = nil
    ) async throws {
        self.folder = try folder ?? TemporaryFolder()
        clock = TestClock(server.clock.now)
        let data = try DataFolder(path: self.folder.path)
        store = try await ReplicaStore.open(
            user, named: user == Self.alice ? "alice" : "bob", server: "http://127.0.0.1:1",
            in: data,
            clock: clock.reading)
        try data.setCurrent(user)
        transport = ModelTransport(server, user: user, seed: seed)
    }

    /// Three devices of the same person, whose connections fail differently.
    static func three(_ server: ModelServer, seed: UInt64) async throws -> [Device] {
        var devices: [Device] = []
        for number: UInt64 in 0..<3 {
            devices.append(try await Device(server, seed: seed + number))
        }
        return devices
    }

    @discardableResult
    func sync(_ scope: SyncScope = .everything) async throws -> SyncEngine.Report {
        try await SyncEngine(store: store, transport: transport).run(scope, patience: .zero)
    }

    func newList(_ name: String) async throws -> DocumentID {
        try await store.edit { writer in try writer.newList(named: name, username: "someone") }
    }

    @discardableResult
    func add(_ name: String, to list: DocumentID, target: Int64? = nil) async throws -> EntryID {
        try await store.edit { writer in try writer.add(.init(name: name, target: target), to: list)
        }
    }

    func change(_ item: EntryID, of list: DocumentID, _ changes: FieldChange...) async throws {
        try await store.edit { writer in try writer.change(item, of: list, changes) }
    }

    func view(_ list: DocumentID) async throws -> ListView {
        try await store.document(list)?.list ?? Document(kind: .list).list
    }

    func names(_ list: DocumentID) async throws -> [String] {
        try await view(list).items.map(\.name)
    }

    /// Copies the whole data folder, as a backup program would between two commands.
    func backup() throws -> TemporaryFolder {
        let copy = try TemporaryFolder()
        for file in try files(folder) {
            try FileManager.default.copyItem(
                atPath: "\(folder.path)/\(file)", toPath: "\(copy.path)/\(file)")
        }
        return copy
    }

    /// Copies a backup over the device's files, which keep their inodes, and opens the store again.
    func restored(from backup: TemporaryFolder, _ server: ModelServer) async throws -> Device {
        try store.close()
        for file in try files(folder) where file.hasSuffix("-wal") {
            try FileManager.default.removeItem(atPath: "\(folder.path)/\(file)")
        }
        for file in try files(backup) {
            let bytes = try Data(contentsOf: URL(fileURLWithPath: "\(backup.path)/\(file)"))
            // Writing atomically would make a new file.
            try bytes.write(to: URL(fileURLWithPath: "\(folder.path)/\(file)"))
        }
        return try await Device(server, user: store.user, folder: folder)
    }

    /// All files except the shared-memory index, which SQLite makes again.
    private func files(_ folder: TemporaryFolder) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: folder.path).filter {
            !$0.hasSuffix("-shm")
        }
    }
}

func base64(_ bytes: [UInt8]) -> String { Data(bytes).base64EncodedString() }

extension ReplicaWriter {
    /// Adds them without guessing an aisle.
    mutating func add(_ drafts: [ItemDraft], to list: DocumentID, on today: CivilDate) throws
        -> [ListCommandResult.AddedItem]
    {
        var drafts = drafts
        for index in drafts.indices { drafts[index].category = drafts[index].category ?? "" }
        return try run(.add(NewItems(.drafts(drafts))), on: list, today: today).added
    }

    mutating func perform(_ action: RowAction, on rows: [ItemRow], of list: DocumentID) throws {
        try run(ListCommand(action, on: rows), on: list)
    }

    /// Returns the date on which it is due again.
    mutating func check(_ row: ItemRow, of list: DocumentID, on today: CivilDate) throws
        -> CivilDate?
    {
        try run(.tick([ShownRow(row)]), on: list, today: today).nextDates[0]
    }

    mutating func transfer(
        _ rows: [ItemRow], from source: DocumentID, to target: DocumentID, copying: Bool
    ) throws -> [EntryID] {
        try run(.transfer(rows.map(ShownRow.init), to: target, isCopy: copying), on: source).created
    }

    // MARK: Edits of one operation each

    mutating func add(_ item: ItemDraft, to list: DocumentID) throws -> EntryID {
        try run(.add(NewItems(literal: [Self.checked(item)])), on: list).created[0]
    }

    mutating func change(_ item: EntryID, of list: DocumentID, _ changes: [FieldChange]) throws {
        try run(.write(.change(changes), to: EntryKey(.items, item)), on: list)
    }

    mutating func removeItem(_ item: EntryID, of list: DocumentID) throws {
        try run(.write(.change([.removal]), to: EntryKey(.items, item)), on: list)
    }

    mutating func move(_ item: EntryID, of list: DocumentID, after: EntryID?) throws {
        try run(.reorder([ShownRow([item])], to: after.map { .after($0) } ?? .top), on: list)
    }
}
