import Synchronization

/// Limits the connections that have not shown a token yet. If there are too many, the oldest one is
/// closed. So strangers who open connections cannot keep out people who have a token.
package final class UnauthenticatedConnections: Sendable {
    package static let placesMax = 2_000

    private struct Places {
        var next: UInt64 = 0
        /// All places before this one are free.
        var first: UInt64 = 0
        var taken: [UInt64: @Sendable () -> Void] = [:]
    }

    private let places = Mutex(Places())

    package init() {}

    /// - Parameter close: closes the connection. Called when newer ones need its place.
    package func enter(_ close: @escaping @Sendable () -> Void) -> UInt64 {
        let (place, pushedOut) = places.withLock { places -> (UInt64, (@Sendable () -> Void)?) in
            defer { places.next += 1 }
            places.taken[places.next] = close
            guard places.taken.count > Self.placesMax else { return (places.next, nil) }
            while places.taken[places.first] == nil { places.first += 1 }
            return (places.next, places.taken.removeValue(forKey: places.first))
        }
        pushedOut?()
        return place
    }

    package func leave(_ place: UInt64) {
        places.withLock { _ = $0.taken.removeValue(forKey: place) }
    }
}
