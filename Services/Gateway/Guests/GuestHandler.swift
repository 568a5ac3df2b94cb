internal import Accounts
internal import ListCRDT
internal import Ring

/// Lets people use a list by its link. Nothing is stored of a guest but an entry among the members,
/// once they have given a name.
struct GuestHandler: Sendable {
    struct Visit: Sendable {
        let caller: Caller
        let guest: Guest
        let listName: String
        let role: Role
        let accessToken, refreshToken: String
    }

    let accounts: AccountHandler
    let gate: LinkGate
    let passes: GuestPasses

    /// - Parameters:
    ///   - token: a link's, for a new guest, or a guest's refresh token.
    ///   - name: what they want to be called from now on.
    func enter(with token: String, name: String?, from address: String, trace: UInt64) async throws
        -> Visit
    {
        let wanted = try name.map(Self.username)
        try await accounts.admit(.linkVisits, address)
        var (pass, opened, host) = try await open(token, trace: trace)
        let member = opened.list.member(pass.user)
        pass.username = wanted ?? member?.name ?? pass.username
        let guest = Guest(list: pass.list, link: pass.link, host: host, username: pass.username)
        var caller = Caller(
            user: pass.user, username: pass.username, family: pass.link, trace: trace)
        caller.guest = guest
        if guest.isNamed, member?.name != pass.username {
            do { try await enter(caller, guest) } catch RateLimitError.limited where wanted == nil {
                // A crowd must not keep out who was a guest before. A later refresh enters them.
            }
        }
        return Visit(
            caller: caller, guest: guest,
            listName: opened.list.entries[.head]?.shown[.name]?.text ?? "",
            role: member?.role ?? opened.link.role,
            accessToken: try await accounts.issuer.issue(
                user: pass.user, username: pass.username, guest: guest, now: accounts.now()),
            refreshToken: passes.text(of: pass))
    }

    private static func username(_ typed: String) throws -> String {
        guard let username = Guest.username(for: typed) else {
            throw APIError(
                .invalidField, "The field `name` has 1 to \(Guest.nameLengthMax) characters.")
        }
        return username
    }

    /// What a link's token or a guest's refresh token leads to.
    func open(_ token: String, trace: UInt64) async throws -> (
        pass: GuestPass, opened: LinkGate.Opened, host: UserID
    ) {
        if let link = LinkToken(text: token) {
            return try await open(GuestPass(newFor: link.id, of: link.list), trace: trace)
        }
        guard token.hasPrefix(GuestPass.prefix) else { throw LinkRefusal.unknown }
        do {
            guard let (pass, isSigned) = passes.read(token) else { throw LinkRefusal.unknown }
            let found = try await open(pass, trace: trace)
            // After a change of the signing key, only the list can tell that the pass was issued.
            guard isSigned || found.opened.list.member(pass.user)?.link == pass.link else {
                throw LinkRefusal.unknown
            }
            return found
        } catch let refusal as LinkRefusal { throw APIError.linkEnded(refusal) }
    }

    private func open(_ pass: GuestPass, trace: UInt64) async throws -> (
        pass: GuestPass, opened: LinkGate.Opened, host: UserID
    ) {
        let opened = try await gate.open(pass.link, of: pass.list, for: pass.user, trace: trace)
        let maker = opened.link.maker
        let host =
            opened.list.role(of: maker) == .owner
            ? maker : opened.list.list.accounts.first { $0.role == .owner }?.user
        guard let host, try await accounts.listed(host, trace: trace)?.isLocked != true else {
            throw LinkRefusal.unknown
        }
        return (pass, opened, host)
    }

    /// Enters a guest among the members, or renames them there.
    private func enter(_ caller: Caller, _ guest: Guest) async throws {
        try await accounts.admit(.arrivalsPerLink, guest.link.hex)
        let key = EntryKey(.members, caller.user)
        try await edit(guest.list, at: key, by: caller) { edit in
            guard edit.document.role(of: caller) != nil,
                let link = ListLink(guest.link, in: edit.document)
            else { throw LinkRefusal.unknown }
            let name = FieldChange.set(.memberName, .string(caller.username))
            guard edit.document.member(caller.user) == nil else { return edit.change(key, [name]) }
            edit.makeRoomForGuest()
            edit.change(
                key,
                [name, .set(.role, .int(link.role.rawValue)), .set(.link, .bytes(link.id.bytes))])
        }
    }

    /// Ends a guest's tokens. Of one without a name nothing is stored, so nothing can be ended.
    func leave(_ caller: Caller, _ guest: Guest) async throws {
        guard guest.isNamed else { return }
        let key = EntryKey(.members, caller.user)
        try await edit(guest.list, at: key, by: caller) { $0.depart(key) }
    }

    /// Edits the links or guests of a list, with effect on this gateway at once.
    func edit(
        _ list: DocumentID, at key: EntryKey, by caller: Caller,
        _ change: (inout DocumentEdit) throws -> Void
    ) async throws {
        defer { gate.access.forget(list) }
        _ = try await accounts.library.edit(list, at: key, reading: .access, by: caller, change)
    }
}
