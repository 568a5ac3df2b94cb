internal import Foundation

/// Milliseconds since 1970 by this machine's clock. Pure code must not call it: the time is passed
/// to it.
package func wallClockMilliseconds() -> UInt64 {
    var time = timespec()
    clock_gettime(CLOCK_REALTIME, &time)
    return UInt64(time.tv_sec) * 1000 + UInt64(time.tv_nsec) / 1_000_000
}
