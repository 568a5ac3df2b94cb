import Synchronization

/// Holds requests to the ring back and answers them in rounds, to show which of them wait for others.
///
/// A round ends once it has as many requests as expected, so no timing decides whether a test passes.
final class RingRounds: Sendable {
    private typealias Request = @Sendable () -> Void

    /// Nil while nothing is counted.
    private let waiting = Mutex<[Request]?>(nil)

    /// Carries out a request now, or with the next round.
    func enter(_ request: @escaping @Sendable () -> Void) {
        let isHeld = waiting.withLock { $0?.append(request) != nil }
        if !isHeld { request() }
    }

    /// Returns the result of `work`, and how many requests each of its rounds had.
    func count<Output: Sendable>(
        expecting expected: [Int], _ work: @escaping @Sendable () async throws -> Output
    ) async throws -> (Output, rounds: [Int]) {
        waiting.withLock { $0 = [] }
        defer { for request in waiting.withLock({ $0.take() }) ?? [] { request() } }
        let isDone = Mutex(false)
        let working = Task {
            defer { isDone.withLock { $0 = true } }
            return try await work()
        }
        var rounds: [Int] = []
        while true {
            let wanted = expected.dropFirst(rounds.count).first
            if let wanted {
                try await wait(upTo: .seconds(10)) { waitingCount >= wanted }
            } else {
                try await wait(upTo: .seconds(60)) { waitingCount > 0 || isDone.withLock { $0 } }
                // An unexpected round fails the test anyway. This only makes the report exact.
                if waitingCount > 0 { try await Task.sleep(for: .milliseconds(200)) }
            }
            let round = waiting.withLock { waiting in
                defer { waiting = [] }
                return waiting ?? []
            }
            if round.isEmpty { return (try await working.value, rounds) }
            rounds.append(round.count)
            for request in round { request() }
        }
    }

    private var waitingCount: Int { waiting.withLock { $0?.count ?? 0 } }

    private func wait(upTo limit: Duration, until isOver: () -> Bool) async throws {
        let deadline = ContinuousClock.now + limit
        while !isOver(), .now < deadline { try await Task.sleep(for: .milliseconds(1)) }
    }
}
