import Dispatch
import NIOCore
import Observability
import Testing

@Suite("Where a request runs", .timeLimit(.minutes(1)))
struct RequestExecutorTests {
    private var isOnLoop: Bool { ServiceThread.shared.loop.inEventLoop }

    @Test("It leaves the event loop for good once its data adds up, and so do its child tasks")
    func leaving() async throws {
        try await RequestExecutor.run {
            await RequestExecutor.add(weight: RequestExecutor.loopWeightMax)
            #expect(isOnLoop)
            await RequestExecutor.add(weight: 1)
            #expect(!isOnLoop)
            try await ServiceThread.shared.sleep(for: .milliseconds(1))
            async let isChildOnLoop = isOnLoop
            #expect(await !isChildOnLoop && !isOnLoop)
        }
    }

    @Test(
        "No task goes on with heavy work on the loop, however its threads and siblings are scheduled"
    )
    func always() async {
        @Sendable func stays() async -> Bool {
            await RequestExecutor.add(weight: 12 << 20)
            return isOnLoop
        }
        for _ in 0..<300 {
            await RequestExecutor.run {
                async let sibling = stays()
                let both = await [stays(), sibling]
                #expect(both == [false, false])
            }
        }
    }

    @Test("Lighter requests finish while the heaviest holds its thread")
    func besideHeavy() async {
        let release = DispatchSemaphore(value: 0)
        defer { release.signal() }
        RequestExecutor.dispatch(weight: 12 << 20) { release.wait() }
        #expect(await RequestExecutor.run { isOnLoop })
        #expect(await RequestExecutor.run(weight: 1 << 20) { !isOnLoop })
    }
}
