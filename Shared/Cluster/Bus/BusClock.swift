internal import Foundation
internal import Logging
internal import Redis
internal import Synchronization

/// The clock for deadlines, which cross hosts whose own clocks may differ. It follows that of Redis,
/// which all services share. Until Redis has told its time, it is this machine's.
package enum BusClock {
    /// The clock is not adjusted for less than this, so that it runs evenly.
    private static let toleranceMilliseconds: Int64 = 100
    private static let skewMillisecondsMax: Int64 = 2_000

    /// Redis' time less `uptime`, which does not jump when this machine's clock is set. 0 if unknown.
    private static let offset = Atomic<Int64>(0)
    private static let wasAnswered = Atomic(false)
    private static let wasSkewed = Atomic(false)

    /// Milliseconds since 1970.
    package static var now: UInt64 {
        let offset = offset.load(ordering: .relaxed)
        return offset == 0 ? wallClockMilliseconds() : UInt64(clamping: uptime + offset)
    }

    /// Whether Redis has told its time, or has refused to.
    package static var isSet: Bool { wasAnswered.load(ordering: .acquiring) }

    /// By how much another clock is ahead, given its time now. 0 if that is too little to matter.
    package static func secondsAhead(_ milliseconds: UInt64) -> Int64 {
        let ahead = Int64(clamping: milliseconds) - Int64(clamping: now)
        return abs(ahead) > skewMillisecondsMax ? Int64((Double(ahead) / 1_000).rounded()) : 0
    }

    static var uptime: Int64 {
        var time = timespec()
        clock_gettime(CLOCK_BOOTTIME, &time)
        return Int64(time.tv_sec) * 1_000 + Int64(time.tv_nsec) / 1_000_000
    }

    /// Takes Redis' answer to `TIME`. If Redis refuses that command, this machine's clock stays in
    /// use.
    ///
    /// - Parameter asked: `uptime` before the command was sent.
    static func follow(_ reply: RedisValue, asked: Int64, logger: Logger) {
        defer { wasAnswered.store(true, ordering: .releasing) }
        let numbers = (reply.array ?? []).compactMap { $0.string.flatMap { Int64($0) } }
        guard numbers.count == 2 else { return }
        let told = numbers[0] * 1_000 + numbers[1] / 1_000
        let answered = uptime
        // Redis read its clock at some time between the two.
        let (least, most) = (told - answered, told - asked)
        let present = Int64(clamping: now) - answered
        let isRight =
            present >= least - toleranceMilliseconds && present <= most + toleranceMilliseconds
        let next = isRight ? present : (least + most) / 2
        offset.store(next, ordering: .relaxed)

        let ahead = Int64(clamping: wallClockMilliseconds()) - (answered + next)
        let isSkewed = abs(ahead) > skewMillisecondsMax
        guard wasSkewed.exchange(isSkewed, ordering: .relaxed) != isSkewed, isSkewed else { return }
        logger.warning(
            "This machine's clock differs from Redis' clock",
            metadata: ["secondsAhead": "\(ahead / 1_000)"])
    }
}
