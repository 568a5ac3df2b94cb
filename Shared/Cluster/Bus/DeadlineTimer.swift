internal import Observability
internal import Synchronization

/// Wakes one waiting loop when the earliest of several deadlines has come. It costs nothing while
/// no deadline is set.
///
/// It may fire too early. The loop must check which deadlines have passed, and set the timer again
/// for the next one.
package final class DeadlineTimer: Sendable {
    /// While a deadline is set, the timer fires at least this often, in milliseconds. So it notices
    /// when the clock was put forward.
    private static let pauseMax: UInt64 = 1_000

    private struct State {
        var firesAt = UInt64.max
        var cancel: @Sendable () -> Void = {}
    }

    private let state = Mutex(State())
    private let signal = AsyncSignal()

    package init() {}

    /// Sets a deadline in milliseconds of `BusClock`. It has no effect if an earlier one is
    /// set.
    package func set(at milliseconds: UInt64) {
        state.withLock { state in
            guard milliseconds < state.firesAt else { return }
            let now = BusClock.now
            let pause = min(milliseconds - min(now, milliseconds), Self.pauseMax)
            state.cancel()
            state.firesAt = min(milliseconds, now + pause)
            state.cancel = ServiceThread.shared.schedule(after: .milliseconds(pause)) {
                [weak self] in self?.fire()
            }
        }
    }

    /// Sets a deadline when the clock shows the next whole multiple of `interval`, like
    /// `ServiceThread.sleep(untilNext:)`.
    package func set(atNext interval: Duration) {
        let pause = ServiceThread.pause(untilNext: interval) / .milliseconds(1)
        set(at: BusClock.now + UInt64(pause) + 1)
    }

    private func fire() {
        state.withLock { $0 = State() }
        signal.raise()
    }

    /// Waits until the timer fires. False when the waiting task is cancelled. Only one task may
    /// wait.
    package func wait() async -> Bool { await signal.wait() }
}
