internal import SyncProtocol

/// What one sync remembers about a document from request to request.
struct SyncAttempt: Hashable, Sendable {
    /// Requests in a row that may get nothing delivered before each further one has to wait.
    /// Finding one refused operation among a thousand takes 14.
    private static let idleRoundsMax = 20

    /// Most operations in a push, after one was refused. The server refuses a whole push because of
    /// one operation; pushing fewer and fewer finds it, so that only that one is set aside.
    var portion: Int?
    /// Whether the device only fetches news: it neither pushes nor returns anything.
    var isPull = false
    private var idleRounds = 0
    private var refusal: SyncStatus?

    var isStalled: Bool { idleRounds > Self.idleRoundsMax }

    /// Why the document does not get on, for people.
    var reason: String? {
        guard isStalled else { return nil }
        return refusal == .clockAhead
            ? "The server keeps refusing the time of these changes. Its clock may be wrong."
            : "The server keeps answering \((refusal ?? .ok).name) without taking these changes."
    }

    mutating func note(_ status: SyncStatus, isProgress: Bool) {
        idleRounds = isProgress ? 0 : idleRounds + 1
        if status != .ok { refusal = status }
    }
}

extension SyncMachine.Verdict {
    /// The same verdict, with what is known of the document by now.
    func after(_ attempt: SyncAttempt) -> Self {
        switch self {
        case .settled: return .settled
        case .more(var work):
            work.attempt = attempt
            return attempt.isStalled ? .unconfirmed(work) : .more(work)
        case .unconfirmed(var work):
            work.attempt = attempt
            return .unconfirmed(work)
        }
    }
}
