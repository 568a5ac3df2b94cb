internal import Synchronization

/// Gives up a connection that is not made quickly, and tries a new one.
///
/// While a server restarts, a NAT may send a connection's first packet nowhere, and then does the
/// same with all its retransmissions. Only a connection from another port gets through. Each attempt
/// may take twice as long as the last, so that slow links connect too.
package final class ConnectAttempts: Sendable {
    /// An attempt was not connected within its limit, so nothing was sent.
    package struct TimedOut: Error {
        package init() {}
    }

    /// For the name's resolution and all handshakes together.
    package static let limits: [Duration] = [.seconds(2), .seconds(4), .seconds(8), .seconds(16)]

    /// The step of a first attempt. It rises if the link has proved slow.
    private let first = Atomic(0)
    private let now: @Sendable () -> ContinuousClock.Instant

    package init(now: @escaping @Sendable () -> ContinuousClock.Instant = { .now }) {
        self.now = now
    }

    /// Repeats `attempt` while it throws `TimedOut` and time is left.
    ///
    /// - Parameter attempt: gets an index into `limits`, and the time that is left.
    package func run<Value>(
        within patience: Duration, _ attempt: (_ step: Int, _ left: Duration) async throws -> Value
    ) async throws -> Value {
        let deadline = now() + patience
        let start = first.load(ordering: .relaxed)
        var step = start
        while true {
            let began = now()
            do {
                let value = try await attempt(step, max(.zero, deadline - began))
                if step > start {
                    let took = now() - began
                    let enough = Self.limits[..<step].firstIndex { took < $0 } ?? step
                    first.store(enough, ordering: .relaxed)
                }
                return value
            } catch is TimedOut where now() < deadline {
                try Task.checkCancellation()
                step = min(step + 1, Self.limits.count - 1)
            }
        }
    }
}
