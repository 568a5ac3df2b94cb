internal import ListCRDT
internal import SyncProtocol

/// What one sync remembers about a document from request to request.
struct SyncAttempt: Sendable {
    /// Requests in a row that may get nothing delivered before each further one has to wait.
    /// Finding one refused operation among a thousand takes 14.
    static let idleRoundsMax = 20

    enum Verdict {
        case settled
        /// There is more to exchange right away.
        case more
        /// The server could not confirm the changes. Try again later.
        case unconfirmed
    }

    let id: DocumentID
    /// Whether the device only fetches news: it neither pushes nor returns anything.
    var isPull = false
    /// Most operations in a push, after one was refused. The server refuses a whole push because of
    /// one operation; pushing fewer and fewer finds it, so that only that one is set aside.
    var portion: Int?
    /// Whether the last refusal was for lack of room.
    var lacksRoom = false
    /// The highest counter in a push without an answer. It stays 0 until the machine has completed a
    /// sync: the device may have just been restored, and its earlier life have used the same dots.
    var unansweredThrough: UInt64 = 0
    var idleRounds = 0
    /// The latest stamp that the server is sure to take, by its last answer.
    var stampTimeMax = UInt64.max
    /// What was durable before the server told `Standing.held`. A live update that has come since may be a
    /// new edit, which was never lost.
    var durableBeforeHeld: Context?
    /// The last answer other than `ok`.
    var refusal = SyncStatus.ok
    /// A document without an answer counts as not confirmed.
    var verdict = Verdict.unconfirmed
}
