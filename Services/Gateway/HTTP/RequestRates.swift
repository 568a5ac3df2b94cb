package import ListCRDT
internal import Synchronization

/// Limits how many requests each person may make of this gateway a second, so that one account
/// cannot keep it busy alone, and how much each may write a day, so that one account cannot
/// fill the disks. Ten seconds' worth of requests may come at once, and a long answer counts as
/// several.
package final class RequestRates: Sendable {
    private static let second: UInt64 = 1_000_000
    private static let day = 24 * 3_600 * second
    /// About what an operation takes in a shard's log beside its texts.
    private static let logRowBytes = 100

    private let isLimited: Bool
    private let requests: Mutex<Allowances>
    /// In KiB.
    private let writes: Mutex<Allowances>

    /// - Parameter perSecond: requests a second. 0 means that there are no limits at all.
    package init(perSecond: Int, writtenBytesPerDay: Int = GatewayLimits.writtenBytesPerDay) {
        isLimited = perSecond > 0
        requests = Mutex(
            Allowances(
                interval: max(1, Self.second / UInt64(max(1, perSecond))),
                burst: 10 * Self.second, waitMax: 50 * Self.second))
        writes = Mutex(
            Allowances(
                interval: Self.day / UInt64(max(1, writtenBytesPerDay >> 10)), burst: Self.day,
                waitMax: Self.day))
    }

    /// Counts a request. Returns false, and counts nothing, if the person has to wait.
    ///
    /// - Parameter now: milliseconds since 1970.
    package func admit(_ user: UserID, now: UInt64) -> Bool {
        guard isLimited else { return true }
        return requests.withLock { requests in
            guard requests.wait(of: user, now: now * 1_000) == 0 else { return false }
            requests.charge(user, 1, now: now * 1_000)
            return true
        }
    }

    /// How many seconds it takes until `admit` lets the person in again.
    package func secondsToAsk(_ user: UserID, now: UInt64) -> Int {
        Self.seconds(requests.withLock { $0.wait(of: user, now: now * 1_000) })
    }

    private static func seconds(_ wait: UInt64) -> Int { Int((wait + second - 1) / second) }

    /// Counts a large request or a long answer as further requests: the person has to wait longer
    /// before the next one.
    package func charge(_ user: UserID, documents: Int = 0, bytes: Int) {
        guard isLimited else { return }
        let more = UInt64(
            max(0, documents) / GatewayLimits.documentsPerRequest + max(0, bytes)
                / GatewayLimits.bytesPerRequest)
        if more > 0 { requests.withLock { $0.extend(user, more) } }
    }

    /// How many seconds the person has to wait before they may write again. 0 unless they have
    /// written too much today.
    package func secondsToWrite(_ user: UserID, now: UInt64) -> Int {
        guard isLimited else { return 0 }
        return Self.seconds(writes.withLock { $0.wait(of: user, now: now * 1_000) })
    }

    /// Counts what was saved: the texts, and a row of the log for each operation.
    package func wrote(_ delta: Delta, by user: UserID, now: UInt64) {
        guard isLimited else { return }
        let bytes = delta.weight + Int(clamping: delta.context.dotCount) * Self.logRowBytes
        wrote(bytes: bytes, by: user, now: now)
    }

    package func wrote(bytes: Int, by user: UserID, now: UInt64) {
        guard isLimited else { return }
        writes.withLock { $0.charge(user, UInt64(bytes >> 10 + 1), now: now * 1_000) }
    }
}

/// What each person may still do, with times in microseconds.
///
/// Like `RateLimiter` this uses the generic cell rate algorithm, but in memory: it keeps one number
/// for each person, the time at which their allowance will be full again.
private struct Allowances {
    /// By how much times may be out of order, because requests are worked on side by side.
    private static let disorderMax: UInt64 = 10_000_000

    /// Between two units at the allowed rate.
    let interval: UInt64
    /// For how long units may be saved up.
    let burst: UInt64
    /// Longest time that anyone has to wait, however much they did.
    let waitMax: UInt64
    private var full: [UserID: UInt64] = [:]
    private var latest: UInt64 = 0

    init(interval: UInt64, burst: UInt64, waitMax: UInt64) {
        (self.interval, self.burst, self.waitMax) = (interval, burst, waitMax)
    }

    /// How long the person has to wait; 0 if not at all.
    mutating func wait(of user: UserID, now: UInt64) -> UInt64 {
        // The clock was put back: what is known of everybody lies in the future.
        if now + Self.disorderMax < latest { full = [:] }
        latest = now
        guard let at = full[user], at > now + burst else { return 0 }
        let wait = min(at - now - burst, waitMax)
        full[user] = now + burst + wait
        return wait
    }

    /// Counts more units of somebody who was charged a moment ago.
    mutating func extend(_ user: UserID, _ units: UInt64) {
        if let at = full[user] { full[user] = at + units * interval }
    }

    mutating func charge(_ user: UserID, _ units: UInt64, now: UInt64) {
        if full.count >= GatewayLimits.ratedPeopleMax, full[user] == nil {
            full = full.filter { $0.value > now }
            if full.count > GatewayLimits.ratedPeopleMax / 2 { full = [:] }
        }
        full[user] = max(now, full[user] ?? now) + units * interval
    }
}
