internal import Bus

/// How much of the bulk the ring gets at once, and how long it is left alone afterwards. Pure:
/// times are milliseconds of `BusClock`.
package struct BulkPace: Sendable, Equatable {
    /// For this long after an interactive edit, more are expected.
    private static let attentionMilliseconds: UInt64 = 5_000

    /// Bytes of a slice, as `BulkLine` counts them.
    package let sliceBytes: Int
    /// What a slice may take without a rest.
    private let free: Duration
    /// The rest, in multiples of what the slice took beyond that.
    private let restFactor: Int

    /// While people edit: slices that hold up an edit hardly longer than another edit would.
    package static let yielding = BulkPace(sliceBytes: 4 << 10, free: .zero, restFactor: 2)
    /// As fast as the ring goes, until it slows down.
    package static let full = BulkPace(
        sliceBytes: 256 << 10, free: .milliseconds(250), restFactor: 1)

    /// Bulk yields for half of the time that its gateways wait. Otherwise they would send all of it
    /// to the ring at once.
    ///
    /// - Parameter deadline: the earliest of what waits.
    package static func pace(lastEdit: UInt64?, deadline: UInt64, now: UInt64) -> BulkPace {
        guard let lastEdit, now < lastEdit + attentionMilliseconds,
            now + BulkJob.waitMilliseconds / 2 < deadline
        else { return .full }
        return .yielding
    }

    package func rest(after latency: Duration) -> Duration {
        max(.zero, latency - free) * restFactor
    }
}
