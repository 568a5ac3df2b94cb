package import Accounts
package import GatewayDocuments
internal import GatewayHTTP
internal import ListCRDT
internal import Logging
internal import Metrics
internal import Ring

/// What holds until an administrator has decided otherwise.
package struct EntryRules: Sendable {
    package var registration: Registration
    /// Whether the first account becomes an administrator.
    package var makesAdministrator: Bool
    var takesPasswords: Bool

    package init(registration: Registration, makesAdministrator: Bool, takesPasswords: Bool) {
        self.registration = registration
        self.makesAdministrator = makesAdministrator
        self.takesPasswords = takesPasswords
    }
}

/// Who may register and log in, according to the directory.
///
/// An account is entered there when it is made. Those that are older, or could not be entered then,
/// follow at their next log-in or refresh.
extension AccountHandler {
    package var directory: Directory { Directory(library: library) }

    /// Returns nil if the account has not been entered yet.
    func listed(_ user: UserID, trace: UInt64) async throws -> Listed? {
        try await directory.listed(user, trace: trace)
    }

    /// Checks that a person who has given the right password may enter.
    ///
    /// - Parameter listed: what the directory has of them, read after their session was opened.
    func welcome(_ account: AccountRecord, _ listed: Listed?, trace: UInt64) async throws {
        guard listed?.isLocked != true else { throw APIError.accountLocked }
        if listed?.username != account.username { await listOrReport(account, trace: trace) }
    }

    /// Ends a session that was opened while its account was being locked. Enters accounts that are
    /// older than the directory, as far as their shards answer.
    ///
    /// Returns the name that the account has by now.
    func checkStanding(of session: Session, trace: UInt64) async throws -> String {
        let listed: Listed?
        do { listed = try await self.listed(session.user, trace: trace) } catch {
            return session.username
        }
        if listed?.isLocked == true {
            await discard(session)
            throw SessionError.ended
        }
        if let listed { return listed.username }
        guard let username = try? Username(session.username),
            let account = try? await record(username, trace: trace), account.user == session.user
        else { return session.username }
        await listOrReport(account, trace: trace)
        return session.username
    }

    /// Enters an account in the directory. The first one of a new server becomes an administrator.
    package func list(_ account: AccountRecord, trace: UInt64) async throws {
        guard lacksAdministrator(try await directory.head(trace: trace)) else {
            return try await directory.enter(account, trace: trace)
        }
        // The id of a document has the form of a name.
        let turn = try await claim(try Username(DocumentID.directory.hex))
        // If this is not confirmed, it may still have happened. Then the claim runs out by itself,
        // so that the next account does not become an administrator as well.
        try await directory.enter(account, trace: trace, isFirst: lacksAdministrator)
        try? await claims.release(turn)
    }

    /// A failure does not keep the person out. Their next log-in or refresh tries it again.
    func listOrReport(_ account: AccountRecord, trace: UInt64) async {
        do { try await list(account, trace: trace) } catch {
            Metrics.Counter(label: "larder_accounts_not_listed_total").increment()
            logger.warning(
                "An account is missing from the directory until its next log-in or refresh",
                metadata: [
                    "user": "\(account.user.hex)", "error": "\(APIError(error).code.rawValue)",
                ])
        }
    }

    private func lacksAdministrator(_ head: Fields) -> Bool {
        rules.makesAdministrator && head[.administrator]?.truth != true
    }

    /// Who may register now.
    func registration(trace: UInt64) async throws -> Registration {
        registration(try await directory.head(trace: trace))
    }

    private func registration(_ head: Fields) -> Registration {
        head[.registration]?.text.flatMap { Registration(rawValue: $0) } ?? rules.registration
    }

    /// Throws unless a new account may be made.
    ///
    /// - Parameters:
    ///   - invitation: the token of an invitation to a list, if the person has one.
    ///   - isInvited: whether they need none.
    func checkEntry(with invitation: String?, isInvited: Bool = false, trace: UInt64) async throws {
        let head = try await directory.head(trace: trace)
        switch registration(head) {
        case _ where lacksAdministrator(head), .open: return
        case .closed: throw APIError.registrationClosed
        case .invitation where isInvited: return
        case .invitation:
            guard let invitation else { throw APIError.invitationNeeded }
            guard let token = InvitationToken(text: invitation) else {
                throw InvitationToken.unknown
            }
            let list = try await library.read(token.list, .list, .access, trace: trace).document
            let found = try token.invitation(in: list, now: library.now())
            // Who is locked must not come back under another name by an invitation of their own.
            if let host = found.invitedBy, try await listed(host, trace: trace)?.isLocked == true {
                throw InvitationToken.unknown
            }
        }
    }
}

extension APIError {
    static let accountLocked = APIError(
        .accountLocked, "An administrator has locked this account.")
    fileprivate static let registrationClosed = APIError(
        .registrationClosed, "This server takes no new accounts.")
    fileprivate static let invitationNeeded = APIError(
        .invitationNeeded,
        "A new account needs an invitation: ask the owner of a list for one. A link for anyone is not an invitation."
    )
}
