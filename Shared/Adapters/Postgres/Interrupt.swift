import Dispatch
import Foundation
import Synchronization

/// Ends a wait on the connection's thread when the calling task is cancelled.
///
/// It shuts down the socket, so that `poll` returns at once and the connection counts as lost.
final class Interrupt: Sendable {
    private struct State {
        var socket: Int32?
        var operation: UInt64 = 0
        var isRaised = false
    }

    private let state = Mutex(State())
    private let serial = Atomic<UInt64>(0)
    private let wake = DispatchSemaphore(value: 0)

    var isRaised: Bool { state.withLock { $0.isRaised } }

    /// Returns a number for an operation, so that a cancellation that arrives after its end cannot
    /// hit the next one.
    func newOperation() -> UInt64 { serial.wrappingAdd(1, ordering: .relaxed).newValue }

    func begin(_ operation: UInt64) {
        state.withLock { state in
            state.operation = operation
            state.isRaised = Task.isCancelled
        }
    }

    func end() {
        state.withLock { state in
            state = State()
            while wake.wait(timeout: .now()) == .success {}
        }
    }

    func raise(for operation: UInt64) {
        state.withLock { state in
            guard state.operation == operation else { return }
            state.isRaised = true
            // This happens under the lock, so that the socket cannot have been closed and its
            // number reused for another file.
            if let socket = state.socket { shutdown(socket, Int32(SHUT_RDWR)) }
            wake.signal()
        }
    }

    /// Sets the socket to shut down. Call it with nil before the socket is closed.
    func watch(_ socket: Int32?) {
        state.withLock { state in
            state.socket = socket
            if let socket, state.isRaised { shutdown(socket, Int32(SHUT_RDWR)) }
        }
    }

    /// Blocks for the duration, or until a cancellation.
    func sleep(for duration: Duration) {
        _ = wake.wait(timeout: .now() + .milliseconds(Int(duration.milliseconds)))
    }
}
