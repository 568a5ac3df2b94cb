/// How long a job waits before it is tried again. Stored as BullMQ's `backoff`.
package struct Backoff: Sendable, Hashable {
    package enum Growth: String, Sendable { case fixed, exponential }

    package let growth: Growth
    /// The wait after the first failure.
    package let milliseconds: UInt64
    /// Which part of a wait is random, from 0 (none) to 1 (all), so that jobs that failed together
    /// do not return together.
    package let jitter: Double

    /// The longest wait: one day.
    package static let millisecondsMax: UInt64 = 86_400_000

    package static let none = Backoff(.fixed, milliseconds: 0)

    package init(_ growth: Growth, milliseconds: UInt64, jitter: Double = 0) {
        self.growth = growth
        self.milliseconds = min(milliseconds, Self.millisecondsMax)
        self.jitter = jitter.isFinite ? min(max(jitter, 0), 1) : 0
    }

    /// The wait after the job's attempt number `attempt` has failed, counted from 1. `chance` is a
    /// random number in 0 ..< 1.
    package func wait(afterAttempt attempt: Int, chance: Double) -> UInt64 {
        let doublings = growth == .exponential ? min(max(attempt - 1, 0), 40) : 0
        let whole = Double(min(milliseconds << UInt64(doublings), Self.millisecondsMax))
        return UInt64(whole * (1 - jitter) + whole * jitter * min(max(chance, 0), 1))
    }
}

extension Backoff {
    var json: String? {
        guard milliseconds > 0 else { return nil }
        let kind = "\"type\":\"\(growth.rawValue)\",\"delay\":\(milliseconds)"
        return jitter > 0 ? "{\(kind),\"jitter\":\(jitter)}" : "{\(kind)}"
    }

    /// Reads `{type, delay, jitter}`, or a number, which means a fixed wait. A type that only its
    /// own client knows is treated as fixed.
    init(json: LooseJSON?) {
        let wait = json?["delay"] ?? json
        self.init(
            json?["type"]?.text.flatMap(Growth.init) ?? .fixed, milliseconds: wait?.count ?? 0,
            jitter: json?["jitter"]?.number ?? 0)
    }
}
