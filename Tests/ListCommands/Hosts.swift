import Foundation
import ItemRules
import ListCRDT
import ListCommands
import MemoryStorage
import PlainText
import ReplicaCore
import ReplicaStore
import SyncProtocol
import Synchronization
import TestSupport

final class TranscriptClock: Sendable {
    private let milliseconds = Mutex<UInt64>(1_800_000_000_000)

    var now: UInt64 { milliseconds.withLock { $0 } }
    var today: CivilDate { CivilDate(milliseconds: now) }

    func advance() { milliseconds.withLock { $0 += 10 } }
}

/// A device with one kind of storage.
protocol TranscriptHost: AnyObject {
    init(_ replica: ReplicaID, _ clock: TranscriptClock) async throws
    func run(_ command: JSON) async throws -> UndoStep
    func undo(_ step: UndoStep, isRedo: Bool) async throws -> UndoStep
    func wishes(in list: DocumentID) async throws -> [Wish]
    func kind(of list: DocumentID) async throws -> ListKind
    func outbox(of list: DocumentID) async throws -> [PendingOperation]
    func pack(_ exchange: Exchange) async throws -> Exchange
    func store(_ response: SyncResponse, to exchange: Exchange) async throws
}

final class MemoryHost: TranscriptHost {
    private let clock: TranscriptClock
    private var memory: MemoryStore

    init(_ replica: ReplicaID, _ clock: TranscriptClock) {
        (self.clock, memory) = (
            clock, MemoryStore(Player.user, replica: replica, lists: Player.documents)
        )
        memory.lists[0].standing = Standing(id: Player.documents[0], kind: .shelf)
        memory.lists[0].document = Document(kind: .shelf)
    }

    func run(_ command: JSON) throws -> UndoStep {
        try edit {
            try $0.run(ListCommand(command), on: command["list"].id)
            return $0.undoStep
        }
    }

    func undo(_ step: UndoStep, isRedo: Bool) -> UndoStep {
        edit {
            $0.undo(step, isRedo: isRedo)
            return $0.undoStep
        }
    }

    func wishes(in list: DocumentID) -> [Wish] { edit { $0.wishes(in: list) } }
    func kind(of list: DocumentID) -> ListKind { memory.document(list).listKind }

    func outbox(of list: DocumentID) -> [PendingOperation] {
        memory.lists.filter { $0.standing.id == list }.flatMap(\.outbox)
    }
    func pack(_ exchange: Exchange) -> Exchange { memory.pack(exchange, wallClock: clock.now) }

    func store(_ response: SyncResponse, to sent: Exchange) {
        var exchange = sent
        let writes = memory.store(response, to: &exchange, wallClock: clock.now, random: 9)
        edit {
            memory.finishSync(after: writes, with: $0)
        }
    }

    private func edit<Found>(_ body: (ListEditor<MemoryStore>) throws -> Found) rethrows -> Found {
        memory.wallClock = clock.now
        let editor = ListEditor(memory, by: Author(Player.user, on: clock.today))
        let found = try body(editor)
        editor.commit()
        memory = editor.store
        return found
    }
}

final class SQLiteHost: TranscriptHost {
    private let folder: TemporaryDirectory
    private let today: CivilDate
    private let database: ReplicaStore

    init(_ replica: ReplicaID, _ clock: TranscriptClock) async throws {
        (folder, today) = (try TemporaryDirectory(), clock.today)
        database = try await ReplicaStore.open(
            Player.user, named: "anna", server: "http://127.0.0.1:1",
            in: DataFolder(path: folder.url.path)
        ) { clock.now }
        try await database.edit { try $0.takeNewReplica(replica) }
        for list in Player.documents.dropFirst() { try await database.follow(list, named: "") }
    }

    func run(_ command: JSON) async throws -> UndoStep {
        try await database.edit { [today] writer in
            try writer.run(editing: [], today: today) {
                try $0.run(ListCommand(command), on: command["list"].id)
            }
            return writer.undoStep
        }
    }

    func undo(_ step: UndoStep, isRedo: Bool) async throws -> UndoStep {
        try await database.edit { try $0.undo(step, isRedo: isRedo) }
    }

    func wishes(in list: DocumentID) async throws -> [Wish] {
        try await database.document(list)?.list.items.map(Wish.init) ?? []
    }
    func kind(of list: DocumentID) async throws -> ListKind {
        try await database.document(list)?.listKind ?? .unspecified
    }

    func outbox(of list: DocumentID) async throws -> [PendingOperation] {
        try await database.edit { try $0.pending(of: list) }
    }
    func pack(_ exchange: Exchange) async throws -> Exchange { try await database.pack(exchange) }
    func store(_ response: SyncResponse, to exchange: Exchange) async throws {
        _ = try await database.store(response, to: exchange)
    }
}
