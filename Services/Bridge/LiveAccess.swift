import Accounts
package import Bus
package import ListCRDT
package import Ring

/// Asks the shards whether a person may follow a document, and what its current context is.
package struct LiveAccess: Sendable {
    package typealias Read = @Sendable (DocumentID, ReadPayload) async -> ReadResult

    /// For documents heavier than this, in bytes, the answer does not contain what the device
    /// lacks. The device sees from the context that it is behind, and syncs.
    package static let weightMax = 1 << 20
    static let patienceMilliseconds: UInt64 = 2_000
    /// For a whole list, which may be heavy.
    private static let wholeMilliseconds: UInt64 = 6_000

    enum Finding: Sendable {
        /// The person may follow it. `delta` is what their device lacks, judging by the context it
        /// sent.
        case granted(role: Role, context: Context, delta: Delta?)
        case forbidden
        case unreachable
    }

    let read: Read

    /// - Parameter read: reads from the document's shards.
    package init(read: @escaping Read) { self.read = read }

    package init(requestClient: RequestClient) {
        self.init { document, question in
            let patience =
                question.what == .whole ? Self.wholeMilliseconds : Self.patienceMilliseconds
            return await requestClient.read(
                document, question, trace: 0, deadlineMilliseconds: BusClock.now + patience)
        }
    }

    /// Whether the person may follow `document`. People may also follow their own shelf (the document
    /// that names their lists), so that a new list shows at once.
    func find(_ document: DocumentID, for person: AccessClaims, since: Context?) async -> Finding {
        let lookup = await lookup(document)
        if case .unreachable = lookup { return .unreachable }
        guard case .found(let access) = lookup, let role = lookup.role(of: person, in: document)
        else { return .forbidden }
        guard let since, !access.context.isSubset(of: since), access.weight <= Self.weightMax else {
            return .granted(role: role, context: access.context, delta: nil)
        }
        let missing = await GuestView.readMissing(
            since: since, for: person.user, guest: person.guest
        ) {
            await read(document, ReadPayload(access.document.kind, $0))
        }
        guard missing.status == .found else { return .unreachable }
        // They may have been removed between the two reads.
        if missing.context != access.context {
            let again = await self.lookup(document)
            if case .unreachable = again { return .unreachable }
            if again.role(of: person, in: document) == nil { return .forbidden }
        }
        return .granted(role: role, context: missing.context, delta: missing.delta)
    }

    enum Admission: Sendable {
        /// A guest has a view, and their link may expire.
        case admitted(GuestView?, untilMilliseconds: UInt64?)
        case refused(LiveEnding)
    }

    /// Why a guest may not be connected now. Nil if they may, or are no guest.
    func refusal(of person: AccessClaims) async -> LiveEnding? {
        if case .refused(let ending) = await admission(of: person) { ending } else { nil }
    }

    func admission(of person: AccessClaims) async -> Admission {
        guard let guest = person.guest else { return .admitted(nil, untilMilliseconds: nil) }
        async let settings = read(.directory, ReadPayload(.account, .access))
        guard case .found(let list) = await lookup(guest.list),
            case .found(let directory) = AccessLookup(await settings, .account, askedAt: 0)
        else { return .refused(.uncheckedToken) }
        let link = try? list.document.link(
            guest.link, for: person.user, directory: directory.document, now: BusClock.now)
        guard let link else { return .refused(.endedLink) }
        let view = GuestView(of: person.user, guest: guest, in: list.document)
        return .admitted(view, untilMilliseconds: link.expiresMilliseconds)
    }

    /// Reads who may follow the document now. Whether it is a list or a shelf depends only on its
    /// id, never on who asks.
    func lookup(_ document: DocumentID) async -> AccessLookup {
        let kind: DocumentKind = document.isShelf ? .shelf : .list
        let askedAt = wallClockMilliseconds()
        return AccessLookup(
            await read(document, ReadPayload(kind, .access)), kind, askedAt: askedAt)
    }
}

extension AccessLookup {
    /// The person's role in the document, or nil if they have none or it is not known. A shelf has
    /// no members: it belongs to the person from whose id its own is made.
    func role(of person: AccessClaims, in document: DocumentID) -> Role? {
        guard case .found(let access) = self else { return nil }
        if access.document.kind == .shelf {
            return document == .shelfDocument(person.user) ? .owner : nil
        }
        let role = access.document.role(of: person.user, guest: person.guest)
        return Party(role, isGuest: person.guest != nil).may(.read) ? role : nil
    }
}
