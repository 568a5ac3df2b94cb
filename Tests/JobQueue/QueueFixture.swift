import JobQueue
import Logging
import Redis
import ServiceLifecycle
import Synchronization
import TestSupport

/// A job queue on a private Redis, whose clock only the test moves.
struct QueueFixture: Sendable {
    let server: RedisServer
    let redis: RedisClient
    let queue: JobQueue
    let clock: TestClock
    let options = WorkerOptions(name: "worker")

    func add(_ jobs: [NewJob]) async throws -> [String] { try await queue.add(jobs) }
    func add(_ job: NewJob) async throws -> String { try await queue.add(job) }
    func refuses(_ jobs: [NewJob]) async -> Bool { (try? await queue.add(jobs)) == nil }
    func counts() async throws -> JobCounts { try await queue.counts() }
    func job(_ id: String) async throws -> Job? { try await queue.job(id) }

    func take(_ count: Int, token: String = "test:1") async throws -> ExchangeReply {
        try await queue.exchange(Exchange(finishes: [], take: count, token: token), options)
    }

    func finish(
        _ jobs: [Job], _ outcome: JobOutcome, token: String = "test:1", chance: Double = 0,
        thenTake count: Int = 0
    ) async throws -> ExchangeReply {
        let finishes = jobs.map {
            JobFinish($0, JobTicket(id: $0.id, token: token), outcome, chance: chance)
        }
        return try await queue.exchange(
            Exchange(finishes: finishes, take: count, token: token), options)
    }

    /// Looks for stalled jobs at once, instead of when the interval since the last time is over.
    func recover(_ options: WorkerOptions) async throws -> [String] {
        try await send("DEL", queue.keys.base + "stalled-check")
        return try await queue.recoverStalled(options)
    }

    @discardableResult
    func send(_ name: String, _ arguments: String...) async throws -> RedisValue {
        try await redis.send(RedisCommand(name, arguments: arguments.map(RedisArgument.string)))
    }

    func score(of member: String, in set: String) async throws -> Double? {
        try await send("ZSCORE", set, member).string.flatMap(Double.init)
    }

    /// The fields of each event, joined by spaces.
    func events() async throws -> [String] {
        try await send("XRANGE", queue.keys.events, "-", "+").array?.map { entry in
            entry.array?.last?.array?.compactMap(\.string).joined(separator: " ") ?? ""
        } ?? []
    }
}

final class TestClock: Sendable {
    private let milliseconds = Mutex<UInt64>(1_800_000_000_000)

    var now: UInt64 { milliseconds.withLock { $0 } }
    func advance(by step: UInt64) { milliseconds.withLock { $0 += step } }
}

let quiet = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

/// Bull's own client logs in as one of these.
private let shippedUsers = Task { try await RedisUsers.lines() }

/// - Parameter time: the queue's clock; nil means the test's own.
func withQueue(
    _ serverOptions: RedisServer.Options = .init(), events: JobQueue.Events = .all,
    time: (@Sendable () -> UInt64)? = nil, _ body: (QueueFixture) async throws -> Void
) async throws {
    var serverOptions = serverOptions
    serverOptions.users = try await shippedUsers.value
    let server = try await RedisServer.started(serverOptions)
    try await withService(
        try RedisClient(RedisConfiguration(url: server.url), name: "test", logger: quiet)
    ) { redis in
        let clock = TestClock()
        let queue = try JobQueue(
            redis: redis, name: "test", events: events, now: time ?? { clock.now })
        try await body(QueueFixture(server: server, redis: redis, queue: queue, clock: clock))
    }
}

/// Runs a service while `body` runs, and cancels it afterwards.
func withService<S: Service, Result: Sendable>(
    _ service: S, _ body: (S) async throws -> Result
) async throws -> Result {
    try await withThrowingTaskGroup(of: Void.self) { group in
        group.addTask { try await service.run() }
        let result = try await body(service)
        group.cancelAll()
        return result
    }
}
