internal import Accounts
internal import Bus
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ListCRDT
internal import Logging
internal import Observability

/// The routes by which people give their account another name and delete it, and administrators
/// delete those of others.
package struct OwnAccountRoutes: Sendable {
    private struct NewName: Decodable {
        var username: String
        var password: String?
    }

    private struct Proof: Decodable {
        /// Nil from somebody who has just logged in through the identity provider.
        var password: String?
    }

    private struct Renamed: Encodable {
        var username: String
    }

    private struct Farewell: Encodable {
        /// When the servers will have forgotten the last of it.
        var goneAt: String
    }

    let keeper: AccountKeeper
    let administration: AdministrationHandler
    let log: SecurityLog

    package init(keeper: AccountKeeper, administration: AdministrationHandler, log: SecurityLog) {
        self.keeper = keeper
        self.administration = administration
        self.log = log
    }

    package var routes: [Route] {
        [
            .signedIn(.put, "/v1/username") { call, caller in
                let wanted = try await call.json(NewName.self)
                _ = try Username(wanted.username)
                let renamed = try await log.noting("account renamed", "account not renamed", call) {
                    let account = try await keeper.accounts.account(
                        of: caller, provedBy: wanted.password, from: $0.holder)
                    let name = try await keeper.rename(account, to: wanted.username, by: caller)
                    return (name.text, name.text)
                }
                return .json(Renamed(username: renamed))
            },
            .signedIn(.post, "/v1/deletion") { call, caller in
                let proof = try await call.json(Proof.self)
                let gone = try await log.noting("account deleted", "account not deleted", call) {
                    try await keeper.accounts.admit(.deletionsPerSession, caller.family.hex)
                    let account = try await keeper.accounts.account(
                        of: caller, provedBy: proof.password, from: $0.holder)
                    return (try await keeper.remove(account, by: caller), account.username)
                }
                return .json(Farewell(goneAt: timeText(gone)))
            },
            .signedIn(.delete, AdministrationRoutes.person) { call, caller in
                try await administration.admit(caller, .accountDeletions)
                let account = try await administration.account(call.username, trace: caller.trace)
                guard account.user != caller.user else {
                    throw APIError(.forbidden, "Delete your own account with your password.")
                }
                let gone = try await keeper.remove(account, by: caller)
                log.note("account deleted", call, caller, ["of": account.username])
                return .json(Farewell(goneAt: timeText(gone)))
            },
        ]
    }
}
