import ListCRDT
import ReplicaStore
import TestSupport
import Testing

@Suite("Connections that are not made at once")
struct ConnectTests {
    private static let endpoints = "HTTP/1.1 200 OK\r\nContent-Length: 12\r\n\r\n{\"live\":\"x\"}"
    private static let notFound = "HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n"

    /// Drops the client's packets until it tries from a second port, and then answers.
    private func afterLostPackets(
        answer: String, _ client: @escaping @Sendable (Int) async throws -> String
    ) async throws -> String {
        let listener = try SilentListener()
        let filler = try RawSocket(listener.port)
        try #require(await filler.wait(until: .writing, by: .now + .seconds(10)))
        async let outcome = client(listener.port)
        var tried: Set<String> = []
        try await eventually(every: .milliseconds(100), "a second attempt is made") {
            tried.formUnion(try listener.unanswered())
            return tried.count > 1
        }
        try await listener.takeRequest(answer: answer)
        return try await outcome
    }

    /// The code of the error with which a live connection ends.
    private static func follow(at port: Int) async -> String {
        let live = LiveConnection(address: "ws://127.0.0.1:\(port)/v1/live", token: "")
        do { try await live.run(following: .zero, since: Context()) { _ in } } catch {
            return DeviceError(explaining: error).code
        }
        return ""
    }

    @Test("A request whose connection gets no answer is sent on a new one")
    func request() async throws {
        let live = try await afterLostPackets(answer: Self.endpoints) {
            try await GatewayClient(server: "http://127.0.0.1:\($0)").liveAddress()
        }
        #expect(live == "x")
    }

    @Test("A live connection that gets no answer is made anew")
    func live() async throws {
        let code = try await afterLostPackets(answer: Self.notFound) { await Self.follow(at: $0) }
        #expect(code == "live_refused")
    }

    @Test("A live connection that is accepted but never upgraded is made anew")
    func upgrade() async throws {
        let listener = try SilentListener()
        // A child task that never ends would keep a failed test from ending.
        let code = Task { [port = listener.port] in await Self.follow(at: port) }
        try await listener.takeRequest(answer: "")
        try await listener.takeRequest(answer: Self.notFound)
        #expect(await code.value == "live_refused")
    }

    /// A link with a clock of its own.
    private final class Link: Sendable {
        private let clock: TestClock
        private let attempts: ConnectAttempts

        init() {
            let (clock, start) = (TestClock(0), ContinuousClock.now)
            self.clock = clock
            attempts = ConnectAttempts { start + .milliseconds(clock.now) }
        }

        /// Returns how many seconds it took.
        ///
        /// - Parameter outage: attempts that begin within so many seconds are never answered.
        func connect(taking seconds: Int, outage: Int = 0) async throws -> Int {
            let start = clock.now
            try await attempts.run(within: .seconds(30)) { step, left in
                let limit = Int(min(ConnectAttempts.limits[step], left) / .seconds(1))
                let isMade = seconds < limit && Int(clock.now - start) >= outage * 1_000
                clock.advance(Int64(isMade ? seconds : limit) * 1_000)
                if !isMade { throw ConnectAttempts.TimedOut() }
            }
            return Int(clock.now - start) / 1_000
        }
    }

    @Test("A slow link connects, and from then on at the first attempt", arguments: [3, 7, 15])
    func slow(seconds: Int) async throws {
        let link = Link()
        #expect(try await link.connect(taking: seconds) < 2 * seconds)
        #expect(try await link.connect(taking: seconds) == seconds)
    }

    @Test("An outage does not make a link count as slow, and attempts end with the patience")
    func outage() async throws {
        let link = Link()
        #expect(try await link.connect(taking: 0, outage: 10) == 14)
        #expect(try await link.connect(taking: 0, outage: 1) == 2)
        await #expect(throws: ConnectAttempts.TimedOut.self) {
            try await link.connect(taking: 0, outage: 30)
        }
    }

    @Test("A request that may have been sent is not repeated")
    func sent() async {
        var count = 0
        await #expect(throws: TestSupportError.self) {
            try await ConnectAttempts().run(within: .seconds(30)) { _, _ in
                count += 1
                throw TestSupportError("the connection broke")
            }
        }
        #expect(count == 1)
    }
}
