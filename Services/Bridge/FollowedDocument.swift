import ListCRDT

/// A document that devices follow, and what the bridge knows of it. It decides when the shards have
/// to be asked again.
struct FollowedDocument {
    typealias Instant = ContinuousClock.Instant
    /// Tells news to the followers.
    typealias Telling = @Sendable ([LiveSession]) -> Void

    /// No news is passed on by roles that were read longer ago. The announcement of a removal ends
    /// a follow at once, but may be lost.
    static let trust = Duration.seconds(20)
    /// A document is read this often although nothing suggests a change. Some losses leave no sign.
    static let quietMax = Duration.seconds(300)
    /// How long a subscription may take to reach the sync-batchers.
    static let subscribing = Duration.seconds(1)

    var sessions: [ObjectIdentifier: LiveSession] = [:]
    /// As the shards have last told it.
    private(set) var context: Context?
    /// When the last read began that was answered, and the last of all.
    private var readAt, askedAt: Instant
    /// A read that began until then may have missed something.
    private var unsettledUntil: Instant
    /// News that waits for the roles to be read. Nil while nothing waits.
    private var held: [Telling]?
    private var heldBytes = 0

    /// The first follower is authorised by a read that begins now.
    init(now: Instant) {
        (readAt, askedAt) = (now, now)
        unsettledUntil = now + Self.subscribing
    }

    /// Whether the next digest needs a read.
    func isDue(now: Instant, doubtedUntil: Instant) -> Bool {
        readAt <= max(unsettledUntil, doubtedUntil) || now - readAt >= Self.quietMax
    }

    /// - Parameter context: nil if the shards have not answered. Followers then keep their access.
    mutating func noteRead(begunAt time: Instant, context: Context?) {
        askedAt = max(askedAt, time)
        guard let context, time >= readAt else { return }
        (readAt, self.context) = (time, context)
    }

    mutating func noteChange(_ dots: Context, now: Instant) {
        if context.map(dots.isSubset) != true { unsettledUntil = max(unsettledUntil, now) }
    }

    enum Verdict {
        case tell([LiveSession])
        /// The news is held, and the caller has to have the roles read.
        case read
        case wait
    }

    /// News beyond what may wait for a device is dropped. The next digest shows the gap.
    mutating func offer(_ telling: @escaping Telling, size: Int, now: Instant) -> Verdict {
        let isFirst = held == nil
        if isFirst, now - askedAt < Self.trust { return .tell(Array(sessions.values)) }
        heldBytes += size
        if isFirst { held = [] }
        if isFirst || heldBytes <= LivePending.bytesMax {
            held?.append(telling)
        } else {
            unsettledUntil = max(unsettledUntil, now)
        }
        return isFirst ? .read : .wait
    }

    /// Takes the held news. Later news is held behind it until this returns nil.
    mutating func takeHeld() -> [Telling]? {
        let taken = held?.isEmpty == false ? held : nil
        (held, heldBytes) = (taken.map { _ in [] }, 0)
        return taken
    }
}
