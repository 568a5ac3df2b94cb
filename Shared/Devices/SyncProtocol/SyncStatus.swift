/// What became of one document in a sync.
package enum SyncStatus: UInt8, Sendable, CaseIterable {
    /// What was pushed is durable on two of three shards, and `delta` is what the device lacked.
    case ok = 0
    /// The person may not do this. Nothing of the push was merged.
    case forbidden = 1
    /// There is no such document, and the push does not create it.
    case gone = 2
    /// A stamp is more than a minute ahead of the server's clock. Nothing was merged. The device
    /// has to stamp its operations again, by the server's time.
    case clockAhead = 3
    /// Two of three shards did not confirm in time. The push may have been stored all the same:
    /// keep it and send it again.
    case notConfirmed = 4
    /// The push breaks a rule or exceeds a limit, and sending it again does not help. Nothing was
    /// merged. If the device returned something, the server does not take it; the rest of the
    /// answer is as for `ok`.
    case invalid = 5
    /// The server knows operations of the sender that it never acknowledged to it (see
    /// `SyncRequest.Part.isStale`), or other operations with the same dots; or the replica id is
    /// another person's. Nothing was merged.
    case staleReplica = 6

    /// The name in JSON and in logs.
    package var name: String {
        switch self {
        case .ok: "ok"
        case .forbidden: "forbidden"
        case .gone: "gone"
        case .clockAhead: "clock_ahead"
        case .notConfirmed: "not_confirmed"
        case .invalid: "invalid"
        case .staleReplica: "stale_replica"
        }
    }

    package init?(name: String) {
        guard let status = Self.allCases.first(where: { $0.name == name }) else { return nil }
        self = status
    }
}
