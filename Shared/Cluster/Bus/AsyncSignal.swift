internal import Synchronization

/// Wakes one waiting loop. Signals raised while nobody waits are remembered as a single one.
package final class AsyncSignal: Sendable {
    private let stream: AsyncStream<Void>
    private let continuation: AsyncStream<Void>.Continuation

    package init() {
        (stream, continuation) = AsyncStream.makeStream(
            of: Void.self, bufferingPolicy: .bufferingNewest(1))
    }

    package func raise() { continuation.yield() }

    /// Ends the signals. One that was raised before is still delivered; then `wait` returns false.
    package func close() { continuation.finish() }

    /// Waits for a signal. False once closed, or when the waiting task is cancelled. Only one task
    /// may wait.
    package func wait() async -> Bool {
        var iterator = stream.makeAsyncIterator()
        return await iterator.next() != nil
    }
}
