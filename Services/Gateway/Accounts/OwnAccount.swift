package import Accounts
internal import GatewayDocuments
package import GatewayHTTP
internal import ListCRDT
internal import Ring

/// What people need who change their own account: to prove whose it is, and to be alone with it.
extension AccountHandler {
    /// How long after a log-in it proves as much as a password.
    private static let freshMilliseconds: UInt64 = 10 * 60 * 1_000

    /// The caller's account. For a while their access token tells the name that it had before.
    package func present(_ caller: Caller) async throws -> AccountRecord? {
        if let account = try await account(named: caller.username, of: caller) { return account }
        guard let listed = try await listed(caller.user, trace: caller.trace),
            listed.username != caller.username
        else { return nil }
        return try await account(named: listed.username, of: caller)
    }

    private func account(named name: String, of caller: Caller) async throws -> AccountRecord? {
        let account = try await record(try Username(name), trace: caller.trace)
        return account?.user == caller.user ? account : nil
    }

    /// The caller's account, if this is its password.
    ///
    /// - Parameter password: nil is enough from somebody who has just logged in, if the account is
    ///   linked with the identity provider: then it may have no password.
    func account(
        of caller: Caller, provedBy password: String?, from address: String
    ) async throws -> AccountRecord {
        // Whoever found an unlocked device must neither guess the password with it, nor keep its
        // owner from using it on another one.
        try await admit(.passwordsPerSession, caller.family.hex)
        let account = try await present(caller)
        guard let password else {
            guard let account, account.identity != nil, try await hasJustLoggedIn(caller) else {
                throw APIError.notProved
            }
            return account
        }
        let askers = [address, caller.username]
        guard
            try await hasher.matches(Password(password), account?.verifier, askedBy: askers),
            let account
        else {
            throw APIError.notPresentPassword
        }
        return account
    }

    private func hasJustLoggedIn(_ caller: Caller) async throws -> Bool {
        let session = try await sessions.all(of: caller.user, now: now()).first {
            $0.family == caller.family
        }
        return session.map { now() < $0.madeMilliseconds + Self.freshMilliseconds } ?? false
    }

    /// Claims the names, so that no gateway changes their accounts meanwhile.
    func inTurn<Result>(_ names: [Username], _ body: () async throws -> Result) async throws
        -> Result
    {
        var turns: [UsernameClaim] = []
        do {
            // Always in the same order, so that two people cannot wait for each other.
            for name in names.sorted(by: { $0.text < $1.text }) {
                turns.append(try await claim(name))
            }
            let result = try await body()
            for turn in turns { try? await claims.release(turn) }
            return result
        } catch {
            // A write that was not confirmed may still happen. Then the claims run out by themselves.
            if APIError(error).code != .notConfirmed {
                for turn in turns { try? await claims.release(turn) }
            }
            throw error
        }
    }
}

extension APIError {
    /// Not 401, after which devices would refresh their tokens and try again.
    static let notPresentPassword = APIError(.forbidden, "This is not your present password.")

    fileprivate static let notProved = APIError(
        .forbidden,
        "This needs your password. If you log in through another service, do so again, and then this within ten minutes."
    )

    static func usernameTaken(_ name: Username) -> APIError {
        APIError(.usernameTaken, "The user name “\(name)” is taken. Choose another.")
    }
}
