internal import ReplicaStore

/// Why a call failed. A failed edit has changed nothing, and a failed sync has lost nothing.
public struct LarderError: Error, Hashable, Sendable, CustomStringConvertible {
    /// What a program can do about it.
    public enum Kind: Hashable, Sendable {
        /// The same call will fail again.
        case refused
        /// The same call may work later: the server is out of reach, for example.
        case unavailable
        /// Nobody is logged in, or the session has ended. Edits wait for the next log-in.
        case loggedOut
    }

    /// What a program can do about it.
    public let kind: Kind
    /// A short name for programs, such as `unknown_list`, `ambiguous`, `forbidden` or `too_long`.
    public let code: String
    /// A sentence for people.
    public let description: String

    init(_ error: any Error) {
        if let error = error as? LarderError {
            self = error
            return
        }
        let explained =
            error is CancellationError
            ? .tryAgain("cancelled", "The task was cancelled.") : DeviceError(explaining: error)
        code = explained.code
        if code == "logged_out" {
            (kind, description) = (.loggedOut, "Nobody is logged in, or the session has ended.")
        } else {
            kind = explained.kind == .tryAgain ? .unavailable : .refused
            description = explained.description
        }
    }

    static func catching<Value>(_ body: () async throws -> Value) async throws(LarderError) -> Value
    {
        do { return try await body() } catch { throw LarderError(error) }
    }
}
