internal import GatewayHTTP
package import Ring

/// Collects pushes into waves: batches that are sent together. Pure: the caller keeps the time and
/// reports it by `expire(_:)` and `endLinger(after:)`.
///
/// Only one wave is on its way at a time. Pushes that arrive meanwhile wait and form the next one,
/// so a lone push leaves at once, and waves grow with the load. Clients often push again right
/// after an answer. So the next wave waits for them for a moment (it lingers). It leaves when
/// enough submissions have come: four fifths of the number in the last wave and behind it.
package struct PushBatcher {
    /// Pushes that are sent together. Submissions (the pushes of one request) are numbered in the
    /// order of their arrival.
    package struct Wave: Sendable, Equatable {
        package let submissions: Range<Int>
        package let pushes: [MessagePart]
    }

    private var pushes: [MessagePart] = []
    private var bytes = 0
    /// The submissions that wait for the next wave.
    private var waiting = 0..<0
    /// The submissions of the wave that is on its way, and how many of them have no answer yet.
    private var onWay = 0..<0
    private var unanswered = 0
    /// The next wave lingers until this many submissions are waiting.
    private var expected = 0

    package init() {}

    /// Whether the next wave can leave now.
    package var isReady: Bool { !waiting.isEmpty && unanswered == 0 && waiting.count >= expected }

    /// The submissions of the last wave, if the next wave is lingering after it. Nil if it is not.
    package var lingersAfter: Range<Int>? {
        unanswered == 0 && waiting.count < expected ? onWay : nil
    }

    /// Queues the pushes of one submission and returns its number. Returns nil, and queues nothing,
    /// if the queue is full.
    package mutating func add(_ more: [MessagePart]) -> Int? {
        let size = more.reduce(0) { $0 + $1.payload.count }
        guard pushes.count + more.count <= GatewayLimits.pushesWaitingMax,
            bytes + size <= GatewayLimits.pushBytesWaitingMax
        else { return nil }
        pushes += more
        bytes += size
        defer { waiting = waiting.lowerBound..<waiting.upperBound + 1 }
        return waiting.upperBound
    }

    /// Takes all waiting pushes as the next wave. Nil if there are none, if the wave has to linger,
    /// or if another one is on its way.
    package mutating func leave() -> Wave? {
        guard isReady else { return nil }
        defer {
            (onWay, unanswered, expected) = (waiting, waiting.count, 0)
            (pushes, bytes, waiting) = ([], 0, waiting.upperBound..<waiting.upperBound)
        }
        return Wave(submissions: waiting, pushes: pushes)
    }

    /// To be called when a submission's result is known or nobody waits for it any more.
    package mutating func answer(_ submission: Int) {
        guard onWay.contains(submission), unanswered > 0 else { return }
        unanswered -= 1
        if unanswered == 0 { expected = (onWay.count + waiting.count) * 4 / 5 }
    }

    /// Ends the lingering after the wave with these submissions: the next wave may leave.
    package mutating func endLinger(after submissions: Range<Int>) {
        if submissions == onWay { expected = 0 }
    }

    /// Stops waiting for the answers to the wave with these submissions, because it took too long.
    package mutating func expire(_ submissions: Range<Int>) {
        if submissions == onWay { unanswered = 0 }
    }
}
