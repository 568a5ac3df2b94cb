internal import Accounts
internal import HTTPTypes
internal import Hummingbird
internal import Logging
internal import Observability

/// Writes who signed in, shared and administrated, and from which address, as lines of the log with
/// the level `notice`. `compose/fail2ban` reads those of refused attempts, so their words and keys
/// stay as they are.
///
/// A line has names only once they are known to be names. Strangers cannot write into it.
struct SecurityLog: Sendable {
    /// Routes whose success is noted, and how. Others write lines of their own.
    private static let deeds: [String: Logger.Message] = [
        "DELETE /v1/sessions": "signed out",
        "DELETE /v1/sessions/others": "other sessions ended",
        "DELETE /v1/sessions/{session}": "session ended",
        "POST \(TokenRoutes.path)": "token made",
        "DELETE \(TokenRoutes.path)/{tokenId}": "token revoked",
        "POST \(ListRoutes.path)/invitations": "invitation made",
        "POST /v1/invitations/{token}": "invitation accepted",
        "POST \(LinkRoutes.path)": "link made",
        "DELETE \(LinkRoutes.path)/{link}": "link revoked",
        "POST \(LinkRoutes.join)": "joined by a link",
        "POST \(MemberRoutes.path)": "members of another list added",
        "PUT \(MemberRoutes.path)/{user}": "role changed",
        "DELETE \(MemberRoutes.path)/{user}": "member removed",
        "POST \(AdministrationRoutes.path)/rollback": "rollback confirmed",
    ]
    /// Parameters of paths that identify something, and are no secrets.
    private static let told = ["list", "link", "session", "user", "tokenId"]

    let proxies: TrustedProxies

    /// The same route, which notes each success if it is one of `deeds`.
    func noting(_ route: Route) -> Route {
        guard case .signedIn(let handle) = route.handler,
            let deed = Self.deeds["\(route.method.rawValue) \(route.path)"]
        else { return route }
        return .signedIn(route.method, route.path) { call, caller in
            let response = try await handle(call, caller)
            let facts = Self.told.compactMap { name in
                call.context.parameters.get(name).map { (name, $0) }
            }
            note(deed, call, caller, Dictionary(facts) { first, _ in first })
            return response
        }
    }

    func note(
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
    func noting<Result>(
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
    func refused(_ refusal: Logger.Message, _ call: Call, _ error: any Error) {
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
