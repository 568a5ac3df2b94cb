internal import Synchronization

/// A value that is made when it is first needed, by any thread.
final class Lazy<Value: Sendable>: Sendable {
    #if hasFeature(Embedded)
        nonisolated(unsafe) private var stored: Value?  // guard: there is one thread

        func value(_ make: () -> Value) -> Value {
            let value = stored ?? make()
            stored = value
            return value
        }
    #else
        private let stored = Mutex<Value?>(nil)

        func value(_ make: () -> Value) -> Value {
            if let value = stored.withLock({ $0 }) { return value }
            let value = make()
            stored.withLock { $0 = value }
            return value
        }
    #endif
}
