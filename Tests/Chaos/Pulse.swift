internal import Synchronization

/// Collects what all devices report during a run: when each was acknowledged, and how often they
/// met which trouble.
package final class Pulse: Sendable {
    package struct Counts: Sendable {
        package var acknowledged = 0
        package var setbacks = 0
        package var clockAhead = 0
        package var cuts = 0
        package var drops = 0
    }

    /// An acknowledgement, and the device that got it.
    package typealias Beat = (at: ContinuousClock.Instant, device: Int)

    private struct State {
        var counts = Counts()
        var beats: [Beat] = []
        var violations: [Violation] = []
        var latencies: [Duration] = []
        var remark: String?
    }

    private let state = Mutex(State())
    private let start = ContinuousClock.now

    package init() {}

    package var counts: Counts { state.withLock { $0.counts } }

    /// Milliseconds since the run began.
    package var moment: Int { Self.milliseconds(start.duration(to: .now)) }

    func beat(_ device: Int, acknowledged: Int) {
        state.withLock {
            $0.counts.acknowledged += acknowledged
            $0.beats.append((.now, device))
        }
    }

    func count(_ change: (inout Counts) -> Void) { state.withLock { change(&$0.counts) } }

    func report(_ violation: Violation) { state.withLock { $0.violations.append(violation) } }

    func takeViolations() -> [Violation] {
        state.withLock { state in
            defer { state.violations = [] }
            return state.violations
        }
    }

    func note(latency: Duration) { state.withLock { $0.latencies.append(latency) } }

    /// The 99th percentile of the syncs since the last call, in milliseconds.
    func takeLatency() -> Double {
        let all = state.withLock { state in
            defer { state.latencies = [] }
            return state.latencies.sorted()
        }
        return all.isEmpty ? 0 : all[all.count * 99 / 100] / .milliseconds(1)
    }

    /// Keeps what a fault has measured, for its evidence.
    func remark(_ text: String) { state.withLock { $0.remark = text } }
    func takeRemark() -> String? { state.withLock { $0.remark.take() } }

    // MARK: - Recovery

    /// How the devices fared from the injection of a fault on. A "pulse" is the moment at which
    /// half of them have been acknowledged since the last pulse.
    package struct Recovery: Sendable {
        /// The time from the healing to the first pulse after it, in milliseconds. Nil if there was
        /// none.
        package let recoveredAfter: Int?
        /// The longest time without a pulse while the devices had edits to send, in milliseconds.
        package let longestPause: Int

        /// - Parameter stopped: when the devices stopped editing. A pause that no pulse has ended
        ///   lasts until then.
        package init(
            _ beats: [Beat], injected: ContinuousClock.Instant, healed: ContinuousClock.Instant,
            stopped: ContinuousClock.Instant, devices: Int
        ) {
            let all = pulses(beats.filter { $0.at > injected }, devices)
            let after = pulses(beats.filter { $0.at > healed }, devices)
            let marks = [injected] + all
            let ends = all + [max(stopped, marks[marks.count - 1])]
            recoveredAfter = after.first.map { milliseconds(healed.duration(to: $0)) }
            longestPause = zip(marks, ends).map { milliseconds($0.duration(to: $1)) }.max() ?? 0
        }
    }

    /// Reports on all beats since the last report.
    func recovery(
        injected: ContinuousClock.Instant, healed: ContinuousClock.Instant,
        stopped: ContinuousClock.Instant, devices: Int
    ) -> Recovery {
        let beats = state.withLock { state in
            defer { state.beats = [] }
            return state.beats
        }
        return Recovery(
            beats, injected: injected, healed: healed, stopped: stopped, devices: devices)
    }

    /// The moments at which half of the devices have been acknowledged since the moment before.
    private static func pulses(_ beats: [Beat], _ devices: Int) -> [ContinuousClock.Instant] {
        var heard: Set<Int> = []
        return beats.compactMap { beat in
            heard.insert(beat.device)
            guard heard.count * 2 >= devices else { return nil }
            heard = []
            return beat.at
        }
    }

    static func milliseconds(_ duration: Duration) -> Int {
        Int(
            duration.components.seconds * 1_000 + duration.components.attoseconds
                / 1_000_000_000_000_000)
    }
}
