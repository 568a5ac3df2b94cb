import Bus
import JobQueue
import ListCRDT
import Logging
import Redis
import Ring
import ServiceLifecycle
import SyncBatcher
import Synchronization
import TestSupport
import Testing
import ZeroMQ

@Suite("Committed changes, from a real queue to a real bridge's socket", .timeLimit(.minutes(1)))
struct ChangePublisherTests {
    private static let list = DocumentID(high: 1, low: 2)

    private final class Heard: Sendable {
        let changes = Mutex<[LiveChange]>([])
    }

    private static func change(_ name: String, trace: UInt64) -> LiveChange {
        let replica = ReplicaID(rawValue: trace)
        var document = Document(kind: .list)
        let delta = document.edit(
            EntryKey(.items, EntryID(dot: Dot(replica, 1))), [.set(.name, .string(name))],
            dot: Dot(replica, 1), stamp: Stamp(time: 1 << 16, replica: replica))
        return LiveChange(
            document: list, author: .zero, username: "ana", atMilliseconds: 1, trace: trace,
            delta: delta)
    }

    @Test("Bridges and people are told all of them, and a job that cannot be read spoils no other")
    func announced() async throws {
        let changes = [Self.change("milk", trace: 1), Self.change("bread", trace: 2)]
        let garbled = NewJob(name: SyncJob.name, data: "{}")
        // Version 0.1.0 left such jobs in the queue.
        let push = NewJob(
            name: "push",
            data: #"{"from":"gateway-1","by":"ana","documents":"","traces":"","body":"AQE="}"#)
        let jobs = try changes.map { change in
            NewJob(name: SyncJob.name, data: try SyncJob(changes: [change]).json())
        }
        let heard = Heard()
        try await withWorker { redis, queue, bridge in
            let listening = Task {
                for await frames in bridge.messages {
                    guard let change = try? LiveChange(frames: frames) else { continue }
                    heard.changes.withLock { $0.append(change) }
                }
            }
            // A subscription takes a moment to reach the publisher.
            let first = Self.change("eggs", trace: 3)
            try await eventually("the bridge hears of changes") {
                let data = try SyncJob(changes: [first]).json()
                _ = try await queue.add([NewJob(name: SyncJob.name, data: data)])
                return heard.changes.withLock { !$0.isEmpty }
            }
            _ = try await queue.add([jobs[0], garbled, push, jobs[1]])
            try await eventually("the bridge has heard of all") {
                heard.changes.withLock { heard in changes.allSatisfy(heard.contains) }
            }
            try await eventually("two jobs have failed") { try await queue.counts().failed == 2 }
            try await eventually("people are told, too") {
                let entries = try await redis.send(
                    RedisCommand("XRANGE", "larder:changes", "-", "+")
                ).array
                let words = entries?.compactMap { $0.array?.last?.array?.compactMap(\.string) }
                let told = words?.flatMap { $0 } ?? []
                return told.contains("milk: name milk") && told.contains("bread: name bread")
            }
            listening.cancel()
        }
    }

    private func withWorker(
        _ body: (RedisClient, JobQueue, ZeroMQSubscriber) async throws -> Void
    ) async throws {
        let quiet = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let server = try await RedisServer.started()
        let redis = RedisClient(
            try RedisConfiguration(url: server.url), name: "test", logger: quiet)
        let sender = BusSender(redis: redis, instance: "batcher", logger: quiet)
        let bridges = try Bridges(logger: quiet)
        let bridge = try ZeroMQSubscriber(bind: "tcp://127.0.0.1:*", logger: quiet)
        bridge.subscribe(prefix: LiveChange.topic(of: Partition(of: Self.list)))
        bridges.connect(to: [bridge.endpoint])
        let changes = ChangePublisher(sender: sender, bridges: bridges, logger: quiet)
        let queue = try JobQueue(redis: redis, name: SyncJob.queue)
        let worker = JobWorker(
            queue: queue, options: WorkerOptions(name: "batcher"), logger: quiet
        ) { changes.handle($0) }
        let services: [any Service] = [redis, sender, bridges.plain, bridge, worker]
        let group = ServiceGroup(services: services, logger: quiet)
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            tasks.addTask { try await group.run() }
            do { try await body(redis, queue, bridge) } catch {
                await group.triggerGracefulShutdown()
                throw error
            }
            await group.triggerGracefulShutdown()
            try await tasks.waitForAll()
        }
        try await server.stop()
    }
}
