internal import Accounts
internal import ListCRDT
internal import Ring

/// What holds until an administrator has decided otherwise.
package struct EntryRules: Sendable {
    var registration: Registration
    /// Whether the first account becomes an administrator.
    var makesAdministrator: Bool
    var takesPasswords = true
}

/// The directory: one document that names all accounts, because accounts themselves are found by
/// their names alone. It also says who is an administrator, who is locked, and who may register.
///
/// An account is entered when it is made. Those that are older, or could not be entered then, follow
/// at their next log-in or refresh.
extension AccountHandler {
    /// An account as the directory has it.
    struct Listed: Sendable {
        let user: UserID
        let username: String
        let createdMilliseconds: UInt64
        let isAdministrator, isLocked: Bool

        init?(_ key: EntryKey, _ entry: Entry?) {
            guard key.collection == .items, let shown = entry?.shown,
                let username = shown[.username]?.text
            else { return nil }
            user = key.id
            self.username = username
            createdMilliseconds =
                shown[.createdMilliseconds]?.integer.map { UInt64(clamping: $0) } ?? 0
            isAdministrator = shown[.administrator]?.truth == true
            isLocked = shown[.locked]?.truth == true
        }
    }

    /// Returns nil if the account has not been entered yet.
    func listed(_ user: UserID, trace: UInt64) async throws -> Listed? {
        let key = EntryKey(.items, user)
        let reading = try await library.read(.directory, .account, .entries([key]), trace: trace)
        return Listed(key, reading.document.entries[key])
    }

    /// Checks that a person who has given the right password may enter.
    func welcome(_ account: AccountRecord, trace: UInt64) async throws {
        let listed = try await listed(account.user, trace: trace)
        guard listed?.isLocked != true else { throw APIError.accountLocked }
        if listed?.username != account.username {
            // If this fails, the next log-in tries it again.
            try? await list(account, trace: trace)
        }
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
        try? await list(account, trace: trace)
        return session.username
    }

    /// Enters an account in the directory. The first one of a new server becomes an administrator.
    func list(_ account: AccountRecord, trace: UInt64) async throws {
        let head = try await library.read(.directory, .account, .access, trace: trace).document
        guard lacksAdministrator(head) else { return try await write(account, trace: trace) }
        // The id of a document has the form of a name.
        let turn = try await claim(try Username(DocumentID.directory.hex))
        // If this is not confirmed, it may still have happened. Then the claim runs out by itself,
        // so that the next account does not become an administrator as well.
        try await write(account, trace: trace)
        try? await claims.release(turn)
    }

    private func write(_ account: AccountRecord, trace: UInt64) async throws {
        let key = EntryKey(.items, account.user)
        let caller = Caller(user: account.user, username: account.username, trace: trace)
        _ = try await library.edit(
            .directory, .account, at: key, reading: .entries([key]), by: caller
        ) { edit in
            var changes: [FieldChange] = [
                .set(.username, .string(account.username)),
                .set(.createdMilliseconds, .int(Int64(clamping: account.createdMilliseconds))),
            ]
            if lacksAdministrator(edit.document) {
                changes.append(.set(.administrator, .bool(true)))
                edit.change(.head, [.set(.administrator, .bool(true))])
            }
            edit.change(key, changes)
        }
    }

    private func lacksAdministrator(_ directory: Document) -> Bool {
        rules.makesAdministrator
            && directory.entries[.head]?.shown[.administrator]?.truth != true
    }

    /// Who may register now.
    func registration(trace: UInt64) async throws -> Registration {
        registration(try await library.read(.directory, .account, .access, trace: trace).document)
    }

    private func registration(_ directory: Document) -> Registration {
        directory.entries[.head]?.shown[.registration]?.text.flatMap { Registration(rawValue: $0) }
            ?? rules.registration
    }

    /// Throws unless a new account may be made.
    ///
    /// - Parameters:
    ///   - invitation: the token of an invitation to a list, if the person has one.
    ///   - isInvited: whether they need none.
    func checkEntry(with invitation: String?, isInvited: Bool = false, trace: UInt64) async throws {
        let head = try await library.read(.directory, .account, .access, trace: trace).document
        switch registration(head) {
        case _ where lacksAdministrator(head), .open: return
        case .closed: throw APIError.registrationClosed
        case .invitation where isInvited: return
        case .invitation:
            guard let invitation else { throw APIError.invitationNeeded }
            guard let token = InvitationToken(text: invitation) else {
                throw InvitationRoutes.unknown
            }
            let list = try await library.read(token.list, .list, .access, trace: trace).document
            let found = try InvitationRoutes.invitation(token, in: list, now: library.now())
            // Who is locked must not come back under another name by an invitation of their own.
            if let host = found.invitedBy, try await listed(host, trace: trace)?.isLocked == true {
                throw InvitationRoutes.unknown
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
        "A new account needs an invitation: open the link to a list that somebody shares with you.")
}
