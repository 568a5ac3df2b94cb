import Bridge
import Bus
import ListCRDT
import Logging
import Ring
import SyncBatcher
import Synchronization
import TestSupport
import Testing
import ZeroMQ

@Suite(
    "How changes reach a bridge", .enabled(if: CurveKeyPair.isCurveSupported),
    .timeLimit(.minutes(1)))
struct ChangeInletTests {
    private final class Notes: Sendable {
        let instances = Mutex<[Instance]>([])
        let arrived = Mutex<[[[UInt8]]]>([])
        let reads = Atomic(0)
    }

    private static let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
    private static let list = DocumentID(high: 1, low: 1)

    private let notes = Notes()
    private let batcher: Bridges

    init() throws { batcher = try Bridges(logger: Self.logger) }

    /// A bridge whose shards say that Ana owns the list.
    private func makeBridge(isEncrypted: Bool = true) throws -> QuietBridge {
        let dot = Dot(ReplicaID(rawValue: 5), 1)
        var document = Document(kind: .list)
        let delta = document.edit(
            EntryKey(.members, QuietBridge.ana), [.set(.role, .int(Role.owner.rawValue))], dot: dot,
            stamp: Stamp(time: 1 << 16, replica: dot.replica))
        let keys = isEncrypted ? try CurveKeyPair.generate() : nil
        return try QuietBridge(changesKeys: keys) { [notes] _, _ in
            notes.reads.add(1, ordering: .relaxed)
            return ReadResult(.found, context: delta.context, delta: delta)
        }
    }

    private func announce(batchers: [String], gateways: Int = 0) {
        let all =
            batchers.map { ("sync-batcher", $0) } + (0..<gateways).map { ("gateway", "\($0)") }
        notes.instances.withLock {
            $0 = all.map { Instance(name: $0, role: $0, address: $1, sinceMilliseconds: 1) }
        }
    }

    /// Runs bridge and sync-batcher while Ana follows the list.
    private func following(
        at bridge: QuietBridge, _ body: (ChangeInlet) async throws -> Void
    ) async throws {
        let subscriber = bridge.subscriber
        let inlet = ChangeInlet(
            subscriber: subscriber, hub: bridge.hub, logger: Self.logger
        ) { [notes] in notes.instances.withLock { $0 } }
        try await withThrowingTaskGroup { [batcher, notes] tasks in
            tasks.addTask { try await subscriber.run() }
            tasks.addTask { try await batcher.encrypted.run() }
            tasks.addTask { try await batcher.plain.run() }
            tasks.addTask { await inlet.run() }
            tasks.addTask {
                for await frames in subscriber.messages {
                    notes.arrived.withLock { $0.append(frames) }
                }
            }
            defer { tasks.cancelAll() }
            try await bridge.connectAna(await bridge.session()) { device in
                device.say(#"{"follow":[{"list":"\#(Self.list.hex)"}]}"#)
                _ = await device.next()
                try await body(inlet)
            }
        }
    }

    private static func change(_ list: DocumentID, trace: UInt64) -> LiveChange {
        LiveChange(
            document: list, author: .zero, username: "bob", atMilliseconds: 1, trace: trace,
            delta: Delta(kind: .list))
    }

    /// Publishes changes of `others` and then one of the followed list, until that arrives.
    /// Returns the topics that have arrived with it.
    private func topics(beside others: [DocumentID] = [], at bridge: QuietBridge) async throws
        -> Set<String>
    {
        let subscriber = bridge.subscriber
        let address = ZeroMQAddress(endpoint: subscriber.endpoint, key: subscriber.publicKey)
        batcher.connect(to: [address.text])
        let trace = UInt64.random(in: 1...(.max))
        let changes = (others + [Self.list]).map { Self.change($0, trace: trace) }
        var topics: Set<String> = []
        try await eventually(within: .seconds(30), "the change arrives") {
            _ = batcher.publish(SyncJob(changes: changes))
            let arrived = try notes.arrived.withLock { $0 }
                .map { (topic: $0[0], change: try LiveChange(frames: $0)) }
                .filter { $0.change.trace == trace }
            topics = Set(arrived.map { String(decoding: $0.topic, as: UTF8.self) })
            return arrived.contains { $0.change.document == Self.list }
        }
        return topics
    }

    @Test(
        "Changes of lists that nobody follows do not arrive, not even those of the same partition")
    func unfollowed() async throws {
        announce(batchers: [batcher.address])
        let others = (2...2_000).map { DocumentID(high: 1, low: $0) }
        #expect(others.contains { Partition(of: $0) == Partition(of: Self.list) })
        let bridge = try makeBridge()
        try await following(at: bridge) { _ in
            let arrived = try await topics(beside: others, at: bridge)
            #expect(arrived == [LiveChange.topic(of: Self.list)])
        }
    }

    @Test("A sync-batcher that starts later gets through without anybody setting it up")
    func later() async throws {
        let bridge = try makeBridge()
        try await following(at: bridge) { inlet in
            await inlet.review()
            announce(batchers: [batcher.address])
            let arrived = try await topics(at: bridge)
            #expect(arrived == [LiveChange.topic(of: Self.list)])
        }
    }

    @Test("A sync-batcher without a key does not turn encryption off")
    func keyless() async throws {
        announce(batchers: [batcher.address, Instance.batcherAddress(key: nil, lost: 0)])
        let bridge = try makeBridge()
        try await following(at: bridge) { inlet in
            await inlet.review()
            let arrived = try await topics(at: bridge)
            #expect(arrived == [LiveChange.topic(of: Self.list)])
        }
    }

    @Test("A bridge that is open to other publishers takes changes in the clear, by partition")
    func plain() async throws {
        announce(batchers: [batcher.address])
        let bridge = try makeBridge(isEncrypted: false)
        try await following(at: bridge) { _ in
            let arrived = try await topics(at: bridge)
            #expect(arrived == [LiveChange.topic(of: Partition(of: Self.list))])
        }
    }

    @Test("Lists are read again if a gateway ends, or a sync-batcher drops changes or is missing")
    func signsOfLoss() async throws {
        let bridge = try makeBridge()
        func isRead(_ inlet: ChangeInlet) async -> Bool {
            await inlet.review()
            bridge.time.pass(.seconds(20))
            notes.reads.store(0, ordering: .relaxed)
            await bridge.hub.tellDigests()
            return notes.reads.load(ordering: .relaxed) > 0
        }
        let key = try CurveKeyPair.generate().publicKey
        try await following(at: bridge) { inlet in
            for (lost, gateways) in [(0, 2), (0, 1), (7, 1)] {
                announce(
                    batchers: [Instance.batcherAddress(key: key, lost: lost)], gateways: gateways)
                #expect(await isRead(inlet))
                #expect(await !isRead(inlet))
            }
            announce(batchers: [])
            for _ in 1...2 { #expect(await isRead(inlet)) }
        }
    }
}
