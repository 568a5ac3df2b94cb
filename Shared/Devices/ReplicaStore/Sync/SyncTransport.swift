package import ListCRDT
internal import ReplicaCore
package import SyncProtocol

/// Sends sync requests to the server.
package protocol SyncTransport: Sendable {
    func exchange(_ request: SyncRequest, timeout: Duration) async throws(SyncFailure)
        -> SyncResponse
    /// False also if the server cannot tell now. The next sync asks again.
    func hasRoom(in list: DocumentID, timeout: Duration) async -> Bool
}

extension SyncTransport {
    package func hasRoom(in list: DocumentID, timeout: Duration) async -> Bool { false }
}

/// Why a request got no answer, with words for people.
package struct SyncFailure: Error, Equatable {
    let kind: SyncMachine.Failure
    let why: String
    /// Whether the server has refused because this program speaks an older protocol.
    var needsUpdate = false

    package static func unreachable(_ why: String) -> Self { Self(kind: .unreachable, why: why) }
    package static func refused(_ why: String) -> Self { Self(kind: .refused, why: why) }
}

/// How a sync has ended. The texts are for people.
package enum SyncOutcome: Hashable, Sendable {
    case complete
    /// Not everything was exchanged; the rest stays in the outbox.
    case unfinished(String)
    case signedOut
    case refused(String)
    /// The server syncs only with a newer version of this program. The outbox stays as it is.
    case updateRequired(String)

    init(_ outcome: SyncMachine.Outcome, lastFailure: SyncFailure?) {
        let why = lastFailure?.why ?? ""
        self =
            switch outcome {
            case .complete: .complete
            case .unconfirmed: .unfinished("The server has not confirmed everything yet.")
            case .stalled(.clockAhead):
                .unfinished(
                    "The server keeps refusing the time of these changes. Its clock may be wrong.")
            case .stalled(let status):
                .unfinished(
                    "The server keeps answering \(status.name) without taking these changes.")
            case .failed(.unauthorised): .signedOut
            case .failed(.refused) where lastFailure?.needsUpdate == true: .updateRequired(why)
            case .failed(.refused): .refused(why)
            case .failed: .unfinished(why)
            }
    }

    /// Throws unless the sync is complete.
    package func check() throws {
        switch self {
        case .complete: break
        case .unfinished(let why): throw DeviceError.tryAgain("unreachable", why)
        case .signedOut: throw ReplicaStore.signedOut
        case .refused(let why): throw DeviceError.refused("refused", why)
        case .updateRequired: try checkIsCurrent()
        }
    }

    /// Throws if this program has to be updated, which no further attempt changes.
    package func checkIsCurrent() throws {
        guard case .updateRequired(let advice) = self else { return }
        throw DeviceError.refused(DeviceError.updateRequiredCode, advice)
    }

    package var isUpdateRequired: Bool {
        if case .updateRequired = self { true } else { false }
    }
}
