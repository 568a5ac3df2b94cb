import ItemRules
import Accounts
import Bus
import Foundation
import HTTPTypes
import Hummingbird
import ListCRDT
import ListCommands
import Logging
import Observability
import Redis
import ReplicaStore
import Synchronization
import TestSupport
import Testing

/// The client of the command line `larder`, with a data folder of its own, over real HTTP.
@Suite("The command line and the server")
struct LarderClientTests {
    private let directory: TemporaryDirectory
    private let folder: DataFolder

    init() throws {
        directory = try TemporaryDirectory("device")
        folder = try DataFolder(path: directory.url.path)
    }

    @Test("Logging out ends the session at the server, also long after the last command")
    func logOut() async throws {
        let passed = Atomic<UInt64>(0)
        try await GatewayHarness.run(
            now: { wallClockMilliseconds() + passed.load(ordering: .relaxed) }
        ) { harness in
            let store = try await SignIn.enter(
                folder, server: "http://127.0.0.1:\(harness.port)", username: "ada",
                password: "correct horse", registering: true)
            let found = try await harness.redis.send(RedisCommand("KEYS", "larder:session:*"))
            let key = try #require(found.array?.first?.string)
            func isOpen() async throws -> Bool {
                try await harness.redis.send(RedisCommand("HEXISTS", .string(key), "user")).int == 1
            }
            #expect(try await isOpen())
            passed.store(3_600_000, ordering: .relaxed)
            #expect(try await store.logOut() == nil)
            #expect(try await !isOpen())
        }
    }

    @Test("Without a server the device logs out all the same, and tells that the session is open")
    func logOutOffline() async throws {
        try await GatewayHarness.run { harness in
            _ = try await SignIn.enter(
                folder, server: "http://127.0.0.1:\(harness.port)", username: "ada",
                password: "correct horse", registering: true)
        }
        let store = try await ReplicaStore.current(in: folder)
        #expect((try await store.logOut() as? DeviceError)?.code == "unreachable")
        #expect(try await store.accessToken() == nil)
    }

    @Test(
        "The device of an account that the server has lost brings it back, and cannot log out before"
    )
    func lostAccount() async throws {
        try await GatewayHarness.run { harness in
            let server = "http://127.0.0.1:\(harness.port)"
            let store = try await SignIn.enter(
                folder, server: server, username: "ada", password: "correct horse",
                registering: true)
            func lost() async throws -> ReplicaStore? {
                try await SignIn.lostAccount(of: "Ada", at: server + "/", in: folder)
            }
            #expect(try await lost() == nil)
            harness.ring.lose(.accountDocument(try Username("ada")))
            await #expect { try await store.logOut() } throws: {
                ($0 as? DeviceError)?.code == "account_lost"
            }
            let found: ReplicaStore = try #require(try await lost())
            _ = try await harness.register("ada")
            let back = try await SignIn.enter(
                folder, server: server, username: "ada2", password: "another horse",
                registering: false, bringingBack: found)
            #expect(back.user == store.user && back.username == "ada2")
            #expect(try await lost() == nil)
        }
    }

    @Test("Edits stop waiting for room when their list is deleted")
    func quotaOfDeletedList() async throws {
        try await GatewayHarness.run(accountBytes: 1 << 18) { harness in
            let store = try await SignIn.enter(
                folder, server: "http://127.0.0.1:\(harness.port)", username: "ada",
                password: "correct horse", registering: true)
            let engine = SyncEngine(store: store, transport: GatewayTransport(store))
            let list = try await store.edit { try $0.newList(named: "Camp", username: "ada") }
            let note = String(repeating: "n", count: 9_000)
            for numbers in [1...30, 31...60] {
                let drafts = numbers.map { ItemDraft(name: "heavy no\($0)", note: note) }
                _ = try await store.edit { try $0.add(NewItems(.drafts(drafts)), to: list) }
                _ = try await engine.run(.everything, patience: .seconds(30))
            }
            #expect(try await store.listsWaitingForRoom() == [list])
            try await store.edit { try $0.edit(list, .head, [.set(.trashed, .bool(true))]) }
            _ = try await engine.run(.everything, patience: .seconds(30))
            _ = try await store.deleteForGood(list)
            _ = try await engine.run(.everything, patience: .seconds(30))
            #expect(try await store.listsWaitingForRoom().isEmpty)
        }
    }

    @Test("Edits that meet the quota are refused together, and sent once there is room")
    func quota() async throws {
        try await GatewayHarness.run(accountBytes: 1 << 18) { harness in
            let store = try await SignIn.enter(
                folder, server: "http://127.0.0.1:\(harness.port)", username: "ada",
                password: "correct horse", registering: true)
            let engine = SyncEngine(store: store, transport: GatewayTransport(store))
            let list = try await store.edit { try $0.newList(named: "Camp", username: "ada") }
            let note = String(repeating: "n", count: 9_000)
            let drafts = (1...30).map { ItemDraft(name: "heavy no\($0)", note: note) }
            _ = try await store.edit { try $0.add(NewItems(.drafts(drafts)), to: list) }
            _ = try await engine.run(.everything, patience: .seconds(30))
            let heavy = try #require(harness.ring.document(list)).list.items.map(\.id)
            let names = (1...500).map { "peg no\($0)" }
            try await store.edit { writer in
                _ = try writer.add(NewItems(.drafts(names.map { ItemDraft(name: $0) })), to: list)
                try writer.edit(list, EntryKey(.items, heavy[0]), [.set(.checked, .bool(true))])
            }
            let exchanges = Atomic(0)
            let report = try await engine.run(.everything, patience: .seconds(30)) { _ in
                exchanges.add(1, ordering: .relaxed)
            }
            let count = exchanges.load(ordering: .relaxed)
            #expect(report.refused == 500 && count < 20)
            #expect(try await store.status().refused.filter(\.waitsForRoom).map(\.item) == names)
            #expect(harness.ring.document(list)?.item(heavy[0])?.checked == true)

            try await store.edit { writer in
                _ = try writer.run(.remove([ShownRow(heavy)]), on: list)
            }
            _ = try await engine.run(.everything, patience: .seconds(30))
            #expect(harness.ring.document(list)?.list.items.map(\.name) == names)
            #expect(try await store.status().refused.isEmpty)
        }
    }

    @Test("A server that wants to be left alone for an absurd time counts as busy")
    func retryAfter() async throws {
        let router = Router()
        router.post("/v1/sync") { _, _ in
            Response(status: .serviceUnavailable, headers: [.retryAfter: "\(UInt64.max)"])
        }
        let port = OneShot<Int>()
        let server = Application(
            router: router, configuration: .init(address: .hostname("127.0.0.1", port: 0)),
            onServerRunning: { port.settle(.success($0.localAddress?.port ?? 0)) },
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        try await withThrowingTaskGroup { group in
            group.addTask { try await server.run() }
            defer { group.cancelAll() }
            let store = try await ReplicaStore.open(
                UserID(high: 1 << 32, low: 7), named: "ada",
                server: "http://127.0.0.1:\(try await port.value())", in: folder)
            let report = try await SyncEngine(store: store, transport: GatewayTransport(store))
                .run(.everything, patience: .zero)
            #expect(report.outcome == .unfinished("The server is busy."))
        }
    }
}
