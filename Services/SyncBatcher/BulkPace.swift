internal import Bus

/// How much of the bulk the ring gets at once, and how long it is left alone afterwards. Pure:
/// times are milliseconds of `BusClock`.
package struct BulkPace: Sendable, Equatable {
    /// For this long after an interactive edit, bulk yields to those that follow at once.
    private static let yieldingMilliseconds: UInt64 = 200
    /// For this long, one more is expected, which shall not wait for a large slice.
    private static let attentionMilliseconds: UInt64 = 5_000
    /// Such a slice holds up an edit hardly longer than another edit would.
    private static let smallSliceBytes = 4 << 10
    private static let restFactorMax = 5.0
    /// A ring that is slow because of other work would otherwise starve the bulk.
    private static let restMax = Duration.milliseconds(100)

    /// Bytes of a slice, as `BulkLine` counts them.
    package let sliceBytes: Int
    /// What a slice may take without a rest.
    private let free: Duration
    /// The rest, in multiples of what the slice took beyond that.
    private let restFactor: Double

    /// As fast as the ring goes, until it slows down.
    package static let full = BulkPace(
        sliceBytes: 256 << 10, free: .milliseconds(250), restFactor: 1)

    /// Between the edits of a person.
    package static let attentive = BulkPace(
        sliceBytes: 64 << 10, free: full.free, restFactor: full.restFactor)

    /// While people edit, bulk yields as much as its time allows: rests shrink from half of the time
    /// that gateways wait, and end at five sixths. Otherwise those would send all of it at once.
    ///
    /// - Parameter deadline: the earliest of what waits.
    /// - Parameter accounts: how many wait. Each gets a small slice, so that a few backlogs do not
    ///   wait as long as an import.
    package static func pace(lastEdit: UInt64?, deadline: UInt64, accounts: Int, now: UInt64)
        -> BulkPace
    {
        let left = Double(deadline - min(deadline, now)) / Double(BulkJob.waitMilliseconds)
        let ease = min(1, 3 * left - 0.5)
        guard let lastEdit, now < lastEdit + attentionMilliseconds, ease > 0 else { return .full }
        guard now < lastEdit + yieldingMilliseconds else { return .attentive }
        return BulkPace(
            sliceBytes: min(accounts * smallSliceBytes, full.sliceBytes), free: .zero,
            restFactor: ease * restFactorMax)
    }

    package func rest(after latency: Duration) -> Duration {
        min(max(.zero, latency - free) * restFactor, Self.restMax)
    }
}
