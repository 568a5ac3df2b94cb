import Accounts
import GatewayDocuments
import GatewayHTTP
import GatewaySync
import ListCRDT
import Logging
import Ring
import SyncProtocol
import Testing

@Suite("Pushes under the random replica ids of version 0.1.0")
struct LegacyReplicaTests {
    private static let old = ReplicaID(rawValue: 0x5A17_9C03_D2E4_6B81)
    private static let list = DocumentID(high: 3, low: 3)
    private static let other = DocumentID(high: 4, low: 4)

    private let ring = MemoryDocumentStore()
    private let ada = Caller.test(1, "ada")
    private let eve = Caller.test(2, "eve")

    /// A gateway that remembers nothing.
    private static func gateway(_ ring: MemoryDocumentStore) -> SyncHandler {
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        return SyncHandler(ring: ring, access: AccessCache(ring: ring) { 5_000 }, logger: logger) {
            5_000
        }
    }

    private static func found(
        _ list: DocumentID, by caller: Caller, as replica: ReplicaID = old,
        in ring: MemoryDocumentStore
    ) async -> SyncStatus {
        var device = Device(caller, as: replica)
        device.found(list, now: 1)
        return await device.sync(list, with: gateway(ring)).status
    }

    /// Ada's device, whose list with Eve as an editor was written without any claim.
    private func deviceOfBefore() async throws -> Device {
        var device = Device(ada, as: Self.old)
        device.found(Self.list, now: 1)
        device.edit(
            Self.list, EntryKey(.members, eve.user), [.set(.role, .int(Role.editor.rawValue))],
            now: 1)
        let delta = try #require(device.request([Self.list]).documents[0].delta)
        let submission = Submission(
            author: ada.user, username: "ada", replica: Self.old, trace: 0,
            writes: [.init(document: Self.list, delta: delta)])
        #expect(await ring.write(submission).map(\.status) == [.committed])
        device.forgetPushed()
        return device
    }

    @Test("An id belongs to the account that used it first, at every gateway and in every list")
    func firstUse() async {
        #expect(await Self.found(Self.list, by: ada, in: ring) == .ok)
        ring.forgetLog(of: Self.list)
        #expect(await Self.found(Self.other, by: eve, in: ring) == .staleReplica)
        #expect(ring.document(Self.other) == nil)
        #expect(await Self.found(Self.other, by: ada, in: ring) == .ok)
    }

    @Test("A use before the upgrade beats a later claim", arguments: [false, true])
    func logged(isClaimedElsewhere: Bool) async throws {
        var device = try await deviceOfBefore()
        if isClaimedElsewhere { #expect(await Self.found(Self.other, by: eve, in: ring) == .ok) }
        let item = EntryKey(.items, EntryID(high: 4, low: 4))
        var forged = device
        forged.edit(Self.list, item, [.set(.name, .string("Beer"))], now: 2)
        let answer = await Self.gateway(ring).answer(forged.request([Self.list]), of: eve)
        #expect(answer.documents.map(\.status) == [.staleReplica])
        device.edit(Self.list, item, [.set(.name, .string("Milk"))], now: 2)
        #expect(await device.sync(Self.list, with: Self.gateway(ring)).status == .ok)
        #expect(ring.document(Self.list)?.list.items.map(\.name) == ["Milk"])
    }

    @Test("A device secures its id by a sync that pushes nothing")
    func pulled() async throws {
        var device = try await deviceOfBefore()
        #expect(await device.sync(Self.list, with: Self.gateway(ring)).status == .ok)
        #expect(await Self.found(Self.other, by: eve, in: ring) == .staleReplica)
    }

    @Test("A push waits while its claim cannot be stored")
    func unconfirmed() async {
        ring.isWritable(.replicaClaims(Self.old), false)
        #expect(await Self.found(Self.list, by: ada, in: ring) == .notConfirmed)
        #expect(ring.document(Self.list) == nil)
        ring.isWritable(.replicaClaims(Self.old), true)
        #expect(await Self.found(Self.list, by: ada, in: ring) == .ok)
    }

    @Test("An id that names another account cannot be claimed, even where that is no member")
    func named() async throws {
        try await GatewayHarness.run { [eve] harness in
            let bobs = ReplicaID(of: try await harness.register("bob").user, random: 1)
            let status = await Self.found(Self.list, by: eve, as: bobs, in: harness.ring)
            #expect(status == .staleReplica)
        }
    }

    @Test("The history shows such a push as its author's edit, not as a returned one")
    func history() async throws {
        try await GatewayHarness.run { harness in
            let (token, user) = try await harness.register("ada")
            let ada = Caller(user: user, username: "ada")
            #expect(await Self.found(Self.list, by: ada, in: harness.ring) == .ok)
            let path = "/v1/lists/\(Self.list.hex)/history"
            let changes = try await harness.send("GET", path, token: token).array("changes")
            #expect(Set(changes.map { $0["by"] as? String }) == ["ada"])
            #expect(changes.compactMap { $0["returnedBy"] as? String } == [])
        }
    }
}
