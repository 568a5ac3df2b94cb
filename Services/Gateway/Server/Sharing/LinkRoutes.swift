internal import Accounts
internal import Bus
internal import GatewayAccounts
internal import GatewayDocuments
internal import GatewayHTTP
internal import GatewayLists
internal import HTTPTypes
internal import Hummingbird
internal import ListCRDT
internal import Ring

/// The routes by which owners make, see and revoke links, and people with an account follow one.
struct LinkRoutes: Sendable {
    static let path = ListRoutes.path + "/links"
    static let join = "/v1/links/join"

    private struct NewLink: Decodable {
        let role: Role
        let milliseconds: UInt64?

        enum Key: String, CodingKey { case role, expiresInSeconds }

        init(from decoder: any Decoder) throws {
            let fields = try decoder.container(keyedBy: Key.self)
            let name = try fields.decode(String.self, forKey: .role)
            guard let role = [Role.editor, .viewer].first(where: { $0.name == name }) else {
                throw APIError(.invalidField, "The field `role` is editor or viewer.")
            }
            self.role = role
            milliseconds = try fields.present(Int64.self, .expiresInSeconds).map {
                try lifetime(seconds: $0, in: GatewayLimits.linkSeconds)
            }
        }
    }

    private struct Token: Decodable {
        var token: String
    }

    private struct Link: Encodable {
        let id, role, createdAt: String
        @Nullable var expiresAt: String?
        let guests: Int
        /// Whether it admits nobody new.
        let closed: Bool
        /// Only when it is made.
        var token, url: String?

        init(_ link: ListLink, guests: Int) {
            (id, role) = (link.id.hex, link.role.name)
            (createdAt, self.guests) = (timeText(link.createdMilliseconds), guests)
            expiresAt = link.expiresMilliseconds.map(timeText)
            closed = link.isClosed
        }
    }

    private struct Links: Encodable {
        var links: [Link]
        /// False if an administrator has forbidden links.
        var allowed: Bool
    }

    let handler: ListHandler
    let guests: GuestHandler

    var routes: [Route] {
        [
            .signedIn(.get, Self.path) { .json(try await links(of: $0.list, for: $1)) },
            .signedIn(.post, Self.path) { call, caller in
                let address = handler.address.of(call)
                return .json(
                    try await make(call.list, call.json(), by: caller, at: address),
                    status: .created)
            },
            .signedIn(.delete, Self.path + "/{link}") { call, caller in
                try await revoke(
                    call.identifier("link", orElse: .linkNotFound), of: call.list, by: caller)
                return .noContent
            },
            .signedIn(.post, Self.join) { call, caller in
                .json(try await join(with: call.json(Token.self).token, as: caller))
            },
        ]
    }

    private func links(of list: DocumentID, for caller: Caller) async throws -> Links {
        let reading = try await handler.library.read(list, .list, .access, trace: caller.trace)
        try Require.owner(caller, in: reading)
        let (members, now) = (reading.document.list.members, guests.gate.now())
        return Links(
            links: reading.document.links.filter { !$0.hasExpired(now: now) }.map { link in
                Link(link, guests: members.count { $0.link == link.id })
            }, allowed: try await guests.gate.allowsLinks(trace: caller.trace))
    }

    private func make(_ list: DocumentID, _ wanted: NewLink, by caller: Caller, at address: String)
        async throws -> Link
    {
        try await guests.accounts.admit(.linksPerPerson, caller.user.hex)
        let isAllowed = try await guests.gate.allowsLinks(trace: caller.trace)
        let (token, now) = (LinkToken(newFor: list), guests.gate.now())
        let link = ListLink(
            id: token.id, role: wanted.role, maker: caller.user, createdMilliseconds: now,
            expiresMilliseconds: wanted.milliseconds.map { now + $0 })
        let key = EntryKey(.members, link.id)
        try await guests.edit(list, at: key, reading: .whole, by: caller) { edit in
            try Require.owner(caller, in: edit.reading)
            guard isAllowed else { throw LinkRefusal.forbidden }
            edit.endLinks { $0.hasExpired(now: now) }
            guard edit.document.links.count < GatewayLimits.linksMax else {
                throw APIError(
                    .limitExceeded,
                    "A list has at most \(GatewayLimits.linksMax) links. Revoke one."
                )
            }
            // `GuestView` takes everything with an earlier stamp for older than the link.
            let versions = edit.document.stored.values.lazy.flatMap(\.versions)
            edit.observe(versions.compactMap(\.fields.latestStamp).max())
            edit.change(key, link.changes)
        }
        var answer = Link(link, guests: 0)
        // Browsers send nobody what stands behind the #.
        (answer.token, answer.url) = (token.text, "\(address)/join#\(token.text)")
        return answer
    }

    private func revoke(_ link: EntryID, of list: DocumentID, by caller: Caller) async throws {
        func check(_ reading: DocumentReading) throws {
            try Require.owner(caller, in: reading)
            guard ListLink(link, in: reading.document) != nil else {
                throw APIError(.linkNotFound, "This list has no such link.")
            }
        }
        try check(await handler.library.read(list, .list, .access, trace: caller.trace))
        // This comes first, so that a request that fails halfway can be repeated.
        try await guests.accounts.sessions.announceEnd(ofLink: link, now: guests.gate.now())
        try await guests.edit(list, at: EntryKey(.members, link), by: caller) { edit in
            try check(edit.reading)
            edit.endLinks { $0.id == link }
        }
    }

    /// Makes the caller a member like any other, who stays when the link ends.
    private func join(with token: String, as caller: Caller) async throws -> ListAnswer {
        let found: GuestHandler.Admitted
        do { found = try await guests.open(token, trace: caller.trace) } catch let error as APIError
            where error.code == .linkEnded
        {
            // A 401 would be taken for the end of the caller's own session.
            throw APIError(.linkNotFound, error.message)
        }
        let (list, link) = (found.pass.list, found.link)
        if found.list.role(of: caller.user) == nil {
            try await guests.accounts.admit(.arrivalsPerLink, link.id.hex)
        }
        defer { guests.gate.access.forget(list) }
        let guest = token.hasPrefix(GuestPass.prefix) ? found.pass.user : nil
        return try await handler.join(list, as: caller, formerly: guest) { edit in
            guard let present = ListLink(link.id, in: edit.document) else {
                throw LinkRefusal.unknown
            }
            guard present.isClosed else { return found.role }
            // The link still leads members to the list, and gives them nothing.
            guard let own = edit.document.role(of: caller) else { throw LinkRefusal.closed }
            return own
        }
    }
}
