import Dispatch
import Synchronization

/// Keeps track of the services that still run, and makes sure that a stop ends. When the time limit
/// has passed it reports the service that is late; after a further grace period it gives up.
///
/// Its timers run on Dispatch, because Swift's cooperative pool itself may be what hangs.
final class ShutdownWatch: Sendable {
    private struct State {
        /// In the order of their start. They are stopped in reverse order.
        var running: [String]
        var overdue: String?
        var isStopping = false
    }

    private let state: Mutex<State>

    init(names: [String]) {
        state = Mutex(State(running: names))
    }

    /// The service that the stop was waiting for when the time limit passed.
    var overdue: String? { state.withLock { $0.overdue } }
    var isStopping: Bool { state.withLock { $0.isStopping } }

    func ended(_ name: String) {
        state.withLock { state in
            state.running.lastIndex(of: name).map { _ = state.running.remove(at: $0) }
        }
    }

    /// Starts the timers. `late` is called with the service that the others wait for, and `giveUp`
    /// with all services that still run although they were cancelled.
    func stopping(
        limit: Duration, grace: Duration,
        late: @escaping @Sendable (String) -> Void, giveUp: @escaping @Sendable ([String]) -> Void
    ) {
        guard
            state.withLock({ state in
                defer { state.isStopping = true }
                return !state.isStopping
            })
        else { return }
        after(limit) { [self] in
            let name = state.withLock { state in
                state.overdue = state.running.last
                return state.overdue
            }
            if let name { late(name) }
        }
        after(limit + grace) { [self] in
            let names = state.withLock { $0.running }
            if !names.isEmpty { giveUp(names) }
        }
    }

    private func after(_ delay: Duration, _ work: @escaping @Sendable () -> Void) {
        let (seconds, attoseconds) = delay.components
        let nanoseconds = Double(seconds) * 1e9 + Double(attoseconds) / 1e9
        DispatchQueue.global().asyncAfter(
            deadline: .now() + .nanoseconds(Int(nanoseconds)), execute: work)
    }
}
