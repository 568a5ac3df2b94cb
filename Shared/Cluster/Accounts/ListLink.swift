package import ListCRDT

/// A link with which anyone may use a list. It is an entry among the list's members, and its id is
/// the hash of its secret. The entry is never edited, so nothing concurrent can undo its removal.
///
/// | | Newcomers | Its guests |
/// |---|---|---|
/// | open | get in | stay |
/// | closed | are refused | stay |
/// | revoked or expired | are refused | are refused |
package struct ListLink: Hashable, Sendable {
    package let id: EntryID
    /// An editor's or a viewer's.
    package let role: Role
    package let maker: UserID
    package let createdMilliseconds: UInt64
    package let expiresMilliseconds: UInt64?
    package private(set) var isClosed = false

    package init(
        id: EntryID, role: Role, maker: UserID, createdMilliseconds: UInt64,
        expiresMilliseconds: UInt64?
    ) {
        (self.id, self.role, self.maker) = (id, role, maker)
        self.createdMilliseconds = createdMilliseconds
        self.expiresMilliseconds = expiresMilliseconds
    }

    package init?(_ id: EntryID, in list: Document) {
        func time(_ value: Value?) -> UInt64? { value?.integer.map { UInt64(clamping: $0) } }
        guard let fields = list.entries[EntryKey(.members, id)]?.shown,
            let role = fields[.linkRole]?.integer.flatMap(Role.init(rawValue:)), !role.canManage,
            let maker = fields[.invitedBy]?.user, let created = time(fields[.createdMilliseconds])
        else { return nil }
        self.init(
            id: id, role: role, maker: maker, createdMilliseconds: created,
            expiresMilliseconds: time(fields[.expiresMilliseconds]))
        isClosed = list.entries[closingKey]?.shown[.closedLink] != nil
    }

    /// The entry whose presence closes the link. As a field of the link's own entry, the mark would
    /// bring back a link that was revoked concurrently.
    package var closingKey: EntryKey { EntryKey(.members, EntryID(high: ~id.high, low: ~id.low)) }

    package var changes: [FieldChange] {
        [
            .set(.linkRole, .int(role.rawValue)), .set(.invitedBy, .bytes(maker.bytes)),
            .set(.createdMilliseconds, .int(Int64(clamping: createdMilliseconds))),
        ]
            + (expiresMilliseconds.map { [.set(.expiresMilliseconds, .int(Int64(clamping: $0)))] }
                ?? [])
    }

    package func hasExpired(now: UInt64) -> Bool { now >= expiresMilliseconds ?? .max }
}

/// Why a link does not work.
package enum LinkRefusal: Error, Hashable, Sendable {
    /// It was revoked, its list is deleted, or there never was such a link.
    case unknown
    case expired
    /// It admits nobody new.
    case closed
    /// An administrator has forbidden links.
    case forbidden
    /// This guest was removed, or has left.
    case removed
}

extension Document {
    /// The oldest first.
    package var links: [ListLink] {
        entries.keys.filter { $0.collection == .members }.compactMap { ListLink($0.id, in: self) }
            .sorted { ($0.createdMilliseconds, $0.id) < ($1.createdMilliseconds, $1.id) }
    }

    /// Of the directory: whether links work on this server.
    package var allowsLinks: Bool { entries[.head]?.shown[.allowsLinks]?.truth ?? true }

    /// The link, if it lets this person use the list now.
    ///
    /// - Parameter directory: at least its head.
    package func link(_ id: EntryID, for user: UserID?, directory: Document, now: UInt64)
        throws(LinkRefusal) -> ListLink
    {
        let link = try link(id, for: user)
        guard !link.hasExpired(now: now) else { throw .expired }
        guard directory.allowsLinks else { throw .forbidden }
        return link
    }

    private func link(_ id: EntryID, for user: UserID?) throws(LinkRefusal) -> ListLink {
        guard trashed == nil, let link = ListLink(id, in: self) else { throw .unknown }
        if let user, entries[EntryKey(.members, user)]?.shown.isDeparture == true { throw .removed }
        // A guest who has moved to another link could otherwise get back a role that was lowered.
        if link.isClosed, let user, let present = member(user)?.link, present != id {
            throw .removed
        }
        return link
    }

    /// The role of a member or a guest. A guest has it from the link, so their own entry may be
    /// missing. If it is there, an owner may have given them another role, but never an owner's.
    package func role(of user: UserID, guest: Guest?) -> Role? {
        guard let guest else { return role(of: user) }
        guard let link = try? link(guest.link, for: user) else { return nil }
        let own = member(user).flatMap { $0.link == link.id ? $0.role : nil }
        return guest.isNamed && (own ?? link.role).canEdit ? .editor : .viewer
    }
}
