import Bus
import GatewayDocuments
import ListCRDT
import Logging
import Observability
import Redis
import Ring
import Testing

@Suite("Writes beside a service of the last release")
struct RollingUpgradeTests {
    private static let editor = ReplicaID(rawValue: 9)
    private static let lastRelease = "0.6.0-dev (4c8ab94)"
    private let list = DocumentID(high: 7, low: 7)
    private let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    private func add(_ details: [FieldChange], number: UInt64) -> Submission {
        var document = Document(kind: .list)
        let dot = Dot(ReplicaID(rawValue: number), 1)
        let delta = document.edit(
            EntryKey(.items, EntryID(dot: dot)), [.set(.name, .string("bins"))] + details, dot: dot,
            stamp: Stamp(time: 1, replica: dot.replica))
        return Submission(
            author: .zero, username: "ada", replica: dot.replica, trace: 0,
            writes: [.init(document: list, delta: delta)])
    }

    /// Adds an item, and edits it as a device does.
    private func edit(_ changes: [FieldChange], on list: DocumentID) -> Submission.Write {
        var document = Document(kind: .list)
        let key = EntryKey(.items, EntryID(dot: Dot(Self.editor, 1)))
        var delta = Delta(kind: .list)
        for (number, changes) in zip(UInt64(1)..., [[.set(.name, .string("milk"))], changes]) {
            let stamp = Stamp(time: number, replica: Self.editor)
            delta.merge(
                document.editCounting(key, changes, dot: Dot(Self.editor, number), stamp: stamp))
        }
        return Submission.Write(document: list, delta: delta)
    }

    private func announce(_ role: String, version: String, to redis: RedisClient) async throws {
        let facts = OwnFacts()
        facts.note { $0.version = version }
        try await Presence(
            ServiceIdentity(role: role, instance: role), address: { "" }, facts: facts,
            redis: redis, readiness: Readiness(), logger: logger
        ).announce()
    }

    @Test("A chore's progress is written only once its gateways are gone, and other edits at once")
    func progress() async throws {
        try await GatewayHarness.run { gateway in
            let store = RollingUpgradeStore(
                gateway.ring, redis: gateway.redis, logger: logger, patience: .zero)
            let tick = add([.set(.progress, .string("2027-01-04"))], number: 1)
            try await announce("gateway", version: Self.lastRelease, to: gateway.redis)
            #expect(await store.write(tick).map(\.status) == [.unconfirmed])
            #expect(await store.write(add([], number: 2)).map(\.status) == [.committed])
            #expect(gateway.ring.document(list)?.list.items.count == 1)

            try await announce("gateway", version: Release.description, to: gateway.redis)
            try await announce("bridge", version: Self.lastRelease, to: gateway.redis)
            #expect(await store.write(tick).map(\.status) == [.committed])
            #expect(gateway.ring.document(list)?.list.items.count == 2)
        }
    }

    @Test(
        "An item leaves its list only once no service that reads items is left, and other lists are edited meanwhile",
        arguments: ["gateway", "bridge", "sync-batcher", "storage-replica"])
    func leaving(role: String) async throws {
        let leaving: [[FieldChange]] = [
            [.removal], [.replacement], [.set(.list, .string(list.hex)), .countsNoEdit],
            [.set(.visited, .bytes(list.bytes))],
            [.set(.withdrawn, .bool(true)), .set(.kept, .bool(true)), .countsNoEdit],
        ]
        let writes = (leaving + [[.set(.checked, .bool(true))]]).enumerated().map {
            edit($1, on: DocumentID(high: 8, low: UInt64($0)))
        }
        let all = Submission(
            author: .zero, username: "ada", replica: Self.editor, trace: 0, writes: writes)
        try await GatewayHarness.run { gateway in
            let store = RollingUpgradeStore(
                gateway.ring, redis: gateway.redis, logger: logger, patience: .zero)
            for old in [role, "ring-router"] {
                try await announce(old, version: Self.lastRelease, to: gateway.redis)
            }
            let held = [WriteResult.Status](repeating: .unconfirmed, count: leaving.count)
            #expect(await store.write(all).map(\.status) == held + [.committed])
            #expect(writes.dropLast().allSatisfy { gateway.ring.document($0.document) == nil })

            try await announce(role, version: Release.description, to: gateway.redis)
            #expect(await store.write(all).allSatisfy { $0.status == .committed })
        }
    }
}
