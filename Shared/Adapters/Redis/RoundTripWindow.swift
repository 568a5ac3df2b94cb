/// Estimates the round-trip time of a connection. It takes the shortest of the latest answers, because
/// a busy server or client only ever adds to it. A pure value.
package struct RoundTripWindow: Sendable {
    /// A window ends when it has both this many answers and this age.
    private static let answersMin = 8
    private static let ageMin = Duration.seconds(2)

    /// The shortest of the last window that has ended, or of the present one if that is shorter.
    package private(set) var shortest: Duration?
    private var present: (began: Duration, shortest: Duration, answers: Int)?

    package init() {}

    /// - Parameter now: by a monotonic clock.
    package mutating func note(_ time: Duration, now: Duration) {
        var window = present ?? (began: now, shortest: time, answers: 0)
        window.shortest = min(window.shortest, time)
        window.answers += 1
        let hasEnded = window.answers >= Self.answersMin && now - window.began >= Self.ageMin
        shortest = hasEnded ? window.shortest : shortest.map { min($0, time) }
        present = hasEnded ? nil : window
    }
}
