import Bus
import ListCRDT
import Logging
import Redis
import Ring
import ServiceLifecycle
import Synchronization
import TestSupport
import Testing

@Suite("A request that nobody answers", .timeLimit(.minutes(1)))
struct RequestClientTests {
    private static let document = DocumentID(high: 1, low: 2)
    private static let payload = ReadPayload(.list, .context)

    @Test("Each question ends at its own deadline, not before, the later asked first")
    func deadlines() async throws {
        try await withRequestClient { requestClient in
            let now = BusClock.now
            let answers = await withTaskGroup(of: (UInt64, ReadResult, UInt64).self) { group in
                for deadline in [now + 400, now + 100, now + 200] {
                    group.addTask {
                        let result = await requestClient.read(
                            Self.document, Self.payload, trace: 1, deadlineMilliseconds: deadline)
                        return (deadline, result, BusClock.now)
                    }
                }
                return await group.reduce(into: []) { $0.append($1) }
            }
            #expect(answers.count == 3)
            for (deadline, result, ended) in answers {
                #expect(result.status == .unreachable)
                #expect(ended >= deadline)
            }
        }
    }

    @Test("Questions asked together end together")
    func several() async throws {
        try await withRequestClient { requestClient in
            let answers = await withCheckedContinuation { continuation in
                requestClient.ask(3, deadlineMilliseconds: BusClock.now + 50) {
                    $0.count == 3
                } then: {
                    continuation.resume(returning: $0)
                }
            }
            #expect(answers == [nil, nil, nil])
        }
    }

    @Test(
        "When it stops, what is still open ends without an answer, and so does what is asked later")
    func stops() async throws {
        let answers = Mutex<[[[UInt8]?]]>([])
        let ask = { @Sendable (requestClient: RequestClient) in
            requestClient.ask(2, deadlineMilliseconds: BusClock.now + 3_600_000) { _ in
                true
            } then: { given in
                answers.withLock { $0.append(given) }
            }
        }
        let requestClient = try await withRequestClient { requestClient in
            ask(requestClient)
            #expect(answers.withLock { $0 }.isEmpty)
        }
        #expect(answers.withLock { $0 } == [[nil, nil]])
        ask(requestClient)
        #expect(answers.withLock { $0 } == [[nil, nil], [nil, nil]])
    }

    @discardableResult
    private func withRequestClient(_ body: @Sendable @escaping (RequestClient) async throws -> Void)
        async throws -> RequestClient
    {
        let server = try await RedisServer.started()
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let redis = RedisClient(
            try RedisConfiguration(url: server.url), name: "test", logger: logger)
        let sender = BusSender(redis: redis, instance: "asker", logger: logger)
        let requestClient = RequestClient(redis: redis, sender: sender, logger: logger)
        try await withThrowingTaskGroup(of: Void.self) { group in
            for service in [redis, sender, requestClient] as [any Service] {
                group.addTask { try await service.run() }
            }
            try await body(requestClient)
            group.cancelAll()
            try await group.waitForAll()
        }
        try await server.stop()
        return requestClient
    }
}
