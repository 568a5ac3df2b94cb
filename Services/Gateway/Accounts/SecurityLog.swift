internal import Accounts
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
package import Logging
internal import Observability

/// Writes who signed in, shared and administrated, and from which address, as lines of the log with
/// the level `notice`. `compose/fail2ban` reads those of refused attempts, so their words and keys
/// stay as they are.
///
/// A line has names only once they are known to be names. Strangers cannot write into it.
package struct SecurityLog: Sendable {
    package let proxies: TrustedProxies

    package init(proxies: TrustedProxies) {
        self.proxies = proxies
    }

    package func note(
        _ deed: Logger.Message, _ call: Call, _ caller: Caller, _ facts: [String: String] = [:]
    ) {
        let name =
            caller.user == .operators
            ? "the operator" : caller.guest == nil ? caller.username : "a guest"
        write(deed, call, AccountRoutes.Stranger(call, proxies), facts.merging(["by": name]) { $1 })
    }

    /// Carries out what somebody asks for who is not signed in, and notes whether it was refused.
    ///
    /// - Parameter body: returns the result, and whose account it is about.
    package func noting<Result>(
        _ deed: Logger.Message, _ refusal: Logger.Message, _ call: Call,
        _ body: (AccountRoutes.Stranger) async throws -> (Result, String)
    ) async throws -> Result {
        let stranger = AccountRoutes.Stranger(call, proxies)
        do {
            let (result, username) = try await body(stranger)
            write(deed, call, stranger, ["by": username])
            return result
        } catch {
            refused(refusal, call, error)
            throw error
        }
    }

    /// Notes a refusal, unless it is the server's fault.
    package func refused(_ refusal: Logger.Message, _ call: Call, _ error: any Error) {
        let code = APIError(error).code
        guard code.status.kind == .clientError else { return }
        write(refusal, call, AccountRoutes.Stranger(call, proxies), ["reason": code.rawValue])
    }

    private func write(
        _ message: Logger.Message, _ call: Call, _ stranger: AccountRoutes.Stranger,
        _ facts: [String: String]
    ) {
        var metadata = facts.mapValues { Logger.MetadataValue.string($0) }
        metadata["address"] = "\(stranger.address)"
        call.context.logger.notice(message, metadata: metadata)
    }
}
